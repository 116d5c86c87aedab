package org.ordeal.faults.disk.toxic;

import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.ToxicEvidence;
import org.ordeal.faults.disk.ToxicEvidence.HitSample;
import org.ordeal.faults.disk.libc.Errno;

/** The faults of one disk. Thread-safe; costs next to nothing while there are none. */
public final class Toxics {
  private static final int MAX_EARLY = 1024;

  /**
   * The error with which an operation fails; 0 if it may go on.
   *
   * @param afterwards to be run between the operation and its answer; may take long
   */
  public record ToxicResult(int errno, Runnable afterwards) {
    static final ToxicResult PASSED = new ToxicResult(0);

    ToxicResult(int errno) {
      this(errno, () -> {});
    }
  }

  private final String disk;
  private final CopyOnWriteArrayList<ActiveToxic> active = new CopyOnWriteArrayList<>();
  private final List<ActiveToxic> removed = new CopyOnWriteArrayList<>();
  private final ConcurrentHashMap<Long, Waiter> waiters = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<Long, Long> early = new ConcurrentHashMap<>();

  /** The faults of a disk, none yet. */
  public Toxics(String disk) {
    this.disk = disk;
  }

  /** Returns whether any fault is active. */
  public boolean any() {
    return !active.isEmpty();
  }

  /**
   * Activates a fault.
   *
   * @throws IllegalArgumentException if it is malformed or its name is taken
   */
  public synchronized void add(DiskToxic toxic) {
    if (list().stream().map(DiskToxic::name).anyMatch(toxic.name()::equals)) {
      throw new IllegalArgumentException(
          "Disk " + disk + " has a fault named " + toxic.name() + " already.");
    }
    active.add(new ActiveToxic(toxic));
  }

  /**
   * Removes a fault.
   *
   * @throws IllegalArgumentException if there is none of that name
   */
  public synchronized ToxicEvidence remove(String name) {
    ActiveToxic found = find(name);
    active.remove(found);
    found.remove();
    removed.add(found);
    return found.evidence();
  }

  /** Removes all faults. */
  public synchronized List<ToxicEvidence> heal() {
    return list().stream().map(toxic -> remove(toxic.name())).toList();
  }

  /** Returns the evidence of an active fault; see {@link #remove} for errors. */
  public ToxicEvidence evidence(String name) {
    return find(name).evidence();
  }

  /** Returns the evidence of all faults, removed ones first. */
  public List<ToxicEvidence> evidence() {
    return Stream.concat(removed.stream(), active.stream()).map(ActiveToxic::evidence).toList();
  }

  /** The active faults. */
  public List<DiskToxic> list() {
    return active.stream().map(t -> t.spec).toList();
  }

  private ActiveToxic find(String name) {
    for (ActiveToxic one : active) {
      if (one.spec.name().equals(name)) {
        return one;
      }
    }
    throw new IllegalArgumentException("Disk " + disk + " has no fault named " + name + ".");
  }

  /** Operations that faults hold back now. */
  public long waiting() {
    return waiters.size();
  }

