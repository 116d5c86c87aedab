package org.ordeal.cluster.simulation;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.libc.PathBytes;
import org.ordeal.faults.disk.server.DiskMount;
import org.ordeal.faults.disk.toxic.IoKind;
import org.ordeal.faults.disk.toxic.Toxics;
import org.ordeal.faults.disk.volume.AttributeChange;
import org.ordeal.faults.disk.volume.Inode;
import org.ordeal.faults.disk.volume.Volume;
import org.ordeal.simulation.files.DiskModel;
import org.ordeal.simulation.files.Mounts;
import org.ordeal.simulation.kernel.Dice;
import org.ordeal.simulation.kernel.Keys;
import org.ordeal.simulation.kernel.SimulatedThread;

/**
 * A fault disk under a simulated broker: the same {@link Volume} and {@link Toxics} that FUSE
 * serves to a real one. The files in the mount point play the kernel's page cache, so reads never
 * reach the volume.
 */
final class SimulatedDisk implements DiskModel, DiskMount {

  private static final int REGULAR_FILE = 0x8000 | 0644;
  private static final int DIRECTORY = 0x4000 | 0755;
  private static final int BLOCK_BYTES = 4096;
  private static final long MAX_WRITE_BYTES = 1 << 20;

  /** Linux's {@code dirty_writeback_centisecs}; the volume then lets the pages age. */
  private static final long HAND_OVER_MILLIS = 5_000;

  private final Path mountPoint;
  private final Volume volume;
  private final Toxics toxics;
  private final DiskCalls calls;
  private final PageCache cache;
  private final Dice dice;
  private final long key;
  private final long meanSyncNanos;
  private final Thread writeBack;

  /** Errors of mapped pages by inode, which the next sync reports. */
  private final Map<Long, DiskError> lateErrors = new HashMap<>();

  /** Inodes of which the volume has refused or dropped pages, and so differs from the cache. */
  private final Set<Long> failedFiles = new HashSet<>();

  /** Directories with data that the volume has never seen. */
  private final Set<String> bypassed = new TreeSet<>();

  private record FileIdentity(Path disk, long epoch, long inode) {}

  SimulatedDisk(DiskOptions options, Volume volume, Toxics toxics) {
    this.mountPoint = options.mountPoint();
    this.volume = volume;
    this.toxics = toxics;
    this.calls = new DiskCalls(volume, toxics);
    this.cache = new PageCache(volume, mountPoint, options.backing());
    this.dice = SimulatedThread.caller().kernel().dice();
    this.key = Keys.of("disk " + options.name());
    this.meanSyncNanos = Dice.magnitude(dice.roll(key), 200_000, 12_000_000);
    Mounts.present().mount(mountPoint, this);
    this.writeBack = Thread.ofPlatform().name("mapped write-back").start(this::handOverInTime);
  }

  private void handOverInTime() {
    try {
      while (true) {
        Thread.sleep(HAND_OVER_MILLIS);
        fetchMappedPages();
      }
    } catch (InterruptedException unmounted) {
      Thread.currentThread().interrupt();
    }
  }

  // ---- as a mount ----

  @Override
  public boolean fetchMappedPages() {
    Mounts.present().mappings().handOver(this);
    return true;
  }

  @Override
  public void forgetAll() throws IOException {
    for (String path : bypassed) {
      SimulatedThread.caller()
          .kernel()
          .doubt(
              "RocksDB has data in %s, which a simulated power loss cannot take: use --runtime process."
                  .formatted(path));
    }
    lateErrors.clear();
    failedFiles.clear();
    Mounts.present().unmount(mountPoint);
    try {
      cache.refill();
    } finally {
      Mounts.present().mount(mountPoint, this);
    }
  }

  @Override
  public void forgetContents(List<Long> inodes) throws IOException {
    Mounts.present().unmount(mountPoint);
    try {
      cache.reread(inodes);
    } finally {
      Mounts.present().mount(mountPoint, this);
    }
  }

