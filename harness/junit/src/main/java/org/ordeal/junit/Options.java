package org.ordeal.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Options of Ordeal's command line, made of annotations. */
final class Options {

  private Options() {}

  /** Returns the folder for all files: {@code ordeal.store}, or one in the build's output. */
  static Path store() {
    boolean gradle = System.getProperty("org.gradle.test.worker") != null;
    return Path.of(property("ordeal.store", gradle ? "build/ordeal" : "target/ordeal"))
        .toAbsolutePath();
  }

  /** Creates a folder for the files of one cluster. */
  static Path clusterDirectory() throws IOException {
    return Files.createTempDirectory(Files.createDirectories(store()), "cluster");
  }

  /** Returns the options that describe a run, without those of its cluster. */
  static List<String> of(Faults faults) {
    List<String> options = new ArrayList<>();
    if (faults.schedule().isEmpty()) {
      String[] injected = faults.value();
      options.add("--faults=" + (injected.length == 0 ? "none" : String.join(",", injected)));
      options.add("--time=" + property("ordeal.time", faults.time()));
    } else {
      options.add("--exact");
      options.add("--schedule=" + Path.of(faults.schedule()).toAbsolutePath());
    }
    options.add("--require=" + faults.require());
    addPositive(options, "--rate=", faults.rate());
    addPositive(options, "--clients=", faults.clients());
    addPositive(options, "--topics=", faults.topics());
    addPositive(options, "--queues=", faults.queues());
    addPositive(options, "--message-size=", faults.messageBytes());
    if (!faults.recovery().isEmpty()) {
      options.add("--recovery=" + faults.recovery());
    }
    addPositive(options, "--seed=", Long.parseLong(property("ordeal.seed", "" + faults.seed())));
    return options;
  }

  private static void addPositive(List<String> options, String name, long value) {
    if (value > 0) {
      options.add(name + value);
    }
  }

  /** Returns a system property, with which a build overrides an annotation. */
  static String property(String name, String otherwise) {
    String given = System.getProperty(name, "");
    return given.isEmpty() ? otherwise : given;
  }
}
