package org.ordeal.checks.delivery;

import static org.ordeal.history.Obligations.ObligationState.SATISFIED;
import static org.ordeal.history.typed.Op.TransactionDecision.COMMIT;
import static org.ordeal.history.typed.Op.TransactionDecision.ROLLBACK;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.text.Plurals;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.DecisionOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.SettleOp;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.history.typed.Sighting;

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
 *       to commit was told, every queue was read to its end, the clients had waited for the broker,
 *       and the message is not there;
 *   <li>{@code duplicate}: a message has more copies than commits were sent;
 *   <li>{@code never-asked}: a half message on which no decision was told is missing.
 * </ul>
 *
 * <p>A decision is told one way and may be lost; then the broker asks. So what is missing counts
 * only after the group has settled, and after a clock that was ahead has come to that time again:
 * Apache's broker asks about no message whose time of storage lies in the future.
 */
public final class TransactionCheck extends DescribedCheck {

  /** Topic, broker and number. A queue with another name does not tell its topic. */
  private static final Pattern QUEUE = Pattern.compile(".+-.+-\\d+");

  public TransactionCheck() {
    super(
        "transactions",
        "A transactional message is delivered if and only if its transaction was committed.");
  }

  @Override
  public CheckResult judge(History all, CheckBudget budget) {
    History history = all.topics(MessageType.TRANSACTION);
    AnomalyCollector anomalies = new AnomalyCollector(history);
    DeliveryHistory queues = new DeliveryHistory(history, anomalies);
    queues.addMisdelivered(
        (topic, queue) -> (queue + "-").startsWith(topic + "-") || !QUEUE.matcher(queue).matches());
    // A consumer group may see a message before our own reader does.
    history.messages().stream()
        .filter(message -> history.send(message) != null || history.firstSighting(message) != null)
        .flatMap(message -> all.sightings(message).filter(TransactionCheck::lacksCommit).limit(1))
        .forEach(one -> seen(history, one, anomalies));
    boolean settled = history.ok(SettleOp.class).findAny().isPresent();
    long waitedUntil = history.ok(SettleOp.class).mapToLong(Op::startNanos).max().orElse(-1);
    boolean wrongClock =
        FaultTimeline.of(all).during(Disruption.CLOCK_SKEW).overlaps(waitedUntil, Long.MAX_VALUE);
    boolean mayBeAskedAgain = settled && askedAbout(history, queues, wrongClock);

    String reason =
        queues.endHeldMessages(half -> absent(queues, half, settled, wrongClock)).orElse(null);
    history.messages().forEach(message -> countCopies(history, message, anomalies));
    long asked = history.all(DecisionOp.class).filter(DecisionOp::asked).count();
    var decisions = history.all(DecisionOp.class).map(DecisionOp::decision).distinct().toList();
    if (!settled) {
      reason = "Nobody waited for the broker to ask after its open transactions.";
    } else if (reason == null && mayBeAskedAgain) {
      reason =
          "A committed message is in no queue. A clock was wrong, so the broker may ask again.";
    } else if (reason == null
        && (!decisions.containsAll(List.of(COMMIT, ROLLBACK)) || asked == 0)) {
      reason = "No transaction was committed, or none rolled back, or the broker asked about none.";
    }
    long acknowledged = history.ok(SendOp.class).count();
    long seen =
        history.messages().stream().filter(one -> history.firstSighting(one) != null).count();
    return queues.result(
        name(),
        reason,
        "%d transactions were acknowledged; %d messages were seen, all of them committed; no committed one is missing; the broker asked %d times."
            .formatted(acknowledged, seen, asked),
        acknowledged,
        Map.of("asked", asked));
  }

  private static void countCopies(
      History history, IndexedMessage message, AnomalyCollector anomalies) {
    List<Sighting> copies = history.copies(message);
    for (int i = 1; i < copies.size(); i++) {
      Sighting seen = copies.get(i);
      long commits =
          message.decided(COMMIT).filter(commit -> commit.invokedAt() < seen.completedAt()).count();
      if (commits <= i) {
        String summary =
            "Message %s came to its queue again, as copy %d after %s."
                .formatted(message, i + 1, Plurals.counted(commits, "commit"));
        anomalies.add(
            AnomalyKind.DUPLICATE,
            seen.key(),
            summary,
            AnomalyDetails.of(message.value()),
            copies.get(i - 1).witness(),
            seen.witness());
        return;
      }
    }
  }

