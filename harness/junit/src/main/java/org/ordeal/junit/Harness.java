package org.ordeal.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An unpacked release of Ordeal, whose command line does all the work in a process of its own. That
 * finds a JDK 25, whichever JVM the tests run on.
 *
 * @param home its directory
 */
record Harness(Path home) {

  private static final String PROPERTY = "ordeal.home";
  private static final String VARIABLE = "ORDEAL_HOME";

  /**
   * Finds the release that the system property {@code ordeal.home} names, or else the variable
   * {@code ORDEAL_HOME}, or else that of the class path.
   *
   * @throws IllegalStateException where there is none
   */
  static Harness find() {
    String given = AnnotationSpec.property(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""));
    return given.isEmpty() ? packed(Harness.class.getResource(PackedRelease.RESOURCE)) : at(given);
  }

  /** Returns the release in an archive of the class path. */
  static Harness packed(@Nullable URL archive) {
    if (archive == null) {
      throw new IllegalStateException(
          "Ordeal was not found. Add org.ordeal:ordeal-distribution to the dependencies of your tests, or name the directory of an unpacked release in %s or in the system property %s."
              .formatted(VARIABLE, PROPERTY));
    }
    try {
      return new Harness(PackedRelease.unpack(archive, PackedRelease.cache()));
    } catch (IOException e) {
      throw new UncheckedIOException("Ordeal could not be unpacked", e);
    }
  }

  /** Returns the release in a directory. */
  static Harness at(String given) {
    Harness harness = new Harness(Path.of(given));
    if (!Files.isExecutable(harness.launcher())) {
      throw new IllegalStateException(
          "%s is no release of Ordeal: it has no program 'ordeal'.".formatted(given));
    }
    return harness;
  }

  private Path launcher() {
    return home.resolve("ordeal").toAbsolutePath();
  }

  /**
   * Starts a command; its standard input stays open as long as this JVM lives.
   *
   * @param output takes all that it prints
   */
  Process start(List<String> args, ProcessBuilder.Redirect output) throws IOException {
    List<String> command = new ArrayList<>(List.of(launcher().toString()));
    command.addAll(args);
    return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output).start();
  }
}
