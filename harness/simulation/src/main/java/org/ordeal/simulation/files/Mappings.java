package org.ordeal.simulation.files;

import static org.ordeal.simulation.files.WatchedMemory.PAGE;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.simulation.files.DiskModel.DiskFile;

/**
 * The mapped files on the disks of a trial. As from a kernel, a disk gets the written pages of a
 * mapping at a sync, when it is unmapped, and when the disk asks for them.
 */
public final class Mappings {

  private record Mapping(OpenFile open, DiskFile file, long position, WatchedMemory memory) {}

  private final Map<Long, Mapping> byAddress = new LinkedHashMap<>();
  private final Map<Object, List<Mapping>> byFile = new HashMap<>();

  Mappings() {}

  public void mapped(OpenFile open, long position, long address, long length) {
    DiskFile file = open.file;
    if (file != null) {
      open.retain();
      Mapping mapping = new Mapping(open, file, position, new WatchedMemory(address, length));
      byAddress.put(address, mapping);
      byFile.computeIfAbsent(file.identity(), _ -> new ArrayList<>()).add(mapping);
    }
  }

  public void unmapping(long address) {
    Mapping mapping = byAddress.remove(address);
    if (mapping != null) {
      handOver(mapping, 0, Long.MAX_VALUE);
      mapping.memory().forget();
      byFile.getOrDefault(mapping.file().identity(), new ArrayList<>()).remove(mapping);
      mapping.open().release();
    }
  }

  /** Does {@code msync}. It covers what was stored before it began, and only within its range. */
  public void sync(long address, long length) throws IOException {
    WatchedMemory memory = WatchedMemory.at(address);
    Mapping mapping = memory == null ? null : byAddress.get(memory.start);
    if (mapping != null) {
      long from = mapping.position() + address - mapping.memory().start;
      handOver(mapping.file(), from, from + length);
      mapping.open().syncHandedOver(true);
    }
  }

  /** Gives a disk the written pages of all its mappings. */
  public void handOver(DiskModel disk) {
    for (Mapping mapping : byAddress.values()) {
      if (disk.equals(mapping.open().disk)) {
        handOver(mapping, 0, Long.MAX_VALUE);
      }
    }
  }

  void handOver(DiskFile file, long from, long to) {
    for (Mapping mapping : byFile.getOrDefault(file.identity(), List.of())) {
      handOver(mapping, from, to);
    }
  }

  private static void handOver(Mapping mapping, long from, long to) {
    WatchedMemory memory = mapping.memory();
    BitSet written = memory.written();
    long length = memory.end - memory.start;
    int first = (int) (Math.clamp(from - mapping.position(), 0, length) / PAGE);
    int limit = (int) Math.ceilDiv(Math.clamp(to - mapping.position(), 0, length), PAGE);
    for (int page = written.nextSetBit(first);
        page >= 0 && page < limit;
        page = written.nextSetBit(page)) {
      int end = Math.min(written.nextClearBit(page), limit);
      written.clear(page, end);
      long offset = (long) page * PAGE;
      long bytes = Math.min((long) end * PAGE, length) - offset;
      MemorySegment pages = MemorySegment.ofAddress(memory.start + offset).reinterpret(bytes);
      mapping.file().writeMapped(mapping.position() + offset, pages);
    }
  }
}
