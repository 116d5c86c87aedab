package org.ordeal.store;

import java.io.IOException;
import java.nio.file.Path;

/** The files of a commit log that is not open: segments, their indexes, its first indexes. */
public final class LogFiles {
  static final String FIRST_INDEX = "first-index";
  static final String OLDEST_INDEX = "oldest-index";
  static final String SEGMENT = "\\d{20}";

  private LogFiles() {}

  private static boolean isOne(String name) {
    return name.matches(SEGMENT + "(\\.index)?")
        || name.equals(FIRST_INDEX)
        || name.equals(OLDEST_INDEX);
  }

  /** Returns whether a directory has a segment with its header whole. */
  public static boolean exists(Disk disk, Path directory) throws IOException {
    for (var name : disk.list(directory)) {
      var segment = name.matches(SEGMENT) ? Segment.open(disk, directory.resolve(name)) : null;
      if (segment != null) {
        segment.file.close();
        return true;
      }
    }
    return false;
  }

  /** Removes every file of a log that is not open: segments, their indexes, its first indexes. */
  public static void delete(Disk disk, Path directory) throws IOException {
    for (var name : disk.list(directory)) {
      if (isOne(name)) {
        disk.delete(directory.resolve(name));
      }
    }
    disk.forceDirectory(directory);
  }

  /**
   * Moves the files of a log that is not open into a directory below it, unless there is no record
   * in them.
   *
   * @return whether there was one
   */
  public static boolean setAside(Disk disk, Path directory, String name) throws IOException {
    var files = disk.list(directory).stream().filter(LogFiles::isOne).toList();
    var oneSegment = files.size() == 1 && files.getFirst().matches(SEGMENT);
    if (files.isEmpty() || (oneSegment && isEmpty(disk, directory.resolve(files.getFirst())))) {
      return false;
    }
    var aside = directory.resolve(name);
    disk.createDirectories(aside);
    for (var file : files) {
      disk.rename(directory.resolve(file), aside.resolve(file));
    }
    disk.forceDirectory(aside);
    disk.forceDirectory(directory);
    return true;
  }

  /** Returns whether a segment file has nothing behind its header. */
  static boolean isEmpty(Disk disk, Path segment) throws IOException {
    try (var file = disk.open(segment)) {
      return file.size() <= Segment.HEADER_BYTES;
    }
  }
}
