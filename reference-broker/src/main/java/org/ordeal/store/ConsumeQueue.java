package org.ordeal.store;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages of one queue in offset order: for each one where it lies in the commit log.
 *
 * <pre>
 *   consumequeue/TopicA/3@17/00000000000000000000      topic, queueId @ log index of the first message; first offset
 *   0                8        12       16               24       28
 *   +----------------+--------+--------+----------------+--------+
 *   | position       | size   | check  | tag hash       | crc32c |   one unit a message; crc32c covers its offset too
 *   +----------------+--------+--------+----------------+--------+
 * </pre>
 *
 * Derived from the log, so never forced before an acknowledgement. New units wait in memory until
 * {@link #save}; a checkpoint names how many units were saved, and after a restart those beyond it
 * are cut and applied again. A reader that meets a damaged unit builds it again from the log.
 *
 * <p>One thread appends, one thread (maybe another) saves and deletes; any thread reads, without
 * waiting.
 */
public final class ConsumeQueue implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(ConsumeQueue.class);

  /** Bytes of a unit on disk. */
  public static final int UNIT_BYTES = 28;

  /** The checksum of a unit covers its offset and its fields. */
  private static final int CHECKED_BYTES = 32;

  private final Disk disk;
  private final Path directory;
  private final int chunkUnits;
  private final LogScan source;
  private final Object tailLock = new Object();
  private volatile Chunk[] chunks;
  private volatile Tail tail;
  private volatile Start min;

  /** The first message of this queue at or after a position of the log has this offset. */
  private record Start(long offset, long position) {}

  private record Chunk(long first, Path path, DiskFile file) {}

  /**
   * Units that are not in a file yet; the array is shared by growing tails, {@code count} says what
   * is visible.
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Tail(long first, int count, Unit[] units) {
    Tail plus(Unit unit) {
      var room = count < units.length ? units : Arrays.copyOf(units, Math.max(16, count * 2));
      room[count] = unit;
      return new Tail(first, count + 1, room);
    }

    Tail without(int head) {
      return new Tail(first + head, count - head, Arrays.copyOfRange(units, head, count));
    }
  }

  /**
   * The place of one message in the log.
   *
   * @param check the checksum that stands before the message. It tells the message from an intact
   *     one that the disk has written to the wrong place
   */
  public record Unit(long position, int size, int check, long tag) {}

  private ConsumeQueue(
      Disk disk,
      Path directory,
      int chunkUnits,
      Chunk[] chunks,
      long minOffset,
      long next,
      LogScan source) {
    this.source = source;
    this.chunkUnits = chunkUnits;
    this.disk = disk;
    this.directory = directory;
    this.chunks = chunks;
    this.min = new Start(minOffset, 0);
    this.tail = new Tail(next, 0, new Unit[0]);
  }

  /**
   * Creates a queue without messages; files that an earlier run has left are removed by the first
   * {@link #save}.
   *
   * @param chunkUnits units after which a new file begins
   */
  public static ConsumeQueue create(Disk disk, Path directory, int chunkUnits, LogScan source) {
    return new ConsumeQueue(disk, directory, chunkUnits, new Chunk[0], 0, 0, source);
  }

  /**
   * Opens a queue as a checkpoint has left it: units from {@code maxOffset} on are cut.
   *
   * @throws IOException also where the files hold less than the checkpoint says
   */
  public static ConsumeQueue open(
      Disk disk, Path directory, int chunkUnits, long minOffset, long maxOffset, LogScan source)
      throws IOException {
    var chunks = new ArrayList<Chunk>();
    for (var name : disk.list(directory)) {
      var first = Long.parseLong(name);
      var path = directory.resolve(name);
      if (first >= maxOffset) {
        disk.delete(path);
        continue;
      }
      chunks.add(new Chunk(first, path, disk.open(path)));
    }
    var queue =
        new ConsumeQueue(
            disk,
            directory,
            chunkUnits,
            chunks.toArray(Chunk[]::new),
            minOffset,
            maxOffset,
            source);
    queue.cutTo(minOffset, maxOffset);
    return queue;
  }

  private void cutTo(long minOffset, long maxOffset) throws IOException {
    if (minOffset >= maxOffset) {
      return;
    }
    if (chunks.length == 0 || chunks[0].first > minOffset) {
      throw new IOException(
          "%s lacks the units from offset %d on.".formatted(directory, minOffset));
    }
    for (var i = 0; i < chunks.length; i++) {
      var chunk = chunks[i];
      var end = i + 1 < chunks.length ? chunks[i + 1].first : maxOffset;
      var bytes = (end - chunk.first) * UNIT_BYTES;
      if (end > minOffset && chunk.file.size() < bytes) {
        throw new IOException(
            "%s should hold the units %d to %d, but does not."
                .formatted(chunk.path, chunk.first, end));
      }
      if (chunk.file.size() > bytes) {
        chunk.file.truncate(bytes);
      }
    }
  }

  /** The offset of the oldest message that may be read. */
  public long minOffset() {
    return Math.min(min.offset, maxOffset());
  }

  /** The offset that the next message gets. */
  public long maxOffset() {
    var known = tail;
    return known.first + known.count;
  }

  /** Adds the next message and returns its offset. */
  public long append(Unit unit) {
    synchronized (tailLock) {
      assert tail.count == 0 || unit.position > tail.units[tail.count - 1].position
          : unit + " after " + tail.units[tail.count - 1];
      tail = tail.plus(unit);
      return tail.first + tail.count - 1;
    }
  }

  /** Returns how many units wait for {@link #save}. */
  public int pending() {
    return tail.count;
  }

  /**
   * Writes and forces the units below an offset. After an error they are in memory still, and the
   * next call writes them again: the kernel may have dropped what it could not write.
   */
  public void save(long end) throws IOException {
    for (var waiting = tail; waiting.first < Math.min(end, maxOffset()); waiting = tail) {
      var chunk = chunkForAppend(waiting.first);
      var room = chunk.first + chunkUnits - waiting.first;
      var count = (int) Math.min(Math.min(waiting.count, end - waiting.first), room);
      var bytes = ByteBuffer.allocate(count * UNIT_BYTES);
      for (var i = 0; i < count; i++) {
        encode(bytes, waiting.first + i, waiting.units[i]);
      }
      chunk.file.write(bytes.flip(), (waiting.first - chunk.first) * UNIT_BYTES);
      chunk.file.force();
      synchronized (tailLock) {
        tail = tail.without(count);
      }
    }
  }

  private Chunk chunkForAppend(long offset) throws IOException {
    var known = chunks;
    if (known.length > 0 && offset < known[known.length - 1].first + chunkUnits) {
      return known[known.length - 1];
    }
    if (known.length == 0) {
      disk.createDirectories(directory);
      for (var leftover : disk.list(directory)) {
        disk.delete(directory.resolve(leftover));
      }
    }
    var path = directory.resolve("%020d".formatted(offset));
    var added = new Chunk(offset, path, disk.open(path));
    added.file.truncate(0);
    disk.forceDirectory(directory);
    var more = Arrays.copyOf(known, known.length + 1);
    more[known.length] = added;
    chunks = more;
    return added;
  }

  private static void encode(ByteBuffer target, long offset, Unit unit) {
    var checked = ByteBuffer.allocate(CHECKED_BYTES).putLong(offset);
    checked.putLong(unit.position).putInt(unit.size).putInt(unit.check).putLong(unit.tag);
    target.put(checked.array(), Long.BYTES, CHECKED_BYTES - Long.BYTES);
    target.putInt(Checksums.crc32c(checked.array(), 0, CHECKED_BYTES));
  }

  /**
   * Reads units from an offset between {@link #minOffset()} and {@link #maxOffset()}.
   *
   * @return 1 to {@code max} units
   * @throws IOException also where a unit cannot be repaired or was deleted meanwhile
   */
  public List<Unit> read(long offset, int max) throws IOException {
    var waiting = tail;
    if (offset >= waiting.first) {
      var from = (int) (offset - waiting.first);
      var to = Math.min(waiting.count, from + max);
      if (from >= to) {
        throw new EOFException(
            "%s has no offset %d: it ends at %d.".formatted(directory, offset, maxOffset()));
      }
      return List.of(Arrays.copyOfRange(waiting.units, from, to));
    }
    var count = (int) Math.min(max, waiting.first - offset);
    try {
      return readFile(offset, count);
    } catch (DamagedLogException | EOFException e) {
      LOG.warn("Building units again from the log: {}", e.getMessage());
      rebuild(offset, offset + count);
      return readFile(offset, count);
    }
  }

  /** Writes units again, beginning after the last intact one before them. */
  private synchronized void rebuild(long from, long to) throws IOException {
    var start = min;
    for (var offset = from; offset > start.offset; offset--) {
      try {
        start = new Start(offset, readFile(offset - 1, 1).getFirst().position + 1);
      } catch (DamagedLogException | EOFException e) {
        LOG.debug("Also damaged: {}", e.getMessage());
      }
    }
    var next = new AtomicLong(start.offset);
    var written = new HashSet<DiskFile>();
    disk.createDirectories(directory);
    source.scan(
        start.position,
        (position, size, check, tag) -> {
          var chunk = chunkOf(next.get());
          var unit = ByteBuffer.allocate(UNIT_BYTES);
          encode(unit, next.get(), new Unit(position, size, check, tag));
          chunk.file.write(unit.flip(), (next.get() - chunk.first) * UNIT_BYTES);
          written.add(chunk.file);
          return next.incrementAndGet() < to;
        });
    for (var file : written) {
      file.force();
    }
  }

  private Chunk chunkOf(long offset) throws IOException {
    for (var chunk : Arrays.asList(chunks).reversed()) {
      if (chunk.first <= offset) {
        return chunk;
      }
    }
    throw new IOException("%s has no offset %d any more.".formatted(directory, offset));
  }

  private List<Unit> readFile(long offset, int count) throws IOException {
    var chunk = chunkOf(offset);
    var lastChunk = chunkOf(offset + count - 1);
    if (lastChunk.first > offset) {
      return readFile(offset, (int) (lastChunk.first - offset));
    }
    var bytes = ByteBuffer.allocate(count * UNIT_BYTES);
    chunk.file.read(bytes, (offset - chunk.first) * UNIT_BYTES);
    bytes.flip();
    var units = new ArrayList<Unit>(count);
    var checked = ByteBuffer.allocate(CHECKED_BYTES);
    for (var i = 0; i < count; i++) {
      checked
          .putLong(0, offset + i)
          .put(Long.BYTES, bytes.array(), i * UNIT_BYTES, CHECKED_BYTES - Long.BYTES);
      units.add(new Unit(bytes.getLong(), bytes.getInt(), bytes.getInt(), bytes.getLong()));
      if (bytes.getInt() != Checksums.crc32c(checked.array(), 0, CHECKED_BYTES)) {
        throw new DamagedLogException(
            "The unit of offset %d in %s is damaged.".formatted(offset + i, chunk.path));
      }
    }
    return units;
  }

  /** Returns the position in the log of the message at an offset; fails like {@link #read}. */
  public long positionAt(long offset) throws IOException {
    return read(offset, 1).getFirst().position;
  }

  /** Returns the offset of the first message at or after a position of the log. */
  public long offsetFrom(long position) throws IOException {
    return BinarySearch.first(minOffset(), maxOffset(), at -> positionAt(at) >= position);
  }

  /** Sets the minimum: the offset of the first message at or after the log's first position. */
  public void beginAt(long offset, long position) {
    min = new Start(offset, position);
  }

  /** Deletes files that hold only units below a minimum that the newest checkpoint has named. */
  public void deleteOldFiles(long checkpointMin) throws IOException {
    while (chunks.length > 1 && chunks[1].first <= checkpointMin) {
      var oldest = chunks[0];
      chunks = Arrays.copyOfRange(chunks, 1, chunks.length);
      oldest.file.close();
      disk.delete(oldest.path);
    }
  }

  /** The directory of the files. */
  public Path directory() {
    return directory;
  }

  @Override
  public void close() throws IOException {
    for (var chunk : chunks) {
      chunk.file.close();
    }
  }
}
