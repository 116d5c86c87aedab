package org.ordeal.faults.disk.volume;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.libc.PathCalls;
import org.ordeal.faults.disk.trace.DiskOp;

/**
 * Operations on names: what processes see changes at once, and a {@link Change} for the backing
 * directory is journaled.
 *
 * <p>Permissions are the kernel's affair. Thread-safe by the volume's name-space lock.
 */
public record NameSpace(Volume volume) {
  public static final int RENAME_NOREPLACE = 1;
  public static final int RENAME_EXCHANGE = 2;
  private static final int NAME_MAX = 255;
  private static final int LINK_MAX = 65_000;

  /** On ext4 the target of a shorter symbolic link is in the inode, and needs no block. */
  private static final int INLINE_SYMLINK = 60;

  /** One name in a directory. */
  public record DirEntry(String name, Inode inode) {}

  /**
   * The inode of a name, or null. With {@code counted} the kernel now knows it, until {@link
   * #forget}.
   */
  public @Nullable Inode lookup(Inode directory, String name, boolean counted) throws IOException {
    checkName(name);
    try (var _ = Volume.hold(volume.names)) {
      Inode found = children(directory).get(name);
      if (found != null && counted) {
        found.lookups.incrementAndGet();
      }
      return found;
    }
  }

  public List<DirEntry> list(Inode directory) throws IOException {
    try (var _ = Volume.hold(volume.names)) {
      List<DirEntry> entries = new ArrayList<>();
      children(directory).forEach((name, inode) -> entries.add(new DirEntry(name, inode)));
      return entries;
    }
  }

  /** The directory that a directory lies in; the root lies in itself. */
  public Inode parent(Inode directory) {
    Inode parent = directory.parent;
    return parent == null ? directory : parent;
  }

  private Map<String, Inode> children(Inode directory) throws IOException {
    if (!directory.isDirectory()) {
      throw new ErrnoException(Errno.ENOTDIR, "no directory");
    }
    Map<String, Inode> children = directory.children;
    if (children == null) {
      Map<String, Inode> loaded = new TreeMap<>();
      volume.tree.list(
          directory, (name, path) -> loaded.put(name, volume.load(directory, name, path)));
      children = loaded;
      directory.children = loaded;
    }
    return children;
  }

  /** Makes a file, directory or other node; the kernel knows it from now on. */
  public Inode make(Inode directory, String name, int mode, int rdev, int uid, int gid)
      throws IOException {
    return make(directory, name, mode, rdev, uid, gid, null);
  }

  /** Makes a symbolic link. */
  public Inode symlink(Inode directory, String name, String target, int uid, int gid)
      throws IOException {
    if (target.isEmpty() || target.length() >= 4096) {
      throw new ErrnoException(
          target.isEmpty() ? Errno.ENOENT : Errno.ENAMETOOLONG, "target of a symbolic link");
    }
    return make(directory, name, Inode.S_IFLNK | 0777, 0, uid, gid, target);
  }

  Inode make(
      Inode directory, String name, int mode, int rdev, int uid, int gid, @Nullable String target)
      throws IOException {
    checkName(name);
    try (var _ = Volume.hold(volume.names)) {
      Map<String, Inode> children = alive(directory);
      if (children.containsKey(name)) {
        throw new ErrnoException(Errno.EEXIST, name);
      }
      boolean isDirectory = (mode & Inode.S_IFMT) == Inode.S_IFDIR;
      if (isDirectory || (target != null && target.length() >= INLINE_SYMLINK)) {
        volume.contents().allocateBlock(directory);
      }
      int group = gid;
      int permissions = mode;
      if ((directory.mode & Inode.S_ISGID) != 0) {
        group = directory.gid;
        permissions |= isDirectory ? Inode.S_ISGID : 0;
      }
      Inode inode = volume.create(permissions, rdev, uid, group, target);
      inode.links = isDirectory ? 2 : 1;
      if (isDirectory) {
        inode.children = new TreeMap<>();
        directory.links++;
      }
      place(inode, directory, name, children);
      inode.lookups.incrementAndGet();
      volume.journal.add(new Change.Create(directory, name, inode));
      volume.note(new DiskOp.Make(directory.id(), name, inode.id(), mode, target));
      return inode;
    }
  }

