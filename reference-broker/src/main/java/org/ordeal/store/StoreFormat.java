package org.ordeal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The version of a store's files, and all migrations from older versions. No other class knows an
 * older format.
 *
 * <pre>
 *   1  commit a2b7a19f   vote has two slots; a unit of a queue has 24 bytes; incarnation holds the id alone
 *   2  commit 6c4819d7   vote and vote-copy; 28 bytes; incarnation is a copy of identity; new segment indexes
 *   3                    the file format, in both directories, holds the version as a {@link NumberFile}
 * </pre>
 *
 * <p>A migration spells out the names and layouts that it reads, so that later changes do not alter
 * it. It may be repeated after a crash at any step, and never writes to a segment of the log.
 */
public final class StoreFormat {
  private static final Logger LOG = LoggerFactory.getLogger(StoreFormat.class);

  /** The version that this broker writes. */
  public static final long CURRENT = 3;

  static final String FILE = "format";

  private static final int VOTE_SLOT_BYTES = 4096;
  private static final int VOTE_FIELDS_BYTES = 28;
  private static final int VOTE_MAGIC = 0x4F524456;
  private static final int INDEX_MAGIC = 0x4F524449;
  private static final int INDEX_FIELDS_BYTES = 36;

  private final Disk disk;
  private final Path root;
  private final Path log;

  private StoreFormat(Disk disk, Path root, Path log) {
    this.disk = disk;
    this.root = root;
    this.log = log;
  }

  /**
   * Brings a store to the current format. Call it with the store's lock, before any other file is
   * read.
   *
   * @param root storePathRootDir
   * @param log storePathCommitLog
   * @throws IOException also where a newer broker wrote the store, which is then left unchanged
   */
  public static void upgrade(Disk disk, Path root, Path log) throws IOException {
    new StoreFormat(disk, root, log).upgrade();
  }

  private void upgrade() throws IOException {
    var stated = Math.max(statedIn(root), statedIn(log));
    var version = stated > 0 ? stated : unstatedVersion();
    if (version > CURRENT) {
      throw new IOException(
          "The store in %s has format %d, and this broker reads formats 1 to %d. Nothing was changed: start the newer broker that wrote it."
              .formatted(root, version, CURRENT));
    }
    if (version < CURRENT) {
      LOG.info("Migrating the store in {} from format {} to {}.", root, version, CURRENT);
    }
    if (version < 2) {
      migrateFrom1();
    }
    if (version < 3) {
      migrateFrom2();
    }
    for (var directory : new Path[] {root, log}) {
      if (statedIn(directory) != CURRENT) {
        disk.createDirectories(directory);
        new NumberFile(disk, directory.resolve(FILE)).replace(CURRENT);
      }
    }
  }

  /** Returns the version in a directory's file; 0 where that is missing or damaged. */
  private long statedIn(Path directory) throws IOException {
    return Arrays.stream(new NumberFile(disk, directory.resolve(FILE)).read())
        .findFirst()
        .orElse(0);
  }

  private long unstatedVersion() throws IOException {
    if (read(root.resolve("vote")).length > VOTE_SLOT_BYTES
        && !disk.exists(root.resolve("vote-copy"))) {
      return 1;
    }
    return LogFiles.exists(disk, log) ? 2 : CURRENT;
  }

  private byte[] read(Path file) throws IOException {
    return Objects.requireNonNullElse(disk.readAll(file), new byte[0]);
  }

  private void migrateFrom1() throws IOException {
    copyIdentity();
    // The new units have a checksum that only the log knows, so the start builds them again.
    disk.deleteTree(root.resolve("consumequeue"));
    disk.forceDirectory(root);
    // Last, since this file marks the store as format 2.
    disk.replace(root.resolve("vote-copy"), newestVote());
  }

  private void copyIdentity() throws IOException {
    var identity = read(root.resolve("identity"));
    var id = new String(read(log.resolve("incarnation")), StandardCharsets.UTF_8);
    var text = new String(identity, StandardCharsets.UTF_8);
    if (!id.matches("\\p{XDigit}{32}") || !text.contains("\nstanding\t")) {
      return;
    }
    if (!text.contains("\nincarnation\t" + id + "\n") && !text.contains("\nstanding\tFRESH\n")) {
      throw new IOException(
          "%s and %s come from different stores. Empty both and start again: the group then takes this member in anew."
              .formatted(root, log));
    }
    disk.replace(log.resolve("incarnation"), identity);
  }

  /** Returns the intact slot that was written last; zeros where there is none. */
  private byte[] newestVote() throws IOException {
    var slots = Arrays.copyOf(read(root.resolve("vote")), 2 * VOTE_SLOT_BYTES);
    return Stream.of(0, VOTE_SLOT_BYTES)
        .map(at -> ByteBuffer.wrap(Arrays.copyOfRange(slots, at, at + VOTE_SLOT_BYTES)))
        .filter(StoreFormat::isIntactVote)
        .max(
            Comparator.<ByteBuffer>comparingLong(slot -> slot.getLong(16)) // term
                .thenComparingLong(slot -> slot.getLong(8))) // sequence
        .map(ByteBuffer::array)
        .orElse(new byte[VOTE_SLOT_BYTES]);
  }

  private static boolean isIntactVote(ByteBuffer slot) {
    var length = slot.getInt(VOTE_FIELDS_BYTES - Integer.BYTES);
    return slot.getInt(0) == VOTE_MAGIC
        && length >= 0
        && length <= VOTE_SLOT_BYTES - VOTE_FIELDS_BYTES
        && slot.getInt(4)
            == Checksums.crc32c(
                slot.array(), slot.arrayOffset() + 8, VOTE_FIELDS_BYTES - 8 + length);
  }

  /** Converts what a broker of format 2 left of format 1 in a store that it took over. */
  private void migrateFrom2() throws IOException {
    if (read(root.resolve("vote")).length > VOTE_SLOT_BYTES) {
      try (var vote = disk.open(root.resolve("vote"))) {
        vote.truncate(VOTE_SLOT_BYTES); // The start copies vote-copy into it, if that is newer.
        vote.force();
      }
    }
    for (var name : disk.list(log)) {
      if (name.matches("\\d{20}\\.index")) {
        convertSegmentIndex(log.resolve(name));
      }
    }
  }

  /**
   * Converts {@code magic(4) count(4) position index term landmarks(4) [landmark] [index position]
   * crc32c(4)}. A new or damaged index stays as it is.
   */
  private void convertSegmentIndex(Path path) throws IOException {
    var old = ByteBuffer.wrap(read(path));
    var crcAt = old.capacity() - Integer.BYTES;
    if (crcAt < INDEX_FIELDS_BYTES
        || old.getInt() != INDEX_MAGIC
        || old.getInt(crcAt) != Checksums.crc32c(old.array(), 0, crcAt)) {
      return;
    }
    var pairs = old.getInt();
    var numbers = LongBuffer.allocate(5 + (crcAt - INDEX_FIELDS_BYTES) / Long.BYTES);
    numbers.put(INDEX_MAGIC).put(old.getLong()).put(old.getLong()).put(old.getLong());
    var landmarks = old.getInt();
    numbers.put(landmarks);
    for (var i = 0; i < landmarks; i++) {
      numbers.put(old.getLong());
    }
    for (var i = 0; i < pairs; i++) {
      numbers.put(numbers.position() + i, old.getLong());
      numbers.put(numbers.position() + pairs + i, old.getLong());
    }
    new NumberFile(disk, path).replace(numbers.array());
  }
}
