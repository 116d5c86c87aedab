package org.ordeal.faults.disk.volume;

import static org.ordeal.faults.disk.volume.PagePool.PAGE;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.libc.Libc;
import org.ordeal.faults.disk.libc.PathCalls;
import org.ordeal.faults.disk.trace.Content;
import org.ordeal.faults.disk.trace.DurabilityLog.WatchedFile;

/**
 * Durable content of one regular file.
 *
 * <p>A truncation takes effect when the file is next brought up to date: until then {@code floor}
 * is the smallest size that it was truncated to, and what the backing file holds above it no longer
 * counts. Not thread-safe: {@link FileData} guards it by its monitor.
 */
final class BackingFile {
  private static final long NO_FLOOR = Long.MAX_VALUE;

  private final Counters counters;
  private int fd = -1;
  private long size;
  private long floor = NO_FLOOR;
  private long preallocatedTo;
  private long blocksWhenClosed = -1;

  /** Times to set when it is closed; null if its own are right. */
  private @Nullable Times times;

  private record Times(long access, long modification) {}

  /** The content of a replayed file, whose file on the host stays empty; else null. */
  private @Nullable Content memory;

  /** Null unless the disk has a {@link DurabilityLog}. */
  private final @Nullable WatchedFile watched;

  BackingFile(
      long size, Counters counters, @Nullable Content memory, @Nullable WatchedFile watched) {
    this.watched = watched;
    this.size = size;
    this.counters = counters;
    this.memory = memory;
  }

  /** Returns a copy of a replayed file, on which a commit can be tried. */
  BackingFile copy() {
    BackingFile copy = new BackingFile(size, counters, content(), null);
    copy.floor = floor;
    return copy;
  }

  /** Returns the content of a replayed file. */
  Content content() {
    return Objects.requireNonNull(memory);
  }

  /** Of the file on the host, a truncation that waits not counted. */
  long size() {
    return size;
  }

  /** The descriptor, -1 while it is not open. */
  int fd() {
    return fd;
  }

  boolean isOpen() {
    return fd >= 0;
  }

  void attach(int descriptor) {
    if (fd >= 0) {
      Libc.close(descriptor);
    } else {
      fd = descriptor;
    }
  }

  void detach() {
    if (fd >= 0) {
      if (times != null) {
        int ignored = PathCalls.setTimes(fd, times.access(), times.modification());
        times = null;
      }
      blocksWhenClosed = blocks(blocksWhenClosed);
      Libc.close(fd);
      fd = -1;
    }
  }

  /** 512-byte blocks in use, or what is known of them where the file is not open. */
  long blocks(long known) {
    if (fd >= 0) {
      try {
        return Libc.fstat(fd).blocks();
      } catch (ErrnoException e) {
        return known;
      }
    }
    return blocksWhenClosed >= 0 ? blocksWhenClosed : known;
  }

  /** Returns whether a truncation waits to take effect. */
  boolean isCutPending() {
    return floor < size;
  }

  /** Truncates, as of the next {@link #cutToFloor}. */
  void truncate(long newSize) {
    floor = Math.min(floor, newSize);
    preallocatedTo = Math.min(preallocatedTo, newSize);
  }

  /** Marks a range as preallocated, so that writes to it need no new space. */
  void preallocated(long end) {
    preallocatedTo = Math.max(preallocatedTo, end);
  }

  /** Returns whether a page has its space. */
  boolean isAllocated(long page) {
    long offset = page * PAGE;
    return offset < preallocatedTo || isWritten(page);
  }

  /** Returns whether a page within the durable size has been written, and so has its block. */
  boolean isWritten(long page) {
    long offset = page * PAGE;
    return offset < sizeAfterCut()
        && (memory != null
            ? memory.pages().get(page) != null
            : fd >= 0 && nextData(offset) == offset);
  }

  /** The durable size, as soon as a truncation that waits has taken effect. */
  long sizeAfterCut() {
    return Math.min(size, floor);
  }

