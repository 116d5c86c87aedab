package org.ordeal.faults.disk.libc;

import java.lang.foreign.MemorySegment;

/**
 * Memory that costs nothing until it is touched, and can be given back while its addresses are
 * kept.
 */
public final class Memory {
  private static final int PROT_READ_WRITE = 3;
  private static final int MAP_PRIVATE_ANONYMOUS_NORESERVE = 0x2 | 0x20 | 0x4000;
  private static final int MADV_DONTNEED = 4;

  private Memory() {}

  /**
   * Reserves addresses, page-aligned and zero. Whoever unmaps them must know that nobody uses them
   * any more.
   *
   * @throws OutOfMemoryError if the kernel refuses
   */
  public static MemorySegment reserve(long bytes) {
    long address =
        Native.callLong(
            "mmap",
            MemorySegment.NULL,
            bytes,
            PROT_READ_WRITE,
            MAP_PRIVATE_ANONYMOUS_NORESERVE,
            -1,
            0L);
    if (address < 0) {
      throw new OutOfMemoryError("The kernel gave no " + bytes + " bytes of address space.");
    }
    return MemorySegment.ofAddress(address).reinterpret(bytes);
  }

  /** Gives the memory back to the kernel; the addresses stay and read as zero. */
  public static void discard(MemorySegment reserved) {

    Native.call("madvise", reserved, reserved.byteSize(), MADV_DONTNEED);
  }

  /** Gives memory and addresses back. */
  public static void release(MemorySegment reserved) {

    Native.call("munmap", reserved, reserved.byteSize());
  }
}
