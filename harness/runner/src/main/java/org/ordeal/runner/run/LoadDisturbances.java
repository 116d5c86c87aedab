package org.ordeal.runner.run;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.LoadPaused;
import org.ordeal.history.ClusterEvent.Stage;

/**
 * The faults and pauses of a load, as far as its history has been read. Times are nanoseconds since
 * the start of the run, and are given in order. Not thread-safe.
 */
final class LoadDisturbances {
  private static final long OPEN = Long.MAX_VALUE;

  /** No client waits so long for an answer. */
  private static final long FORGOTTEN_AFTER_NANOS = 300_000_000_000L;

  /** By number; only recent ones. */
  private final Map<Integer, FaultReach> faults = new HashMap<>();

  private final NavigableMap<Long, Long> pauses = new TreeMap<>();

  /** A fault reaches from its start until a write that was due after its end is acknowledged. */
  private static final class FaultReach {
    final int number;
    final long fromNanos;
    long healedNanos = OPEN;
    long toNanos = OPEN;

    FaultReach(int number, long fromNanos) {
      this.number = number;
      this.fromNanos = fromNanos;
    }
  }

  void add(long nanos, ClusterEvent event) {
    if (event instanceof FaultChanged change) {
      FaultReach fault =
          faults.computeIfAbsent(change.fault().number(), number -> new FaultReach(number, nanos));
      if (change.stage() == Stage.REFUSED) {
        faults.remove(fault.number);
      } else if (change.stage() == Stage.HEALED) {
        fault.healedNanos = nanos;
      }
    } else if (event instanceof LoadPaused(boolean paused)) {
      boolean open = !pauses.isEmpty() && pauses.lastEntry().getValue() == OPEN;
      if (paused && !open) {
        pauses.put(nanos, OPEN);
      } else if (!paused && open) {
        pauses.put(pauses.lastKey(), nanos);
      }
    }
  }

  /** Notes an acknowledged write, which ends the reach of the faults that were healed before. */
  void acknowledged(long dueNanos, long nanos) {
    faults.values().removeIf(fault -> fault.toNanos < nanos - FORGOTTEN_AFTER_NANOS);
    for (FaultReach fault : faults.values()) {
      if (fault.healedNanos < dueNanos) {
        fault.toNanos = Math.min(fault.toNanos, nanos);
      }
    }
  }

  /**
   * Returns the fault that a write has met, which ends now. That is the last one that had begun
   * when the write was due, or else the first that began while it waited. A fault within another
   * takes the writes that it overlaps.
   */
  OptionalInt faultOf(long dueNanos) {
    FaultReach present = null;
    FaultReach next = null;
    for (FaultReach fault : faults.values()) {
      if (fault.fromNanos > dueNanos) {
        next = next == null || fault.fromNanos < next.fromNanos ? fault : next;
      } else if (dueNanos < fault.toNanos) {
        present = present == null || fault.fromNanos > present.fromNanos ? fault : present;
      }
    }
    boolean later = next != null && (present == null || next.fromNanos < present.healedNanos);
    FaultReach met = later ? next : present;
    return met == null ? OptionalInt.empty() : OptionalInt.of(met.number);
  }

  /** Returns for how much of a time Ordeal had paused the load. */
  long pausedNanos(long fromNanos, long toNanos) {
    long paused = 0;
    for (var pause : pauses.headMap(toNanos, false).descendingMap().entrySet()) {
      if (pause.getValue() <= fromNanos) {
        break;
      }
      paused += Math.min(toNanos, pause.getValue()) - Math.max(fromNanos, pause.getKey());
    }
    return paused;
  }
}
