package org.ordeal.faults.disk.volume;

import static org.ordeal.faults.disk.volume.PagePool.PAGE;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.ordeal.faults.disk.trace.DiskState;
import org.ordeal.faults.disk.trace.Page;
import org.ordeal.faults.disk.volume.PagePool.Reservation;
import org.ordeal.faults.disk.volume.PowerCut.PagePart;

/**
 * The content of one regular file: what is in the {@link BackingFile}, and the unsynced pages above
 * it.
 *
 * <pre>
 *   0            floor         durable size          size
 *   |── backing ───|·· zeros ········|···· zeros ······|      and dirty pages over all of it
 * </pre>
 *
 * <p>Thread-safe by its own monitor.
 */
final class FileData {
  private final PagePool pool;
  private final Counters counters;
  private final DirtyPages pages;

  private final BackingFile backing;
  private long size;
  private final PendingSize pendingSize;
  private final StartedFlush started;
  private boolean rewritten;

  /**
   * @param ext4 whether sizes are committed as on ext4
   */
  FileData(PagePool pool, Counters counters, BackingFile backing, boolean ext4) {
    this.pendingSize = new PendingSize(ext4);
    this.pool = pool;
    this.pages = new DirtyPages(pool, counters.dirtyPages);
    this.started = new StartedFlush(pool);
    this.counters = counters;
    this.size = backing.size();
    this.backing = backing;
  }

  synchronized long size() {
    return size;
  }

  synchronized long durableSize() {
    return backing.size();
  }

  synchronized int fd() {
    return backing.fd();
  }

  synchronized int dirtyPages() {
    return pages.dirty();
  }

  /** Pages held in memory, forsaken ones included. */
  synchronized int pages() {
    return pages.pages();
  }

  /** Hands over the open backing file. */
  synchronized void attach(int descriptor) {
    backing.attach(descriptor);
  }

  /** Notes whether the file has a durable path. */
  synchronized void linked(boolean now) {
    backing.linked(now);
  }

  /** Closes the backing file, if it is open. */
  synchronized void detach() {
    backing.detach();
  }

  /** Returns whether a size or a truncation waits to be committed with the metadata. */
  synchronized boolean sizePending() {
    return backing.isCutPending() || pendingSize.exists();
  }

  /** Returns whether a size or a truncation waits that somebody asked for, not only writes. */
  synchronized boolean explicitSizePending() {
    return backing.isCutPending() || pendingSize.isExplicit();
  }

  /**
   * 512-byte blocks in use, as {@code stat} tells: those of the backing file and the unsynced ones.
   */
  synchronized long blocks(long backingBlocks) {
    long known = backing.blocks(backingBlocks);
    long bound = (size + PAGE - 1) / PAGE * (PAGE / 512);
    return Math.min(Math.max(bound, known), known + (long) pages.dirty() * (PAGE / 512));
  }

  /** Reads up to {@code length} bytes, fewer at the end of the file. */
  synchronized int read(long offset, int length, MemorySegment into) throws IOException {
    if (offset >= size) {
      return 0;
    }
    int count = (int) Math.min(length, size - offset);
    backing.read(offset, count, into);
    if (!pages.isEmpty()) {
      long end = offset + count;
      pages.forEach(
          offset / PAGE,
          (end - 1) / PAGE,
          (page, slot, dirty) -> {
            long from = Math.max(offset, page * PAGE);
            long to = Math.min(end, (page + 1) * PAGE);
            MemorySegment.copy(
                pool.memory(),
                (long) slot * PAGE + from - page * PAGE,
                into,
                from - offset,
                to - from);
          });
    }
    return count;
  }

