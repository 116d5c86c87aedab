package org.ordeal.checks.log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.Suspects;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * The pass over the history: fills the tables, and finds what can be found on the way, namely what
 * depends on the order of events.
 */
final class LogPass {

  private static final Set<String> KNOWN =
      Set.of(
          LogOperations.SEND,
          LogOperations.APPEND,
          LogOperations.READ,
          LogOperations.MAX_OFFSET,
          LogOperations.POLL,
          LogOperations.DRAIN,
          LogOperations.DRAIN_END,
          LogOperations.FOUND_IN_FILES);

  /** An operation under way; {@code proof} is what had been proved when it was invoked. */
  private record Open(
      String f,
      QueueLog queue,
      int value,
      int position,
      @Nullable EndProof proof,
      String node,
      @Nullable Object asked) {}

  final ValueRecords values = new ValueRecords();
  final LogAnomalies findings;
  final FaultTimeline faults = new FaultTimeline();
  final Expiry expiry = new Expiry();
  final Copies copies = new Copies();
  final PossibleConsequences consequences = new PossibleConsequences();
  final Map<String, QueueLog> queues = new LinkedHashMap<>();
  final List<QueueLog> queueList = new ArrayList<>();
  private final OffsetAssignments places;
  private final DrainReader drains;
  private final Map<Integer, Open> open = new HashMap<>();

  /** By position at which it changes: the index of an event less its position. */
  private final TreeMap<Integer, Long> skipped = new TreeMap<>(Map.of(0, 0L));

  private int position = -1;
  private long judged;

  LogPass(LogAnomalies findings) {
    this.findings = findings;
    this.places = new OffsetAssignments(values, findings, consequences, faults, copies, queueList);
    this.drains = new DrainReader(values, places);
  }

  /** Events taken so far. */
  int positions() {
    return position + 1;
  }

  /** Returns the index of the event at a position. */
  long index(int at) {
    return at + skipped.floorEntry(at).getValue();
  }

  /** Operations on queues. */
  long judged() {
    return judged;
  }

  /** Bytes that the tables take, roughly. */
  long bytes() {
    long bytes = values.bytes() + copies.bytes() + consequences.bytes();
    for (QueueLog queue : queueList) {
      bytes += queue.told.bytes() + queue.retold.bytes();
      for (QueueLog.NodeDrain drain : queue.drains.values()) {
        bytes += drain.values.bytes() + drain.earlier.bytes();
      }
    }
    return bytes;
  }

  /** Takes the next event. */
  void take(Operation operation) {
    position = Math.addExact(position, 1);
    if (operation.index() != index(position)) {
      skipped.put(position, operation.index() - position);
    }
    faults.take(operation, position);
    expiry.take(operation, position);
    if (operation.byNemesis() || !KNOWN.contains(operation.f())) {
      return;
    }
    if (operation.type() == OperationType.INVOKE) {
      invoke(operation, queue(keyOf(operation)));
      return;
    }
    Open invoked = open.remove(operation.process());
    if (invoked != null) {
      complete(operation, invoked);
    }
  }

  /** Takes the next event where only faults and drains count. */
  void takeDrain(Operation operation) {
    if (operation.f().equals(LogOperations.DRAIN)
        || operation.f().equals(LogOperations.DRAIN_END)) {
      take(operation);
    } else {
      position = Math.addExact(position, 1);
      faults.take(operation, position);
      expiry.take(operation, position);
    }
  }

  /** Rejects an operation that names no queue: it would otherwise be ignored silently. */
  static String keyOf(Operation operation) {
    String key = operation.key();
    if (key == null) {
      throw new IllegalArgumentException(
          "The %s at index %d names no queue: its key is missing."
              .formatted(operation.f(), operation.index()));
    }
    return key;
  }

  private QueueLog queue(String key) {
    return queues.computeIfAbsent(
        key,
        name -> {
          QueueLog queue = new QueueLog(queueList.size(), name);
          queueList.add(queue);
          return queue;
        });
  }

