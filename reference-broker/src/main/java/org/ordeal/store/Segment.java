package org.ordeal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One file of the commit log, with a sparse index of it in memory.
 *
 * <pre>
 *   00000000000000000000                   name: the position of the first record, 20 digits
 *   0        4        8                16               24               32               40       44       64
 *   +--------+--------+----------------+----------------+----------------+----------------+--------+--------+--------
 *   | magic  | version| base position  | first index    | previous term  | created, ms    | crc32c | zeros  | records
 *   +--------+--------+----------------+----------------+----------------+----------------+--------+--------+--------
 *
 *   00000000000000000000.index             what a scan would find, written by checkpoint and when the segment closes
 *   | magic | scanned to (position) | last index | last term | landmarks: count, positions | sparse: indexes, positions |
 *   as a {@link NumberFile}
 * </pre>
 *
 * One thread writes; any may read what {@link #end()} covers.
 */
final class Segment {
  static final int HEADER_BYTES = 64;
  static final int MAGIC = 0x4F524453; // ORDS
  private static final int INDEX_MAGIC = 0x4F524449; // ORDI
  private static final int INDEX_FIELDS = 5;
  private static final int CRC_AT = 40;

  /** At least so many bytes of log lie between two entries of the sparse index. */
  static final int SPARSE_BYTES = 16 << 10;

  final Path path;
  final DiskFile file;
  final long base;
  final long firstIndex;
  final long previousTerm;
  final long createdMillis;

  private volatile Boundary last;
  private volatile TermSince lastTerm;
  private volatile Sparse sparse = Sparse.EMPTY;
  private volatile long[] landmarks = {};

  /** Entries from this index to the last one are of this term. */
  private record TermSince(long index, long term) {}

  /**
   * Pairs of index and position in growing arrays; readers see a count that is never ahead of the
   * arrays.
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Sparse(int count, long[] indexes, long[] positions) {
    static final Sparse EMPTY = new Sparse(0, new long[0], new long[0]);

    Sparse plus(long index, long position) {
      var grown = this;
      if (count == indexes.length) {
        var size = Math.max(64, count * 2);
        grown = new Sparse(count, Arrays.copyOf(indexes, size), Arrays.copyOf(positions, size));
      }
      grown.indexes[count] = index;
      grown.positions[count] = position;
      return new Sparse(count + 1, grown.indexes, grown.positions);
    }

    Sparse before(long position) {
      var kept = count;
      while (kept > 0 && positions[kept - 1] >= position) {
        kept--;
      }
      // Copied: a later append must not overwrite what a reader of the longer one looks at.
      return new Sparse(kept, Arrays.copyOf(indexes, kept), Arrays.copyOf(positions, kept));
    }
  }

  private Segment(
      Path path, DiskFile file, long base, long firstIndex, long previousTerm, long createdMillis) {
    this.path = path;
    this.file = file;
    this.base = base;
    this.firstIndex = firstIndex;
    this.previousTerm = previousTerm;
    this.createdMillis = createdMillis;
    this.last = start();
    this.lastTerm = new TermSince(firstIndex - 1, previousTerm);
  }

  static String name(long base) {
    return "%020d".formatted(base);
  }

  /** Creates the file with its header, both durable. */
  static Segment create(Disk disk, Path directory, Boundary start, long nowMillis)
      throws IOException {
    var path = directory.resolve(name(start.position()));
    disk.delete(indexPath(path));
    disk.delete(path);
    return writeHeader(disk, directory, start, nowMillis);
  }

  /** Writes the header durably, and keeps the records that the file may have. */
  static Segment writeHeader(Disk disk, Path directory, Boundary start, long nowMillis)
      throws IOException {
    var path = directory.resolve(name(start.position()));
    var file = disk.open(path);
    try {
      var header = ByteBuffer.allocate(HEADER_BYTES);
      header.putInt(MAGIC).putInt(1).putLong(start.position()).putLong(start.index() + 1);
      header.putLong(start.term()).putLong(nowMillis);
      header.putInt(CRC_AT, Checksums.crc32c(header.array(), 0, CRC_AT));
      file.write(header.rewind(), 0);
      file.force();
      disk.forceDirectory(directory);
    } catch (IOException e) {
      file.close();
      throw e;
    }
    return new Segment(path, file, start.position(), start.index() + 1, start.term(), nowMillis);
  }

  /**
   * Opens the file; null where it has no whole header, which is what a crash while rolling leaves.
   */
  static @Nullable Segment open(Disk disk, Path path) throws IOException {
    var file = disk.open(path);
    var header = ByteBuffer.allocate(HEADER_BYTES);
    if (file.size() >= HEADER_BYTES) {
      file.read(header, 0);
    }
    header.rewind();
    var whole =
        header.getInt() == MAGIC
            && header.getInt() == 1
            && header.getInt(CRC_AT) == Checksums.crc32c(header.array(), 0, CRC_AT);
    if (!whole) {
      file.close();
      return null;
    }
    return new Segment(
        path, file, header.getLong(), header.getLong(), header.getLong(), header.getLong());
  }

  /**
   * Writes the records from a position on again, and forces them. What a start reads may be in the
   * page cache only. After a failed force, ext4 keeps those pages as clean, and no force alone
   * would ever write them.
   */
  void forceAgain(long from) throws IOException {
    var chunk = ByteBuffer.allocate(1 << 16);
    for (var at = Math.max(from, base); at < end(); at += chunk.limit()) {
      chunk.clear().limit((int) Math.min(chunk.capacity(), end() - at));
      file.read(chunk, fileOffset(at));
      file.write(chunk.flip(), fileOffset(at));
    }
    file.force();
  }

  long fileOffset(long position) {
    return position - base + HEADER_BYTES;
  }

  /** The position after the last record. */
  long end() {
    return last.position();
  }

  long lastIndex() {
    return last.index();
  }

  Boundary start() {
    return new Boundary(base, firstIndex - 1, previousTerm);
  }

  Boundary last() {
    return last;
  }

  /** Returns the position at which the file ends. */
  long fileEnd() throws IOException {
    return base + Math.max(0, file.size() - HEADER_BYTES);
  }

  long lastTerm() {
    return lastTerm.term;
  }

  /** The term of an entry up to the last one if that is known without a look at the file, or -1. */
  long termIfKnown(long index) {
    var known = lastTerm;
    return index >= known.index ? known.term : -1;
  }

  /** Positions of the records that the log was told to remember. */
  long[] landmarks() {
    return landmarks;
  }

  /** Takes a record into the index; the bytes are in the file already. */
  void added(LogRecord.Header header, boolean landmark) {
    assert header.position() == end() && header.index() == lastIndex() + 1
        : header + " follows " + last;
    assert header.term() >= lastTerm.term : header + " follows term " + lastTerm.term;
    var known = sparse;
    if (known.count == 0 || header.position() - known.positions[known.count - 1] >= SPARSE_BYTES) {
      sparse = known.plus(header.index(), header.position());
    }
    if (landmark) {
      var more = Arrays.copyOf(landmarks, landmarks.length + 1);
      more[landmarks.length] = header.position();
      landmarks = more;
    }
    if (header.term() != lastTerm.term) {
      lastTerm = new TermSince(header.index(), header.term());
    }
    last = header.end();
  }

  /** Moves the end: back, where the caller cuts the file, or forward over damaged records. */
  void endAt(Boundary end) {
    last = end;
    lastTerm = new TermSince(end.index(), end.term());
    sparse = sparse.before(end.position());
    landmarks = Arrays.stream(landmarks).filter(at -> at < end.position()).toArray();
  }

  /**
   * The position of a record at or before the one with this index, as near as the sparse index
   * tells.
   */
  long floorOfIndex(long index) {
    var known = sparse;
    return floor(known, known.indexes, index);
  }

  /** Returns the position of a record that begins at or shortly before a position. */
  long floorOfPosition(long position) {
    var known = sparse;
    return floor(known, known.positions, position);
  }

  private long floor(Sparse known, long[] keys, long key) {
    var found = Arrays.binarySearch(keys, 0, known.count, key);
    var at = found >= 0 ? found : -found - 2;
    return at < 0 ? base : known.positions[at];
  }

  static Path indexPath(Path segment) {
    return segment.resolveSibling(segment.getFileName() + ".index");
  }

  /**
   * Encodes the index file. Everything up to the end must have been forced, since the file proves
   * that, and nothing may be added meanwhile.
   */
  byte[] encodeIndex() {
    var known = sparse;
    var marks = landmarks;
    var numbers = LongBuffer.allocate(INDEX_FIELDS + marks.length + 2 * known.count);
    numbers.put(INDEX_MAGIC).put(last.numbers()).put(marks.length).put(marks);
    numbers.put(known.indexes, 0, known.count).put(known.positions, 0, known.count);
    return NumberFile.encode(numbers.array());
  }

  /**
   * Takes over a saved index where it is complete and the file is long enough for it.
   *
   * @return the position up to which the index proves that the file was forced; {@link #base} where
   *     there is none
   */
  long loadIndex(Disk disk) throws IOException {
    var numbers = LongBuffer.wrap(new NumberFile(disk, indexPath(path)).read());
    if (numbers.remaining() < INDEX_FIELDS || numbers.get() != INDEX_MAGIC) {
      return base;
    }
    var end = new Boundary(numbers.get(), numbers.get(), numbers.get());
    if (end.position() <= fileEnd()) {
      landmarks = new long[(int) numbers.get()];
      var count = numbers.get(landmarks).remaining() / 2;
      sparse = new Sparse(count, new long[count], new long[count]);
      numbers.get(sparse.indexes).get(sparse.positions);
      endAt(end);
    }
    return end.position();
  }
}
