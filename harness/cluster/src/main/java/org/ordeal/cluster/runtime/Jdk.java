package org.ordeal.cluster.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ordeal.model.failure.UsageException;

/**
 * An installation of Java on this machine.
 *
 * @param home the real path of the folder with {@code bin/java}
 * @param feature its release, such as 8 or 17
 * @param name its version and vendor, for a summary
 */
public record Jdk(Path home, int feature, String name) {

  /** A class file's major version less this is its Java release. */
  private static final int CLASS_VERSION_OFFSET = 44;

  /**
   * Starts the JVM of a folder to ask for its version: not every JDK has a file that tells it.
   *
   * @param source where the user has named the folder
   * @throws UsageException if the JVM does not start
   */
  static Jdk at(Path folder, String source) {
    String printed;
    try {
      Path home = folder.toRealPath();
      ProcessBuilder builder =
          new ProcessBuilder(
              home.resolve("bin/java").toString(), "-XshowSettings:properties", "-version");
      printed = builder.redirectErrorStream(true).start().inputReader().readAllAsString();
      Optional<String> feature = property(printed, "java.specification.version");
      if (feature.isPresent()) {
        return new Jdk(
            home,
            Integer.parseInt(feature.get().replaceFirst("^1\\.", "")),
            "JDK %s (%s)"
                .formatted(
                    property(printed, "java.runtime.version").orElse(feature.get()),
                    property(printed, "java.vendor").orElse("unknown vendor")));
      }
    } catch (IOException e) {
      printed = e.toString();
    }
    throw new UsageException(
        "%s must name a JDK, but %s does not start: %s"
            .formatted(source, folder.resolve("bin/java"), printed.strip()));
  }

  private static Optional<String> property(String printed, String name) {
    return Pattern.compile("(?m)^\\s*" + Pattern.quote(name) + " = (.+)$")
        .matcher(printed)
        .results()
        .findFirst()
        .map(found -> found.group(1).strip());
  }

  /** Throws a {@link UsageException} if a main class was compiled for a newer Java than this. */
  void requireRuns(String mainClass, List<Path> classPath) {
    int needed = releaseOf(mainClass, classPath);
    if (needed > feature) {
      throw new UsageException(
          "The servers need Java %d (%s), but %s names %s."
              .formatted(needed, mainClass, BrokerJvm.HOME, name));
    }
  }

  /** Returns 0 if the class cannot be read: the node's own start then says why. */
  private static int releaseOf(String className, List<Path> classPath) {
    try {
      List<URL> entries = new ArrayList<>();
      for (Path entry : classPath) {
        entries.add(entry.toUri().toURL());
      }
      try (URLClassLoader loader = new URLClassLoader(entries.toArray(URL[]::new), null);
          InputStream file = loader.getResourceAsStream(className.replace('.', '/') + ".class")) {
        byte[] header = file == null ? new byte[0] : file.readNBytes(Long.BYTES);
        return header.length < Long.BYTES
            ? 0
            : ByteBuffer.wrap(header).getChar(Long.BYTES - Character.BYTES) - CLASS_VERSION_OFFSET;
      }
    } catch (IOException unreadable) {
      return 0;
    }
  }
}