  /** Returns the start of the first page from an offset on that is no hole, or -1. */
  long nextData(long offset) {
    long data = Libc.lseek(fd, offset, Libc.SEEK_DATA);
    return data < 0 ? -1 : data / PAGE * PAGE;
  }

  /** Reads; what lies beyond the end, or above the floor, is zeros. */
  void read(long offset, int count, MemorySegment into) throws IOException {
    int have = Math.clamp(sizeAfterCut() - offset, 0, count);
    int done = 0;
    if (memory != null) {
      memory.read(offset, into.asSlice(0, have));
      done = have;
    }
    while (done < have) {
      long r = Libc.pread(fd, into.asSlice(done), have - done, offset + done);
      if (r < 0) {
        throw new ErrnoException((int) -r, "read the backing file");
      }
      if (r == 0) {
        break;
      }
      done += (int) r;
    }
    if (done < count) {
      into.asSlice(done, count - done).fill((byte) 0);
    }
  }

  /** Writes all of it. */
  void write(long offset, MemorySegment source, int length) throws IOException {
    if (watched == null) {
      store(offset, source, length);
    } else {
      watched.write(fd, offset, source.asSlice(0, length), () -> store(offset, source, length));
    }
  }

  /** Notes whether the file has a durable path. */
  void linked(boolean now) {
    if (watched != null) {
      watched.linked(now);
    }
  }

  private void erased(long from, long to) {
    if (watched != null) {
      watched.erased(from, to);
    }
  }

  private void store(long offset, MemorySegment source, int length) throws IOException {
    dropTimes();
    int done = 0;
    if (memory != null) {
      memory = memory.written(offset, source.asSlice(0, length));
      done = length;
    }
    while (done < length) {
      long r = Libc.pwrite(fd, source.asSlice(done), length - done, offset + done);
      if (r <= 0) {
        throw refused(r == 0 ? Errno.EIO : (int) -r, "write the backing file");
      }
      done += (int) r;
    }
    size = Math.max(size, offset + length);
  }

  /** Lets a truncation that waits take effect. */
  void cutToFloor() throws IOException {
    if (floor < size) {
      resize(floor, "truncate the backing file");
      erased(floor, Long.MAX_VALUE);
    }
    floor = NO_FLOOR;
  }

  /** Makes it at least that long. */
  void extend(long to) throws IOException {
    if (to > size) {
      resize(to, "extend the backing file");
    }
  }

  private void resize(long to, String what) throws IOException {
    dropTimes();
    if (memory != null) {
      memory = memory.resized(to);
    } else {
      check(Libc.ftruncate(fd, to), what);
    }
    size = to;
  }

  /** Makes pages {@code [first, last)} a hole. */
  void punch(long first, long last) throws IOException {
    if (memory != null) {
      memory = memory.punched(first, last);
    } else if (fd >= 0) {
      dropTimes();
      check(
          Libc.fallocate(
              fd,
              Libc.FALLOC_FL_PUNCH_HOLE | Libc.FALLOC_FL_KEEP_SIZE,
              first * PAGE,
              (last - first) * PAGE),
          "punch a hole into the backing file");
      erased(first * PAGE, last * PAGE);
    }
  }

  /** Forces the data onto the host's disk. Needs no lock: the caller has read the descriptor. */
  void sync(int descriptor) throws IOException {
    check(Libc.fdatasync(descriptor), "sync the backing file");
  }

  /**
   * Keeps the times of what it holds, which writing to it has changed. They are set when it is
   * closed: a program that syncs often would pay for them with each sync.
   */
  void keepTimes(long access, long modification) {
    times = fd >= 0 ? new Times(access, modification) : null;
  }

  /** Forgets these times, because it was changed since or has been given others. */
  void dropTimes() {
    times = null;
  }

  /** It was replaced by a shorter or longer one behind our back. */
  void replaced(long newSize) {
    dropTimes();
    size = newSize;
  }

  private void check(int result, String what) throws ErrnoException {
    if (result < 0) {
      throw refused(-result, what);
    }
  }

  private ErrnoException refused(int errno, String what) {
    ErrnoException reason = new ErrnoException(errno, what);
    counters.hostRefused(reason);
    return reason;
  }
}
