package org.ordeal.checks.delivery;

import static java.util.stream.Collectors.toMap;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.MessagesAtRisk;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Sighting;

/**
 * {@code ledger}: whatever was acknowledged is there when it is read back later, in whichever queue
 * and at whatever offset: a restore or a copy to another cluster gives new ones.
 *
 * <p>The event {@link MessagesExpired} names the time before which brokers may have deleted a
 * message by their own rule. What is missing and older is expired, not lost, unless its queue still
 * returns an earlier message: brokers delete from the beginning. If another queue returns that one,
 * it is undecided. The event {@link MessagesAtRisk} names the time before which a fault was
 * permitted to take messages: those that are missing are left undecided.
 */
public final class LedgerCheck extends DescribedCheck {

  public static final String NAME = "ledger";

  /** Name of the count of expired messages. */
  public static final String EXPIRED = "expired";

  public LedgerCheck() {
    super(
        NAME,
        "Each acknowledged message is returned when it is read back later, at whatever offset.");
  }

  @Override
  public CheckResult judge(History history, CheckBudget budget) {
    Map<IndexedMessage, SendOp> missing = new LinkedHashMap<>();
    Map<String, Long> firstReturned = new HashMap<>();
    Map<String, Long> firstMoved = new HashMap<>();
    long acknowledged = 0;
    Map<String, Long> expiredBefore =
        history
            .events(MessagesExpired.class)
            .collect(toMap(MessagesExpired::queues, MessagesExpired::beforeNanos, Math::max));
    Map<String, Long> atRiskBefore =
        history
            .events(MessagesAtRisk.class)
            .collect(toMap(MessagesAtRisk::queues, MessagesAtRisk::beforeNanos, Math::max));
    AnomalyCollector anomalies = new AnomalyCollector(history);
    for (SendOp send : history.ok(SendOp.class).filter(one -> !one.held()).toList()) {
      acknowledged++;
      Sighting back =
          history
              .sightings(send.message())
              .filter(seen -> seen.isFinal() && seen.completedAt() > send.completedAt())
              .findFirst()
              .orElse(null);
      if (back == null) {
        missing.put(send.message(), send);
      } else {
        anomalies.end(send.completion(), ObligationStatus.SATISFIED);
        (send.key().equals(back.key()) ? firstReturned : firstMoved)
            .merge(send.key(), send.offset(), Math::min);
      }
    }

    List<SendOp> old =
        missing.values().stream()
            .filter(
                send ->
                    send.endNanos() < timeFor(send, expiredBefore) && isBefore(send, firstReturned))
            .toList();
    old.forEach(send -> missing.remove(send.message()));
    long holes = old.stream().filter(send -> !isBefore(send, firstMoved)).count();
    long expired = old.size() - holes;
    String untested = whyInconclusive(history, missing.size(), acknowledged, expired);
    String reason = truncation(history).orElse(untested);
    for (SendOp send : old) {
      boolean known = reason == null || acknowledged == expired;
      anomalies.end(
          send.completion(),
          known && isBefore(send, firstMoved)
              ? ObligationStatus.of(ObligationState.EXPIRED, "older than the retention time")
              : ObligationStatus.untested("old, and perhaps not copied"));
    }
    if (reason == null) {
      missing.values().removeIf(send -> addLost(history, anomalies, send, atRiskBefore));
      if (!missing.isEmpty() && anomalies.none()) {
        reason =
            "%d acknowledged messages are missing that a fault during the audit was allowed to take; the audit could not tell which it took."
                .formatted(missing.size());
      } else if (holes > 0 && anomalies.none()) {
        reason =
            "%d old messages are missing, though earlier ones of their queues were returned from other queues: they have expired there, or were not copied."
                .formatted(holes);
      }
    }
    long kept = acknowledged - expired;
    long open = missing.size() + holes;
    String passed =
        "All %d acknowledged messages were read back; %d older ones have expired."
            .formatted(kept, expired);
    var counts = Map.of("acknowledged", kept, EXPIRED, expired, MessageCounts.UNDECIDED, open);
    return anomalies.result(NAME, reason, passed, acknowledged, counts);
  }

  /** Returns whether no message that was sent to its queue before a missing one was returned. */
  private static boolean isBefore(SendOp send, Map<String, Long> firstReturned) {
    return send.offset() <= firstReturned.getOrDefault(send.key(), Long.MAX_VALUE);
  }

  private static @Nullable String whyInconclusive(
      History history, int missing, long acknowledged, long expired) {
    boolean read = history.ok(ScanEndOp.class).anyMatch(Op::isFinalRead);
    String unread =
        history
            .all(ScanEndOp.class)
            .filter(end -> end.isFinalRead() && end.outcome() == OperationType.FAIL)
            .map(end -> end.node() + ": " + end.error())
            .reduce((earlier, later) -> later)
            .orElse(null);
    if (acknowledged == 0) {
      return "No send was acknowledged, so nothing was tested.";
    }
    if (!read && missing + expired > 0) {
      return "No queue was read to its end%s.".formatted(unread == null ? "" : ": " + unread);
    }
    if (missing > 0 && unread != null) {
      return "%d acknowledged messages were not returned, and may be where nothing was read: %s"
          .formatted(missing, unread);
    }
    return acknowledged == expired
        ? "All %d messages have expired, so nothing was tested.".formatted(expired)
        : null;
  }

  /** Reports a missing message as lost unless it was at risk; returns whether it did. */
  private static boolean addLost(
      History history, AnomalyCollector anomalies, SendOp send, Map<String, Long> atRiskBefore) {

    if (send.endNanos() < timeFor(send, atRiskBefore)) {
      return false;
    }
    anomalies.end(send.completion(), ObligationStatus.violated(AnomalyKind.LOST));
    anomalies.add(
        AnomalyKind.LOST,
        send.key(),
        "%s was acknowledged, and no master returned it when all were read back."
            .formatted(send.message().value()),
        AnomalyDetails.of(send.message().value()),
        send.completion());
    FaultTimeline faults = FaultTimeline.of(history);
    if (!faults.roles().groups().isEmpty()) { // Without the roles, no fault explains a loss.
      int seenAt =
          history.sightings(send.message()).mapToInt(Sighting::completedAt).max().orElse(-1);
      var gone =
          new Disappearance(send.invokedAt(), send.completedAt(), seenAt, Long.MAX_VALUE)
              .of(send.message());
      anomalies.explain(AnomalyKind.LOST, faults.explain(AnomalyKind.LOST, send.key(), gone));
    }
    return true;
  }

  private static long timeFor(SendOp send, Map<String, Long> byQueues) {
    String key = send.key();
    return byQueues.getOrDefault(
        key.substring(0, Math.max(0, key.lastIndexOf('-'))),
        byQueues.getOrDefault("", Long.MIN_VALUE));
  }
}
