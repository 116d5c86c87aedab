package org.ordeal.checks.log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.Suspects;
import org.ordeal.checks.log.PossibleConsequences.Consequence;
import org.ordeal.checks.log.QueueLog.ReplicaRead;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.LogOperations;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.FileSearchOp;
import org.ordeal.history.typed.Op.GenericOp;
import org.ordeal.history.typed.Op.MaxOffsetOp;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.ReadOp;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.ScanOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.history.typed.ReadPath;
import org.ordeal.history.typed.Sighting;

/**
 * The pass over the history: fills the tables, and finds what can be found on the way, namely what
 * depends on the order of events.
 */
final class LogPass {

  final History history;
  final ValueRecords values;
  final AnomalyCollector anomalies;
  final FaultTimeline faults;
  final Expiry expiry;

  final PossibleConsequences consequences = new PossibleConsequences();
  final Map<String, QueueLog> queues = new LinkedHashMap<>();
  final List<QueueLog> queueList = new ArrayList<>();
  private final OffsetAssignments places;
  private final FinalReadPass finalReads;

  /** By position of the invocation of an open read: what had been proved by then. */
  private final Map<Integer, @Nullable EndProof> proved = new HashMap<>();

  /** By position of a repeated send: the largest offset acknowledged in its queue before. */
  private final Map<Integer, Long> resentAfter = new HashMap<>();

  /** The messages that were sent more than once. */
  final Set<Integer> resent = new LinkedHashSet<>();

  private long judged;

  LogPass(History history) {
    this.history = history;
    this.expiry = history.shared(Expiry.class, Expiry::new);
    this.faults = FaultTimeline.of(history);
    this.anomalies = new AnomalyCollector(history);
    this.values = new ValueRecords(List.copyOf(history.messages()));
    this.places = new OffsetAssignments(values, anomalies, consequences, faults, queueList);
    this.finalReads = new FinalReadPass(values, places);
  }

  /** Returns the index of the event at a position. */
  long index(int at) {
    return history.line(at).index();
  }

  /** Operations on queues. */
  long judged() {
    return judged;
  }

  /** Bytes that the tables take, roughly. */
  long bytes() {
    long bytes = values.bytes() + consequences.bytes();
    for (QueueLog queue : queueList) {
      bytes += queue.told.bytes() + queue.retold.bytes();
      for (ReplicaRead finalRead : queue.finalReads.values()) {
        bytes += finalRead.values.bytes() + finalRead.earlier.bytes();
      }
    }
    return bytes;
  }

  /** Takes the event at the next position. */
  void take(int position) {

    Op op = history.op(position);
    if (op instanceof GenericOp other && other.name().equals(LogOperations.READ)) {
      throw unfit(op, "asks for no offset");
    }
    if (!(op instanceof SendOp
        || op instanceof ReadOp
        || op instanceof MaxOffsetOp
        || op instanceof PollOp
        || op instanceof FileSearchOp
        || op.isFinalRead())) {
      return;
    }
    if (position == op.invokedAt()) {
      invoke(op, queue(op));
    } else {
      complete(op, queue(op));
    }
  }

  /** Rejects an operation that names no queue: it would otherwise be ignored silently. */
  static String keyOf(Op op) {
    if (op.key().isEmpty()) {
      throw unfit(op, "names no queue: its key is missing");
    }
    return op.key();
  }

  /** Returns the error for a well-formed operation that the model of a log cannot judge. */
  static IllegalArgumentException unfit(Op op, String why) {
    return new IllegalArgumentException(
        "The %s at index %d %s.".formatted(op.invocation().f(), op.invocation().index(), why));
  }

  List<SendOp> sends(int value) {
    return history.sends(values.messages.get(value)).toList();
  }

  /** Returns the largest offset that was acknowledged in the queue of a send before it. */
  long after(SendOp send) {
    return resentAfter.getOrDefault(send.invokedAt(), values.after[send.message().number()]);
  }

