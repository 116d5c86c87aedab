package org.ordeal.checks.delivery;

import static org.ordeal.history.Obligations.ObligationState.SATISFIED;
import static org.ordeal.history.typed.Op.TransactionDecision.COMMIT;
import static org.ordeal.history.typed.Op.TransactionDecision.ROLLBACK;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.JudgedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.checks.explanation.RiskInterval;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MessageType;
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
 *   <li>{@code late-delivery}: commits had no effect until the broker asked and was told again, or
 *       the message was first seen, by anyone, {@link DelayCheck#LATE_TIMEOUT} after its last
 *       commit;
 *   <li>{@code never-asked}: the same of a half message on which no decision was told.
 * </ul>
 *
 * <p>A decision is told one way and may be lost; then the broker asks. So what is missing counts
 * only after the group has settled. {@link Duplicates} says when a message that is stored twice is
 * a {@code duplicate}.
 */
public final class TransactionCheck extends JudgedCheck {

  /** Topic, broker and number. A queue with another name does not tell its topic. */
  private static final Pattern QUEUE = Pattern.compile(".+-.+-\\d+");

  /** A question may cross a commit on its way; the broker asks 3 s after the half message. */
  private static final long CROSSING_NANOS = 2 * GroupModel.SECOND;

  public TransactionCheck() {
    super(
        "transactions",
        "A transactional message is delivered if and only if its transaction was committed.");
  }

  @Override
  public CheckResult check(History all, CheckBudget budget, AnomalyJudge judge) {
    History history = all.topics(MessageType.TRANSACTION);
    AnomalyCollector anomalies = new AnomalyCollector(history);
    DeliveryHistory queues = new DeliveryHistory(history, anomalies);
    queues.addMisdelivered(
        (topic, queue) -> (queue + "-").startsWith(topic + "-") || !QUEUE.matcher(queue).matches());
    history.sightings().filter(Sighting::isDirect).forEach(one -> seen(history, one, anomalies));
    boolean settled = history.ok(SettleOp.class).findAny().isPresent();
    if (settled) {
      askedAbout(history, queues, judge);
    }

    String reason =
        queues.endHeldMessages(judge, half -> absent(queues, half, settled)).orElse(null);
    long ignored = ignoredCommits(history, anomalies, judge);
    history.ok(SendOp.class).forEach(half -> checkDelay(all, half, anomalies, judge));
    long asked = history.all(DecisionOp.class).filter(DecisionOp::asked).count();
    var decisions = history.all(DecisionOp.class).map(DecisionOp::decision).distinct().toList();
    if (!settled) {
      reason = "Nobody waited for the broker to ask after its open transactions.";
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
        "%d transactions were acknowledged; %d messages were seen, all of them committed; no committed one is missing; the broker asked %d times; %d commits had no effect until it asked."
            .formatted(acknowledged, seen, asked, ignored),
        acknowledged,
        Map.of("asked", asked, "commits-without-effect", ignored));
  }

  /** Counts the commits whose only copy came after a question, and reports the unexplained ones. */
  private static long ignoredCommits(
      History history, AnomalyCollector anomalies, AnomalyJudge judge) {
    long ignored = 0;

    for (SendOp half : history.ok(SendOp.class).toList()) {
      List<DecisionOp> commits = half.message().decided(COMMIT).toList();
      Sighting seen = history.firstSighting(half.message());
      if (commits.size() > 1
          && !commits.get(0).asked()
          && seen != null
          && !seen.isFinal()
          && seen.completedAt() > commits.get(1).invokedAt()
          && commits.get(1).startNanos() - commits.get(0).endNanos() > CROSSING_NANOS
          && history.finalPlaces(half.message()).size() < commits.size()) {
        ignored++;
        RiskInterval lost = Risk.TRANSACTION_COMMIT.during(half.startNanos(), seen.endNanos());
        if (!judge.waives(
            lost.changedAt(commits.get(0).endNanos()), Risk.STRAGGLER.at(seen.endNanos()))) {
          String what = "had no effect: the message came only after the broker had asked about it";
          late(anomalies, half, commits.get(0), what, commits.get(1).invocation());
        }
      }
    }
    return ignored;
  }

  private static void checkDelay(
      History all, SendOp half, AnomalyCollector anomalies, AnomalyJudge judge) {
    Sighting seen = all.sightings(half.message()).findFirst().orElse(null);
    if (seen == null || seen.isFinal()) {
      return;
    }
    long due = seen.endNanos() - DelayCheck.LATE_TIMEOUT.toNanos();
    half.message()
        .decided(COMMIT)
        .filter(commit -> commit.invokedAt() < seen.completedAt())
        .reduce((a, b) -> b)
        .filter(last -> last.endNanos() < due)
        .filter(last -> !judge.waives(Risk.FIRST_DELIVERY.during(due, seen.endNanos())))
        .ifPresent(last -> late(anomalies, half, last, "took effect late", seen.witness()));
  }

  private static void late(
      AnomalyCollector anomalies, SendOp half, DecisionOp commit, String what, Operation shown) {
    AnomalyKind kind = AnomalyKind.LATE_DELIVERY;
    anomalies.end(half.completion(), ObligationStatus.violated(kind));
    anomalies.add(
        kind,
        commit.key(),
        "The commit of message %s %s.".formatted(half.message(), what),
        AnomalyDetails.of(half.message().value()),
        commit.invocation(),
        shown);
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

  private static void seen(History history, Sighting seen, AnomalyCollector anomalies) {
    IndexedMessage message = seen.message();
    Operation rollback = told(message, ROLLBACK, seen.completedAt());
    if (rollback == null
        && (told(message, COMMIT, seen.completedAt()) != null
            || !seen.equals(history.firstSighting(message)))) {
      return;
    }
    AnomalyKind kind =
        rollback == null ? AnomalyKind.UNCOMMITTED_VISIBLE : AnomalyKind.ROLLED_BACK_VISIBLE;
    String why =
        rollback == null
            ? "before anybody had said that it is committed"
            : "though it was rolled back";
    anomalies.end(history.acknowledgement(message), ObligationStatus.violated(kind));
    anomalies.add(
        kind,
        seen.key(),
        "Message %s was seen %s.".formatted(message, why),
        AnomalyDetails.of(message.value()),
        rollback == null ? history.acknowledgement(message) : rollback,
        seen.witness());
  }

  /** Ends the obligation of a half message that nobody has seen. */
  private static void absent(DeliveryHistory queues, SendOp half, boolean settled) {
    IndexedMessage message = half.message();
    Operation commit = told(message, COMMIT, Integer.MAX_VALUE);
    if (commit == null && told(message, ROLLBACK, Integer.MAX_VALUE) != null) {
      queues.end(message, ObligationStatus.of(SATISFIED, "rolled back"));
    } else if (!settled) {
      queues.end(
          message, ObligationStatus.untested("nobody waited long enough for the broker to ask"));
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
   */
  private static void askedAbout(History history, DeliveryHistory queues, AnomalyJudge judge) {
    long settledNanos = history.all(SettleOp.class).mapToLong(Op::endNanos).max().orElse(0);
    for (SendOp half :
        history.all(SendOp.class).filter(op -> op.outcome() == OperationType.INFO).toList()) {
      DecisionOp commit =
          half.message().decided(COMMIT).filter(DecisionOp::asked).reduce((a, b) -> b).orElse(null);
      if (commit != null
          && history.firstSighting(half.message()) == null
          && queues.unread(half.key()).isEmpty()) {
        long storedBy = commit.startNanos() + DeliveryRules.MAX_REQUEST_TIME;
        if (storedBy < settledNanos
            && !judge.waives(
                Risk.TRANSACTION_COMMIT
                    .during(commit.startNanos(), settledNanos)
                    .changedAt(commit.startNanos()))) {
          missing(
              queues,
              half,
              commit.invocation(),
              "committed when the broker asked, and is in no queue");
        }
      }
    }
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
