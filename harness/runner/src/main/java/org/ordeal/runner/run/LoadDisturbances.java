package org.ordeal.runner.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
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

  private final Map<Integer, FaultReach> byNumber = new HashMap<>();

  /** All faults, since a send of a client that was killed is recorded only at the end. */
  private final NavigableMap<Long, FaultReach> byStart = new TreeMap<>();

  /** The faults whose reach has not ended, in order of their start. */
  private final List<FaultReach> reaching = new ArrayList<>();

  private final NavigableMap<Long, Long> pauses = new TreeMap<>();

  /** A fault reaches from its start until a write that was due after its end is acknowledged. */
  private static final class FaultReach {
    final int number;
    final long fromNanos;

    /** The earlier faults whose reach had not ended at its start, in order of their start. */
    final List<FaultReach> enclosing;

    long healedNanos = OPEN;
    long toNanos = OPEN;

    FaultReach(int number, long fromNanos, List<FaultReach> enclosing) {
      this.number = number;
      this.fromNanos = fromNanos;
      this.enclosing = List.copyOf(enclosing);
    }
  }

  void add(long nanos, ClusterEvent event) {
    if (event instanceof FaultChanged change) {
      FaultReach fault =
          byNumber.computeIfAbsent(change.fault().number(), number -> begin(number, nanos));
      if (change.stage() == Stage.REFUSED) {
        fault.toNanos = fault.fromNanos;
        reaching.remove(fault);
        byStart.remove(fault.fromNanos, fault);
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

  private FaultReach begin(int number, long nanos) {
    long fromNanos = byStart.isEmpty() ? nanos : Math.max(nanos, byStart.lastKey() + 1);
    FaultReach fault = new FaultReach(number, fromNanos, reaching);
    byStart.put(fromNanos, fault);
    reaching.add(fault);
    return fault;
  }

  /** Notes an acknowledged write, which ends the reach of the faults that were healed before. */
  void acknowledged(long dueNanos, long nanos) {
    for (FaultReach fault : reaching) {
      if (fault.healedNanos < dueNanos) {
        fault.toNanos = nanos;
      }
    }
    reaching.removeIf(fault -> fault.toNanos != OPEN);
  }

  /**
   * Returns the fault that a write has met, which ends now. That is the last one that had begun and
   * still reached it when it was due, or else the first that began while it waited. Reports add up
   * the writes of faults that overlap.
   */
  OptionalInt faultOf(long dueNanos) {
    var last = byStart.floorEntry(dueNanos);
    if (last != null) {
      if (dueNanos < last.getValue().toNanos) {
        return OptionalInt.of(last.getValue().number);
      }
      for (FaultReach outer : last.getValue().enclosing.reversed()) {
        if (dueNanos < outer.toNanos) {
          return OptionalInt.of(outer.number);
        }
      }
    }
    var next = byStart.higherEntry(dueNanos);
    return next == null ? OptionalInt.empty() : OptionalInt.of(next.getValue().number);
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
