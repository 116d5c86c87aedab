package org.ordeal.cluster.simulation;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.faults.disk.libc.Libc;
import org.ordeal.faults.disk.libc.PathBytes;
import org.ordeal.faults.disk.volume.Inode;
import org.ordeal.faults.disk.volume.NameSpace.DirEntry;
import org.ordeal.faults.disk.volume.Volume;

/**
 * The real files in the mount point of a simulated disk, which must read as its volume does. The
 * directories of RocksDB are left as they are: native code writes them, past the simulation. The
 * disk must not be mounted during a call.
 */
record PageCache(Volume volume, Path mountPoint, Path backing) {

  private static final int PAGE = 4096;
  private static final int PAGES_AT_ONCE = 64;

  /** Makes all files anew from the volume, so that the mappings of old processes reach none. */
  void refill() throws IOException {
    for (Path cached : cachedPaths().reversed()) {
      if (!Files.isDirectory(cached) || isEmpty(cached)) {
        Files.delete(cached);
      }
    }
    try (var _ = volume.enter(volume.epoch())) {
      for (Map.Entry<String, Inode> entry : inodes().entrySet()) {
        if (entry.getValue().isDirectory()) {
          Files.createDirectories(mountPoint.resolve(entry.getKey()));
        } else {
          copy(entry.getKey(), entry.getValue());
        }
      }
    }
  }

  /** Reads damaged files again, in place. */
  void reread(List<Long> damaged) throws IOException {
    try (var _ = volume.enter(volume.epoch())) {
      for (Map.Entry<String, Inode> entry : inodes().entrySet()) {
        if (damaged.contains(entry.getValue().id())) {
          copy(entry.getKey(), entry.getValue());
        }
      }
    }
  }

  /** Returns the files that were changed in a way that no hook has seen, but for some inodes. */
  List<String> differences(Set<Long> excepted) throws IOException {
    List<String> different = new ArrayList<>();
    try (var _ = volume.enter(volume.epoch())) {
      SortedMap<String, Inode> inodes = inodes();
      for (Path cached : cachedPaths()) {
        String path = mountPoint.relativize(cached).toString();
        Inode inode = inodes.get(path);
        if (Files.isRegularFile(cached)
            && (inode == null || (!excepted.contains(inode.id()) && !isEqual(path, inode)))) {
          different.add(path);
        }
      }
    }
    return different;
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> names = Files.list(directory)) {
      return names.findAny().isEmpty();
    }
  }

  private List<Path> cachedPaths() throws IOException {
    try (Stream<Path> all = Files.walk(mountPoint)) {
      return all.skip(1).filter(path -> !Files.exists(path.resolveSibling("CURRENT"))).toList();
    }
  }

  private SortedMap<String, Inode> inodes() throws IOException {
    SortedMap<String, Inode> found = new TreeMap<>();
    collect("", volume.inode(Volume.ROOT), found);
    return found;
  }

  private void collect(String prefix, Inode directory, Map<String, Inode> found)
      throws IOException {
    for (DirEntry entry : volume.names().list(directory)) {
      String path = prefix + PathBytes.display(entry.name());
      found.put(path, entry.inode());
      if (entry.inode().isDirectory()) {
        collect(path + "/", entry.inode(), found);
      }
    }
  }

  private interface RangeVisitor {
    /** Takes bytes of the volume, and returns whether to go on. */
    boolean visit(long position, MemorySegment bytes) throws IOException;
  }

  /** Reads the ranges of a file that are no hole in the cache or in the backing directory. */
  private boolean forEachRange(String path, Inode inode, RangeVisitor visitor) throws IOException {
    BitSet pages = pagesWithData(mountPoint.resolve(path));
    pages.or(pagesWithData(backing.resolve(path)));
    volume.contents().opened(inode);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(PAGES_AT_ONCE * PAGE);
      for (int page = pages.nextSetBit(0), end; page >= 0; page = pages.nextSetBit(end)) {
        end = Math.min(pages.nextClearBit(page), page + PAGES_AT_ONCE);
        long position = (long) page * PAGE;
        int length = volume.contents().read(inode, position, (end - page) * PAGE, buffer);
        if (!visitor.visit(position, buffer.asSlice(0, length))) {
          return false;
        }
      }
      return true;
    } finally {
      volume.contents().released(inode);
    }
  }

  private static BitSet pagesWithData(Path file) {
    BitSet pages = new BitSet();
    int fd = Libc.open(PathBytes.bytesOf(file.toString()), Libc.O_RDONLY | Libc.O_CLOEXEC, 0);
    if (fd >= 0) {
      for (long from = Libc.lseek(fd, 0, Libc.SEEK_DATA), to;
          from >= 0;
          from = Libc.lseek(fd, to, Libc.SEEK_DATA)) {
        to = Libc.lseek(fd, from, Libc.SEEK_HOLE);
        pages.set((int) (from / PAGE), (int) Math.ceilDiv(to, PAGE));
      }
      Libc.close(fd);
    }
    return pages;
  }

  private void copy(String path, Inode inode) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(mountPoint.resolve(path).toFile(), "rw")) {
      file.setLength(volume.contents().attributes(inode).size());
      forEachRange(
          path,
          inode,
          (position, bytes) -> {
            if (file.getChannel().write(bytes.asByteBuffer(), position) < bytes.byteSize()) {
              throw new IOException("There is no room for " + path + ".");
            }
            return true;
          });
    }
  }

  private boolean isEqual(String path, Inode inode) throws IOException {
    try (FileChannel file = FileChannel.open(mountPoint.resolve(path), StandardOpenOption.READ);
        Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(PAGES_AT_ONCE * PAGE);
      return file.size() == volume.contents().attributes(inode).size()
          && forEachRange(
              path,
              inode,
              (position, bytes) -> {
                MemorySegment cached = buffer.asSlice(0, bytes.byteSize());
                file.read(cached.asByteBuffer(), position);
                return cached.mismatch(bytes) < 0;
              });
    }
  }
}
