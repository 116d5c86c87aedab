package org.ordeal.faults.disk.volume;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.trace.DiskOp;

/** Extended attributes of inodes. Thread-safe by the volume's name-space lock. */
public record ExtendedAttributes(Volume volume) {

  /** Of ext4: bytes for all extended attributes of an inode, and for each besides its content. */
  private static final int BLOCK = 4096;

  private static final int BLOCK_HEADER = 36;
  private static final int ENTRY = 16;

  /** The value of an extended attribute, or null. */
  public byte @Nullable [] get(Inode inode, String name) throws IOException {
    try (var _ = Volume.hold(volume.names)) {
      return all(inode).get(name);
    }
  }

  public List<String> names(Inode inode) throws IOException {
    try (var _ = Volume.hold(volume.names)) {
      return List.copyOf(all(inode).keySet());
    }
  }

  /**
   * Sets an extended attribute, or with a null value removes it; flags as in {@code setxattr(2)}.
   */
  public void set(Inode inode, String name, byte @Nullable [] value, int flags) throws IOException {
    try (var _ = Volume.hold(volume.names)) {
      Map<String, byte[]> xattrs = all(inode);
      boolean exists = xattrs.containsKey(name);
      if ((flags & 1) != 0 && exists) {
        throw new ErrnoException(Errno.EEXIST, name);
      }
      if (((flags & 2) != 0 || value == null) && !exists) {
        throw new ErrnoException(Errno.ENODATA, name);
      }
      if (value != null) {
        checkRoom(xattrs, name, value);
      }
      synchronized (inode) {
        if (value == null) {
          xattrs.remove(name);
        } else {
          xattrs.put(name, value.clone());
        }
        inode.xattrsPending = true;
        inode.ctime = Volume.now();
      }
      volume.durability().pending(inode);
      volume.note(new DiskOp.SetAttributes(inode.id(), null));
    }
  }

  /**
   * Rejects attributes that do not fit into one block, as ext4 does: what the host refuses could
   * never be committed.
   */
  private static void checkRoom(Map<String, byte[]> xattrs, String name, byte[] value)
      throws ErrnoException {
    long bytes = BLOCK_HEADER + bytes(name, value);
    for (Map.Entry<String, byte[]> other : xattrs.entrySet()) {
      bytes += other.getKey().equals(name) ? 0 : bytes(other.getKey(), other.getValue());
    }
    if (bytes > BLOCK) {
      throw new ErrnoException(Errno.ENOSPC, "no room for the extended attribute " + name);
    }
  }

  private static long bytes(String name, byte[] value) {
    return ENTRY + ((name.length() + 3L) & ~3) + ((value.length + 3L) & ~3);
  }

  private Map<String, byte[]> all(Inode inode) throws IOException {
    Map<String, byte[]> xattrs = inode.xattrs;
    if (xattrs == null) {
      xattrs = volume.tree.loadXattrs(inode);
      inode.xattrs = xattrs;
    }
    return xattrs;
  }
}
