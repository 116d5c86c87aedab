package org.ordeal.checks.log;

import static org.ordeal.history.AnomalyKind.CONSUMED_THEN_LOST;
import static org.ordeal.history.AnomalyKind.LOST;
import static org.ordeal.history.Obligations.ObligationState.EXPIRED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.Suspects;
import org.ordeal.checks.log.QueueLog.ReplicaRead;
import org.ordeal.checks.log.TrackedMessage.Append;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.history.typed.Sighting;

/**
 * Accounts for every message that was sent: counts the outcomes of the sends and puts each
 * acknowledged message into one {@link MessageClass}.
 *
 * <p>Also finds messages that were read and are gone although nobody acknowledged them. Not
 * thread-safe.
 */
final class MessageAccounts {

  /** The numbers of undecided acknowledged messages, by reason. */
  final Map<String, Long> undecided = new TreeMap<>();

  /** The reports of missing messages, which wait until all are classified. */
  private final List<Runnable> missing = new ArrayList<>();

  private final LogPass pass;
  private final AnomalyCollector anomalies;

  MessageAccounts(LogPass pass) {
    this.pass = pass;
    this.anomalies = pass.anomalies;
  }

  /** Puts each send of a message into its class. */
  void classify(TrackedMessage message) {
    Map<QueueOffset, SendOp> taken = new HashMap<>();
    boolean unanswered = false;
    for (Append append : message.appends) {
      SendOp send = append.send();
      String outcome = outcome(send);
      anomalies.count("attempted", 1);
      anomalies.count(outcome, 1);
      unanswered |= outcome.equals("indeterminate");
      Long offset = message.offset(send);
      if (offset != null) {
        SendOp other = taken.put(new QueueOffset(send.key(), offset), send);
        if (other != null && pass.queue(send).inconsistent.add(offset)) {
          sameOffset(message, other, send);
        }
        account(message, send, offset, classOf(message, send, offset, other == null));
      }
    }
    if (unanswered
        && message.firstRead != null
        && pass.history.acknowledgement(message.id) == null) {
      anomalies.count("unseen-recovered", 1);
    }
  }

  private static String outcome(SendOp send) {
    return switch (send.outcome()) {
      case OK -> "acknowledged";
      case FAIL -> "failed";
      case INFO, INVOKE -> send.weaklyAcknowledged() ? "weaker" : "indeterminate";
    };
  }

  /** Two sends are two messages, so they cannot have one place. */
  private void sameOffset(TrackedMessage message, SendOp one, SendOp other) {
    AnomalyKind kind = AnomalyKind.INCONSISTENT_OFFSET;
    String summary =
        "Two sends of %s were both acknowledged at offset %d.".formatted(message.id, one.offset());
    int[] shown = {one.invokedAt(), one.completedAt(), other.invokedAt(), other.completedAt()};
    anomalies.add(kind, one.key(), message.at(one.offset()), summary, shown);
    SendOp first = one.completedAt() < other.completedAt() ? one : other;
    anomalies.explain(kind, explain(kind, first, Math.max(one.completedAt(), other.completedAt())));
  }

  private Suspects explain(AnomalyKind kind, SendOp copy, long missedAt) {
    return pass.faults()
        .explain(kind, copy.key(), Disappearance.of(copy, missedAt).of(copy.message()));
  }

  /** Returns the class of a send; {@code own} is false if an earlier send has its place. */
  private MessageClass classOf(TrackedMessage message, SendOp send, long offset, boolean own) {
    QueueLog queue = pass.queue(send);
    if (!message.resent() && pass.expiry.everywhere(queue, offset, message)) {
      return MessageClass.EXPIRED;
    }
    boolean anywhere = false;
    boolean everywhere = true;
    for (ReplicaRead read : queue.finalReads.values()) {
      boolean served = own && serves(queue, read, message, offset);
      anywhere |= served;
      everywhere &= served || pass.expiry.on(read, offset, send.invokedAt());
    }
    if (anywhere && send.ok() && message.round > 0) {
      return MessageClass.UNREADABLE;
    } else if (anywhere) {
      return everywhere && queue.decided() ? MessageClass.SERVED : MessageClass.PARTLY_SERVED;
    }
    return classOfUnserved(queue, send, offset);
  }