  @Override
  public boolean unmount() throws IOException {
    writeBack.interrupt();
    Mounts.present().unmount(mountPoint);
    for (String file : cache.differences(failedFiles)) {
      SimulatedThread.caller()
          .kernel()
          .doubt("The simulated disk has not seen all changes of %s.".formatted(file));
    }
    return true;
  }

  // ---- as a model ----

  private @Nullable Inode find(String path) throws IOException {
    Inode inode = volume.inode(Volume.ROOT);
    for (int start = 0, end; inode != null && start < path.length(); start = end + 1) {
      end = path.indexOf('/', start) < 0 ? path.length() : path.indexOf('/', start);
      inode = volume.names().lookup(inode, PathBytes.bytesOf(path.substring(start, end)), false);
    }
    return inode;
  }

  private Inode existing(String path) throws IOException {
    Inode inode = find(path);
    if (inode == null) {
      throw new ErrnoException(Errno.ENOENT, path);
    }
    return inode;
  }

  private Inode parent(String path) throws IOException {
    return existing(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
  }

  private static String name(String path) {
    return PathBytes.bytesOf(path.substring(path.lastIndexOf('/') + 1));
  }

  /** Looks a path up as a kernel does in its cache: no fault sees that. */
  private @Nullable Inode cached(String path) {
    try (var _ = volume.enter(volume.epoch())) {
      return find(path);
    } catch (IOException notDirectory) {
      return null;
    }
  }

  private Inode make(String path, int mode) throws IOException {
    Inode made = volume.names().make(parent(path), name(path), mode, 0, 0, 0);
    volume.names().forget(made, 1);
    return made;
  }

  @Override
  public @Nullable DiskFile open(String path, Creation creation) throws DiskError {
    boolean exists = cached(path) != null;
    if (creation == (exists ? Creation.MUST : Creation.NEVER)) {
      return null;
    }
    return calls.make(
        exists ? IoKind.OPEN : IoKind.CREATE,
        path,
        () -> {
          Inode inode =
              creation == Creation.NEVER || (creation == Creation.IF_MISSING && find(path) != null)
                  ? existing(path)
                  : make(path, REGULAR_FILE);
          volume.contents().opened(inode);
          return new VolumeFile(inode, Keys.of(key, Keys.of(path)));
        });
  }

  @Override
  public void makeDirectory(String path) throws DiskError {
    if (cached(path) == null) {
      calls.make(IoKind.METADATA, path, () -> make(path, DIRECTORY));
    }
  }

  @Override
  public void remove(String path) throws DiskError {
    if (cached(path) != null && !path.isEmpty()) {
      calls.make(
          IoKind.METADATA,
          path,
          () -> {
            volume.names().remove(parent(path), name(path), existing(path).isDirectory());
            return true;
          });
    }
  }

  @Override
  public void rename(String from, String to) throws DiskError {
    calls.make(
        IoKind.RENAME,
        from,
        () -> {
          volume.names().rename(parent(from), name(from), parent(to), name(to), 0);
          return true;
        });
  }

  @Override
  public void link(String existing, String added) throws DiskError {
    calls.make(
        IoKind.METADATA,
        added,
        () -> {
          volume.names().link(existing(existing), parent(added), name(added));
          volume.names().forget(existing(added), 1);
          return true;
        });
  }

  @Override
  public void setModified(String path, long nanos) throws DiskError {
    calls.make(IoKind.METADATA, path, () -> change(existing(path), null, nanos));
  }

  private boolean change(Inode inode, @Nullable Long size, @Nullable Long modifiedNanos)
      throws IOException {
    volume
        .contents()
        .change(inode, new AttributeChange(null, null, null, size, null, modifiedNanos, false));
    return true;
  }

  @Override
  public OptionalLong modifiedNanos(String path) {
    Inode inode = cached(path);
    return inode == null
        ? OptionalLong.empty()
        : OptionalLong.of(volume.contents().attributes(inode).mtime());
  }

  @Override
  public long freeBytes() {
    long blocks = Math.max(0, CAPACITY_BYTES - volume.usedBytes()) / BLOCK_BYTES;
    return toxics.room(blocks, BLOCK_BYTES) * BLOCK_BYTES;
  }

  @Override
  public void bypassed(String path) {
    bypassed.add(path);
  }

  @Override
  public void finishCall() {
    calls.finish();
  }

  /** An open inode. After a power loss, all that is done with it fails. */
  private final class VolumeFile implements DiskFile {
    private final Inode inode;
    private final long epoch = volume.epoch();

    private final long fileKey;

    VolumeFile(Inode inode, long fileKey) {
      this.inode = inode;
      this.fileKey = fileKey;
    }

    @Override
    public Object identity() {
      return new FileIdentity(mountPoint, epoch, inode.id());
    }

    private @Nullable Runnable admit(IoKind kind, long bytes) throws DiskError {
      return calls.admit(kind, () -> volume.path(inode), bytes, this::dropUnsynced);
    }

    private int dropUnsynced() {
      try (var _ = volume.enter(epoch)) {
        failedFiles.add(inode.id());
        return volume.durability().abandon(inode);
      } catch (ErrnoException afterPowerLoss) {
        return 0;
      }
    }

    @Override
    public int write(long position, MemorySegment bytes) throws DiskError {
      int length = (int) Math.min(bytes.byteSize(), MAX_WRITE_BYTES);
      Integer written =
          calls.perform(
              epoch,
              admit(IoKind.WRITE, length),
              () -> volume.contents().writeWhatFits(inode, position, length, bytes, false));
      return Objects.requireNonNullElse(written, length);
    }

    @Override
    public void writeMapped(long position, MemorySegment pages) {
      if (epoch != volume.epoch()) {
        return;
      }
      long size = volume.contents().attributes(inode).size();
      long total = Math.min(pages.byteSize(), size - position);
      for (long done = 0; done < total; done += MAX_WRITE_BYTES) {
        writeMappedPart(
            position + done, pages.asSlice(done, Math.min(MAX_WRITE_BYTES, total - done)));
      }
    }

    private void writeMappedPart(long position, MemorySegment part) {
      try {
        calls.perform(
            epoch,
            admit(IoKind.WRITE_MAPPED, part.byteSize()),
            () -> {
              volume.contents().write(inode, position, (int) part.byteSize(), part, false);
              return true;
            });
      } catch (DiskError refused) {
        if (refused.errno() == Errno.ENOSPC) {
          toxics.countMappedWithoutSpace(part.byteSize());
        }
        lateErrors.put(inode.id(), refused);
        failedFiles.add(inode.id());
      }
    }

    @Override
    public void resize(long size) throws DiskError {
      calls.perform(epoch, admit(IoKind.METADATA, 0), () -> change(inode, size, null));
    }

    /** Takes effect halfway: a power loss before that loses it, and later writes are not in it. */
    @Override
    public void sync(boolean dataOnly) throws DiskError {
      DiskError late = lateErrors.remove(inode.id());
      if (late != null) {
        throw late;
      }
      SimulatedThread caller = SimulatedThread.caller();
      long syncNanos = dice.delay(fileKey, caller.kernel().nanos(), meanSyncNanos);
      caller.delay(syncNanos / 2);
      Runnable afterwards = admit(inode.isDirectory() ? IoKind.FSYNC_DIRECTORY : IoKind.FSYNC, 0);
      calls.perform(
          epoch,
          afterwards,
          () -> {
            volume.durability().sync(inode, dataOnly);
            return true;
          });
      calls.finish();
      caller.delay(syncNanos - syncNanos / 2);
    }

    @Override
    public void close() {
      try (var _ = volume.enter(epoch)) {
        volume.contents().released(inode);
      } catch (ErrnoException afterPowerLoss) {
        // The volume has forgotten the file.
      }
    }
  }
}
