package org.ordeal.faults.disk.server;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import org.ordeal.faults.disk.fuse.FuseRequest;
import org.ordeal.faults.disk.fuse.Opcode;
import org.ordeal.faults.disk.volume.Inode;
import org.ordeal.faults.disk.volume.Volume;

/** The data path within this process. */
record DirectPath(Volume volume) implements DataPath {
  private static final int WRITE_HEADER = 40;

  private static final int WRITE_KILL_SUIDGID = 1 << 2;

  @Override
  public int carry(FuseRequest request, long epoch) throws IOException {
    try (var _ = volume.enter(epoch)) {
      Inode inode = volume.inode(request.node());
      int opcode = request.opcode();
      if (opcode == Opcode.FSYNC) {
        volume.durability().sync(inode, request.isDataSync());
        return 0;
      }
      long offset = request.u64(8);
      int length = request.u32(16);
      if (opcode == Opcode.READ) {
        return volume
            .contents()
            .read(inode, offset, Math.min(length, FuseRequest.MAX_DATA), request.answer());
      }
      boolean dropSetId = (request.u32(20) & WRITE_KILL_SUIDGID) != 0;
      MemorySegment data = request.data(WRITE_HEADER, length);
      if (!request.writesMappedPages()) {
        length = volume.contents().writeWhatFits(inode, offset, length, data, dropSetId);
      } else { // The kernel ignores the count for the pages of a memory map.
        volume.contents().write(inode, offset, length, data, dropSetId);
      }
      request.put32(0, length);
      request.put32(4, 0);
      return 8;
    }
  }
}
