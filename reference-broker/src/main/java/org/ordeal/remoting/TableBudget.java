package org.ordeal.remoting;

import java.util.function.LongSupplier;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.ResponseCode;

/** Limit on the memory of a table that requests can grow. Not thread-safe: use the table's lock. */
public final class TableBudget {
  private final String rows;
  private final long maxBytes;
  private final LongSupplier bytes;

  /** At least the bytes of the table: it only grows, and is counted again at the limit. */
  private long estimate;

  /**
   * @param rows the table's contents, as a plural noun for the refusal
   * @param bytes counts the estimated bytes of the whole table
   */
  public TableBudget(String rows, long maxBytes, LongSupplier bytes) {
    this.rows = rows;
    this.maxBytes = maxBytes;
    this.bytes = bytes;
  }

  /**
   * Admits a change that adds so many bytes. A change that adds none is always admitted.
   *
   * @throws BadRequestException with SYSTEM_BUSY where the table is full
   */
  public void reserve(long growth) throws BadRequestException {
    if (growth > 0 && (estimate += growth) > maxBytes) {
      estimate = bytes.getAsLong() + growth;
      if (estimate > maxBytes) {
        throw new BadRequestException(ResponseCode.SYSTEM_BUSY, "Too many " + rows + ".");
      }
    }
  }
}
