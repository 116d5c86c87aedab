package org.ordeal.faults.disk.volume;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.libc.Libc;
import org.ordeal.faults.disk.trace.DiskOp;
import org.ordeal.faults.disk.trace.TraceWriter;
import org.ordeal.faults.disk.volume.PagePool.Reservation;

/**
 * Contents and attributes of files as their users see them: nothing here is durable before {@link
 * Durability} makes it so. Thread-safe, between {@link Volume#enter} and {@link Volume#exit}.
 */
public record FileContents(Volume volume) {

  /** Accounts for an object that needs a block of its own; an empty file needs none. */
  void allocateBlock(Inode directory) throws ErrnoException {
    allocate(directory, PagePool.PAGE, 0);
  }

  /** Gives back the space that a file has beyond a size. */
  void free(Inode inode, long newSize) {
    FileData data = inode.data;
    if (data != null && volume.toxics.any()) {
      long beyond =
          (Math.ceilDiv(data.size(), PagePool.PAGE) - Math.ceilDiv(newSize, PagePool.PAGE))
              * PagePool.PAGE;
      volume.toxics.free(Math.clamp(beyond, 0, data.blocks(inode.backingBlocks) * 512));
    }
  }

  private void allocate(Inode inode, long bytes, long growth) throws ErrnoException {
    if (bytes > 0 && !volume.toxics.allocate(() -> volume.path(inode), bytes)) {
      throw new ErrnoException(Errno.ENOSPC, "the disk is full by a fault");
    }
    volume.used.addAndGet(growth);
  }

  /** Notes that somebody has a file or directory open. */
  public void opened(Inode inode) throws IOException {
    try (var _ = Volume.hold(volume.names)) {
      if (inode.isRegular() && inode.materialized && inode.isPlaced()) {
        volume.tree.openForProgram(inode);
      }
      inode.opens.incrementAndGet();
    }
  }

  /** Does the same for write-back, which must go on however many files programs have open. */
  void openedForWriteBack(Inode inode) throws IOException {
    try (var _ = Volume.hold(volume.names)) {
      if (inode.materialized && inode.isPlaced()) {
        volume.tree.open(inode);
      }
      inode.opens.incrementAndGet();
    }
  }

  /**
   * Ends what {@link #openedForWriteBack} began, without the effects that the last close of a file
   * has.
   */
  void closed(Inode inode) {
    if (inode.opens.decrementAndGet() <= 0) {
      volume.names().idle(inode);
    }
  }

  /** Notes that it is closed again. */
  public void released(Inode inode) {
    if (inode.isRegular() && inode.file().closeRewritten() && volume.settings.flushOnReplace()) {
      volume.durability().flushWithMetadata(inode);
      volume.note(new DiskOp.Close(inode.id()));
    }
    closed(inode);
  }

  void ensureOpen(Inode inode) throws IOException {
    if (inode.isRegular() && inode.materialized && inode.file().fd() < 0) {
      try (var _ = Volume.hold(volume.names)) {
        if (inode.isPlaced()) {
          volume.tree.openForProgram(inode);
        }
      }
    }
  }

  /** Reads; returns how many bytes, 0 at the end of the file. */
  public int read(Inode inode, long offset, int length, MemorySegment into) throws IOException {
    ensureOpen(inode);
    return regular(inode).read(offset, length, into);
  }

  /** Writes all of it or fails. */
  public void write(Inode inode, long offset, int length, MemorySegment from, boolean dropSetId)
      throws IOException {
    put(inode, offset, length, from, dropSetId);
    TraceWriter recorder = volume.recorder;
    if (recorder != null && length > 0) {
      recorder.write(inode.id(), offset, from.asSlice(0, length));
    }
  }

  /** Writes the pages that have room, as ext4 does, and returns the bytes; fails where none has. */
  public int writeWhatFits(
      Inode inode, long offset, int length, MemorySegment from, boolean dropSetId)
      throws IOException {
    int done = 0;
    try {
      while (done < length) {
        int part =
            volume.toxics.any()
                ? (int) Math.min(length - done, PagePool.PAGE - (offset + done) % PagePool.PAGE)
                : length - done;
        write(inode, offset + done, part, from.asSlice(done), dropSetId);
        done += part;
      }
    } catch (ErrnoException e) {
      if (done == 0 || e.errno() != Errno.ENOSPC) {
        throw e;
      }
    }
    return done;
  }

  private void put(Inode inode, long offset, int length, MemorySegment from, boolean dropSetId)
      throws IOException {
    if (length == 0) {
      return;
    }
    ensureOpen(inode);
    FileData data = regular(inode);
    long growth = Math.max(0, offset + length - data.size());
    allocate(inode, volume.toxics.any() ? data.unallocated(offset, offset + length) : 0, growth);
    int slots = (int) ((offset + length - 1) / PagePool.PAGE - offset / PagePool.PAGE + 1);
    boolean journaled;
    try (Reservation reserved = volume.writeBack().reserve(slots)) {
      journaled = data.write(offset, length, from, System.nanoTime(), reserved);
    }
    if (journaled) {
      volume.durability().pending(inode);
    }
    volume.dirtyFiles.add(inode);
    synchronized (inode) {
      inode.mtime = Volume.now();
      inode.ctime = inode.mtime;
      if (dropSetId) {
        dropSetId(inode);
      }
    }
    volume.durability().written(inode);
  }