  /** Returns the first invocation that told a decision before a position; null for none. */
  private static @Nullable Operation told(
      IndexedMessage message, TransactionDecision decision, int before) {
    return message
        .decided(decision)
        .filter(op -> op.invokedAt() < before)
        .map(Op::invocation)
        .findFirst()
        .orElse(null);
  }

  private static boolean lacksCommit(Sighting seen) {
    return told(seen.message(), COMMIT, seen.completedAt()) == null
        || told(seen.message(), ROLLBACK, seen.completedAt()) != null;
  }

  private static void seen(History history, Sighting seen, AnomalyCollector anomalies) {
    IndexedMessage message = seen.message();
    Operation rollback = told(message, ROLLBACK, seen.completedAt());
    AnomalyKind kind =
        rollback == null ? AnomalyKind.UNCOMMITTED_VISIBLE : AnomalyKind.ROLLED_BACK_VISIBLE;
    String why =
        rollback == null
            ? "before anybody had said that it is committed"
            : "though it was rolled back";
    anomalies.end(history.acknowledgement(message), ObligationStatus.violated(kind));
    anomalies.add(
        kind,
        seen.place().queue(),
        "Message %s was seen %s.".formatted(message, why),
        AnomalyDetails.of(message.value()),
        rollback == null ? history.acknowledgement(message) : rollback,
        seen.witness());
  }

  /** Ends the obligation of a half message that nobody has seen. */
  private static void absent(
      DeliveryHistory queues, SendOp half, boolean settled, boolean wrongClock) {
    IndexedMessage message = half.message();
    Operation commit = told(message, COMMIT, Integer.MAX_VALUE);
    if (commit == null && told(message, ROLLBACK, Integer.MAX_VALUE) != null) {
      queues.end(message, ObligationStatus.of(SATISFIED, "rolled back"));
    } else if (!settled) {
      queues.end(
          message, ObligationStatus.untested("nobody waited long enough for the broker to ask"));
    } else if (wrongClock) {
      queues.end(
          message,
          ObligationStatus.untested("the clock of a node was wrong, so the broker may ask yet"));
    } else if (commit == null) {
      missing(
          queues, half, null, "acknowledged and left open, and the broker never asked about it");
    } else {
      missing(queues, half, commit, "acknowledged and committed, and is in no queue");
    }
  }

  /**
   * Judges half messages whose send got no answer. A question shows that the broker has the
   * message, as an acknowledgement would.
   *
   * @return whether a wrong clock leaves a missing one undecided
   */
  private static boolean askedAbout(History history, DeliveryHistory queues, boolean wrongClock) {
    long settledNanos = history.all(SettleOp.class).mapToLong(Op::endNanos).max().orElse(0);
    for (SendOp half :
        history.all(SendOp.class).filter(op -> op.outcome() == OperationType.INFO).toList()) {
      DecisionOp commit =
          half.message().decided(COMMIT).filter(DecisionOp::asked).reduce((a, b) -> b).orElse(null);
      if (commit != null
          && commit.endNanos() < settledNanos
          && history.firstSighting(half.message()) == null
          && queues.unread(half.key()).isEmpty()) {
        if (wrongClock) {
          return true;
        }
        String summary =
            "Message %s was committed when the broker asked, and is in no queue."
                .formatted(half.message());
        AnomalyDetails details =
            AnomalyDetails.of(half.message().value())
                .stage(DeliveryStage.UNACKNOWLEDGED_HALF)
                .since(commit.startNanos())
                .until(settledNanos);
        queues.undelivered(
            AnomalyKind.COMMITTED_MISSING,
            half.key(),
            summary,
            details,
            half.completion(),
            commit.invocation());
      }
    }
    return false;
  }

  private static void missing(
      DeliveryHistory queues, SendOp half, @Nullable Operation commit, String what) {

    queues.undelivered(
        commit == null ? AnomalyKind.NEVER_ASKED : AnomalyKind.COMMITTED_MISSING,
        half.key(),
        "Message %s was %s.".formatted(half.message(), what),
        AnomalyDetails.of(half.message().value()),
        half.completion(),
        commit);
  }
}
