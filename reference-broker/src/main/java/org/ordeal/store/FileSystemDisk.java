package org.ordeal.store;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * The real file system.
 *
 * <p>Channels, not mapped memory: a full disk or a failing one answers a write with an {@link
 * IOException} that says so, where a mapped page answers with a signal; a batch costs one system
 * call either way, since it is encoded into one buffer first. Measured on the development machine:
 * {@code StoreBenchmark} in the tests.
 */
public final class FileSystemDisk implements Disk {

  /** Files that hold descriptors, two at most each. Others are opened again when they are used. */
  private static final int MAX_OPEN_FILES = 512;

  /** In the order in which they were opened. */
  private final Set<OpenFile> open = new LinkedHashSet<>();

  @Override
  public DiskFile open(Path file) throws IOException {
    var opened = new OpenFile(file);
    opened.use(true, _ -> 0);
    return opened;
  }

  private synchronized void opened(OpenFile file) throws IOException {
    open.add(file);
    for (var oldest = open.iterator(); open.size() > MAX_OPEN_FILES && oldest.hasNext(); ) {
      if (oldest.next().releaseIfIdle()) {
        oldest.remove();
      }
    }
  }

  private synchronized void closed(OpenFile file) {
    open.remove(file);
  }

  private interface ChannelCall {
    long run(FileChannel channel) throws IOException;
  }

  @Override
  public boolean exists(Path file) {
    return Files.exists(file);
  }

  @Override
  public List<String> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (var names = Files.list(directory)) {
      return names.map(path -> path.getFileName().toString()).sorted().toList();
    }
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    var absolute = directory.toAbsolutePath();
    var parent = absolute.getParent();
    if (!Files.isDirectory(absolute)) {
      if (parent != null) {
        createDirectories(parent);
      }
      Files.createDirectories(absolute);
    }
    if (parent != null) {
      forceDirectory(parent); // Also where it was there: whoever made it may not have done so.
    }
  }

  @Override
  public void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void link(Path existing, Path added) throws IOException {
    Files.createLink(added, existing);
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    try (var channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  @Override
  public long modifiedMillis(Path file) {
    return file.toFile().lastModified();
  }

  @Override
  public double usedRatio(Path directory) throws IOException {
    var disk = directory.toFile(); // Its FileStore does not exist in a chroot.
    return usedRatio(disk.getTotalSpace(), disk.getFreeSpace(), disk.getUsableSpace());
  }

  /**
   * Computes the share in use as {@code df} does: what is reserved for root is neither used nor
   * available.
   *
   * @param free bytes not in use, reserved ones included
   * @param usable bytes that this process may still write
   * @return 0 to 1, or -1 where the file system tells no sizes
   */
  static double usedRatio(long total, long free, long usable) {
    var used = Math.max(0, total - free);
    return used + usable <= 0 ? -1 : (double) used / (used + usable);
  }

  /**
   * One channel to write and one to read: an interrupt of a thread that reads closes the channel
   * that it reads from, and must not take the writer's with it. The reader's is opened again.
   */
  private final class OpenFile implements DiskFile {
    private final Path file;

    /** Shared by calls, and exclusive to release the channels. */
    private final ReadWriteLock inUse = new ReentrantReadWriteLock();

    private volatile @Nullable FileChannel writing;
    private volatile @Nullable FileChannel reading;
    private volatile boolean closed;

    /** Keeps the channel open: another one might not be told of a failed write-back. */
    private volatile boolean unforced;

    OpenFile(Path file) {
      this.file = file;
    }

    private long use(boolean write, ChannelCall call) throws IOException {
      inUse.readLock().lock();
      try {
        var channel = write ? writing : reading;
        if (channel == null || !channel.isOpen()) {
          channel = reopen(write);
          opened(this);
        }
        return call.run(channel);
      } finally {
        inUse.readLock().unlock();
      }
    }

    private synchronized FileChannel reopen(boolean write) throws IOException {
      if (closed) {
        throw new ClosedChannelException();
      }
      if (write && writing == null) {
        writing =
            FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
      }
      if (reading == null || !reading.isOpen()) {
        reading = FileChannel.open(file);
      }
      return Objects.requireNonNull(write ? writing : reading);
    }

    boolean releaseIfIdle() throws IOException {
      if (!inUse.writeLock().tryLock()) {
        return false;
      }
      try {
        if (!unforced) {
          release();
        }
        return !unforced;
      } finally {
        inUse.writeLock().unlock();
      }
    }

    private synchronized void release() throws IOException {
      try (var _ = reading;
          var _ = writing) {
        reading = null;
        writing = null;
      }
    }

    @Override
    public void read(ByteBuffer target, long position) throws IOException {
      var start = position - target.position();
      while (target.hasRemaining()) {
        if (reading(channel -> channel.read(target, start + target.position())) < 0) {
          throw new EOFException("%s ends before byte %d.".formatted(file, start + target.limit()));
        }
      }
    }

    /** Makes a call that changes nothing, whatever interrupts come; -1 if the file is gone. */
    private long reading(ChannelCall call) throws IOException {
      var interrupted = false;
      try {
        while (true) {
          try {
            return use(false, call);
          } catch (ClosedChannelException e) {
            if (closed) {
              throw e;
            }
            interrupted |= Thread.interrupted();
          }
        }
      } catch (NoSuchFileException e) {
        return -1;
      } finally {
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
      for (var at = position; source.hasRemaining(); ) {
        var from = at;
        at +=
            use(
                true,
                channel -> {
                  var written = channel.write(source, from);
                  unforced = true;
                  return written;
                });
      }
    }

    @Override
    public long size() throws IOException {
      return Math.max(0, reading(FileChannel::size));
    }

    @Override
    public void truncate(long size) throws IOException {
      use(true, channel -> channel.truncate(size).position());
    }

    @Override
    public void force() throws IOException {
      use(
          true,
          channel -> {
            unforced = false;
            channel.force(false); // fdatasync: also writes the size where the data needs it.
            return 0;
          });
    }

    @Override
    public void close() throws IOException {
      closed = true;
      release();
      closed(this);
    }
  }
}