  /**
   * Lets the faults act on an operation, before it takes effect; may take as long as they are in
   * force. Those that come while one holds it back act on it too.
   *
   * @param unique its number, by which {@link #interrupted} knows it
   * @param caller the thread that waits for it
   * @param path its file within the disk; asked for only if a fault needs it
   * @param bytes how much it reads or writes
   * @param drop drops what a sync should have written and says how many pages that were; asked only
   *     of syncs of files that are to fail
   */
  public ToxicResult act(
      long unique, int caller, IoKind kind, Supplier<String> path, long bytes, IntSupplier drop) {
    if (active.isEmpty()) {
      return ToxicResult.PASSED;
    }
    Set<ActiveToxic> passed = new HashSet<>();
    while (true) {
      ActiveToxic toxic = next(passed);
      if (toxic == null) {
        return trap(unique, caller, kind, path);
      }
      passed.add(toxic);
      if (toxic.isTrap() || !toxic.selects(kind) || toxic.spec.type().equals(DiskToxic.DISK_FULL)) {
        continue;
      }
      String where = path.get();
      if (!toxic.matches(where)) {
        continue;
      }
      boolean slow = toxic.spec.type().equals(DiskToxic.DISK_SLOW);
      boolean paysForMap = slow && kind == IoKind.FSYNC;
      long size = paysForMap ? toxic.takeOwed(where) : bytes;
      // The odds were rolled for the writes that a sync pays for.
      if (paysForMap ? size == 0 : !roll(toxic)) {
        continue;
      }
      ToxicResult outcome = ToxicResult.PASSED;
      if (toxic.spec.type().equals(DiskToxic.DISK_ERROR)) {
        outcome = fail(toxic, kind, where, size, drop);
      } else if (kind != IoKind.WRITE_MAPPED) {
        outcome = delay(toxic, unique, caller, kind, where, size);
      } else if (slow) {
        toxic.owe(where, size);
      }
      if (outcome.errno() != 0) {
        return outcome;
      }
    }
  }

  /**
   * Lets the traps act on an operation that has passed all other faults. The pages of a memory map
   * are never held, see {@link IoKind#WRITE_MAPPED}; the sync that follows is.
   */
  private ToxicResult trap(long unique, int caller, IoKind kind, Supplier<String> path) {
    for (ActiveToxic trap : active) {
      boolean triggers = trap.isTrap() && trap.triggersAt(kind, path);
      if (!triggers && !(trap.isSprung() && kind.upstream())) {
        continue;
      }
      String where = path.get();
      Supplier<ToxicResult> hold =
          () -> {
            if (triggers) {
              trap.hit(kind, where, 0, HitSample.TRAPPED);
            }
            return kind == IoKind.WRITE_MAPPED
                ? ToxicResult.PASSED
                : delay(trap, unique, caller, kind, where, 0);
          };
      if (triggers && Boolean.TRUE.equals(trap.spec.attributes().get("after"))) {
        // Even a caller that is killed gets the true answer, or the kernel's caches would be wrong.
        return new ToxicResult(
            0,
            () -> {
              ToxicResult _ = hold.get();
            });
      }
      return hold.get();
    }
    return ToxicResult.PASSED;
  }

  /** Of the faults that are active at this moment, one that an operation has yet to pass. */
  private @Nullable ActiveToxic next(Set<ActiveToxic> passed) {
    return active.stream().filter(toxic -> !passed.contains(toxic)).findFirst().orElse(null);
  }

  private static boolean roll(ActiveToxic toxic) {
    return ThreadLocalRandom.current().nextDouble() < toxic.spec.toxicity();
  }

  private static ToxicResult fail(
      ActiveToxic toxic, IoKind kind, String path, long bytes, IntSupplier drop) {
    String outcome = "failed with " + Errno.name(toxic.errno);
    if (toxic.reportsOnce(kind)) {
      int dropped = toxic.failWriteBack(drop);
      if (dropped == 0) {
        return ToxicResult.PASSED;
      }
      outcome += ", its " + dropped + " dirty pages dropped";
    } else if (!toxic.takeFailure()) {
      return ToxicResult.PASSED;
    }
    toxic.countFailure(kind, path, bytes, outcome);
    return new ToxicResult(toxic.errno);
  }