  private static FileData regular(Inode inode) throws ErrnoException {
    if (!inode.isRegular()) {
      throw new ErrnoException(
          inode.isDirectory() ? Errno.EISDIR : Errno.EINVAL, "no regular file");
    }
    return inode.file();
  }

  /** Preallocates, or makes a range zero; {@code mode} as in {@code fallocate(2)}. */
  public void fallocate(Inode inode, int mode, long offset, long length) throws IOException {
    FileData data = regular(inode);
    boolean keepSize = (mode & Libc.FALLOC_FL_KEEP_SIZE) != 0;
    boolean punch = (mode & Libc.FALLOC_FL_PUNCH_HOLE) != 0;
    boolean zero = (mode & Libc.FALLOC_FL_ZERO_RANGE) != 0;
    if ((mode & ~(Libc.FALLOC_FL_KEEP_SIZE | Libc.FALLOC_FL_PUNCH_HOLE | Libc.FALLOC_FL_ZERO_RANGE))
        != 0) {
      throw new ErrnoException(Errno.EOPNOTSUPP, "fallocate mode " + mode);
    }
    ensureOpen(inode);
    long end = offset + length;
    if (punch || zero) {
      zero(inode, offset, Math.min(end, data.size()));
    }
    if (!punch) {
      long growth = keepSize ? 0 : Math.max(0, end - data.size());
      allocate(inode, volume.toxics.any() ? data.unallocated(offset, end) : 0, growth);
      if (growth > 0) {
        data.resize(end);
      }
      data.preallocated(end, keepSize);
      volume.durability().pending(inode);
    }
    touch(inode);
    volume.note(new DiskOp.Allocate(inode.id(), mode, offset, length));
  }

  private void zero(Inode inode, long offset, long end) throws IOException {
    if (offset >= end) {
      return;
    }
    long firstWhole = (offset + PagePool.PAGE - 1) / PagePool.PAGE * PagePool.PAGE;
    long lastWhole = end / PagePool.PAGE * PagePool.PAGE;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment zeros = arena.allocate(PagePool.PAGE);
      if (firstWhole >= lastWhole) {
        for (long at = offset; at < end; ) {
          int part = (int) Math.min(end - at, PagePool.PAGE - at % PagePool.PAGE);
          put(inode, at, part, zeros, false);
          at += part;
        }
        return;
      }
      put(inode, offset, (int) (firstWhole - offset), zeros, false);
      if (inode.file().fd() >= 0) {
        volume.durability().commitEarlier();
      }
      if (inode.file().punch(firstWhole, lastWhole)) {
        volume.durability().pending(inode);
      }
      put(inode, lastWhole, (int) (end - lastWhole), zeros, false);
    }
  }

  /** Returns the attributes as {@code stat} does. */
  public Attributes attributes(Inode inode) {
    FileData data = inode.data;
    String target = inode.target();
    long size =
        data != null
            ? data.size()
            : target != null ? target.length() : inode.isDirectory() ? PagePool.PAGE : 0;
    long blocks = data != null ? data.blocks(inode.backingBlocks) : inode.isDirectory() ? 8 : 0;
    synchronized (inode) {
      return new Attributes(
          inode.id(),
          size,
          blocks,
          inode.atime,
          inode.mtime,
          inode.ctime,
          inode.mode,
          inode.links,
          inode.uid,
          inode.gid,
          inode.rdev);
    }
  }

  /** Changes attributes; a new size is metadata. */
  public void change(Inode inode, AttributeChange change) throws IOException {
    Long size = change.size();
    if (size != null) {
      FileData data = regular(inode);
      long growth = size - data.size();
      allocate(inode, 0, growth);
      ensureOpen(inode);
      free(inode, size);
      data.resize(size);
      if (inode.opens.get() == 0) {
        volume.names().idle(inode);
      }
    }
    synchronized (inode) {
      if (size != null) {
        inode.mtime = Volume.now();
      }
      if (change.mode() != null) {
        inode.mode = (inode.mode & Inode.S_IFMT) | (change.mode() & Inode.PERMISSIONS);
      }
      inode.uid = change.uid() == null ? inode.uid : change.uid();
      inode.gid = change.gid() == null ? inode.gid : change.gid();
      if (change.dropSetId()) {
        dropSetId(inode);
      }
      inode.atime = change.atime() == null ? inode.atime : change.atime();
      if (change.mtime() != null) {
        inode.mtime = change.mtime();
      }
      inode.ctime = Volume.now();
      inode.attributesPending = true;
    }
    volume.durability().pending(inode);
    volume.note(new DiskOp.SetAttributes(inode.id(), size));
  }

  private static void dropSetId(Inode inode) {
    int drop = inode.mode & Inode.S_ISUID;
    if ((inode.mode & Inode.S_IXGRP) != 0) {
      drop |= inode.mode & Inode.S_ISGID;
    }
    if (drop != 0) {
      inode.mode &= ~drop;
      inode.attributesPending = true;
    }
  }

  /** Sets modification and change time to now. */
  void touch(Inode inode) {
    synchronized (inode) {
      inode.mtime = Volume.now();
      inode.ctime = inode.mtime;
    }
  }
}
