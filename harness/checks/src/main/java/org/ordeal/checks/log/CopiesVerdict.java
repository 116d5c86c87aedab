package org.ordeal.checks.log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.QueueOffset;

/**
 * Verdict on all sends of one value together: a client may send a value again, and then as many
 * copies as sends that did not certainly fail are its own doing. More are the broker's.
 */
final class CopiesVerdict {

  private final LogPass pass;
  private final ValueRecords values;
  private final AnomalyCollector anomalies;

  CopiesVerdict(LogPass pass) {
    this.pass = pass;
    this.values = pass.values;
    this.anomalies = pass.anomalies;
  }

  /** Adds everything to the anomalies. */
  void judge() {
    pass.resent.forEach(value -> judge(value, pass.sends(value)));
  }

  /** In one pass over sends and places, since a value may have any number of either. */
  private void judge(int value, List<SendOp> sends) {
    Map<String, Long> possible = new HashMap<>();
    Map<QueueOffset, SendOp> answers = new HashMap<>();
    for (SendOp send : sends) {
      possible.merge(send.key(), send.outcome() == OperationType.FAIL ? 0L : 1L, Long::sum);
      if (send.ok()) {
        judgeOrder(value, send);
        SendOp before = answers.put(new QueueOffset(send.key(), send.offset()), send);
        if (before != null) {
          sameOffset(value, before, send);
        }
      }
    }
    Map<String, List<QueueOffset>> byQueue = new LinkedHashMap<>();
    boolean first = true;
    for (QueueOffset place : pass.places(value)) {
      if (possible.containsKey(place.queue())) {
        byQueue.computeIfAbsent(place.queue(), queue -> new ArrayList<>()).add(place);
      } else if (!first) { // The first place of all is judged with those of all other values.
        elsewhere(value, place);
      }
      first = false;
    }
    byQueue.forEach(
        (queue, there) -> judgePlaces(value, queue, there, possible.getOrDefault(queue, 0L)));
  }

  private void elsewhere(int value, QueueOffset place) {
    String key = place.queue();
    anomalies.add(
        AnomalyKind.UNEXPECTED,
        key,
        AnomalyDetails.of(values.value(value)).offset(place.offset()),
        () ->
            "%s was read from %s, though none of its sends was to there."
                .formatted(values.value(value), key),
        values.sentAt[value],
        values.seenAt[value]);
  }

  private void judgePlaces(int value, String queue, List<QueueOffset> there, long possible) {
    if (there.size() <= possible) {
      return;
    }
    long offset = there.get(there.size() - 1).offset();
    AnomalyDetails details =
        AnomalyDetails.of(values.value(value)).offset(offset).with("copies", there.size());
    anomalies.add(
        possible == 0 ? AnomalyKind.ABORTED_READ : AnomalyKind.DUPLICATE,
        queue,
        details,
        () ->
            possible == 0
                ? "%s was read at offset %d, though every send of it to this queue was said to have failed for certain."
                    .formatted(values.value(value), offset)
                : "%s was read at %d offsets, %d the last of them, but at most %d of its sends can have stored it."
                    .formatted(values.value(value), there.size(), offset, possible),
        values.sentAt[value],
        values.seenAt[value]);
  }

  /** As for values that were sent once: an offset is beyond all acknowledged before the send. */
  private void judgeOrder(int value, SendOp send) {
    if (send.offset() > pass.after(send)) {
      return;
    }
    QueueLog queue = pass.queue(send);
    int before = queue.told.value(pass.after(send));
    if (before == OffsetTable.NOTHING) {
      return;
    }
    anomalies.add(
        AnomalyKind.NONMONOTONIC_OFFSET,
        queue.key,
        AnomalyDetails.of(values.value(value))
            .offset(send.offset())
            .with("earlierOffset", pass.after(send)),
        () ->
            "A send of %s got offset %d, though %s had been acknowledged at offset %d before it."
                .formatted(
                    values.value(value), send.offset(), values.value(before), pass.after(send)),
        queue.told.position(pass.after(send)),
        send.invokedAt(),
        send.completedAt());
    int toldAt = queue.told.position(pass.after(send));
    anomalies.explainAt(
        AnomalyKind.NONMONOTONIC_OFFSET,
        pass.faults.explain(
            AnomalyKind.NONMONOTONIC_OFFSET,
            queue.key,
            new Disappearance(values.sentAt[before], toldAt, toldAt, send.completedAt())
                .of(values.value(before))));
  }

  /** Two sends are two messages, so they cannot have one place. */
  private void sameOffset(int value, SendOp one, SendOp other) {
    QueueLog queue = pass.queue(one);
    if (!queue.inconsistent.add(one.offset())) {
      return;
    }
    anomalies.add(
        AnomalyKind.INCONSISTENT_OFFSET,
        queue.key,
        AnomalyDetails.of(values.value(value)).offset(one.offset()),
        () ->
            "Two sends of %s were both acknowledged at offset %d."
                .formatted(values.value(value), one.offset()),
        one.invokedAt(),
        one.completedAt(),
        other.invokedAt(),
        other.completedAt());
    SendOp first = one.completedAt() < other.completedAt() ? one : other;
    SendOp second = one.completedAt() < other.completedAt() ? other : one;
    anomalies.explainAt(
        AnomalyKind.INCONSISTENT_OFFSET,
        pass.faults.explain(
            AnomalyKind.INCONSISTENT_OFFSET,
            queue.key,
            new Disappearance(
                    first.invokedAt(),
                    first.completedAt(),
                    first.completedAt(),
                    second.completedAt())
                .of(values.value(value))));
  }
}