  private void invoke(Operation operation, QueueLog queue) {
    judged++;
    int value = ValueRecords.NONE;
    if (LogOperations.appends(operation.f())) {
      value = values.number(required(operation.value(), operation));
      if (values.has(value, ValueRecords.SENT)) {
        values.set(value, ValueRecords.SENT_TWICE);
        copies.sentAgain(values, value, queue.number, position, queue.highestAcknowledged);
      } else {
        values.set(value, ValueRecords.SENT);
        values.sentAt[value] = position;
        values.after[value] = queue.highestAcknowledged;
        values.queue[value] = queue.number;
      }
    }
    String node = operation.node() == null ? "" : operation.node();
    if (operation.f().equals(LogOperations.DRAIN)
        || operation.f().equals(LogOperations.DRAIN_END)) {
      queue.drains.computeIfAbsent(node, QueueLog.NodeDrain::new);
    }
    open.put(
        operation.process(),
        new Open(
            operation.f(),
            queue,
            value,
            position,
            queue.proof,
            node,
            asks(operation.f()) ? operation.value() : null));
  }

  /** Returns whether the value of an invocation says what the completion is compared with. */
  private static boolean asks(String f) {
    return f.equals(LogOperations.READ) || f.equals(LogOperations.DRAIN_END);
  }

  private static Object required(@Nullable Object value, Operation operation) {
    if (value == null) {
      throw new IllegalArgumentException(
          "The send at index %d has no value; a log is checked by unique values."
              .formatted(operation.index()));
    }
    return value;
  }

  private void complete(Operation operation, Open invoked) {
    switch (invoked.f) {
      case LogOperations.SEND, LogOperations.APPEND -> sent(operation, invoked);
      case LogOperations.DRAIN_END ->
          drains.ended(operation, invoked.queue, invoked.node, invoked.asked, position);
      default -> {
        if (operation.type() == OperationType.OK) {
          answered(operation, invoked);
        }
      }
    }
  }

  private void sent(Operation operation, Open invoked) {
    int value = invoked.value;
    values.endedAt[value] = position;
    switch (operation.type()) {
      case OK -> {
        CompletionReader.Pair pair = CompletionReader.pair(operation.value(), operation);
        long offset = pair.offset();
        acknowledgedOtherwise(invoked, pair);
        copies.ended(invoked.position, Copies.Ending.ACKNOWLEDGED, offset, position);
        values.set(value, ValueRecords.ACKNOWLEDGED);
        values.ackOffset[value] = offset;
        places.toldBy(operation.node(), invoked.queue, offset, value);
        places.told(invoked.queue, offset, value, position);
        invoked.queue.prove(offset + 1, invoked.position, position);
        invoked.queue.highestAcknowledged = Math.max(invoked.queue.highestAcknowledged, offset);
      }
      case FAIL -> {
        copies.ended(invoked.position, Copies.Ending.FAILED, ValueRecords.NONE, position);
        values.set(value, ValueRecords.FAILED);
      }
      default -> {
        copies.ended(invoked.position, Copies.Ending.INDETERMINATE, ValueRecords.NONE, position);
        String error = operation.error();
        values.set(
            value,
            error != null && error.startsWith(LogOperations.WEAKER)
                ? ValueRecords.WEAKER
                : ValueRecords.INFO);
      }
    }
  }

  /** An acknowledgement names the message that was sent, and a place that a queue can have. */
  private void acknowledgedOtherwise(Open invoked, CompletionReader.Pair pair) {
    boolean other = pair.value() != null && values.number(pair.value()) != invoked.value;
    if (!other && pair.offset() >= 0) {
      return;
    }
    findings.add(
        AnomalyKind.INCONSISTENT_OFFSET,
        invoked.queue.key,
        AnomalyDetails.of(values.value(invoked.value)).offset(pair.offset()),
        () ->
            other
                ? "The send of %s was acknowledged as %s at offset %d."
                    .formatted(values.value(invoked.value), pair.value(), pair.offset())
                : "%s was acknowledged at offset %d, which no queue has."
                    .formatted(values.value(invoked.value), pair.offset()),
        invoked.position,
        position);
  }

