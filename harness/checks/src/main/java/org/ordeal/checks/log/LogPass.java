package org.ordeal.checks.log;

import static org.ordeal.history.AnomalyKind.INCONSISTENT_OFFSET;
import static org.ordeal.history.anomaly.AnomalyDetails.ObservedState.BEHIND_FOLLOWER;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.Suspects;
import org.ordeal.checks.log.PossibleConsequences.Consequence;
import org.ordeal.checks.log.QueueLog.ReplicaRead;
import org.ordeal.checks.log.TrackedMessage.Append;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.LogOperations;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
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
  final AnomalyCollector anomalies;
  final Expiry expiry;
  final PossibleConsequences consequences = new PossibleConsequences();
  final Map<String, QueueLog> queues = new LinkedHashMap<>();

  /** By {@link IndexedMessage#number}. */
  final List<TrackedMessage> messages;

  /** The number of operations on queues. */
  long judged;

  /** By position of the invocation of an open read: what had been proved by then. */
  private final Map<Integer, @Nullable EndProof> proved = new HashMap<>();

  private final Map<String, Integer> nodeNumbers = new HashMap<>();

  /** Reads the operations of a history that a test accepts. */
  LogPass(History history, Predicate<Op> wanted) {
    this.history = history;
    expiry = history.shared(Expiry.class, Expiry::new);
    anomalies = new AnomalyCollector(history);
    messages = history.messages().stream().map(TrackedMessage::new).toList();
    history.positions().filter(at -> wanted.test(history.op(at))).forEach(this::take);
    var groups = queues.values().stream().map(one -> one.finalReads.keySet()).distinct().toList();
    for (QueueLog queue : queues.values()) {
      Set<String> asked = queue.finalReads.keySet();
      groups.stream()
          .filter(one -> !Collections.disjoint(one, asked))
          .forEach(queue.leftOut::addAll);
      queue.leftOut.removeAll(asked);
    }
  }

  /** Returns whether an operation belongs to the model of a log. */
  static boolean isOfLog(Op op) {
    if (op instanceof GenericOp other && other.name().equals(LogOperations.READ)) {
      throw unfit(op, "asks for no offset");
    }
    return op instanceof SendOp
        || op instanceof ReadOp
        || op instanceof MaxOffsetOp
        || op instanceof PollOp
        || op instanceof FileSearchOp
        || op.isFinalRead();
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

  /** Returns the timeline, which takes a pass over the history: only anomalies need it. */
  FaultTimeline faults() {
    return FaultTimeline.of(history);
  }

  TrackedMessage message(Sighting seen) {
    return messages.get(seen.message().number());
  }

  /** Returns every place at which a message was read from a log, in order of the first read. */
  Stream<QueueOffset> places(TrackedMessage message) {
    return history
        .sightings(message.id)
        .filter(seen -> seen.isDirect() || seen.path() == ReadPath.READ)
        .map(seen -> new QueueOffset(seen.key(), seen.offset()))
        .distinct();
  }

  QueueLog queue(Op op) {
    return queues.computeIfAbsent(keyOf(op), QueueLog::new);
  }

  private void take(int position) {
    Op op = history.op(position);
    QueueLog queue = queue(op);
    if (position == op.invokedAt()) {
      invoke(op, queue);
      return;
    }
    EndProof before = proved.remove(op.invokedAt());
    if (op instanceof SendOp send && op.ok()) {
      acknowledged(send, queue);
    } else if (op instanceof ScanEndOp end) {
      queue.reading(op.node()).ended(end);
    } else if (op instanceof ScanOp && op.ok()) {
      ReplicaRead read = queue.reading(op.node());
      op.sightings().forEach(seen -> returned(queue, read, seen));
    } else if (op instanceof ReadOp read && op.ok()) {
      read(read, queue, before);
    } else if (op instanceof MaxOffsetOp max && op.ok()) {
      maxOffset(max, queue, before);
    } else if (op instanceof PollOp poll && withholds(poll, queue)) {
      empty(poll, poll.from(), before);
    } else {
      op.sightings().forEach(seen -> consumed(queue, seen));
    }
  }

  private void invoke(Op op, QueueLog queue) {
    judged++;
    if (op instanceof SendOp send) {
      Sighting after = queue.told.get(queue.highestAcknowledged);
      messages.get(send.message().number()).appends.add(new Append(send, after));
    } else if (op.isFinalRead()) {
      queue.finalReads.computeIfAbsent(op.node(), node -> new ReplicaRead(node, null));
    } else {
      proved.put(op.invokedAt(), queue.proof);
    }
  }

  /** An acknowledgement names the message that was sent, and a place that a queue can have. */
  private void acknowledged(SendOp send, QueueLog queue) {
    if (send.held()) {
      throw unfit(send, "was acknowledged without an offset");
    }
    long offset = send.offset();
    Sighting told = new Sighting(send.span(), ReadPath.READ, offset, send.message());
    boolean other = !send.acknowledgedAs().equals(send.message());
    if (other || offset < 0) {
      anomalies.add(
          INCONSISTENT_OFFSET,
          send.key(),
          message(told).at(offset),
          other
              ? "The send of %s was acknowledged as %s at offset %d."
                  .formatted(send.message(), send.acknowledgedAs(), offset)
              : "%s was acknowledged at offset %d, which no queue has."
                  .formatted(send.message(), offset),
          send.invokedAt(),
          send.completedAt());
    }
    toldUnderLoad(queue, told);
    queue.highestAcknowledged = Math.max(queue.highestAcknowledged, offset);
  }

  private void read(ReadOp read, QueueLog queue, @Nullable EndProof before) {
    long offset = read.offset();
    AnomalyDetails details = AnomalyDetails.NONE.offset(offset);
    if (read.asked() != offset) {
      String summary =
          "A read was answered with offset %d, which it had not asked for.".formatted(offset);
      anomalies.add(
          INCONSISTENT_OFFSET, queue.key, details, summary, read.invokedAt(), read.completedAt());
    }
    if (read.sightings().isEmpty()) {
      empty(read, offset, before);
    }
    read.sightings().forEach(seen -> consumed(queue, seen));
  }

  /** A message that the node does not serve in the end either has expired, or is reported there. */
  private boolean withholds(PollOp poll, QueueLog queue) {
    Sighting wanted = poll.sightings().isEmpty() ? queue.latest(poll.from()) : null;
    return wanted != null
        && StaleReads.of(history).breaksRule(poll)
        && history
            .sightings(wanted.message())
            .anyMatch(seen -> seen.isFinal() && seen.node().equals(poll.node()));
  }

  private void empty(Op read, long offset, @Nullable EndProof before) {
    EndProof proof = EndProof.beyond(before, offset);
    if (proof != null) {
      String summary =
          "A read of offset %d returned no message, though an operation that proves offset %d to exist had completed before it was invoked."
              .formatted(offset, proof.end() - 1);
      shorter(
          AnomalyKind.STALE_READ, read, offset, proof, AnomalyDetails.NONE.offset(offset), summary);
    }
  }

  private void maxOffset(MaxOffsetOp max, QueueLog queue, @Nullable EndProof before) {
    EndProof proof = EndProof.beyond(before, max.end());
    if (proof != null) {
      String summary =
          "The end was said to be %d, though an operation that proves an end of %d had completed before the question."
              .formatted(max.end(), proof.end());
      AnomalyDetails details = AnomalyDetails.NONE.with("maxOffset", max.end());
      shorter(AnomalyKind.END_OFFSET_REGRESSION, max, max.end(), proof, details, summary);
    }
    queue.prove(max.end(), max);
  }

  private void consumed(QueueLog queue, Sighting seen) {
    message(seen).consumed = true;
    seen(seen);
    toldUnderLoad(queue, seen);
  }

  /** Nothing lies between two final reads of one place that could have changed it. */
  private void returned(QueueLog queue, ReplicaRead read, Sighting seen) {
    long offset = seen.offset();
    message(seen).round = Math.min(message(seen).round, read.round);
    seen(seen);
    read.served.putIfAbsent(offset, seen);
    read.end = Math.max(read.end, offset + 1);
    for (var table : List.of(read.served, read.earlier)) {
      Sighting before = table.getOrDefault(offset, seen);
      if (!before.message().equals(seen.message()) && queue.inconsistent.add(offset)) {
        twoValues(before, seen, Suspects.none());
      }
    }
    if (queue.told.containsKey(offset)) {
      told(queue, seen);
    }
  }

  private void toldUnderLoad(QueueLog queue, Sighting seen) {
    TrackedMessage message = message(seen);
    String name = seen.completion().node();
    // A node without a name may be any. Nodes beyond the 64th share bits, and are taken for one.
    long node =
        name == null ? -1 : 1L << nodeNumbers.computeIfAbsent(name, added -> nodeNumbers.size());
    message.nodes |= node;
    Sighting after = message.appends.isEmpty() ? null : message.appends.get(0).after();
    for (Sighting other :
        Arrays.asList(queue.told.get(seen.offset()), queue.latest(seen.offset()), after)) {
      message.againstOwnLog |=
          other != null
              && other.offset() >= seen.offset()
              && !other.message().equals(message.id)
              && (message(other).nodes & node) != 0;
    }
    told(queue, seen);
    queue.prove(seen.offset() + 1, seen);
  }

  /** Finds two messages at one place. */
  private void told(QueueLog queue, Sighting seen) {
    Sighting latest = queue.latest(seen.offset());
    if (latest == null) {
      queue.told.put(seen.offset(), seen);
    } else if (!latest.message().equals(seen.message())) {
      Suspects explaining = explain(INCONSISTENT_OFFSET, latest, seen.completedAt());
      if (explaining.isEmpty()
          ? queue.inconsistent.add(seen.offset())
          : queue.retold.put(seen.offset(), seen) == null) {
        twoValues(latest, seen, explaining);
      }
    }
  }

  private void twoValues(Sighting one, Sighting other, Suspects explaining) {
    TrackedMessage first = message(one);
    TrackedMessage second = message(other);
    if (AnomalyDetails.isSameMessage(first.id.value(), second.id.value())) {
      return; // The damaged copy is reported as unexpected.
    }
    AnomalyDetails details = first.at(one.offset()).otherMessage(second.id.recorded());
    String summary =
        "Offset %d was used for message %s and for message %s."
            .formatted(one.offset(), first.id, second.id);
    int[] shown = {first.sentAt(), one.completedAt(), second.sentAt(), other.completedAt()};
    Anomaly anomaly = anomalies.describe(INCONSISTENT_OFFSET, one.key(), details, summary, shown);
    consequences.add(new Consequence(anomaly, first, second, explaining, other.completedAt()));
  }

  /** Finds one message at two places. */
  private void seen(Sighting seen) {
    TrackedMessage message = message(seen);
    Sighting first = Objects.requireNonNullElse(message.firstRead, seen);
    message.firstRead = first;
    message.lastSeenAt = seen.completedAt();
    if (!message.duplicate
        && (first.offset() != seen.offset() || !first.key().equals(seen.key()))) {
      message.duplicate = true;
      String sent = message.resent() ? "and was sent more than once" : "but was sent once";
      anomalies.add(
          message.resent() ? AnomalyKind.DUPLICATE_BY_CLIENT : AnomalyKind.DUPLICATE,
          seen.key(),
          message
              .at(seen.offset())
              .with("otherOffset", first.offset())
              .with("otherKey", first.key()),
          "%s was read at offset %d of %s and at offset %d of %s, %s."
              .formatted(message.id, first.offset(), first.key(), seen.offset(), seen.key(), sent),
          message.sentAt(),
          first.completedAt(),
          seen.completedAt());
    }
  }

  private Suspects explain(AnomalyKind kind, Sighting told, int missedAt) {
    return faults().explain(kind, told.key(), message(told).between(told.completedAt(), missedAt));
  }

  /** Returns the faults that explain why a message is gone in the end. */
  Suspects explainGone(AnomalyKind kind, TrackedMessage message) {
    int storedAt =
        history
            .sends(message.id)
            .filter(Op::ok)
            .mapToInt(Op::completedAt)
            .max()
            .orElse(message.seenAt());
    var gone = new Disappearance(message.sentAt(), storedAt, message.lastSeenAt, message.missedAt);
    SendOp send = history.send(message.id);
    return faults().explain(kind, send == null ? null : send.key(), gone.of(message.id));
  }

  /**
   * Notes that a queue was said to be shorter than proved. A fault must have taken both the first
   * message that is missing and the latest one that is known to have stood beyond it.
   */
  void shorter(
      AnomalyKind kind, Op read, long end, EndProof proof, AnomalyDetails details, String summary) {
    int at = read.completedAt();
    var beyond = new Disappearance(proof.invokedAt(), proof.position(), proof.position(), at);
    Suspects explaining = faults().explain(kind, read.key(), beyond);
    // A message that took the offset while the read was under way is not the one that it missed.
    Sighting first = queue(read).latestBefore(end, read.invokedAt());
    if (first != null) {
      explaining.and(explain(kind, first, at));
    }
    int[] shown = {proof.position(), read.invokedAt(), at};
    Anomaly anomaly =
        anomalies.describe(
            kind, read.key(), details.with("provenEnd", proof.end()), summary, shown);
    StaleReads answers = StaleReads.of(history);
    if (answers.breaksRule(read)) {
      anomalies.add(answers.isBehindFollower(read) ? anomaly.observed(BEHIND_FOLLOWER) : anomaly);
      return;
    }
    anomaly = answers.isOnlyStale(read) ? anomaly.observed(ObservedState.STALE) : anomaly;
    consequences.add(
        new Consequence(anomaly, first == null ? null : message(first), null, explaining, at));
  }
}