  /** Gives a file a further name. */
  public void link(Inode inode, Inode directory, String name) throws IOException {
    checkName(name);
    try (var _ = Volume.hold(volume.names)) {
      Map<String, Inode> children = alive(directory);
      if (children.containsKey(name)) {
        throw new ErrnoException(Errno.EEXIST, name);
      }
      if (inode.isDirectory()) {
        throw new ErrnoException(Errno.EPERM, name);
      }
      if (inode.links <= 0) {
        throw new ErrnoException(Errno.ENOENT, name);
      }
      if (inode.links >= LINK_MAX) {
        throw new ErrnoException(Errno.EMLINK, name);
      }
      inode.links++;
      place(inode, directory, name, children);
      inode.lookups.incrementAndGet();
      changed(inode);
      volume.journal.add(new Change.HardLink(directory, name, inode));
      volume.note(new DiskOp.Link(directory.id(), name, inode.id()));
    }
  }

  /** Removes a name: of a directory, which must be empty, or of anything else. */
  public void remove(Inode directory, String name, boolean isDirectory) throws IOException {
    checkName(name);
    try (var _ = Volume.hold(volume.names)) {
      Map<String, Inode> children = children(directory);
      Inode inode = children.get(name);
      if (inode == null) {
        throw new ErrnoException(Errno.ENOENT, name);
      }
      if (inode.isDirectory() != isDirectory) {
        throw new ErrnoException(isDirectory ? Errno.ENOTDIR : Errno.EISDIR, name);
      }
      if (isDirectory && !children(inode).isEmpty()) {
        throw new ErrnoException(Errno.ENOTEMPTY, name);
      }
      children.remove(name);
      volume.contents().touch(directory);
      dropLink(directory, inode);
      volume.journal.add(new Change.Unlink(directory, name, inode));
      volume.note(new DiskOp.Remove(directory.id(), name, isDirectory));
      idle(inode);
    }
  }

  private void dropLink(Inode directory, Inode inode) {
    if (inode.isDirectory()) {
      inode.links = 0;
      directory.links = Math.max(2, directory.links - 1);
    } else {
      inode.links--;
    }
    changed(inode);
  }

  /** Moves a name; {@code flags} as in {@code renameat2(2)}. */
  public void rename(Inode from, String fromName, Inode to, String toName, int flags)
      throws IOException {
    checkName(fromName);
    checkName(toName);
    if ((flags & ~(RENAME_NOREPLACE | RENAME_EXCHANGE)) != 0) {
      throw new ErrnoException(Errno.EINVAL, "rename flags " + flags);
    }
    try (var _ = Volume.hold(volume.names)) {
      Map<String, Inode> source = children(from);
      Map<String, Inode> destination = alive(to);
      Inode inode = source.get(fromName);
      Inode other = destination.get(toName);
      if (inode == null || ((flags & RENAME_EXCHANGE) != 0 && other == null)) {
        throw new ErrnoException(Errno.ENOENT, fromName);
      }
      if ((flags & RENAME_NOREPLACE) != 0 && other != null) {
        throw new ErrnoException(Errno.EEXIST, toName);
      }
      if (inode == other) {
        return;
      }
      if (other != null && (flags & RENAME_EXCHANGE) != 0) {
        exchange(from, fromName, to, toName, inode, other);
      } else {
        move(from, fromName, to, toName, inode, other);
      }
      volume.note(new DiskOp.Rename(from.id(), fromName, to.id(), toName, flags));
    }
  }

