package org.ordeal.checks.log;

import java.util.List;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;

/**
 * Compares what the replicas of a queue serve after the load: all the same, without a gap.
 *
 * <p>An end that a node names and does not serve proves nothing: a broker whose log was truncated
 * can go on naming the old one. It is a gap only where every replica names it.
 */
final class ReplicaComparison {

  private static final long TIME_MASK = (1 << 14) - 1;

  private final ValueRecords values;
  private final Expiry expiry;
  private final AnomalyCollector findings;
  private final long deadlineNanos;
  private boolean outOfTime;

  /**
   * Makes it.
   *
   * @param findings where the differences are added
   * @param deadlineNanos by {@link System#nanoTime}: a hostile history can have a message at an
   *     offset that no walk reaches
   */
  ReplicaComparison(LogPass pass, AnomalyCollector findings, long deadlineNanos) {
    this.values = pass.values;
    this.expiry = pass.expiry;
    this.findings = findings;
    this.deadlineNanos = deadlineNanos;
  }

  /** Returns whether the time did not suffice: there may be more. */
  boolean outOfTime() {
    return outOfTime;
  }

  private boolean timeIsUp(long steps) {
    outOfTime |= (steps & TIME_MASK) == TIME_MASK && System.nanoTime() - deadlineNanos > 0;
    return outOfTime;
  }

  /** Adds the differences and gaps of a queue to the findings. */
  void compare(QueueLog queue) {
    List<QueueLog.NodeDrain> complete =
        queue.drains.values().stream().filter(drain -> drain.complete).toList();
    if (complete.isEmpty()) {
      return;
    }
    complete.forEach(drain -> beginsLater(queue, complete, drain));
    long from = complete.stream().mapToLong(drain -> drain.min).min().orElse(0);
    long served = complete.stream().mapToLong(drain -> drain.values.end()).max().orElse(0);
    for (long offset = from; offset < served && !timeIsUp(offset - from); offset++) {
      compare(queue, complete, offset);
    }
    QueueLog.NodeDrain lowest =
        complete.stream().min(java.util.Comparator.comparingLong(d -> d.named)).orElseThrow();
    if (lowest.named > Math.max(from, served)) {
      unservedEnd(queue, Math.max(from, served), lowest);
    }
  }

  private void compare(QueueLog queue, List<QueueLog.NodeDrain> complete, long offset) {
    int first = OffsetTable.NOTHING;
    QueueLog.NodeDrain lacking = null;
    QueueLog.NodeDrain having = null;
    boolean differ = false;
    for (QueueLog.NodeDrain drain : complete) {
      int value = drain.values.value(offset);
      if (value == OffsetTable.NOTHING) {
        // What a node lacks before its beginning is told once, not offset by offset.
        lacking = offset >= drain.min ? drain : lacking;
      } else if (having == null) {
        having = drain;
        first = value;
      } else if (value != first) {
        differ = true;
        divergence(queue, offset, having, drain);
      }
    }
    if (having == null && lacking != null) {
      gap(queue, offset, lacking);
    } else if (having != null && lacking != null && !differ) {
      divergence(queue, offset, having, lacking);
    }
  }

  /**
   * A node that begins a queue later than another lacks messages which the other serves: were it
   * the leader, nobody could read them. Each node lets old ones expire at its own time.
   */
  private void beginsLater(
      QueueLog queue, List<QueueLog.NodeDrain> complete, QueueLog.NodeDrain late) {
    for (QueueLog.NodeDrain other : complete) {
      long[] lackedAndLast = {0, -1};
      other.values.forEach(
          (offset, value, position) -> {
            if (offset >= other.min && offset < late.min && !expiry.isOld(values.sentAt[value])) {
              lackedAndLast[0]++;
              lackedAndLast[1] = offset;
            }
          });
      long lacked = lackedAndLast[0];
      if (lacked > 0) {
        findings.add(
            AnomalyKind.DIVERGENCE,
            queue.key,
            AnomalyDetails.NONE
                .node(late.node)
                .with("begins", late.min)
                .with("other", other.node)
                .with("lacks", lacked),
            () ->
                "Node %s begins at offset %d and does not serve %d earlier messages that node %s serves."
                    .formatted(late.node, late.min, lacked, other.node),
            other.values.position(lackedAndLast[1]),
            late.endedAt);
        return;
      }
    }
  }

  private void gap(QueueLog queue, long offset, QueueLog.NodeDrain drain) {
    findings.add(
        AnomalyKind.OFFSET_GAP,
        queue.key,
        AnomalyDetails.NONE.offset(offset).node(drain.node),
        () ->
            "No node returned a message at offset %d of %s, though one was returned beyond it."
                .formatted(offset, queue.key),
        queue.told.position(offset),
        drain.endedAt);
  }

  /** One entry for the whole tail, however long it is said to be. */
  private void unservedEnd(QueueLog queue, long served, QueueLog.NodeDrain drain) {
    findings.add(
        AnomalyKind.OFFSET_GAP,
        queue.key,
        AnomalyDetails.NONE.offset(served).node(drain.node).with("end", drain.named),
        () ->
            "Every node names an end of %d or more, and none returned a message from offset %d of %s on."
                .formatted(drain.named, served, queue.key),
        queue.told.position(served),
        drain.endedAt);
  }

  private void divergence(
      QueueLog queue, long offset, QueueLog.NodeDrain one, QueueLog.NodeDrain other) {
    int first = one.values.value(offset);
    int second = other.values.value(offset);
    AnomalyDetails details = AnomalyDetails.of(values.value(first)).offset(offset).node(other.node);
    String otherServes =
        second == OffsetTable.NOTHING ? "nothing" : String.valueOf(values.value(second));

    findings.add(
        AnomalyKind.DIVERGENCE,
        queue.key,
        second == OffsetTable.NOTHING
            ? details.observed(ObservedState.ABSENT)
            : details.observed(ObservedState.DIFFERENT).otherMessage(otherServes),
        () ->
            "At offset %d node %s serves %s and node %s serves %s, in %s."
                .formatted(
                    offset, one.node, values.value(first), other.node, otherServes, queue.key),
        one.values.position(offset),
        second == OffsetTable.NOTHING ? other.endedAt : other.values.position(offset));
  }
}
