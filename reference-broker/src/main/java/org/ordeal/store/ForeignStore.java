package org.ordeal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Recognizes the store of another program, which recovery would take for damage and delete. Files
 * whose names no store uses, such as {@code lost+found}, are ignored.
 */
public final class ForeignStore {
  /** Names that only Apache's broker uses. */
  private static final String APACHE_NAMES =
      "abort|checkpoint|config|dledger.*|timerlog|timerwheel|epochFileCheckpoint|consumequeue_.*";

  /** Second word of a message in Apache's commit log, in its two versions. */
  private static final Set<Integer> APACHE_MAGICS = Set.of(0xDAA320A7, 0xDAA320AB);

  private ForeignStore() {}

  /**
   * Checks both directories of a store, which need not exist, without writing to them.
   *
   * @throws IOException naming a file that this broker did not write
   */
  public static void refuse(Path root, Path log) throws IOException {
    refuseAny(named(root, APACHE_NAMES));
    refuseAny(named(log, APACHE_NAMES));
    var ownRoot = !named(root, "vote|identity").isEmpty();
    var ownLog = (ownRoot && log.startsWith(root)) || Files.exists(log.resolve("incarnation"));
    var unknown = new ArrayList<>(named(log.resolve("export"), ".*"));
    unknown.addAll(named(log.resolve("install"), ".*"));
    for (var segment : named(log, LogFiles.SEGMENT)) {
      var head = ByteBuffer.allocate(Segment.HEADER_BYTES + Integer.BYTES);
      try (var file = FileChannel.open(segment)) {
        file.read(head);
      }
      if (APACHE_MAGICS.contains(head.getInt(Integer.BYTES))) {
        refuseAny(List.of(segment));
      }
      ownLog |=
          head.getInt(0) == Segment.MAGIC || head.getInt(Segment.HEADER_BYTES) == LogRecord.MAGIC;
      // A crash during the first start leaves a header that is short or zero, and nothing else.
      if (head.position() > Segment.HEADER_BYTES || head.get(Integer.BYTES) != 0) {
        unknown.add(segment);
      }
    }
    if (!ownLog) {
      refuseAny(unknown);
    }
    if (!ownRoot && !ownLog) {
      for (var derived : named(root, "consumequeue|index|state")) {
        refuseAny(Files.isDirectory(derived) ? named(derived, ".*") : List.of(derived));
      }
    }
  }

  private static List<Path> named(Path directory, String pattern) throws IOException {
    var names = new FileSystemDisk().list(directory);
    return names.stream().filter(name -> name.matches(pattern)).map(directory::resolve).toList();
  }

  private static void refuseAny(List<Path> foreign) throws IOException {
    if (!foreign.isEmpty()) {
      throw new IOException(
          "This broker did not write %s, and cannot use the store of another broker. Nothing was changed: set storePathRootDir and storePathCommitLog to empty directories."
              .formatted(foreign.getFirst()));
    }
  }
}
