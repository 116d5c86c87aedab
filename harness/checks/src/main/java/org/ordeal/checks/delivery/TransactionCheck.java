package org.ordeal.checks.delivery;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Obligations.State;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.typed.History;

/**
 * {@code transactions}: a transactional message is seen just if its transaction was committed.
 *
 * <p>Reads {@code send} (the half message), {@link DeliveryOperations#END} and {@link
 * DeliveryOperations#ANSWER} (the decision, told by the local transaction or when the broker
 * asked), {@code poll} and {@code drain} (what consumers see), {@link DeliveryOperations#SETTLE}.
 *
 * <ul>
 *   <li>{@code uncommitted-visible}: a message was seen before anybody had begun to tell the broker
 *       that it is committed;
 *   <li>{@code rolled-back-visible}: a message was seen whose transaction was rolled back;
 *   <li>{@code unexpected}: a message was seen in another topic than it was sent to;
 *   <li>{@code committed-missing}: the half message was acknowledged or asked about, the decision
 *       to commit was told, every queue was drained, the clients had waited for the broker, and the
 *       message is not there;
 *   <li>{@code never-asked}: the same of a half message on which no decision was told.
 * </ul>
 *
 * <p>A decision is told one way and may be lost; then the broker asks. So what is missing counts
 * only after the group has settled. {@link SecondCopies} says when a message that is stored twice
 * is a {@code duplicate}.
 */
public final class TransactionCheck extends DescribedCheck {

