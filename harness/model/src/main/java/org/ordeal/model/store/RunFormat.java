package org.ordeal.model.store;

import java.nio.file.Path;
import org.ordeal.model.failure.UsageException;

/** Versions of the directory of a try. */
public final class RunFormat {

  /** The format that this release writes. It is the first with a number and a {@link Seal}. */
  public static final int CURRENT = 3;

  private RunFormat() {}

  /**
   * Refuses a file of a later release.
   *
   * @throws UsageException if the format is newer than {@link #CURRENT}
   */
  static void requireKnown(Path file, int format) {
    if (format > CURRENT) {
      throw new UsageException(
          "%s has format %d, and this release of Ordeal reads formats up to %d. Use the release that wrote it, or a later one."
              .formatted(file, format, CURRENT));
    }
  }
}
