package org.ordeal.cluster.systems;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import org.ordeal.model.failure.UsageException;

/**
 * The table of contents of a jar.
 *
 * @param checksums CRC-32 of each file, by the name under which it is loaded; their sum for a file
 *     with several versions
 * @param linked the paths that {@code Class-Path} of its manifest adds to a class path
 */
record JarIndex(Path jar, Map<String, Long> checksums, List<Path> linked) {

  private static final List<String> ROCKETMQ_PACKAGES =
      List.of("org/apache/rocketmq/", "io/openmessaging/storage/dledger/");

  private static final Pattern VERSION_FOLDER = Pattern.compile("^META-INF/versions/\\d+/");

  /** Reads a jar. A file that is no archive is empty, since a JVM skips it. */
  static JarIndex of(Path jar) {
    try (JarFile file = new JarFile(jar.toFile(), false)) {
      Map<String, Long> checksums = new LinkedHashMap<>();
      file.stream()
          .filter(entry -> !entry.isDirectory())
          .forEach(entry -> checksums.merge(loadedAs(entry.getName()), entry.getCrc(), Long::sum));
      Manifest manifest = file.getManifest();
      String links =
          manifest == null
              ? null
              : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      return new JarIndex(jar, checksums, links == null ? List.of() : linked(jar, links));
    } catch (ZipException noArchive) {
      return new JarIndex(jar, Map.of(), List.of());
    } catch (IOException e) {
      throw new UsageException("The jar %s could not be read: %s.".formatted(jar, e), e);
    }
  }

  /** A multi-release jar has further versions of a class, which a newer JVM loads in its place. */
  private static String loadedAs(String entry) {
    return VERSION_FOLDER.matcher(entry).replaceFirst("");
  }

  private static List<Path> linked(Path jar, String links) {
    List<Path> paths = new ArrayList<>();
    for (String link : Splitter.on(' ').omitEmptyStrings().split(links)) {
      try {
        URI address = jar.toUri().resolve(link);
        if ("file".equals(address.getScheme())) {
          paths.add(Path.of(address).normalize());
        }
      } catch (IllegalArgumentException noAddress) {
        // It names no file.
      }
    }
    return paths;
  }

  /** Returns whether an entry is a class that a JVM loads by its name. */
  static boolean isClass(String entry) {
    return entry.endsWith(".class") && !entry.endsWith("-info.class");
  }

  /** Returns whether it has a class of RocketMQ or DLedger. */
  boolean hasRocketmqClasses() {
    return checksums.keySet().stream()
        .anyMatch(
            entry -> isClass(entry) && ROCKETMQ_PACKAGES.stream().anyMatch(entry::startsWith));
  }
}
