package org.ordeal.cluster.runtime;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Facts about the machine that the harness runs on. */
public final class Machine {

  private static final Pattern AVAILABLE = Pattern.compile("MemAvailable:\\s+(\\d+) kB");

  private Machine() {}

  /** Returns one of Ordeal's directories in the user's cache; it need not exist. */
  public static Path cache(String name) {
    String told = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    Path caches = told.isBlank() ? home().resolve(".cache") : Path.of(told);
    return caches.toAbsolutePath().resolve("ordeal", name);
  }

  /** Returns the user's home as a shell has it: Java's own is from the list of accounts. */
  public static Path home() {
    String told = System.getenv().getOrDefault("HOME", "");
    return Path.of(told.isBlank() ? System.getProperty("user.home") : told);
  }

  /**
   * Creates an empty folder for a trial that depends on its place, which the caller deletes. It is
   * in the working directory, where results go by default, unless this user cannot write there.
   */
  public static Path scratchInWorkspace() throws IOException {
    try {
      return Files.createTempDirectory(Path.of("").toAbsolutePath(), ".ordeal-trial-");
    } catch (IOException readOnly) {
      return Files.createTempDirectory("ordeal-trial-");
    }
  }

  /** Finds a program on the path. */
  public static Optional<Path> program(String name) {
    return Stream.of(System.getenv().getOrDefault("PATH", "/usr/bin:/bin").split(":"))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Returns the memory that programs can have without swapping, if the kernel tells it. */
  public static Optional<Long> availableMebibytes() {
    try {
      return AVAILABLE
          .matcher(Files.readString(Path.of("/proc/meminfo")))
          .results()
          .findFirst()
          .map(found -> Long.parseLong(found.group(1)) / 1024);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the {@code java} command of this JVM. */
  public static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /** Returns a class path as the option {@code -cp} takes it. */
  public static String classPath(List<Path> entries) {
    return String.join(File.pathSeparator, entries.stream().map(Path::toString).toList());
  }
}