  /** Returns every place at which a message was read from a log, in order of the first read. */
  List<QueueOffset> places(int value) {
    return history
        .sightings(values.messages.get(value))
        .filter(seen -> seen.isDirect() || seen.path() == ReadPath.READ)
        .map(seen -> new QueueOffset(seen.key(), seen.offset()))
        .distinct()
        .toList();
  }

  QueueLog queue(Op op) {
    return queues.computeIfAbsent(
        keyOf(op),
        name -> {
          QueueLog queue = new QueueLog(queueList.size(), name);
          queueList.add(queue);
          return queue;
        });
  }

  private void invoke(Op op, QueueLog queue) {
    judged++;
    if (op instanceof SendOp send) {
      int value = send.message().number();
      if (values.has(value, ValueRecords.SENT)) {
        values.set(value, ValueRecords.SENT_TWICE);
        resent.add(value);
        resentAfter.put(send.invokedAt(), queue.highestAcknowledged);
      } else {
        values.set(value, ValueRecords.SENT);
        values.sentAt[value] = send.invokedAt();
        values.after[value] = queue.highestAcknowledged;
        values.queue[value] = queue.number;
      }
    } else if (op.isFinalRead()) {
      queue.finalReads.computeIfAbsent(op.node(), ReplicaRead::new);
    } else {
      proved.put(op.invokedAt(), queue.proof);
    }
  }

  private void complete(Op op, QueueLog queue) {
    EndProof before = proved.remove(op.invokedAt());
    if (op instanceof SendOp send) {
      sent(send, queue);
    } else if (op instanceof ScanEndOp end) {
      finalReads.ended(end, queue);
    } else if (op instanceof ScanOp scan && op.ok()) {
      finalReads.returned(scan, queue);
    } else if (op instanceof ReadOp read && op.ok()) {
      read(read, queue, before);
    } else if (op instanceof MaxOffsetOp max && op.ok()) {
      maxOffset(max, queue, before);
    } else if (op instanceof FileSearchOp search) {
      search.found().forEach(message -> values.set(message.number(), ValueRecords.IN_FILES));
    } else {
      op.sightings().forEach(seen -> consumed(queue, seen));
    }
  }

  private void sent(SendOp send, QueueLog queue) {
    int value = send.message().number();
    values.endedAt[value] = send.completedAt();
    if (send.held()) {
      throw unfit(send, "was acknowledged without an offset");
    } else if (send.ok()) {
      long offset = send.offset();
      acknowledgedOtherwise(send);
      values.set(value, ValueRecords.ACKNOWLEDGED);
      values.ackOffset[value] = offset;
      places.toldBy(send.completion().node(), queue, offset, value);
      places.told(queue, offset, value, send.completedAt());
      queue.prove(offset + 1, send.invokedAt(), send.completedAt());
      queue.highestAcknowledged = Math.max(queue.highestAcknowledged, offset);
    } else if (send.outcome() == OperationType.FAIL) {
      values.set(value, ValueRecords.FAILED);
    } else if (send.weaklyAcknowledged()) {
      values.set(value, ValueRecords.WEAKER);
    }
  }

  /** An acknowledgement names the message that was sent, and a place that a queue can have. */
  private void acknowledgedOtherwise(SendOp send) {
    boolean other = !send.acknowledgedAs().equals(send.message());
    if (!other && send.offset() >= 0) {
      return;
    }
    anomalies.add(
        AnomalyKind.INCONSISTENT_OFFSET,
        send.key(),
        AnomalyDetails.of(send.message().recorded()).offset(send.offset()),
        () ->
            other
                ? "The send of %s was acknowledged as %s at offset %d."
                    .formatted(send.message(), send.acknowledgedAs(), send.offset())
                : "%s was acknowledged at offset %d, which no queue has."
                    .formatted(send.message(), send.offset()),
        send.invokedAt(),
        send.completedAt());
  }