  private MessageClass classOfUnserved(QueueLog queue, SendOp send, long offset) {
    if (!queue.decided() && !isOverwritten(queue, offset)) {
      return MessageClass.UNDECIDED;
    }
    // Nothing guarantees that the bytes of an unacknowledged message are kept.
    return send.ok() && send.message().inFiles() ? MessageClass.UNREADABLE : MessageClass.LOST;
  }

  /**
   * Returns whether a node served a message in its last final read; one that was sent once, at
   * whatever offset.
   */
  private boolean serves(QueueLog queue, ReplicaRead read, TrackedMessage message, long offset) {
    return read.serves(offset, message.id)
        || (!message.resent()
            && pass.places(message)
                .anyMatch(
                    at -> at.queue().equals(queue.key) && read.serves(at.offset(), message.id)));
  }

  /** Returns whether the leader has another message there, so that no unread replica can help. */
  private boolean isOverwritten(QueueLog queue, long offset) {
    return queue
        .reads()
        .anyMatch(
            read ->
                read.complete && read.served.containsKey(offset) && pass.faults().leads(read.node));
  }

  private void account(TrackedMessage message, SendOp send, long offset, MessageClass found) {
    QueueLog queue = pass.queue(send);
    message.fate = message.resent() ? null : found;
    if (found == MessageClass.LOST || found == MessageClass.UNREADABLE) {
      AnomalyKind kind = found == MessageClass.LOST ? LOST : AnomalyKind.UNREADABLE;
      missing.add(() -> report(message, send, offset, send.ok() ? kind : CONSUMED_THEN_LOST));
    } else if (send.ok()) {
      ObligationStatus status = ObligationStatus.SATISFIED;
      if (found == MessageClass.EXPIRED) {
        status = ObligationStatus.of(EXPIRED, "older than the retention time");
      } else if (found == MessageClass.UNDECIDED) {
        status = ObligationStatus.untested(queue.whyIncomplete());
        undecided.merge(status.reason(), 1L, Long::sum);
      } else if (found == MessageClass.PARTLY_SERVED) {
        status =
            queue.decided()
                ? ObligationStatus.violated(AnomalyKind.DIVERGENCE, found.label())
                : ObligationStatus.untested(found.label());
        anomalies.count(MessageCounts.FOLLOWER_ONLY, leaderLacks(queue, message) ? 1 : 0);
      }
      anomalies.count(found.label(), 1);
      anomalies.end(send.completion(), status);
    }
  }

  /** Returns whether the leader was read to its end, and returned a message in no final read. */
  private boolean leaderLacks(QueueLog queue, TrackedMessage message) {
    List<String> having =
        pass.history.sightings(message.id).filter(Sighting::isFinal).map(Sighting::node).toList();
    return queue
        .reads()
        .filter(read -> (read.complete || read.endsShort) && pass.faults().leads(read.node))
        .anyMatch(read -> !having.contains(read.node));
  }

  /**
   * Adds what is lost, unreadable or was read and is gone. Call it once the consequences have told
   * when each was missed.
   */
  void report() {
    missing.forEach(Runnable::run);
  }

  private void report(TrackedMessage message, SendOp send, long offset, AnomalyKind kind) {
    String why =
        kind != AnomalyKind.UNREADABLE
            ? "no replica returned it at the end"
            : message.inFinalRead()
                ? "no replica returned it in the first final read, only in a later one"
                : "it is in the log of a replica, but none returns it";
    anomalies.add(
        kind,
        send.key(),
        message.at(offset).with("consumed", message.consumed),
        message.resent()
            ? "%s was sent more than once; the copy that was acknowledged at offset %d is not there at the end."
                .formatted(message.id, offset)
            : "%s was %s at offset %d, but %s."
                .formatted(message.id, send.ok() ? "acknowledged" : "read", offset, why),
        send.invokedAt(),
        send.ok() ? send.completedAt() : -1,
        message.seenAt());
    Suspects faults =
        message.resent() ? explain(kind, send, Long.MAX_VALUE) : pass.explainGone(kind, message);
    anomalies.explain(kind, faults, send.ok() ? send.completion() : null);
    if (kind == LOST && message.firstRead != null) {
      pass.consequences.count(CONSUMED_THEN_LOST);
    }
  }
}
