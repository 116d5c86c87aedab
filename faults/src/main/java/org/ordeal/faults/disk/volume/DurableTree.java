package org.ordeal.faults.disk.volume;

import static org.ordeal.faults.disk.libc.ErrnoException.check;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.ordeal.faults.disk.libc.Descriptors;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.libc.FileStat;
import org.ordeal.faults.disk.libc.Libc;
import org.ordeal.faults.disk.libc.PathCalls;
import org.ordeal.faults.disk.volume.Inode.DurableName;

/**
 * The backing directory: applies committed changes to it, and knows where each inode lies in it.
 *
 * <p>Guarded by the volume's name-space lock. Paths have one char for each byte.
 */
final class DurableTree {
  private final String orphans;
  private final Consumer<Change> applied;
  private final BackingPaths paths;
  private final Descriptors descriptors = Descriptors.ofThisProcess();

  DurableTree(String root, String orphans, Consumer<Change> applied) throws IOException {
    this.applied = applied;
    this.orphans = orphans;
    this.paths = new BackingPaths(root);
    emptyOrphans();
  }

  /**
   * Opens the backing file for a program, if there is one.
   *
   * @throws ErrnoException EMFILE where programs have too many files open for this process
   */
  void openForProgram(Inode inode) throws IOException {
    FileData data = inode.file();
    if (data.fd() >= 0) {
      return;
    }
    open(inode);
    if (descriptors.reserved(data.fd())) {
      data.detach();
      throw new ErrnoException(
          Errno.EMFILE,
          "programs have %d files open, as many as the disk daemon may; raise its limit (ulimit -n)"
              .formatted(descriptors.limit()));
    }
  }

  /** Opens the backing file of a regular file, if it has one. */
  void open(Inode inode) throws IOException {
    FileData data = inode.file();
    if (!inode.materialized || data.fd() >= 0) {
      return;
    }
    try (BackingPaths.Access _ = paths.access(directories(inode))) {
      String path = paths.of(inode);
      int fd = Libc.open(path, Libc.O_RDWR | Libc.O_CLOEXEC, 0);
      if (fd == -Errno.EACCES) {
        // Whoever serves the disk must reach files whose mode shuts their owner out.
        int mode = PathCalls.lstat(path).mode() & Inode.PERMISSIONS;
        check(PathCalls.chmod(path, mode | 0600), "give access to", path);
        fd = Libc.open(path, Libc.O_RDWR | Libc.O_CLOEXEC, 0);
        check(PathCalls.chmod(path, mode), "restore the mode of", path);
      }
      check(fd, "open", path);
      data.attach(fd);
    }
  }

  /** Returns where an inode lies. */
  String path(Inode inode) throws ErrnoException {
    return paths.of(inode);
  }

  /** The directories in which an inode has its durable names. */
  private static List<Inode> directories(Inode inode) {
    return inode.durableNames.stream().map(DurableName::directory).toList();
  }

  /** Receiver of the names in a directory. */
  interface Listing {
    void name(String name, String path) throws IOException;
  }

  /** Reads the names in a directory. */
  void list(Inode directory, Listing listing) throws IOException {
    try (BackingPaths.Access _ = paths.access(List.of(directory))) {
      for (String name : PathCalls.list(paths.of(directory))) {
        listing.name(name, paths.of(new DurableName(directory, name)));
      }
    }
  }

  /** Makes a change durable. */
  void apply(Change change) throws IOException {
    switch (change) {
      case Change.Create c -> materialize(c.directory());
      case Change.HardLink l -> materialize(l.directory());
      case Change.Move r -> materialize(r.to());
      case Change.Unlink u -> {}
      case Change.Exchange e -> {}
    }
    try (BackingPaths.Access _ = paths.access(change.directories())) {
      make(change);
    }
    applied.accept(change);
  }

  private void make(Change change) throws IOException {
    switch (change) {
      case Change.Create c -> name(c.directory(), c.name(), c.inode());
      case Change.HardLink l -> name(l.directory(), l.name(), l.inode());
      case Change.Unlink u -> unlink(u.directory(), u.name(), u.inode());
      case Change.Move r -> rename(r);
      case Change.Exchange e -> exchange(e);
    }
  }