  /**
   * Takes bytes in. Where it fails, what it has placed stays, as after a short write.
   *
   * @param reserved a slot for each page that is touched
   * @return whether something of it is to be committed with the metadata
   */
  synchronized boolean write(
      long offset, int length, MemorySegment from, long now, Reservation reserved)
      throws IOException {
    long end = offset + length;
    boolean journaled = pendingSize.grow(size, offset, end, backing, started.size());
    for (long page = offset / PAGE; page <= (end - 1) / PAGE; page++) {
      long start = Math.max(offset, page * PAGE);
      int bytes = (int) (Math.min(end, (page + 1) * PAGE) - start);
      int slot = slotToWrite(page, bytes, reserved);
      MemorySegment.copy(
          from, start - offset, pool.memory(), (long) slot * PAGE + start - page * PAGE, bytes);
      pages.dirty(page, slot, now);
      size = Math.max(size, start + bytes);
    }
    counters.bytesWritten.add(length);
    return journaled;
  }

  /** The slot of a page that is about to be written. */
  private int slotToWrite(long page, int bytes, Reservation reserved) throws IOException {
    int slot = pages.slot(page);
    if (slot < 0) {
      slot = bytes < PAGE ? takeFilled(page, reserved) : reserved.take();
    }
    return started.isCurrent(page) ? started.written(page, slot, pages, reserved) : slot;
  }

  /** A slot that holds what is durable of a page. */
  private int takeFilled(long page, Reservation reserved) throws IOException {
    int slot = reserved.take();
    try {
      backing.read(page * PAGE, PAGE, pool.memory().asSlice((long) slot * PAGE, PAGE));
    } catch (IOException e) {
      reserved.giveBack(slot);
      throw e;
    }
    return slot;
  }

  /** Sets the size, as metadata. */
  synchronized void resize(long newSize) {
    pendingSize.resize(size, newSize, backing);
    if (newSize < size) {
      backing.truncate(newSize);
      drop(newSize);
      rewritten |= newSize == 0;
    }
    size = newSize;
  }

  /** Notes a close. Returns whether it is the first since the file was truncated to nothing. */
  synchronized boolean closeRewritten() {
    boolean first = rewritten;
    rewritten = false;
    return first;
  }

  /**
   * Starts a flush that the next commit completes, if some of the file has no blocks yet: where it
   * was only overwritten, ext4 and XFS write nothing when it is closed or renamed. The backing file
   * must be open.
   *
   * @return whether a flush was started
   */
  synchronized boolean startFlush() {
    boolean allocates = pages.anyDirty(page -> !started.covers(page) && !backing.isAllocated(page));
    if (allocates) {
      started.start(size);
    }
    return allocates;
  }

  /** Returns whether a flush was started that the next commit completes. */
  synchronized boolean isFlushStarted() {
    return started.exists();
  }

  private void drop(long newSize) {
    started.truncate(newSize);
    pages.removeIf(page -> page * PAGE >= newSize);
    int within = (int) (newSize % PAGE);
    if (within > 0) {
      int slot = pages.slot(newSize / PAGE);
      if (slot >= 0) {
        pool.memory().asSlice((long) slot * PAGE + within, PAGE - within).fill((byte) 0);
      }
    }
  }

  /** Marks a range as preallocated, so that writes to it need no new space; this is metadata. */
  synchronized void preallocated(long end, boolean keepSize) {
    backing.preallocated(end);
    pendingSize.preallocate(keepSize ? 0 : end, backing);
  }

  /**
   * Makes a range read as zeros. Whole pages are punched out of the backing file at once: a hole
   * that survives a cut although nobody synced it is one that a kernel could have committed.
   *
   * @return whether the size is now to be committed as metadata: no data is left to do it
   */
  synchronized boolean punch(long offset, long end) throws IOException {
    long firstWhole = (offset + PAGE - 1) / PAGE;
    long lastWhole = end / PAGE;
    if (firstWhole >= lastWhole) {
      return false;
    }
    pages.removeIf(page -> page >= firstWhole && page < lastWhole);
    started.forget(page -> page >= firstWhole && page < lastWhole);
    backing.punch(firstWhole, lastWhole);
    return pendingSize.keep(size, end, backing);
  }

