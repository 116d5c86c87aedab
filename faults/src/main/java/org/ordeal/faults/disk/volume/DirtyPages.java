package org.ordeal.faults.disk.volume;

import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongPredicate;
import org.ordeal.faults.disk.volume.FileData.ChunkVisitor;

/**
 * Which pages of a file are in memory, and in which slots of the pool.
 *
 * <p>A page is <em>dirty</em> (to be written) or <em>forsaken</em>: a sync that failed has dropped
 * it, so it is shown to readers while memory lasts, but will never be written. Guarded by the
 * file's monitor.
 */
final class DirtyPages {
  /** Pages a chunk: 1 MiB, the largest write that the kernel hands over. */
  static final int CHUNK_PAGES = 256;

  /** The highest number that a page can have. */
  static final long LAST = Long.MAX_VALUE / PagePool.PAGE - 1;

  /** A run of pages that age together. */
  static final class DirtyChunk {
    final int[] slots = new int[CHUNK_PAGES];
    final boolean[] abandoned = new boolean[CHUNK_PAGES];
    int pages;
    int dirty;

    /** Time at which its oldest dirty page became dirty; {@link System#nanoTime()}. */
    long sinceNanos;

    DirtyChunk() {
      Arrays.fill(slots, -1);
    }
  }

  private final TreeMap<Long, DirtyChunk> chunks = new TreeMap<>();
  private final PagePool pool;
  private final LongAdder allDirty;
  private int pages;
  private int dirty;

  /**
   * No pages yet.
   *
   * @param allDirty counts the dirty pages of all files
   */
  DirtyPages(PagePool pool, LongAdder allDirty) {
    this.pool = pool;
    this.allDirty = allDirty;
  }

  int pages() {
    return pages;
  }

  int dirty() {
    return dirty;
  }

  boolean isEmpty() {
    return pages == 0;
  }

  /** The slot of a page, or -1. */
  int slot(long page) {
    DirtyChunk chunk = chunks.get(page / CHUNK_PAGES);
    return chunk == null ? -1 : chunk.slots[(int) (page % CHUNK_PAGES)];
  }

  /** Moves a page to another slot; the caller keeps the old one. */
  void replace(long page, int slot) {
    DirtyChunk chunk = chunks.get(page / CHUNK_PAGES);
    if (chunk == null) {
      throw new IllegalStateException("page " + page + " is not in memory");
    }
    chunk.slots[(int) (page % CHUNK_PAGES)] = slot;
  }

  /** Adds a page, or marks it dirty again. */
  void dirty(long page, int slot, long now) {
    DirtyChunk chunk = chunks.computeIfAbsent(page / CHUNK_PAGES, k -> new DirtyChunk());
    int index = (int) (page % CHUNK_PAGES);
    if (chunk.dirty == 0) {
      chunk.sinceNanos = now;
    }
    if (chunk.slots[index] < 0) {
      chunk.slots[index] = slot;
      chunk.pages++;
      pages++;
      chunk.dirty++;
      dirty++;
      allDirty.increment();
    } else if (chunk.abandoned[index]) {
      chunk.abandoned[index] = false;
      chunk.dirty++;
      dirty++;
      allDirty.increment();
    }
  }

  /** Returns whether a test selects any of the dirty pages. */
  boolean anyDirty(LongPredicate selected) {
    for (Map.Entry<Long, DirtyChunk> entry : chunks.entrySet()) {
      DirtyChunk chunk = entry.getValue();
      for (int i = 0; i < CHUNK_PAGES; i++) {
        if (chunk.slots[i] >= 0
            && !chunk.abandoned[i]
            && selected.test(entry.getKey() * CHUNK_PAGES + i)) {
          return true;
        }
      }
    }
    return false;
  }

  /** All pages in order. */
  void forEach(PageVisitor visitor) throws IOException {
    forEach(0, LAST, visitor);
  }

  /** Pages in order: {@code visitor} gets each page's number, slot and whether it is dirty. */
  void forEach(long fromPage, long toPage, PageVisitor visitor) throws IOException {
    if (pages == 0 || fromPage > toPage) {
      return;
    }
    for (Map.Entry<Long, DirtyChunk> entry :
        chunks.subMap(fromPage / CHUNK_PAGES, true, toPage / CHUNK_PAGES, true).entrySet()) {
      long first = entry.getKey() * CHUNK_PAGES;
      DirtyChunk chunk = entry.getValue();
      for (int i = 0; i < CHUNK_PAGES; i++) {
        long page = first + i;
        if (chunk.slots[i] >= 0 && page >= fromPage && page <= toPage) {
          visitor.page(page, chunk.slots[i], !chunk.abandoned[i]);
        }
      }
    }
  }

  /**
   * Removes the pages that a test selects and gives their slots back. Returns how many were dirty.
   */
  int removeIf(LongPredicate selected) {
    int removedDirty = 0;
    for (Iterator<Map.Entry<Long, DirtyChunk>> it = chunks.descendingMap().entrySet().iterator();
        it.hasNext(); ) {
      Map.Entry<Long, DirtyChunk> entry = it.next();
      removedDirty += removeFrom(entry.getKey() * CHUNK_PAGES, entry.getValue(), selected);
      if (entry.getValue().pages == 0) {
        it.remove();
      }
    }
    return removedDirty;
  }

  private int removeFrom(long first, DirtyChunk chunk, LongPredicate selected) {
    int removedDirty = 0;
    for (int i = CHUNK_PAGES - 1; i >= 0; i--) {
      if (chunk.slots[i] >= 0 && selected.test(first + i)) {
        pool.release(chunk.slots[i]);
        chunk.slots[i] = -1;
        chunk.pages--;
        pages--;
        if (chunk.abandoned[i]) {
          chunk.abandoned[i] = false;
        } else {
          chunk.dirty--;
          dirty--;
          allDirty.decrement();
          removedDirty++;
        }
      }
    }
    return removedDirty;
  }

  /** Turns every dirty page into a forsaken one. Returns how many. */
  int abandon() {
    int count = 0;
    for (DirtyChunk chunk : chunks.values()) {
      for (int i = 0; i < CHUNK_PAGES; i++) {
        if (chunk.slots[i] >= 0 && !chunk.abandoned[i]) {
          chunk.abandoned[i] = true;
          count++;
        }
      }
      chunk.dirty = 0;
    }
    dirty = 0;
    allDirty.add(-count);
    return count;
  }

  /** Returns whether a page in memory will never be written. */
  boolean isAbandoned(long page) {
    DirtyChunk chunk = chunks.get(page / CHUNK_PAGES);
    return chunk != null && chunk.abandoned[(int) (page % CHUNK_PAGES)];
  }

  /** Each chunk that has dirty pages. */
  void forEachDirtyChunk(ChunkVisitor visitor) {
    chunks.forEach(
        (number, chunk) -> {
          if (chunk.dirty > 0) {
            visitor.chunk(number, chunk.sinceNanos);
          }
        });
  }

  /** Callback of {@link #forEach}. */
  interface PageVisitor {
    void page(long page, int slot, boolean dirty) throws IOException;
  }
}
