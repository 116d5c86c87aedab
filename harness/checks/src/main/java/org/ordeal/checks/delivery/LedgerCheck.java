package org.ordeal.checks.delivery;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.MessagesAtRisk;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.LogOperations;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Obligations.State;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.format.HistorySource;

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

  /** Memory of one message that was not read back yet, about. */
  private static final long MESSAGE_BYTES = 400;

  public LedgerCheck() {
    super(
        NAME,
        "Each acknowledged message is returned when it is read back later, at whatever offset.");
  }

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    long start = System.nanoTime();
    Map<String, Operation> missing = new HashMap<>();
    Map<String, Long> firstReturned = new HashMap<>();
    Map<String, Long> firstMoved = new HashMap<>();
    long acknowledged = 0;
    Map<String, Long> expiredBefore = new HashMap<>();
    Map<String, Long> atRiskBefore = new HashMap<>();
    DeliveryAnomalies anomalies = new DeliveryAnomalies();
    boolean read = false;
    String unread = null;
    String doubt = null;
    try (OperationStream operations = history.open()) {
      while (operations.hasNext() && doubt == null) {
        Operation operation = operations.next();
        if (operation.byNemesis()) {
          ClusterEvent event = ClusterEvent.of(operation);
          if (event instanceof MessagesExpired old) {
            expiredBefore.merge(old.queues(), old.beforeNanos(), Math::max);
          } else if (event instanceof MessagesAtRisk risk) {
            atRiskBefore.merge(risk.queues(), risk.beforeNanos(), Math::max);
          }
        } else if (operation.f().equals(LogOperations.DRAIN_END)) {
          read |= operation.type() == OperationType.OK;
          unread = operation.type() == OperationType.FAIL ? why(operation) : unread;
        } else if (operation.type() == OperationType.OK) {
          String sent =
              LogOperations.appends(operation.f())
                  ? DeliveryHistory.valueOf(operation.value())
                  : null;
          if (sent != null) {
            acknowledged++;
            missing.put(sent, operation);
          } else if (operation.f().equals(LogOperations.DRAIN)
              && operation.value() instanceof List<?> pairs) {
            for (Object pair : pairs) {
              Operation send = missing.remove(DeliveryHistory.valueOf(pair));
              if (send != null) {
                anomalies.end(send, Ending.MET);
                (Objects.equals(send.key(), operation.key()) ? firstReturned : firstMoved)
                    .merge(String.valueOf(send.key()), offsetOf(send), Math::min);
              }
            }
          }
          if (missing.size() * MESSAGE_BYTES > budget.bytes()) {
            doubt = "The memory for %d messages is used up.".formatted(missing.size());
          }
        }
      }
      if (doubt == null && operations.truncated().isPresent()) {
        doubt = "The history was cut short: " + operations.truncated().get();
      }
    }
    List<Operation> old =
        missing.values().stream()
            .filter(
                send -> send.time() < timeFor(send, expiredBefore) && isBefore(send, firstReturned))
            .toList();
    old.forEach(send -> missing.remove(DeliveryHistory.valueOf(send.value())));
    long holes = old.stream().filter(send -> !isBefore(send, firstMoved)).count();
    long expired = old.size() - holes;
    if (doubt == null) {
      doubt = doubt(read, unread, missing.size(), acknowledged, expired);
    }
    for (Operation send : old) {
      boolean known = doubt == null || acknowledged == expired;
      anomalies.end(
          send,
          known && isBefore(send, firstMoved)
              ? Ending.of(State.EXPIRED, "older than the retention time")
              : Ending.untested("old, and perhaps not copied"));
    }
    if (doubt == null) {
      missing.entrySet().removeIf(send -> addLost(anomalies, send, atRiskBefore));
      if (!missing.isEmpty() && anomalies.none()) {
        doubt =
            "%d acknowledged messages are missing that a fault during the audit was permitted to take; the audit could not tell which it took."
                .formatted(missing.size());
      } else if (holes > 0 && anomalies.none()) {
        doubt =
            "%d old messages are missing, though earlier ones of their queues were returned from other queues: they have expired there, or were not copied."
                .formatted(holes);
      }
    }
    return anomalies.result(
        NAME,
        doubt,
        "All %d acknowledged messages were read back; %d older ones have expired."
            .formatted(acknowledged - expired, expired),
        acknowledged,
        start,
        Map.of(
            "acknowledged",
            acknowledged - expired,
            EXPIRED,
            expired,
            MessageCounts.UNDECIDED,
            missing.size() + holes));
  }

  /** Returns whether no message that was sent to its queue before a missing one was returned. */
  private static boolean isBefore(Operation send, Map<String, Long> firstReturned) {
    return offsetOf(send) <= firstReturned.getOrDefault(String.valueOf(send.key()), Long.MAX_VALUE);
  }

  private static @Nullable String doubt(
      boolean read, @Nullable String unread, int missing, long acknowledged, long expired) {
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
      DeliveryAnomalies anomalies,
      Map.Entry<String, Operation> message,
      Map<String, Long> atRiskBefore) {
    Operation send = message.getValue();
    if (send.time() < timeFor(send, atRiskBefore)) {
      return false;
    }
    anomalies.end(send, Ending.broken(AnomalyKind.LOST));
    anomalies.add(
        AnomalyKind.LOST,
        send.key(),
        "%s was acknowledged, and no master returned it when all were read back."
            .formatted(message.getKey()),
        AnomalyDetails.of(message.getKey()),
        send);
    return true;
  }

  private static long timeFor(Operation send, Map<String, Long> byQueues) {
    String key = String.valueOf(send.key());
    return byQueues.getOrDefault(
        key.substring(0, Math.max(0, key.lastIndexOf('-'))),
        byQueues.getOrDefault("", Long.MIN_VALUE));
  }

  private static String why(Operation end) {
    return "%s: %s".formatted(end.node(), end.error());
  }

  /** Returns the offset at which a message was acknowledged. */
  private static long offsetOf(Operation send) {
    return send.value() instanceof List<?> pair && pair.get(0) instanceof Number offset
        ? offset.longValue()
        : 0;
  }
}
