package org.ordeal.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The files of a commit log that is not open: segments, their indexes, its first indexes. */
public final class LogFiles {
  static final String FIRST_INDEX = "first-index";
  static final String OLDEST_INDEX = "oldest-index";
  static final String FORCED = "forced";
  static final String DAMAGED = "damaged";
  static final String SEGMENT = "\\d{20}";

  private LogFiles() {}

  private static boolean isOne(String name) {
    return name.matches(SEGMENT + "(\\.index)?")
        || List.of(FIRST_INDEX, OLDEST_INDEX, FORCED, DAMAGED).contains(name);
  }

  /** Returns whether a directory has a segment that is long enough for its header. */
  public static boolean exists(Disk disk, Path directory) throws IOException {
    for (var name : disk.list(directory)) {
      if (name.matches(SEGMENT) && size(disk, directory.resolve(name)) >= Segment.HEADER_BYTES) {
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

  /** Moves the files of a log that is not open into a directory. */
  public static void setAside(Disk disk, Path directory, Path aside) throws IOException {
    disk.createDirectories(aside);
    for (var file : disk.list(directory).stream().filter(LogFiles::isOne).toList()) {
      disk.rename(directory.resolve(file), aside.resolve(file));
    }
    disk.forceDirectory(aside);
    disk.forceDirectory(directory);
  }

  static long size(Disk disk, Path path) throws IOException {
    try (var file = disk.open(path)) {
      return file.size();
    }
  }

  /** Cuts a log that is not open at the first damage in a segment, and sets the rest aside. */
  public static void endAtDamage(Disk disk, Path directory, long segment, CommitLog.Options usual)
      throws IOException {
    disk.delete(Segment.indexPath(directory.resolve(Segment.name(segment))));
    var alone =
        new CommitLog.Options(
            usual.segmentBytes(),
            CommitLog.OnDamage.SET_ASIDE,
            usual.landmark(),
            usual.clockMillis(),
            List.of());
    CommitLog.open(disk, directory, alone).close();
  }
}
