package org.ordeal.model.store;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/** Length and SHA-256, in hexadecimal, of a file of evidence. */
public record Checksum(long bytes, String sha256) {

  private static final int BUFFER_BYTES = 1 << 16;

  /**
   * Returns the checksums of some files and folders of a directory, by relative path.
   *
   * <p>A file {@code NAME.gz} takes the place of {@code NAME}, as it does for the readers of a
   * history. So users can pack a sealed history to save room.
   */
  static Map<String, Checksum> ofAll(Path directory, List<String> names) throws IOException {
    Map<String, Checksum> all = new TreeMap<>();
    for (String name : names) {
      Path packed = directory.resolve(name + ".gz");
      if (Files.exists(packed)) {
        try (InputStream raw = Files.newInputStream(packed)) {
          all.put(name, of(new GZIPInputStream(raw, BUFFER_BYTES)));
        }
      } else if (!Files.notExists(directory.resolve(name))) {
        for (Path file : FileTree.files(directory.resolve(name), FileVisitOption.FOLLOW_LINKS)) {
          all.put(directory.relativize(file).toString(), of(Files.newInputStream(file)));
        }
      }
    }
    return all;
  }

  private static Checksum of(InputStream content) throws IOException {
    try (var hashing = new HashingInputStream(Hashing.sha256(), content)) {
      long bytes = hashing.transferTo(OutputStream.nullOutputStream());
      return new Checksum(bytes, hashing.hash().toString());
    }
  }
}
