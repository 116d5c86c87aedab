package org.ordeal.simulation.files;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.SimulatedProcess;

/**
 * Memory outside the heap whose written pages are noted, as a processor notes dirty pages. Every
 * buffer and memory segment writes through one class of the JDK, which the patch makes call {@link
 * #writing}. Writes by {@code Unsafe} or by native code are not seen.
 */
public final class WatchedMemory {

  public static final int PAGE = 4096;

  private static WatchedMemory[] byAddress = new WatchedMemory[0];
  private static @Nullable WatchedMemory lastWritten;

  final long start;
  final long end;
  private final BitSet written = new BitSet();

  WatchedMemory(long start, long length) {
    this.start = start;
    this.end = start + length;
    add(this);
  }

  private static void add(WatchedMemory memory) {
    int place = below(memory.start) + 1;
    WatchedMemory[] more = Arrays.copyOf(byAddress, byAddress.length + 1);
    System.arraycopy(byAddress, place, more, place + 1, byAddress.length - place);
    more[place] = memory;
    byAddress = more;
  }

  /** Watches a direct buffer that is no mapping, until the calling process ends. */
  public static WatchedMemory of(ByteBuffer buffer) {
    WatchedMemory memory = new WatchedMemory(JdkFiles.address(buffer), buffer.capacity());
    SimulatedProcess.current().own(memory::forget);
    return memory;
  }

  /** Frees a direct buffer when the calling process ends; no collector does so during a trial. */
  public static <T extends ByteBuffer> T freedWithProcess(T buffer) {
    SimulatedProcess.current().own(() -> JdkFiles.free(buffer));
    return buffer;
  }

  /** Returns the pages that were written; the caller clears those that it has dealt with. */
  public BitSet written() {
    return written;
  }

  void forget() {
    byAddress = Arrays.stream(byAddress).filter(one -> one != this).toArray(WatchedMemory[]::new);
    lastWritten = null;
  }

  static void forgetAll() {
    byAddress = new WatchedMemory[0];
    lastWritten = null;
  }

  /** Returns the index of the last region that starts at or before an address; -1 for none. */
  private static int below(long address) {
    WatchedMemory[] all = byAddress;
    int low = 0;
    int high = all.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      if (all[middle].start <= address) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return high;
  }

  static @Nullable WatchedMemory at(long address) {
    int index = below(address);
    return index >= 0 && address < byAddress[index].end ? byAddress[index] : null;
  }

  /** Notes a write that a simulated thread is about to make. */
  public static void writing(long address, long length) {
    WatchedMemory memory = lastWritten;
    if (memory == null || address < memory.start || address >= memory.end) {
      memory = at(address);
      if (memory == null) {
        return;
      }
      lastWritten = memory;
    }
    long from = address - memory.start;
    long to = Math.min(address + length, memory.end) - memory.start;
    memory.written.set((int) (from / PAGE), (int) Math.ceilDiv(to, PAGE));
  }
}
