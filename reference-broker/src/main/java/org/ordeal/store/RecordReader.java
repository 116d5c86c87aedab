package org.ordeal.store;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Reads the records of a commit log by index and by position, and checks what it reads. Any number
 * of threads may, beside one that writes; none waits for another.
 *
 * @param ring positions that are known already; what is found is put there
 * @param directory named in errors
 */
record RecordReader(Segments segments, PositionRing ring, Path directory) {

  /** The record with this index, which must be on disk. */
  CommitLog.Read read(long index) throws IOException {
    var position = positionOf(index);
    var read = readRecord(position);
    if (read.record().index() != index) {
      throw damaged(position, "it holds index " + read.record().index() + " instead of " + index);
    }
    ring.put(index + 1, position + read.record().size());
    return read;
  }

  /** The term of a record on disk, or of the one before the oldest; 0 where that is not known. */
  long term(long index) throws IOException {
    var oldest = segments.oldest();
    if (index == oldest.firstIndex - 1) {
      return oldest.previousTerm;
    }
    var active = segments.active();
    if (index < oldest.firstIndex || index > active.lastIndex()) {
      return 0;
    }
    var known = index >= active.firstIndex ? active.termIfKnown(index) : -1;
    return known >= 0 ? known : read(index).record().term();
  }

  /** The position of a record on disk by its index. */
  long positionOf(long index) throws IOException {
    var known = ring.get(index);
    if (known >= 0) {
      return known;
    }
    var segment = segments.ofIndex(index);
    var scanner = new RecordScanner(segment, segment.floorOfIndex(index), segment.end());
    var header = scanner.seek(index);
    if (header == null || header.index() > index) {
      throw damaged(scanner.searchedFrom(), "entry " + index + " is missing");
    }
    ring.put(index, header.position());
    return header.position();
  }

  /** The position after a record on disk by its index. */
  long positionAfter(long index) throws IOException {
    var position = positionOf(index);
    return position + readRecord(position).record().size();
  }

  private LogRecord.Header header(long position) throws IOException {
    var bytes = ByteBuffer.allocate(LogRecord.HEADER_BYTES);
    var there = contiguousBytes(position);
    if (there >= LogRecord.HEADER_BYTES) {
      readPart(position, bytes);
      var header = LogRecord.Header.read(bytes.rewind());
      if (header != null && header.position() == position && header.size() <= there) {
        return header;
      }
    }
    throw damaged(position, "no record begins there");
  }

  /** The record that begins at this position, checked. */
  CommitLog.Read readRecord(long position) throws IOException {
    var header = header(position);
    var whole = ByteBuffer.allocate(header.size());
    readPart(position, whole);
    if (!LogRecord.intact(whole, 0, header.size())) {
      throw damaged(position, "its checksum does not match");
    }
    var payload = whole.slice(LogRecord.HEADER_BYTES, header.size() - LogRecord.HEADER_BYTES);
    return new CommitLog.Read(
        new LogRecord(header.type(), header.index(), header.term(), payload), position);
  }

  private void readPart(long record, ByteBuffer target) throws IOException {
    try {
      readBytes(record, target);
    } catch (EOFException e) {
      throw damaged(record, "its file ends too early");
    }
  }

  private DamagedLogException damaged(long position, String what) {
    return new DamagedLogException(
        "The record at position %d of the commit log in %s is damaged: %s."
            .formatted(position, directory, what),
        position);
  }

  /** See {@link CommitLog#readBytes}. */
  void readBytes(long position, ByteBuffer target) throws IOException {
    var segment = segments.ofPosition(position);
    if (position < segment.base || position + target.remaining() > segment.end()) {
      throw new IOException(
          "The commit log in %s has no %d bytes at position %d: it reaches from %d to %d there."
              .formatted(directory, target.remaining(), position, segment.base, segment.end()));
    }
    segment.file.read(target, segment.fileOffset(position));
  }

  /**
   * Returns how many bytes can be read from this position on in one piece; 0 where there are none.
   */
  long contiguousBytes(long position) {
    var segment = segments.ofPosition(position);
    return position < segment.base ? 0 : Math.max(0, segment.end() - position);
  }
}
