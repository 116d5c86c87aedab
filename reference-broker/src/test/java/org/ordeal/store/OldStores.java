package org.ordeal.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.ZipInputStream;

/** The stores {@code single}, {@code n0}, {@code n1} and {@code n2} of each earlier format. */
public final class OldStores {
  private OldStores() {}

  /** Returns the content of each file by its relative path. */
  static Map<String, byte[]> files(int format) throws IOException {
    var files = new TreeMap<String, byte[]>();
    var archive = OldStores.class.getResourceAsStream("format-%d.zip".formatted(format));
    try (var zip = new ZipInputStream(Objects.requireNonNull(archive))) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (!entry.isDirectory()) {
          files.put(entry.getName(), zip.readAllBytes());
        }
      }
    }
    return files;
  }

  public static void unpack(int format, Path directory) throws IOException {
    for (var file : files(format).entrySet()) {
      var path = directory.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue());
    }
  }
}
