package org.ordeal.faults.disk.volume;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.toxic.Toxics;
import org.ordeal.faults.disk.trace.DiskOp;
import org.ordeal.faults.disk.volume.PagePool.Reservation;

/**
 * Writes dirty pages back by age and under pressure, and commits metadata by age, as a kernel's
 * flusher threads do.
 *
 * <p>Beyond half of the memory for dirty pages the oldest are written in the background; a writer
 * that finds none left writes the oldest itself before it goes on.
 *
 * <p>Age waits where the disk stands still ({@link Toxics#standstill()}): else a file whose sync
 * has failed would become durable behind its back. Pressure does not: its writers wait within the
 * epoch, and no power could be cut while they did.
 */
final class Flusher implements AutoCloseable {
  private static final long TICK_MILLIS = 200;
  private static final int BATCH = 16;

  private final Volume volume;
  private final Thread thread;
  private final Object alarm = new Object();
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile String lastComplaint = "";

  /** A chunk that may be written back. */
  private record DueChunk(Inode inode, long chunk, long since) {}

  Flusher(Volume volume) {
    this.volume = volume;
    this.thread = Thread.ofPlatform().daemon().name("write-back").start(this::run);
  }

  private void run() {
    while (!closed.get()) {
      try {
        synchronized (alarm) {
          alarm.wait(TICK_MILLIS);
        }
        tick();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      } catch (IOException | RuntimeException e) {
        complain(e);
      }
    }
  }

  /** Says what the host refused; it is tried again all the time, and said once. */
  private void complain(Exception refused) {
    String reason = refused.toString();
    if (!reason.equals(lastComplaint)) {
      lastComplaint = reason;
      System.err.println("Write-back failed and will be tried again: " + reason);
    }
  }

  /** One look at what is to be written back; also made by tests. */
  void tick() throws IOException {
    try (var _ = volume.enterAnyEpoch()) {
      // Read first: what comes after the disk has come to a standstill is younger than that.
      long now = System.nanoTime();
      if (!volume.toxics.standstill()) {
        writeAged(now);
      }
      while (!closed.get()
          && volume.pool.available() < volume.pool.capacity() / 2
          && writeOldest()) {
        Thread.onSpinWait();
      }
    }
  }

  private void writeAged(long now) {
    boolean committing = commitAged(now);
    long dataAge = volume.settings.dataAgeMillis();
    if (dataAge < 0) {
      return;
    }
    long old = now - TimeUnit.MILLISECONDS.toNanos(dataAge);
    for (DueChunk candidate : candidates()) {
      Inode inode = candidate.inode();
      boolean goes = !standsStill(inode) && (committing || inode.materialized);
      if (goes && candidate.since() - old <= 0) {
        try {
          write(inode, candidate.chunk());
        } catch (IOException e) {
          complain(e);
        }
      }
    }
  }

  /** Commits metadata that is old enough; false if a commit would have to wait. */
  private boolean commitAged(long now) {
    long age = volume.settings.metadataAgeMillis();
    try (var _ = Volume.hold(volume.names)) {
      if (commitTakesContentOfAFileThatStandsStill()) {
        return false;
      }
      long since = volume.durability().metadataSince();
      if (age >= 0 && since != -1 && now - since >= TimeUnit.MILLISECONDS.toNanos(age)) {
        volume.durability().commitMetadata();
      }
      return true;
    } catch (IOException e) {
      complain(e);
      return true;
    }
  }

  /** A commit writes the content of files that were replaced, and is whole or is not made. */
  private boolean commitTakesContentOfAFileThatStandsStill() {
    Durability durability = volume.durability();
    return durability.pendingInodes().stream()
        .anyMatch(inode -> durability.flushesWithMetadata(inode) && standsStill(inode));
  }

  private boolean standsStill(Inode file) {
    return volume.toxics.standstill(() -> volume.path(file));
  }

  /**
   * Sets pages aside for a writer, who waits for write-back if there are none. No lock but the
   * epoch's may be held.
   */
  Reservation reserve(int pages) throws IOException {
    if (pages > volume.pool.capacity()) {
      throw new ErrnoException(Errno.EFBIG, "a write larger than all memory for dirty pages");
    }
    Reservation reserved;
    while ((reserved = volume.pool.reserve(pages)) == null) {
      if (!evict() && !writeOldest()) {
        // What there is lies with other writers, who will be done soon.
        LockSupport.parkNanos(100_000);
      }
    }
    if (volume.pool.available() < volume.pool.capacity() / 2) {
      synchronized (alarm) {
        alarm.notifyAll();
      }
    }
    return reserved;
  }

  private boolean evict() {
    int evicted = 0;
    for (Inode inode : volume.dirtyFiles) {
      evicted += inode.file().evictAbandoned();
    }
    return evicted > 0;
  }

  /**
   * Writes some of the oldest chunks; false if there is nothing to write.
   *
   * @throws IOException if the host refused all of them
   */
  private boolean writeOldest() throws IOException {
    List<DueChunk> all = candidates();
    all.sort(Comparator.comparingLong(DueChunk::since));
    int written = 0;
    int taken = 0;
    IOException refused = null;
    for (int i = 0; i < all.size() && taken < BATCH; i++) {
      try {
        written += write(all.get(i).inode(), all.get(i).chunk());
        taken++;
      } catch (IOException e) {
        refused = e;
      }
    }
    if (written == 0 && refused != null) {
      throw refused;
    }
    return written > 0;
  }

  private List<DueChunk> candidates() {
    List<DueChunk> all = new ArrayList<>();
    for (Inode inode : List.copyOf(volume.dirtyFiles)) {
      FileData data = inode.file();
      if (data.pages() == 0) {
        volume.dirtyFiles.remove(inode);
        if (data.pages() > 0) {
          volume.dirtyFiles.add(inode);
        }
        continue;
      }
      data.collectDirty((chunk, since) -> all.add(new DueChunk(inode, chunk, since)));
    }
    return all;
  }

  /** Writes one chunk of a file back; returns how many pages that were. */
  int write(Inode inode, long chunk) throws IOException {
    volume.note(new DiskOp.WriteBack(inode.id(), chunk));
    volume.durability().commitEarlier();
    if (!inode.materialized) {
      volume.durability().materialize(inode);
    }
    volume.contents().openedForWriteBack(inode);
    try {
      if (inode.file().fd() < 0) {
        return inode.file().dropAll();
      }
      int written = inode.file().writeBack(chunk);
      // Again: the chunk may hold bytes, or have let a truncation take effect, that came since.
      volume.durability().commitEarlier();
      Durability.keepTimes(inode);
      return written;
    } finally {
      volume.contents().closed(inode);
    }
  }

  @Override
  public void close() {
    closed.set(true);
    synchronized (alarm) {
      alarm.notifyAll();
    }
    try {
      thread.join(10_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