  private void read(ReadOp read, QueueLog queue, @Nullable EndProof before) {
    long offset = read.offset();
    if (read.asked() != offset) {
      anomalies.add(
          AnomalyKind.INCONSISTENT_OFFSET,
          queue.key,
          AnomalyDetails.NONE.offset(offset),
          () -> "A read was answered with offset %d, which it had not asked for.".formatted(offset),
          read.invokedAt(),
          read.completedAt());
    }
    EndProof proof = EndProof.beyond(before, offset);
    if (read.sightings().isEmpty() && proof != null) {
      shorter(
          AnomalyKind.STALE_READ,
          read,
          offset,
          proof,
          AnomalyDetails.NONE.offset(offset).with("provenEnd", proof.end()),
          () ->
              "A read of offset %d returned no message, though an operation that proves offset %d to exist had completed before it was invoked."
                  .formatted(offset, proof.end() - 1));
    }
    read.sightings().forEach(seen -> consumed(queue, seen));
  }

  private void maxOffset(MaxOffsetOp max, QueueLog queue, @Nullable EndProof before) {
    long end = max.end();
    EndProof proof = EndProof.beyond(before, end);
    if (proof != null) {
      shorter(
          AnomalyKind.END_OFFSET_REGRESSION,
          max,
          end,
          proof,
          AnomalyDetails.NONE.with("maxOffset", end).with("provenEnd", proof.end()),
          () ->
              "The end was said to be %d, though an operation that proves an end of %d had completed before the question."
                  .formatted(end, proof.end()));
    }
    queue.prove(end, max.invokedAt(), max.completedAt());
  }

  private void consumed(QueueLog queue, Sighting seen) {
    int value = seen.message().number();
    values.set(value, ValueRecords.CONSUMED);
    places.toldBy(seen.completion().node(), queue, seen.offset(), value);
    places.seen(queue, seen.offset(), value, seen.completedAt());
    places.told(queue, seen.offset(), value, seen.completedAt());
    queue.prove(seen.offset() + 1, seen.invokedAt(), seen.completedAt());
  }

  /** Returns when a value was there that is gone in the end. */
  Disappearance disappearance(int value) {
    int storedAt =
        values.has(value, ValueRecords.ACKNOWLEDGED) ? values.endedAt[value] : values.seenAt[value];
    return new Disappearance(
            values.sentAt[value], storedAt, values.lastSeenAt[value], values.missedAt[value])
        .of(values.value(value));
  }

  /** Returns the faults that explain why a message is gone. */
  Suspects explainGone(AnomalyKind anomaly, int value) {
    int queue = values.sentAt[value] >= 0 ? values.queue[value] : -1;
    return faults.explain(
        anomaly, queue < 0 ? null : queueList.get(queue).key, disappearance(value));
  }

  private void shorter(
      AnomalyKind kind,
      Op read,
      long offset,
      EndProof proof,
      AnomalyDetails details,
      Supplier<String> summary) {
    int position = read.completedAt();
    consequences.add(
        new Consequence(
            kind,
            queue(read).key,
            queue(read).latestValue(offset),
            OffsetTable.NOTHING,
            explainShorter(kind, queue(read), offset, proof, position),
            position,
            details,
            summary,
            List.of(proof.position(), read.invokedAt(), position)));
  }

  /**
   * Explains that a queue was said to be shorter than proved. Both the message that is the first to
   * be missing and the latest one that is known to have stood beyond it must have been taken.
   */
  Suspects explainShorter(
      AnomalyKind anomaly, QueueLog queue, long offset, EndProof proof, int missedAt) {
    Suspects explaining =
        faults.explain(
            anomaly,
            queue.key,
            new Disappearance(proof.invokedAt(), proof.position(), proof.position(), missedAt));
    int value = queue.latestValue(offset);
    if (value != OffsetTable.NOTHING) {
      int toldAt = queue.latestAt(offset);
      explaining.and(
          faults.explain(
              anomaly,
              queue.key,
              new Disappearance(values.sentAt[value], toldAt, toldAt, missedAt)
                  .of(values.value(value))));
    }
    return explaining;
  }
}
