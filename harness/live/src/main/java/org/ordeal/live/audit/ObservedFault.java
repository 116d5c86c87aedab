package org.ordeal.live.audit;

import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.Operation;

/**
 * Something that was seen to happen to one group of an audited cluster.
 *
 * @param before the last look before it, which has the members and their settings
 */
record ObservedFault(String group, ClusterSnapshot before, FaultRecord record) {

  /** Longest time from the start of a look to the answer that shows a fault. */
  private static final long LOOK_NANOS = 3_000_000_000L;

  /** Returns whether an acknowledgement at this time may matter to {@link #dated}. */
  boolean mayBeginNear(long nanos) {
    return record.startNanos() - LOOK_NANOS <= nanos && nanos <= shownNanos() + LOOK_NANOS;
  }

  private long shownNanos() {
    return record.evidence().getFirst().timeNanos() + LOOK_NANOS;
  }

  /**
   * Dates a fault of a master at the acknowledgement that the longest silence follows, among those
   * up to the look that showed the fault. The last look before it may be seconds older.
   *
   * @param acknowledged the times at which the group acknowledged messages
   */
  ObservedFault dated(NavigableSet<Long> acknowledged) {
    long start = record.startNanos();
    String first = record.evidence().getFirst().node();
    if (before.leader(group).filter(master -> master.name().equals(first)).isEmpty()) {
      return this;
    }
    long from = Objects.requireNonNullElse(acknowledged.floor(start), start);
    long until = Math.min(shownNanos(), record.lastNanos());
    long longest = 0;
    for (long nanos : acknowledged.subSet(from, until)) {
      long silence = Objects.requireNonNullElse(acknowledged.higher(nanos), Long.MAX_VALUE) - nanos;
      if (silence > longest) {
        longest = silence;
        start = Math.max(record.startNanos(), nanos + 1);
      }
    }
    return as(record.fault(), record.traits(), record.target(), record.nodes(), start);
  }

  /** Returns the same observations as those of another fault. */
  ObservedFault as(
      String fault, FaultTraits traits, FaultTarget target, List<String> nodes, long startNanos) {
    return new ObservedFault(
        group,
        before,
        new FaultRecord(
            fault,
            traits,
            target,
            nodes,
            Map.of(),
            startNanos,
            record.endNanos(),
            true,
            record.evidence(),
            Map.of()));
  }

  /** Returns the events from which the checks learn which losses it explains. */
  List<Operation> events(int number) {
    FaultInfo fault =
        new FaultInfo(
            record.fault(),
            number,
            record.traits(),
            record.target(),
            record.nodes(),
            Map.of(),
            LiveGuarantee.of(before).longerFlushInterval(group).orElse(null));
    Operation beginning = new FaultChanged(fault, Stage.BEGINNING, null).at(0, record.startNanos());
    Operation active = new FaultChanged(fault, Stage.ACTIVE, null).at(0, record.startNanos());
    Long end = record.endNanos();
    return end == null
        ? List.of(beginning, active)
        : List.of(beginning, active, new FaultChanged(fault, Stage.HEALED, null).at(0, end));
  }
}
