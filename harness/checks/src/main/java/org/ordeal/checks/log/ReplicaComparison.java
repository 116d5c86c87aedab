package org.ordeal.checks.log;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.log.QueueLog.ReplicaRead;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.typed.Sighting;

/**
 * Compares what the replicas of a queue serve after the load: all the same, without a gap.
 *
 * <p>An end that a node names and does not serve proves nothing: a broker whose log was truncated
 * can go on naming the old one. It is a gap only where every replica names it.
 */
record ReplicaComparison(LogPass pass, AnomalyCollector anomalies) {

  /** A longer gap is one anomaly: a hostile history can have a message that no walk reaches. */
  private static final long MAX_WALKED_GAP = 1000;

  /** Adds the differences and gaps of a queue to the anomalies. */
  void compare(QueueLog queue) {
    List<ReplicaRead> complete = queue.reads().filter(read -> read.complete).toList();
    if (complete.isEmpty()) {
      return;
    }
    complete.forEach(read -> beginsLater(queue, complete, read));
    long from = complete.stream().mapToLong(read -> read.min).min().orElse(0);
    long end = complete.stream().mapToLong(read -> read.end).reduce(from, Math::max);
    LongStream offsets =
        complete.stream().flatMapToLong(read -> LongStream.of(read.served.keys().toArray()));
    long next = from;
    for (long offset : offsets.sorted().toArray()) {
      if (offset > next && Long.compareUnsigned(offset - next, MAX_WALKED_GAP) > 0) {
        compare(queue, complete, next);
        next = offset;
      }
      for (; next <= offset && next < end; next++) {
        compare(queue, complete, next);
      }
    }
    ReplicaRead lowest = Collections.min(complete, Comparator.comparingLong(read -> read.named));
    if (lowest.named > end) { // One entry for the whole tail, however long it is said to be.
      String summary =
          "Every node names an end of %d or more, and none returned a message from offset %d of %s on."
              .formatted(lowest.named, end, queue.key);
      gap(queue, end, lowest, summary);
    }
  }

  private void compare(QueueLog queue, List<ReplicaRead> complete, long offset) {
    Sighting first = null;
    ReplicaRead lacking = null;
    boolean differ = false;
    for (ReplicaRead read : complete) {
      Sighting seen = read.served.get(offset);
      if (seen == null) {
        // What a node lacks before its beginning is told once, not offset by offset.
        lacking = offset >= read.min ? read : lacking;
      } else if (first == null) {
        first = seen;
      } else if (!seen.message().equals(first.message())) {
        differ = true;
        divergence(first, read);
      }
    }
    if (first == null && lacking != null) {
      String summary =
          "No node returned a message at offset %d of %s, though one was returned beyond it."
              .formatted(offset, queue.key);
      gap(queue, offset, lacking, summary);
    } else if (first != null && lacking != null && !differ) {
      divergence(first, lacking);
    }
  }

  /**
   * A node that begins a queue later than another lacks messages which the other serves: were it
   * the leader, nobody could read them. Each node lets old ones expire at its own time.
   */
  private void beginsLater(QueueLog queue, List<ReplicaRead> complete, ReplicaRead late) {
    for (ReplicaRead other : complete.stream().filter(read -> read.min < late.min).toList()) {
      List<Sighting> lacked =
          LongStream.of(QueueLog.offsets(other.served))
              .filter(offset -> offset >= other.min && offset < late.min)
              .mapToObj(other.served::get)
              .filter(seen -> !pass.expiry.isOld(pass.message(seen).sentAt()))
              .toList();
      if (!lacked.isEmpty()) {
        anomalies.add(
            AnomalyKind.DIVERGENCE,
            queue.key,
            AnomalyDetails.NONE
                .node(late.node)
                .observed(ObservedState.LATE_QUEUE)
                .with("begins", late.min)
                .with("other", other.node)
                .with("lacks", (long) lacked.size()),
            "Node %s begins at offset %d and does not serve %d earlier messages that node %s serves."
                .formatted(late.node, late.min, lacked.size(), other.node),
            lacked.get(lacked.size() - 1).completedAt(),
            late.endedAt);
        return;
      }
    }
  }

  private void gap(QueueLog queue, long offset, ReplicaRead read, String summary) {
    int toldAt = queue.told.containsKey(offset) ? queue.told.get(offset).completedAt() : -1;
    var details = AnomalyDetails.NONE.offset(offset).node(read.node).with("end", read.named);
    anomalies.add(AnomalyKind.OFFSET_GAP, queue.key, details, summary, toldAt, read.endedAt);
  }

  private void divergence(Sighting one, ReplicaRead other) {
    Sighting second = other.served.get(one.offset());
    AnomalyDetails details = pass.message(one).at(one.offset()).node(other.node);
    String serves = second == null ? "nothing" : second.message().value();
    var byOther =
        pass.history.sightings(one.message()).filter(seen -> other.node.equals(seen.node()));
    boolean had = byOther.anyMatch(seen -> seen.place().equals(one.place()));
    anomalies.add(
        AnomalyKind.DIVERGENCE,
        one.key(),
        second == null
            ? details.observed(had ? ObservedState.ONCE_SERVED : ObservedState.ABSENT)
            : details.observed(ObservedState.DIFFERENT).otherMessage(serves),
        "At offset %d node %s serves %s and node %s serves %s, in %s."
            .formatted(one.offset(), one.node(), one.message(), other.node, serves, one.key()),
        one.completedAt(),
        second == null ? other.endedAt : second.completedAt());
  }
}