  /** Gives an inode a further durable name; makes it exist if it does not. */
  private void name(Inode directory, String name, Inode inode) throws IOException {
    String path = paths.of(new DurableName(directory, name));
    if (inode.orphanPath != null) {
      check(PathCalls.rename(inode.orphanPath, path, 0), "name the orphan", path);
      inode.orphanPath = null;
    } else if (!inode.durableNames.isEmpty()) {
      check(PathCalls.link(paths.of(inode), path), "link", path);
    } else {
      make(inode, path);
    }
    inode.durableNames.add(new DurableName(directory, name));
  }

  /** Makes an inode exist in the backing tree: without a name yet if it has none. */
  void materialize(Inode inode) throws IOException {
    if (!inode.materialized) {
      String path = orphans + "/" + inode.id();
      make(inode, path);
      inode.orphanPath = path;
    }
  }

  private void make(Inode inode, String path) throws IOException {
    synchronized (inode) {
      int permissions = inode.mode & Inode.PERMISSIONS;
      if (inode.isDirectory()) {
        check(PathCalls.mkdir(path, permissions), "make the directory", path);
      } else if (inode.target() != null) {
        check(PathCalls.symlink(inode.target(), path), "make the symbolic link", path);
      } else if (inode.isRegular()) {
        int fd =
            Libc.open(path, Libc.O_RDWR | Libc.O_CREAT | Libc.O_EXCL | Libc.O_CLOEXEC, permissions);
        check(fd, "create", path);
        if (descriptors.reserved(fd)) {
          Libc.close(fd); // it is opened again when it is used
        } else {
          inode.file().attach(fd);
        }
      } else {
        check(PathCalls.mknod(path, inode.mode, inode.rdev), "make the node", path);
      }
      inode.materialized = true;
      try {
        writeAttributes(inode, path);
      } catch (IOException e) {
        unmake(inode, path);
        throw e;
      }
    }
  }

  /** Takes back what was half made, so that the next commit can make it. */
  private static void unmake(Inode inode, String path) {
    inode.materialized = false;
    if (inode.data != null) {
      inode.data.detach();
    }
    int ignored = inode.isDirectory() ? PathCalls.rmdir(path) : PathCalls.unlink(path);
  }

  /** Brings mode, owner, times and extended attributes up to date where they are not. */
  void commitAttributes(Inode inode) throws IOException {
    if (inode.materialized && (inode.attributesPending || inode.xattrsPending)) {
      if (!inode.isPlaced()) {
        return;
      }
      try (BackingPaths.Access _ = paths.access(directories(inode))) {
        synchronized (inode) {
          writeAttributes(inode, paths.of(inode));
        }
      }
    }
  }

  private void writeAttributes(Inode inode, String path) throws IOException {
    if (paths.mayChown()) {
      check(PathCalls.lchown(path, inode.uid, inode.gid), "set the owner of", path);
    }
    if (inode.target() == null) {
      check(PathCalls.chmod(path, inode.mode & Inode.PERMISSIONS), "set the mode of", path);
    }
    if (inode.xattrsPending) {
      writeXattrs(inode, path);
    }
    check(PathCalls.setTimes(path, inode.atime, inode.mtime), "set the times of", path);
    if (inode.data != null) {
      inode.data.dropTimes();
    }
    inode.xattrsPending = false;
    inode.attributesPending = false;
  }

  private static void writeXattrs(Inode inode, String path) throws IOException {
    Map<String, byte[]> wanted = inode.xattrs;
    if (wanted == null) {
      return;
    }
    for (String name : PathCalls.listXattr(path)) {
      if (!wanted.containsKey(name)) {
        int ignored = PathCalls.lremovexattr(path, name);
      }
    }
    try (Arena arena = Arena.ofConfined()) {
      for (Map.Entry<String, byte[]> entry : wanted.entrySet()) {
        byte[] value = entry.getValue();
        MemorySegment bytes = arena.allocate(Math.max(1, value.length));
        MemorySegment.copy(value, 0, bytes, ValueLayout.JAVA_BYTE, 0, value.length);
        check(
            PathCalls.lsetxattr(path, entry.getKey(), bytes, value.length, 0),
            "set an extended attribute of",
            path);
      }
    }
  }

