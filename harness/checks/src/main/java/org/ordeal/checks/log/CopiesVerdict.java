package org.ordeal.checks.log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.log.Copies.Ending;
import org.ordeal.checks.log.Copies.Place;
import org.ordeal.checks.log.Copies.Send;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * Verdict on all sends of one value together: a client may send a value again, and then as many
 * copies as sends that did not certainly fail are its own doing. More are the broker's.
 */
final class CopiesVerdict {

  private final LogPass pass;
  private final ValueRecords values;
  private final LogAnomalies findings;

  CopiesVerdict(LogPass pass) {
    this.pass = pass;
    this.values = pass.values;
    this.findings = pass.findings;
  }

  /** Adds everything to the findings. */
  void judge() {
    pass.copies.sends().forEach(this::judge);
  }

  /** In one pass over sends and places, since a value may have any number of either. */
  private void judge(int value, List<Send> sends) {
    Map<Integer, Long> possible = new HashMap<>();
    Map<Place, Send> answers = new HashMap<>();
    for (Send send : sends) {
      possible.merge(send.queue, send.ending == Ending.FAILED ? 0L : 1L, Long::sum);
      if (send.ending == Ending.ACKNOWLEDGED) {
        judgeOrder(value, send);
        Send before = answers.put(new Place(send.queue, send.offset), send);
        if (before != null) {
          sameOffset(value, before, send);
        }
      }
    }
    Map<Integer, List<Place>> byQueue = new LinkedHashMap<>();
    boolean first = true;
    for (Place place : pass.copies.places(values, value)) {
      if (possible.containsKey(place.queue())) {
        byQueue.computeIfAbsent(place.queue(), queue -> new ArrayList<>()).add(place);
      } else if (!first) { // The first place of all is judged with those of all other values.
        elsewhere(value, place);
      }
      first = false;
    }
    byQueue.forEach(
        (queue, there) ->
            judgePlaces(value, pass.queueList.get(queue), there, possible.getOrDefault(queue, 0L)));
  }

  private void elsewhere(int value, Place place) {
    String key = pass.queueList.get(place.queue()).key;
    findings.add(
        AnomalyKind.UNEXPECTED,
        key,
        AnomalyDetails.of(values.value(value)).offset(place.offset()),
        () ->
            "%s was read from %s, though none of its sends was to there."
                .formatted(values.value(value), key),
        values.sentAt[value],
        values.seenAt[value]);
  }

  private void judgePlaces(int value, QueueLog queue, List<Place> there, long possible) {
    if (there.size() <= possible) {
      return;
    }
    long offset = there.get(there.size() - 1).offset();
    AnomalyDetails details =
        AnomalyDetails.of(values.value(value)).offset(offset).with("copies", there.size());
    findings.add(
        possible == 0 ? AnomalyKind.ABORTED_READ : AnomalyKind.DUPLICATE,
        queue.key,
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
  private void judgeOrder(int value, Send send) {
    if (send.offset > send.after) {
      return;
    }
    QueueLog queue = pass.queueList.get(send.queue);
    int before = queue.told.value(send.after);
    if (before == OffsetTable.NOTHING) {
      return;
    }
    findings.add(
        AnomalyKind.NONMONOTONIC_OFFSET,
        queue.key,
        AnomalyDetails.of(values.value(value))
            .offset(send.offset)
            .with("earlierOffset", send.after),
        () ->
            "A send of %s got offset %d, though %s had been acknowledged at offset %d before it."
                .formatted(values.value(value), send.offset, values.value(before), send.after),
        queue.told.position(send.after),
        send.sentAt,
        send.endedAt);
    int toldAt = queue.told.position(send.after);
    findings.explain(
        AnomalyKind.NONMONOTONIC_OFFSET,
        pass.faults.explain(
            AnomalyKind.NONMONOTONIC_OFFSET,
            queue.key,
            new Disappearance(values.sentAt[before], toldAt, toldAt, send.endedAt)
                .of(values.value(before))));
  }

  /** Two sends are two messages, so they cannot have one place. */
  private void sameOffset(int value, Send one, Send other) {
    QueueLog queue = pass.queueList.get(one.queue);
    if (!queue.inconsistent.add(one.offset)) {
      return;
    }
    findings.add(
        AnomalyKind.INCONSISTENT_OFFSET,
        queue.key,
        AnomalyDetails.of(values.value(value)).offset(one.offset),
        () ->
            "Two sends of %s were both acknowledged at offset %d."
                .formatted(values.value(value), one.offset),
        one.sentAt,
        one.endedAt,
        other.sentAt,
        other.endedAt);
    Send first = one.endedAt < other.endedAt ? one : other;
    Send second = one.endedAt < other.endedAt ? other : one;
    findings.explain(
        AnomalyKind.INCONSISTENT_OFFSET,
        pass.faults.explain(
            AnomalyKind.INCONSISTENT_OFFSET,
            queue.key,
            new Disappearance(first.sentAt, first.endedAt, first.endedAt, second.endedAt)
                .of(values.value(value))));
  }
}
