package org.ordeal.checks.log;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.Suspects;
import org.ordeal.checks.log.PossibleConsequences.Consequence;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * Which value every operation so far has said to be at which place: two values at one place, or one
 * value at two, are found here.
 *
 * <p>A {@code position} is that of the event which says so, in the history.
 *
 * @param queues by {@link QueueLog#number}; grows meanwhile
 */
record OffsetAssignments(
    ValueRecords values,
    AnomalyCollector anomalies,
    PossibleConsequences consequences,
    FaultTimeline faults,
    List<QueueLog> queues) {

  /** Notes the node that is about to tell of a value at an offset, during the load. */
  void toldBy(@Nullable String node, QueueLog queue, long offset, int value) {
    long bound = values.after[value];
    values.toldBy(
        value,
        node,
        queue.told.value(offset),
        queue.latestValue(offset),
        offset <= bound ? queue.told.value(bound) : OffsetTable.NOTHING);
  }

  /** An acknowledgement or a read says that this offset holds this value. */
  void told(QueueLog queue, long offset, int value, int position) {
    int before = queue.told.value(offset);
    if (before == OffsetTable.NOTHING) {
      queue.told.put(offset, value, position);
      return;
    }
    int latest = queue.latestValue(offset);
    int latestAt = queue.latestAt(offset);
    if (latest == value) {
      return;
    }
    Disappearance gone =
        new Disappearance(values.sentAt[latest], latestAt, latestAt, position)
            .of(values.value(latest));
    Suspects explaining = faults.explain(AnomalyKind.INCONSISTENT_OFFSET, queue.key, gone);
    if (explaining.isEmpty()) {
      if (queue.inconsistent.add(offset)) {
        twoValues(queue, offset, latest, value, latestAt, position, explaining);
      }
      return;
    }
    queue.retold.put(offset, value, position);
    if (queue.reused.add(offset)) {
      twoValues(queue, offset, latest, value, latestAt, position, explaining);
    }
  }

  /** Two final reads of one place differ, though nothing lay between that could have changed it. */
  void inconsistent(QueueLog queue, long offset, int first, int second, int firstAt, int position) {
    if (queue.inconsistent.add(offset)) {
      twoValues(queue, offset, first, second, firstAt, position, Suspects.none());
    }
  }

  private void twoValues(
      QueueLog queue,
      long offset,
      int first,
      int second,
      int firstAt,
      int position,
      Suspects explaining) {
    consequences.add(
        new Consequence(
            AnomalyKind.INCONSISTENT_OFFSET,
            queue.key,
            first,
            second,
            explaining,
            position,
            AnomalyDetails.of(values.value(first))
                .offset(offset)
                .otherMessage(values.value(second)),
            () ->
                "Offset %d was used for message %s and for message %s."
                    .formatted(offset, values.value(first), values.value(second)),
            List.of(values.sentAt[first], firstAt, values.sentAt[second], position)));
  }

  /** A read returned the value at this place. */
  void seen(QueueLog queue, long offset, int value, int position) {
    values.lastSeenAt[value] = position;
    if (values.seenAt[value] == ValueRecords.NONE) {
      values.seenAt[value] = position;
      values.seenOffset[value] = offset;
      values.seenQueue[value] = queue.number;
      return;
    }
    if (values.seenOffset[value] == offset && values.seenQueue[value] == queue.number) {
      return;
    }

    if (values.has(value, ValueRecords.DUPLICATE)) {
      return;
    }
    values.set(value, ValueRecords.DUPLICATE);
    String otherKey = queues.get(values.seenQueue[value]).key;
    long otherOffset = values.seenOffset[value];
    boolean byClient = values.has(value, ValueRecords.SENT_TWICE);
    anomalies.add(
        byClient ? AnomalyKind.DUPLICATE_BY_CLIENT : AnomalyKind.DUPLICATE,
        queue.key,
        AnomalyDetails.of(values.value(value))
            .offset(offset)
            .with("otherOffset", otherOffset)
            .with("otherKey", otherKey),
        () ->
            "%s was read at offset %d of %s and at offset %d of %s, %s."
                .formatted(
                    values.value(value),
                    otherOffset,
                    otherKey,
                    offset,
                    queue.key,
                    byClient ? "and was sent more than once" : "but was sent once"),
        values.sentAt[value],
        values.seenAt[value],
        position);
  }
}