  /** The extended attributes that an inode has in the backing tree. */
  Map<String, byte[]> loadXattrs(Inode inode) throws IOException {
    Map<String, byte[]> loaded = new TreeMap<>();
    if (inode.materialized && inode.isPlaced()) {
      try (BackingPaths.Access _ = paths.access(directories(inode))) {
        String path = paths.of(inode);
        for (String name : PathCalls.listXattr(path)) {
          loaded.put(name, PathCalls.getXattr(path, name));
        }
      }
    }
    return loaded;
  }

  private void unlink(Inode directory, String name, Inode inode) throws IOException {
    DurableName durable = new DurableName(directory, name);
    if (!inode.durableNames.contains(durable)) {
      return;
    }
    String path = paths.of(durable);
    if (inode.durableNames.size() == 1 && rescue(inode, path)) {
      inode.durableNames.remove(durable);
      return;
    }
    check(inode.isDirectory() ? PathCalls.rmdir(path) : PathCalls.unlink(path), "remove", path);
    inode.durableNames.remove(durable);
    BackingPaths.release(inode);
  }

  /**
   * Keeps an inode that loses its last durable name but is still wanted. Returns whether it moved
   * to the orphans.
   */
  private boolean rescue(Inode inode, String path) throws IOException {
    if (inode.links > 0 && !inode.isDirectory()) {
      String orphan = orphans + "/" + inode.id();
      check(PathCalls.rename(path, orphan, 0), "orphan", path);
      inode.orphanPath = orphan;
      return true;
    }
    if (inode.isRegular() && inode.isReachable()) {
      open(inode);
    }
    return false;
  }

  private void rename(Change.Move r) throws IOException {
    DurableName source = new DurableName(r.from(), r.fromName());
    DurableName target = new DurableName(r.to(), r.toName());
    String from = paths.of(source);
    String to = paths.of(target);
    Inode replaced = r.replaced();
    if (replaced != null && replaced.durableNames.size() == 1) {
      rescue(replaced, to);
    }
    check(PathCalls.rename(from, to, 0), "rename", from + " to " + to);
    if (replaced != null) {
      replaced.durableNames.remove(target);
      BackingPaths.release(replaced);
    }
    r.inode().durableNames.remove(source);
    r.inode().durableNames.add(target);
  }

  private void exchange(Change.Exchange e) throws IOException {
    DurableName one = new DurableName(e.from(), e.fromName());
    DurableName other = new DurableName(e.to(), e.toName());
    String from = paths.of(one);
    String to = paths.of(other);
    check(PathCalls.rename(from, to, PathCalls.RENAME_EXCHANGE), "exchange", from + " and " + to);
    e.inode().durableNames.remove(one);
    e.other().durableNames.remove(other);
    e.inode().durableNames.add(other);
    e.other().durableNames.add(one);
  }

  /** Removes what has no name, as a file system check after a crash does. */
  void emptyOrphans() throws ErrnoException {
    int made = PathCalls.mkdir(orphans, 0700);
    if (made == -Errno.EEXIST) {
      for (String name : PathCalls.list(orphans)) {
        remove(orphans + "/" + name);
      }
    } else {
      check(made, "make the directory of orphans", orphans);
    }
  }

  /** Takes the orphans' directory away. */
  void removeOrphans() throws ErrnoException {
    emptyOrphans();
    check(PathCalls.rmdir(orphans), "remove the directory of orphans", orphans);
  }

  private static void remove(String path) throws ErrnoException {
    FileStat stat = PathCalls.lstat(path);
    if ((stat.mode() & Inode.S_IFMT) == Inode.S_IFDIR) {
      for (String name : PathCalls.list(path)) {
        remove(path + "/" + name);
      }
      check(PathCalls.rmdir(path), "remove", path);
    } else {
      check(PathCalls.unlink(path), "remove", path);
    }
  }
}
