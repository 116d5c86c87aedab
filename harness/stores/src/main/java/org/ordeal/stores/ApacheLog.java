package org.ordeal.stores;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.ordeal.faults.disk.MessageRecords;
import org.ordeal.faults.disk.MessageRecords.ParsedRecord;

/**
 * Finds the records of a commit log. Each record names its own position, so reading can go on
 * behind any damage. For one thread. DLedger puts a header before each record:
 *
 * <pre>
 *   0       4      8       16     24         32          44          48
 *   | magic | size | index | term | position | checksums | body size | record |
 * </pre>
 */
final class ApacheLog {
  private static final int END_OF_FILE = 0xCBD43194;
  private static final int DLEDGER_END_OF_FILE = -1;

  /** Twice the longest request that a broker takes by default. */
  private static final int MAX_RECORD_BYTES = 32 << 20;

  private static final ByteBuffer ZEROS = ByteBuffer.allocate(4096).asReadOnlyBuffer();

  final NumberedFiles data;

  /** Bytes before each record. */
  final int header;

  ApacheLog(StoreSource store, int bufferBytes) {
    header = store.ledger() == null ? 0 : 48;
    data = new NumberedFiles(store.logFolders(), bufferBytes);
  }

  /** Returns the intact record at a position, which is that behind DLedger's header. */
  Optional<ParsedRecord> record(long position) {
    int size = data.getInt(position);
    boolean begins =
        MessageRecords.isMagic(data.getInt(position + 4))
            && data.getLong(position + 28) == position;
    return begins && size > 0 && size <= Math.min(MAX_RECORD_BYTES, data.fileBytes)
        ? MessageRecords.parse(data.read(position, size))
        : Optional.empty();
  }

  /** Returns the position of the first intact record in a range; -1 if there is none. */
  long find(long from, long to) {
    for (long at = from; at < Math.min(to, data.end()); at = data.skipGap(at)) {
      int length = Math.clamp(data.endOfFile(at) - at, 1, ZEROS.limit());
      ByteBuffer bytes = data.read(at, length + 8);
      int skipped = length == ZEROS.limit() && bytes.slice(4, length).equals(ZEROS) ? length : 0;
      while (skipped < length && !MessageRecords.isMagic(bytes.getInt(skipped + 4))) {
        skipped++;
      }
      if (skipped < length && record(at + skipped).isPresent()) {
        return at + skipped;
      }
      at += Math.min(length, skipped + 1);
    }
    return -1;
  }

  boolean hasSame(ApacheLog other, long position, int length) {
    return data.read(position, length).equals(other.data.read(position, length));
  }

  /** Returns whether the rest of a file is marked as unused. */
  boolean endsFile(long position) {
    long mark = data.getLong(position);
    return header == 0 ? (int) mark == END_OF_FILE : mark >> 32 == DLEDGER_END_OF_FILE;
  }

  /** DLedger's header; the size includes it. */
  record LedgerHeader(int size, long index, long term) {}

  /** Returns the header at a position, if DLedger's recovery accepts it by itself. */
  Optional<LedgerHeader> header(long position) {
    ByteBuffer in = data.read(position, header);
    return header > 0
            && in.getInt(0) > 0
            && in.getLong(24) == position
            && in.getInt(44) >= 0
            && in.getInt(4) == (long) header + in.getInt(44)
        ? Optional.of(new LedgerHeader(in.getInt(4), in.getLong(8), in.getLong(16)))
        : Optional.empty();
  }
}