  private void answered(Operation operation, Open invoked) {
    QueueLog queue = invoked.queue;
    switch (invoked.f) {
      case LogOperations.READ -> {
        CompletionReader.Pair pair = CompletionReader.pair(operation.value(), operation);
        if (elsewhere(invoked, pair.offset())) {
          findings.add(
              AnomalyKind.INCONSISTENT_OFFSET,
              queue.key,
              AnomalyDetails.NONE.offset(pair.offset()),
              () ->
                  "A read was answered with offset %d, which it had not asked for."
                      .formatted(pair.offset()),
              invoked.position,
              position);
        }
        if (pair.value() == null) {
          EndProof proof = EndProof.beyond(invoked.proof, pair.offset());
          if (proof != null) {
            shorter(
                AnomalyKind.STALE_READ,
                invoked,
                pair.offset(),
                proof,
                AnomalyDetails.NONE.offset(pair.offset()).with("provenEnd", proof.end()),
                () ->
                    "A read of offset %d returned no message, though an operation that proves offset %d to exist had completed before it was invoked."
                        .formatted(pair.offset(), proof.end() - 1));
          }
        } else {
          consumed(queue, pair, operation.node());
          queue.prove(pair.offset() + 1, invoked.position, position);
        }
      }
      case LogOperations.MAX_OFFSET -> {
        long end = CompletionReader.whole(operation.value(), operation);
        EndProof proof = EndProof.beyond(invoked.proof, end);
        if (proof != null) {
          shorter(
              AnomalyKind.END_OFFSET_REGRESSION,
              invoked,
              end,
              proof,
              AnomalyDetails.NONE.with("maxOffset", end).with("provenEnd", proof.end()),
              () ->
                  "The end was said to be %d, though an operation that proves an end of %d had completed before the question."
                      .formatted(end, proof.end()));
        }
        queue.prove(end, invoked.position, position);
      }
      case LogOperations.POLL -> {
        for (Object entry : CompletionReader.list(operation.value(), operation)) {
          CompletionReader.Pair pair = CompletionReader.pair(entry, operation);
          if (pair.value() != null) {
            consumed(queue, pair, operation.node());
            queue.prove(pair.offset() + 1, invoked.position, position);
          }
        }
      }
      case LogOperations.DRAIN -> drains.returned(operation, invoked.queue, invoked.node, position);
      default -> {
        for (Object value : CompletionReader.list(operation.value(), operation)) {
          values.set(values.number(required(value, operation)), ValueRecords.IN_FILES);
        }
      }
    }
  }

  private static boolean elsewhere(Open invoked, long offset) {
    Object asked =
        invoked.asked instanceof List<?> list && !list.isEmpty() ? list.get(0) : invoked.asked;
    return asked instanceof Long wanted && wanted != offset;
  }

  private void consumed(QueueLog queue, CompletionReader.Pair pair, @Nullable String node) {
    int value = values.number(java.util.Objects.requireNonNull(pair.value()));
    values.set(value, ValueRecords.CONSUMED);
    places.toldBy(node, queue, pair.offset(), value);
    places.seen(queue, pair.offset(), value, position);
    places.told(queue, pair.offset(), value, position);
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
      Open invoked,
      long offset,
      EndProof proof,
      AnomalyDetails details,
      Supplier<String> summary) {
    consequences.add(
        new PossibleConsequences.Candidate(
            kind,
            invoked.queue.key,
            invoked.queue.latestValue(offset),
            OffsetTable.NOTHING,
            explainShorter(kind, invoked.queue, offset, proof, position),
            position,
            details,
            summary,
            List.of(proof.position(), invoked.position, position)));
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