  public TransactionCheck() {
    super(
        "transactions",
        "A transactional message is delivered if and only if its transaction was committed.");
  }

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    Pass pass = new Pass();
    return pass.result(
        name(),
        DeliveryHistory.read(
            History.of(history).topics(MessageType.TRANSACTION),
            budget,
            pass.sightings,
            pass::take));
  }

  private static final class Pass {
    private final DeliveryAnomalies sightings = new DeliveryAnomalies();
    private final Destinations destinations = Destinations.ofTopics(sightings);
    private final Map<String, Operation> acknowledged = new LinkedHashMap<>();
    private final Map<String, Operation> committed = new HashMap<>();
    private final Map<String, Operation> rolledBack = new HashMap<>();
    private final Set<String> seen = new HashSet<>();
    private final Disturbances faults = new Disturbances();

    /** By value: the send of a half message that got no answer. */
    private final Map<String, Operation> unanswered = new LinkedHashMap<>();

    /** By value: the last commit that the broker had asked for. */
    private final Map<String, Operation> askedCommits = new HashMap<>();

    private boolean settled;
    private long settledNanos;
    private long asked;

    void take(Operation operation) {
      if (operation.byNemesis()) {
        faults.take(operation);
        return;
      }
      destinations.take(operation);
      switch (operation.f()) {
        case DeliveryOperations.END, DeliveryOperations.ANSWER -> {
          if (operation.type() == OperationType.INVOKE) {
            decided(operation);
          }
        }
        case DeliveryOperations.SETTLE -> {
          settled |= operation.type() == OperationType.OK;
          settledNanos = operation.time();
        }
        case LogOperations.POLL, LogOperations.DRAIN -> {
          if (operation.type() == OperationType.OK) {
            seen(operation);
          }
        }
        default -> {
          if (LogOperations.appends(operation.f()) && operation.value() instanceof String value) {
            if (operation.type() == OperationType.OK) {
              acknowledged.put(value, operation);
            } else if (operation.type() == OperationType.INFO) {
              unanswered.put(value, operation);
            }
          }
        }
      }
    }

    private void decided(Operation operation) {
      if (!(operation.value() instanceof List<?> pair)
          || pair.size() != 2
          || !(pair.get(0) instanceof String value)) {
        return;
      }
      asked += operation.f().equals(DeliveryOperations.ANSWER) ? 1 : 0;
      if (DeliveryOperations.COMMIT.equals(pair.get(1))) {
        committed.putIfAbsent(value, operation);
        if (operation.f().equals(DeliveryOperations.ANSWER)) {
          askedCommits.put(value, operation);
        }
      } else if (DeliveryOperations.ROLLBACK.equals(pair.get(1))) {
        rolledBack.putIfAbsent(value, operation);
      }
    }

    private void seen(Operation operation) {
      if (!(operation.value() instanceof List<?> pairs)) {
        return;
      }
      for (Object entry : pairs) {
        if (entry instanceof List<?> pair
            && pair.size() == 2
            && pair.get(1) instanceof String value) {
          boolean first = seen.add(value);
          Operation rollback = rolledBack.get(value);
          if (rollback != null) {
            report(
                AnomalyKind.ROLLED_BACK_VISIBLE,
                value,
                "though it was rolled back",
                operation,
                pair,
                rollback);
          } else if (first && !committed.containsKey(value)) {
            report(
                AnomalyKind.UNCOMMITTED_VISIBLE,
                value,
                "before anybody had said that it is committed",
                operation,
                pair,
                acknowledged.get(value));
          }
        }
      }
    }

    private void report(
        AnomalyKind name,
        String value,
        String why,
        Operation read,
        List<?> pair,
        @Nullable Operation witness) {
      sightings.end(acknowledged.get(value), Ending.broken(name));
      sightings.add(
          name,
          read.key(),
          "Message %s was seen %s.".formatted(value, why),
          AnomalyDetails.of(value),
          witness,
          read.withValue(List.of(pair)));
    }

    /** Ends the obligation of a half message that nobody has seen. */
    private void absent(DeliveryHistory history, String value, Operation half) {
      Operation commit = committed.get(value);
      if (commit == null && rolledBack.containsKey(value)) {
        history.end(value, Ending.of(State.MET, "rolled back"));
      } else if (!settled) {
        history.end(value, Ending.untested("nobody waited long enough for the broker to ask"));
      } else {
        history.undelivered(
            commit == null ? AnomalyKind.NEVER_ASKED : AnomalyKind.COMMITTED_MISSING,
            half.key(),
            (commit == null
                    ? "Message %s was acknowledged and left open, and the broker never asked about it."
                    : "Message %s was acknowledged and committed, and is in no queue.")
                .formatted(value),
            AnomalyDetails.of(value),
            half,
            commit);
      }
    }

    /** A question in a calm time shows that the broker has a half message, as an answer would. */
    private void askedAbout(DeliveryHistory history, String value, Operation half) {
      Operation commit = askedCommits.get(value);
      if (commit == null
          || !settled
          || seen.contains(value)
          || history.unread(half.key()).isPresent()) {
        return;
      }
      long storedBy = commit.time() + GroupsCheck.AFTERMATH.toNanos();
      if (storedBy < settledNanos && !faults.within(commit.time(), storedBy)) {
        history.undelivered(
            AnomalyKind.COMMITTED_MISSING,
            half.key(),
            "Message %s was committed when the broker asked, and is in no queue.".formatted(value),
            AnomalyDetails.of(value),
            half,
            commit);
      }
    }

    CheckResult result(String check, DeliveryHistory history) throws IOException {
      unanswered.forEach((value, half) -> askedAbout(history, value, half));
      String doubt =
          history.endHeldMessages((value, half) -> absent(history, value, half)).orElse(null);
      if (!settled) {
        doubt = "Nobody waited for the broker to ask after its open transactions.";
      } else if (doubt == null && (committed.isEmpty() || rolledBack.isEmpty() || asked == 0)) {
        doubt =
            "No transaction was committed, or none rolled back, or the broker asked about none.";
      }
      return history.result(
          check,
          doubt,
          "%d transactions were acknowledged; %d messages were seen, all of them committed; no committed one is missing; the broker asked %d times."
              .formatted(acknowledged.size(), seen.size(), asked),
          acknowledged.size(),
          Map.of("asked", asked));
    }
  }
}