  private void move(
      Inode from, String fromName, Inode to, String toName, Inode inode, @Nullable Inode replaced)
      throws IOException {
    if (replaced != null) {
      if (replaced.isDirectory() != inode.isDirectory()) {
        throw new ErrnoException(replaced.isDirectory() ? Errno.EISDIR : Errno.ENOTDIR, toName);
      }
      if (replaced.isDirectory() && !children(replaced).isEmpty()) {
        throw new ErrnoException(Errno.ENOTEMPTY, toName);
      }
      if (volume.settings.flushOnReplace()
          && volume.settings.metadata() == MetadataMode.EXT4
          && inode.isRegular()) {
        volume.tree.open(inode);
        volume.durability().flushWithMetadata(inode);
        closeIfIdle(inode);
      }
      dropLink(to, replaced);
    }
    children(from).remove(fromName);
    volume.contents().touch(from);
    place(inode, to, toName, children(to));
    if (inode.isDirectory() && from != to) {
      from.links = Math.max(2, from.links - 1);
      to.links++;
    }
    changed(inode);
    volume.journal.add(new Change.Move(from, fromName, to, toName, inode, replaced));
    if (replaced != null) {
      idle(replaced);
    }
  }

  private void exchange(
      Inode from, String fromName, Inode to, String toName, Inode inode, Inode other)
      throws IOException {
    place(inode, to, toName, children(to));
    place(other, from, fromName, children(from));
    if (from != to && inode.isDirectory() != other.isDirectory()) {
      int moved = inode.isDirectory() ? 1 : -1;
      from.links = Math.max(2, from.links - moved);
      to.links = Math.max(2, to.links + moved);
    }
    changed(inode);
    changed(other);
    volume.journal.add(new Change.Exchange(from, fromName, to, toName, inode, other));
  }

  private void place(Inode inode, Inode directory, String name, Map<String, Inode> children) {
    children.put(name, inode);
    inode.parent = directory;
    inode.name = name;
    volume.contents().touch(directory);
  }

  private static void changed(Inode inode) {
    synchronized (inode) {
      inode.ctime = Volume.now();
    }
  }

  private Map<String, Inode> alive(Inode directory) throws IOException {
    Map<String, Inode> children = children(directory);
    if (directory.links <= 0) {
      throw new ErrnoException(Errno.ENOENT, "the directory was removed");
    }
    return children;
  }

  private static void checkName(String name) throws ErrnoException {
    if (name.length() > NAME_MAX) {
      throw new ErrnoException(Errno.ENAMETOOLONG, name);
    }
  }

  // ---- what the kernel knows ----

  /** The kernel forgets so many of its references. */
  public void forget(Inode inode, long count) {
    if (inode.lookups.addAndGet(-count) <= 0 && inode.links <= 0) {
      idle(inode);
    }
  }

  /**
   * Frees what an inode that is not open holds. Its content stays while the kernel may reach it, or
   * a cut may keep a part of the journal in which it still has a name.
   */
  void idle(Inode inode) {
    try (var _ = Volume.hold(volume.names)) {
      if (inode.opens.get() > 0) {
        return;
      }
      FileData data = inode.data;
      if (inode.links <= 0 && data != null && volume.inodes.get(inode.id()) == inode) {
        release(inode, data);
      }
      if (inode.isReachable() || inode.journaled > 0) {
        closeIfIdle(inode);
        return;
      }
      if (data != null) {
        data.dropAll();
        data.detach();
        volume.dirtyFiles.remove(inode);
      }
      if (volume.inodes.remove(inode.id(), inode)) {
        volume.note(new DiskOp.Forget(inode.id()));
      }
      BackingPaths.release(inode);
      volume.durability().forget(inode);
      if (inode.orphanPath != null && !inode.isDirectory()) {
        int ignored = PathCalls.unlink(inode.orphanPath);
        inode.orphanPath = null;
      }
    }
  }

  private void release(Inode inode, FileData data) {
    if (inode.parent != null) {
      volume.contents().free(inode, 0);
      volume.used.addAndGet(-data.size());
      inode.parent = null;
    }
  }

  /**
   * Closes the backing file of a file that nobody has open, if it can be opened again: there may be
   * more unsynced files than this process may have descriptors. Under the name-space lock, under
   * which files are opened too.
   */
  void closeIfIdle(Inode inode) {
    FileData data = inode.data;
    if (data != null && inode.opens.get() == 0) {
      if (inode.isPlaced()) {
        data.detach();
      }
      if (data.pages() == 0) {
        volume.dirtyFiles.remove(inode);
      }
    }
  }
}
