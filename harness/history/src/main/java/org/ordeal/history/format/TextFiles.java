package org.ordeal.history.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes text files that others may read at any time. */
public final class TextFiles {

  private TextFiles() {}

  /**
   * Replaces a file atomically with a text in UTF-8, and returns the file. Its directory must
   * exist. Only one thread or process may write a given file at a time. Nothing is synced.
   */
  public static Path write(Path file, String text) throws IOException {
    Path beside = file.resolveSibling("." + file.getFileName() + ".part");
    try {
      return Files.move(Files.writeString(beside, text), file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(beside);
    }
  }
}
