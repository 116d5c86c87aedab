package org.ordeal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Goes through the records of one segment file in order, checking each, with large reads. One
 * thread.
 */
final class RecordScanner {
  private static final int READ_BYTES = 1 << 17;

  private final Segment segment;
  private final long limit;
  private ByteBuffer buffer = ByteBuffer.allocate(READ_BYTES).limit(0);
  private long bufferAt;
  private long position;
  private long searchedFrom;

  /**
   * @param from the position of a record
   * @param limit the position at which to stop, unless the file ends earlier
   */
  RecordScanner(Segment segment, long from, long limit) throws IOException {
    this.segment = segment;
    this.position = from;
    this.bufferAt = from;
    this.limit = Math.min(limit, segment.fileEnd());
  }

  /** Returns the position after the last record that was returned. */
  long position() {
    return position;
  }

  /**
   * The next record if it is complete, matches its checksum and says that it lies where it lies;
   * else null.
   */
  LogRecord.@Nullable Header next() throws IOException {
    var header = intactAt(position);
    if (header != null) {
      position += header.size();
    }
    return header;
  }

  private LogRecord.@Nullable Header intactAt(long at) throws IOException {
    if (!fill(at, LogRecord.HEADER_BYTES)) {
      return null;
    }
    var header = LogRecord.Header.read(buffer);
    if (header == null || header.position() != at || !fill(at, header.size())) {
      return null;
    }
    return LogRecord.intact(buffer, buffer.position(), header.size()) ? header : null;
  }

  /** Returns the next intact record, however much damage lies before it; null at the end. */
  LogRecord.@Nullable Header nextIntact() throws IOException {
    searchedFrom = position;
    for (var at = position; at + LogRecord.HEADER_BYTES <= limit; at++) {
      var header = intactAt(at);
      if (header != null) {
        position = at + header.size();
        return header;
      }
    }
    return null;
  }

  /** Returns the first intact record with at least this index; null where there is none. */
  LogRecord.@Nullable Header seek(long index) throws IOException {
    var header = nextIntact();
    while (header != null && header.index() < index) {
      header = nextIntact();
    }
    return header;
  }

  /** Returns the position at which the last search began: skipped damage begins there. */
  long searchedFrom() {
    return searchedFrom;
  }

  /** Returns whether a further record was written when the one at a position had been forced. */
  boolean provesForced(long broken) throws IOException {
    var header = nextIntact();
    while (header != null && header.stable() <= broken) {
      header = nextIntact();
    }
    return header != null;
  }

  /** Has the buffer begin at {@code at} with so many bytes; false where the file is shorter. */
  private boolean fill(long at, int bytes) throws IOException {
    if (at + bytes > limit) {
      return false;
    }
    if (at < bufferAt || at + bytes > bufferAt + buffer.limit()) {
      if (bytes > buffer.capacity()) {
        buffer = ByteBuffer.allocate(bytes + READ_BYTES);
      }
      buffer.clear().limit((int) Math.min(buffer.capacity(), limit - at));
      segment.file.read(buffer, segment.fileOffset(at));
      bufferAt = at;
    }
    buffer.position((int) (at - bufferAt));
    return true;
  }
}