  private ToxicResult delay(
      ActiveToxic toxic, long unique, int caller, IoKind kind, String path, long bytes) {
    boolean slow = toxic.spec.type().equals(DiskToxic.DISK_SLOW);
    boolean hang = !slow && toxic.latencyMillis == 0;
    long began = System.nanoTime();
    long until = slow ? toxic.reserveBandwidth(bytes) : began + toxic.latencyMillis * 1_000_000L;
    Waiter waiter = new Waiter(caller);
    waiters.put(unique, waiter);
    toxic.waiting.add(waiter);
    boolean interrupted;
    try {
      if (toxic.removed()) {
        waiter.release();
      }
      if (early.remove(unique) != null) {
        waiter.signalled();
      }
      interrupted = !waiter.await(until, hang);
    } finally {
      toxic.waiting.remove(waiter);
      waiters.remove(unique, waiter);
    }

    toxic.countDelay(kind, path, bytes, System.nanoTime() - began, interrupted);
    return interrupted ? new ToxicResult(Errno.EINTR) : ToxicResult.PASSED;
  }

  /**
   * The caller of an operation has a signal. One that ends it ends the operation; one that stops or
   * pauses it, or that it handles, does not: no sync of a local disk fails for that.
   */
  public void interrupted(long unique) {
    Waiter waiter = waiters.get(unique);
    if (waiter != null) {
      waiter.signalled();
    } else if (any()) {
      // The interrupt has overtaken its request, which is on its way from another thread's read to
      // its fault.
      early.put(unique, System.nanoTime());
      waiter = waiters.get(unique);
      if (waiter != null) {
        early.remove(unique);
        waiter.signalled();
      }
      prune();
    }
  }

  private void prune() {
    Iterator<Long> oldest = early.values().iterator();
    while (early.size() > MAX_EARLY && oldest.hasNext()) {
      oldest.next();
      oldest.remove();
    }
  }

  /** Returns whether a fault on all of the disk keeps it from taking names, sizes and content. */
  public boolean standstill() {
    return active.stream().anyMatch(toxic -> !toxic.hasPath() && toxic.refusesEverything());
  }

  /**
   * Returns whether a fault keeps the disk from taking what is in a file: writes or syncs of it
   * hang until healed, or fail. A disk that is only slow takes it in the end.
   */
  public boolean standstill(Supplier<String> path) {
    return active.stream().anyMatch(toxic -> toxic.refusesContent() && toxic.matches(path.get()));
  }

  /** Returns whether so many bytes may be allocated for a file. */
  public boolean allocate(Supplier<String> path, long bytes) {
    for (ActiveToxic toxic : active) {
      if (toxic.spec.type().equals(DiskToxic.DISK_FULL)) {
        String where = path.get();
        if (toxic.matches(where) && roll(toxic) && !toxic.takeSpace(bytes)) {
          toxic.countFailure(IoKind.WRITE, where, bytes, "failed with ENOSPC");
          return false;
        }
      }
    }
    return true;
  }

  /** Takes back bytes that were allocated: a file was removed or has become shorter. */
  public void free(long bytes) {
    for (ActiveToxic toxic : active) {
      toxic.giveSpace(bytes);
    }
  }

  /**
   * Counts bytes of a memory map that did not fit on the disk. The store to the map has succeeded
   * long ago, where a local disk would have answered with SIGBUS.
   */
  public void countMappedWithoutSpace(long bytes) {
    for (ActiveToxic toxic : active) {
      if (toxic.spec.type().equals(DiskToxic.DISK_FULL)) {
        toxic.countMappedWithoutSpace(bytes);
      }
    }
  }

  /**
   * Returns how many blocks a program is to be told of that asks how much room the disk has. One
   * that is told of none and then writes nothing was hit as well as one whose write failed; one
   * that is told of some was not.
   *
   * @param blocks how many there are without faults
   * @param blockBytes their size; what is left of one is none
   */
  public long room(long blocks, int blockBytes) {
    long room = blocks;
    for (ActiveToxic toxic : active) {
      if (toxic.spec.type().equals(DiskToxic.DISK_FULL) && !toxic.hasPath()) {
        long left = toxic.freeBytes() / blockBytes;
        if (left == 0) {
          toxic.countFailure(
              IoKind.LOOKUP, "", 0, "asked for the room left, and told that there is none");
        }
        room = Math.min(room, left);
      }
    }
    return room;
  }
}