  /** Returns whether a flush will fill a hole or extend the file, and so allocate blocks. */
  synchronized boolean allocatesOnFlush() {
    return size > backing.sizeAfterCut() || pages.anyDirty(page -> !backing.isWritten(page));
  }

  /** Returns how many bytes a write of this range would have to allocate. */
  synchronized long unallocated(long offset, long end) throws IOException {
    long missing = 0;
    for (long page = offset / PAGE; page <= (end - 1) / PAGE; page++) {
      if (pages.slot(page) < 0 && !backing.isAllocated(page)) {
        missing += PAGE;
      }
    }
    return missing;
  }

  /**
   * Commits truncations and sizes that are metadata, and of the data only what goes with them: a
   * flush that was started, and partial blocks. The backing file must be open.
   */
  synchronized void commitSize() throws IOException {
    writeCommit(backing);
    started.complete(pages);
    pendingSize.clear();
  }

  private void writeCommit(BackingFile into) throws IOException {
    into.cutToFloor();
    started.write(pages, into);
    long end = Math.max(into.size(), pendingSize.size());
    pages.forEach(
        pendingSize.firstOrdered(),
        pendingSize.lastOrdered(),
        (page, slot, dirty) -> {
          int length = (int) Math.min(PAGE, end - page * PAGE);
          if (dirty && length > 0 && into.isWritten(page)) {
            into.write(page * PAGE, pool.memory().asSlice((long) slot * PAGE), length);
          }
        });
    into.extend(end);
  }

  /** Returns what is durable of a replayed file, or would be after {@link #commitSize}. */
  synchronized DiskState.Durable durable(boolean committed) throws IOException {
    BackingFile copy = backing.copy();
    Set<Long> flushed = Set.of();
    if (committed) {
      writeCommit(copy);
      if (started.exists()) {
        flushed = Set.copyOf(dirtyNumbers().stream().filter(started::isCurrent).toList());
      }
    }
    return new DiskState.Durable(copy.content(), reach(copy, false), reach(copy, true), flushed);
  }

  /** Returns the numbers of the dirty pages. */
  synchronized Set<Long> dirtyNumbers() throws IOException {
    Set<Long> numbers = new HashSet<>();
    pages.forEach(
        (page, _, dirty) -> {
          if (dirty) {
            numbers.add(page);
          }
        });
    return numbers;
  }

  /** Returns a page that is in memory; {@code known} if it has not changed. */
  synchronized Page page(long number, Page known) {
    return known.with(0, pool.memory().asSlice((long) pages.slot(number) * PAGE, PAGE));
  }

  /** Reads each durable page that is no hole into a buffer. The backing file must be open. */
  synchronized void readDurable(MemorySegment buffer, BiConsumer<Long, MemorySegment> reader)
      throws IOException {
    for (long at = backing.nextData(0); at >= 0; at = backing.nextData(at + PAGE)) {
      int length = (int) Math.min(PAGE, backing.size() - at);
      backing.read(at, length, buffer);
      reader.accept(at, buffer.asSlice(0, length));
    }
  }

  /**
   * Makes all of it durable; with {@code host}, on the host's disk too. The backing file must be
   * open, and stay so: the caller holds the file open.
   */
  void flush(boolean host) throws IOException {
    int descriptor;
    synchronized (this) {
      backing.cutToFloor();
      writePages(0, DirtyPages.LAST);
      backing.extend(size);
      started.clear();
      pendingSize.clear();
      rewritten = false;
      descriptor = backing.fd();
    }
    if (host) {
      // Without the monitor: requests and commits that ask for the size meanwhile must not wait.
      backing.sync(descriptor);
    }
  }

  /** Writes one chunk back. Returns how many pages that were. */
  synchronized int writeBack(long chunk) throws IOException {
    backing.cutToFloor();
    long first = chunk * DirtyPages.CHUNK_PAGES;
    return writePages(first, first + DirtyPages.CHUNK_PAGES - 1);
  }

