package org.ordeal.faults.disk.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.ordeal.faults.disk.DiskOptions;

/**
 * Backing directory and mount point of a disk, free of symbolic links and {@code ..}, so that two
 * spellings of one directory are equal.
 */
record DiskPlaces(Path backing, Path mountPoint) {

  /** Resolves the directories of a disk; neither need exist yet. */
  static DiskPlaces of(DiskOptions options) throws IOException {
    DiskPlaces places = new DiskPlaces(resolve(options.backing()), resolve(options.mountPoint()));
    if (overlap(places.backing, places.mountPoint)) {
      throw new IllegalArgumentException(
          "Backing directory %s and mount point %s of disk %s must not lie in one another."
              .formatted(places.backing, places.mountPoint, options.name()));
    }
    return places;
  }

  /** Resolves what there is of a path, and appends the rest. */
  private static Path resolve(Path path) throws IOException {
    Path existing = path;
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return existing.toRealPath().resolve(existing.relativize(path)).normalize();
  }

  /** Returns whether a directory of one disk is, contains or lies in a directory of the other. */
  boolean overlaps(DiskPlaces other) {
    return Stream.of(backing, mountPoint)
        .anyMatch(mine -> overlap(mine, other.backing) || overlap(mine, other.mountPoint));
  }

  private static boolean overlap(Path one, Path other) {
    return one.startsWith(other) || other.startsWith(one);
  }
}
