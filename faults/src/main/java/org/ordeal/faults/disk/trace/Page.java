package org.ordeal.faults.disk.trace;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** The immutable content of one page. */
public final class Page {
  public static final int BYTES = 4096;

  /** The only page that is all zeros. */
  public static final Page ZEROS = new Page(new byte[BYTES]);

  private final byte[] bytes;
  private final long hash;

  private Page(byte[] bytes) {
    this.bytes = bytes;
    // Two polynomials, both computed by the processor, act as one of 64 bits.
    CRC32 low = new CRC32();
    CRC32C high = new CRC32C();
    low.update(bytes);
    high.update(bytes);
    this.hash = high.getValue() << 32 | low.getValue();
  }

  /** Returns the page with other bytes from an offset on; this one if they are the same. */
  public Page with(int offset, MemorySegment part) {
    byte[] copy = bytes.clone();
    MemorySegment.copy(part, 0, MemorySegment.ofArray(copy), offset, part.byteSize());
    if (Arrays.equals(copy, bytes)) {
      return this;
    }
    return Arrays.equals(copy, ZEROS.bytes) ? ZEROS : new Page(copy);
  }

  /** Returns a read-only view. */
  public MemorySegment bytes() {
    return MemorySegment.ofArray(bytes).asReadOnly();
  }

  /** Returns a hash of 64 bits. */
  public long hash() {
    return hash;
  }
}