  /** Keeps the times of the backing file, which writing to it has changed. */
  synchronized void keepTimes(long atime, long mtime) {
    backing.keepTimes(atime, mtime);
  }

  /** Notes that the backing file has been given other times. */
  synchronized void dropTimes() {
    backing.dropTimes();
  }

  /** Tells of each chunk that has dirty pages, and since when. */
  synchronized void collectDirty(ChunkVisitor visitor) {
    pages.forEachDirtyChunk(visitor);
  }

  /** Callback of {@link #collectDirty}. */
  interface ChunkVisitor {
    void chunk(long number, long sinceNanos);
  }

  private int writePages(long from, long to) throws IOException {
    if (pages.dirty() == 0) {
      return 0;
    }
    PageRun run = new PageRun(pool, backing, size);
    pages.forEach(
        from,
        to,
        (page, slot, dirty) -> {
          if (dirty) {
            run.add(page, slot);
          }
        });
    run.write();
    int written = pages.removeIf(p -> p >= from && p <= to && !pages.isAbandoned(p));
    started.forget(p -> p >= from && p <= to);
    return written;
  }

  /**
   * A sync fails: what it should have written stays visible while memory lasts, and is never
   * written.
   */
  synchronized int abandon() {
    started.clear();
    rewritten = false;
    return pages.abandon();
  }

  /** Forgets forsaken pages, as a page cache under pressure does. */
  synchronized int evictAbandoned() {
    int before = pages.pages();
    if (before > pages.dirty()) {
      pages.removeIf(pages::isAbandoned);
    }
    return before - pages.pages();
  }

  /** The backing file was replaced by a shorter or longer one behind our back. */
  synchronized void damaged(long newDurableSize) {
    boolean followed = size == backing.size() && pages.dirty() == 0;
    backing.replaced(newDurableSize);
    if (followed || size < newDurableSize || pages.dirty() == 0) {
      size = newDurableSize;
    }
  }

  /** Returns the position of the first byte in memory that the open backing file lacks, or -1. */
  synchronized long firstVolatileByte() throws IOException {
    long[] first = {-1};
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment durable = arena.allocate(PAGE);
      pages.forEach(
          (page, slot, dirty) -> {
            if (first[0] < 0) {
              int length = Math.clamp(size - page * PAGE, 0, PAGE);
              backing.read(page * PAGE, length, durable);
              long at =
                  pool.memory()
                      .asSlice((long) slot * PAGE, length)
                      .mismatch(durable.asSlice(0, length));
              first[0] = at < 0 ? -1 : page * PAGE + at;
            }
          });
    }
    return first[0];
  }

  /** Drops all pages; returns how many were dirty. */
  synchronized int dropAll() {
    started.clear();
    return pages.removeIf(page -> true);
  }

  /** Returns the offset up to which dirty pages can survive a cut. */
  private long reach(BackingFile durable, boolean growth) {
    if (durable.isCutPending()) {
      return 0;
    }
    return growth ? size : Math.min(size, durable.size());
  }

  /**
   * Writes what survives a cut of each dirty page.
   *
   * @param growth whether bytes beyond the durable size may: their size is metadata
   */
  synchronized void cut(PowerCut.Survivors survivors, boolean growth) throws IOException {
    long limit = reach(backing, growth);
    if (!backing.isOpen() || backing.isCutPending()) {
      return;
    }
    pages.forEach(
        (page, slot, dirty) -> {
          if (!dirty) {
            return;
          }
          PagePart part = survivors.generate(page);
          int from = part.from();
          int to = (int) Math.min(part.to(), limit - page * PAGE);
          if (from < to) {
            backing.write(
                page * PAGE + from, pool.memory().asSlice((long) slot * PAGE + from), to - from);
            survivors.kept(to - from < Math.min(PAGE, limit - page * PAGE));
          }
        });
  }
}
