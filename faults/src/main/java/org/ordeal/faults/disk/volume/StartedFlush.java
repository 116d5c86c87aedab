package org.ordeal.faults.disk.volume;

import static org.ordeal.faults.disk.volume.PagePool.PAGE;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;
import org.ordeal.faults.disk.volume.PagePool.Reservation;

/**
 * A flush that began when the file was closed or renamed over another one. The next commit of the
 * metadata makes durable what the file held then, and nothing that was written since.
 *
 * <p>A page that is written meanwhile leaves its earlier content here. Guarded by the file's
 * monitor.
 */
final class StartedFlush {
  /** For a page of which the flush writes nothing. */
  private static final int NONE = -1;

  private final PagePool pool;

  /** Pages written since, and the slots of what they held at the start. */
  private final Map<Long, Integer> writtenSince = new HashMap<>();

  private long size;

  StartedFlush(PagePool pool) {
    this.pool = pool;
  }

  boolean exists() {
    return size > 0;
  }

  /** Returns the size of the file at the start, or 0 if there is no flush. */
  long size() {
    return size;
  }

  void start(long sizeNow) {
    clear();
    size = sizeNow;
  }

  /** Returns whether a page lay within the file at the start. */
  boolean covers(long page) {
    return page * PAGE < size;
  }

  /** Returns whether a page lay within the file at the start, and was not written since. */
  boolean isCurrent(long page) {
    return covers(page) && !writtenSince.containsKey(page);
  }

  /**
   * Notes the first write to a page since.
   *
   * @param slot of the page, or for it if it is not in memory
   * @return the slot to write to: the old one stays as it is if the flush has to write it
   */
  int written(long page, int slot, DirtyPages pages, Reservation reserved) {
    if (pages.slot(page) < 0 || pages.isAbandoned(page)) {
      writtenSince.put(page, NONE);
      return slot;
    }
    int fresh = reserved.take();
    MemorySegment memory = pool.memory();
    MemorySegment.copy(memory, (long) slot * PAGE, memory, (long) fresh * PAGE, PAGE);
    pages.replace(page, fresh);
    writtenSince.put(page, slot);
    return fresh;
  }

  /** Writes what the file held at the start. */
  void write(DirtyPages pages, BackingFile backing) throws IOException {
    if (size == 0) {
      return;
    }
    PageRun run = new PageRun(pool, backing, size);
    pages.forEach(
        0,
        (size - 1) / PAGE,
        (page, slot, dirty) -> {
          int atStart = writtenSince.getOrDefault(page, slot);
          if (dirty && atStart != NONE) {
            run.add(page, atStart);
          }
        });
    run.write();
    backing.extend(size);
  }

  /** Forgets the pages that still hold what {@link #write} has written. */
  void complete(DirtyPages pages) {
    if (exists()) {
      pages.removeIf(page -> isCurrent(page) && !pages.isAbandoned(page));
    }
    clear();
  }

  /** Notes that the file was truncated. */
  void truncate(long newSize) {
    if (newSize < size) {
      forget(page -> page * PAGE >= newSize);
      size = newSize;
    }
  }

  /** Leaves out pages that were written otherwise, or dropped. */
  void forget(LongPredicate pages) {
    writtenSince
        .entrySet()
        .removeIf(
            entry -> {
              boolean selected = pages.test(entry.getKey());
              if (selected && entry.getValue() != NONE) {
                pool.release(entry.getValue());
              }
              return selected;
            });
  }

  /** It is done, or will never be. */
  void clear() {
    forget(page -> true);
    size = 0;
  }
}
