package org.ordeal.detection;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.systems.AotCache;

/**
 * Ahead-of-time cache of the JDK and the broker's libraries, which all mutants share. The broker's
 * own cache has the classes that a mutant replaces, so no mutant can use it.
 *
 * @param directory place of the cache, one for each build of the broker
 * @param broker class path of the broker: its own classes, then its libraries
 */
record LibraryCache(Path directory, List<Path> broker) {
  private static final long TRAINING_SECONDS = 180;

  /** Returns the cache. Mutants also start without it, but more slowly. */
  Path file() {
    return directory.resolve("libraries.aot");
  }

  /** Returns the class path of a mutant, which begins as that of the training if there was one. */
  List<Path> classPath(Path mutant) {
    List<Path> classPath = Files.exists(file()) ? trained() : new ArrayList<>(libraries());
    classPath.addAll(List.of(mutant, broker.getFirst()));
    return classPath;
  }

  private List<Path> libraries() {
    return broker.subList(1, broker.size());
  }

  private List<Path> trained() {
    List<Path> classPath = new ArrayList<>(libraries());
    classPath.addFirst(directory.resolve("training.jar"));
    return classPath;
  }

  /** Makes the cache if it is missing; logs to {@code training.log}. One thread per process. */
  void train() throws IOException, InterruptedException {
    Files.createDirectories(directory);
    try (FileChannel lock =
            FileChannel.open(
                directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        var _ = lock.lock()) {
      if (!Files.exists(file())) {
        make();
      }
    }
  }

  private void make() throws IOException, InterruptedException {
    AotCache.writeJar(trained().getFirst(), LibraryTraining.class.getName());
    Path made = directory.resolve("training.aot");
    Process training =
        new ProcessBuilder(
                Machine.java(),
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "--enable-native-access=ALL-UNNAMED",
                "-XX:AOTCacheOutput=" + made,
                "-cp",
                Machine.classPath(trained()),
                LibraryTraining.class.getName(),
                broker.getFirst().toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("training.log").toFile())
            .start();
    try {
      if (training.waitFor(TRAINING_SECONDS, TimeUnit.SECONDS) && training.exitValue() == 0) {
        Files.move(made, file(), StandardCopyOption.ATOMIC_MOVE);
      }
    } finally {
      training.descendants().forEach(ProcessHandle::destroyForcibly);
      training.destroyForcibly();
      Files.deleteIfExists(made);
    }
  }
}
