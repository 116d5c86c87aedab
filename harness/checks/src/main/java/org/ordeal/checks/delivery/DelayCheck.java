package org.ordeal.checks.delivery;

import static org.ordeal.history.typed.Op.TransactionDecision.ROLLBACK;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.TimeSpans;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.LogOperations;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.SettleOp;
import org.ordeal.history.typed.Sighting;

/**
 * {@code delay}: a delayed message comes, and not before its delay is over. How late and how often
 * it comes is for the {@link DeliveryMeter}.
 *
 * <p>Reads {@code send} with value {@code "<delay in milliseconds>ms-<unique>"}, {@code poll},
 * {@code settle} and {@code drain}.
 *
 * <ul>
 *   <li>{@code early-delivery}: a read that returned the message was complete before the send's
 *       invocation plus the delay (less {@link #EARLY_TOLERANCE}, for clocks in milliseconds);
 *   <li>{@code unexpected}: nobody sent the message to the queue in which it is, nor to its topic
 *       in another group of brokers;
 *   <li>{@code recalled-visible}: it came although it was recalled in the first half of its delay;
 *   <li>{@code never-delivered}: acknowledged, and in no queue when the run had waited for it.
 * </ul>
 */
public final class DelayCheck extends DescribedCheck {
  /** By how much a message may seem to come early. */
  public static final Duration EARLY_TOLERANCE = Duration.ofMillis(50);

  public DelayCheck() {
    super("delay", "A delayed message is delivered, and not before its delay is over.");
  }

  @Override
  public CheckResult judge(History all, CheckBudget budget) {
    History delayed = all.topics(MessageType.DELAY);
    AnomalyCollector anomalies = new AnomalyCollector(delayed);
    DeliveryHistory queues = new DeliveryHistory(delayed, anomalies);
    TimeSpans clockSkew = FaultTimeline.of(all).during(Disruption.CLOCK_SKEW);
    for (IndexedMessage message : delayed.messages()) {
      if (delayed.firstSighting(message) != null) {
        // Our own reader may be slower than a consumer group.
        seen(
            delayed.send(message),
            all.sightings(message).findFirst().orElseThrow(),
            FaultTimeline.of(all),
            anomalies);
      }
    }
    Set<String> groups = Set.copyOf(FaultTimeline.of(all).roles().groups().values());
    queues.addMisdelivered((sent, read) -> sent.equals(read) || hasEscaped(sent, read, groups));
    long waitedUntil = all.ok(SettleOp.class).mapToLong(Op::startNanos).min().orElse(-1);
    String reason =
        queues.endHeldMessages(send -> absent(queues, send, clockSkew, waitedUntil)).orElse(null);
    long timed =
        anomalies.count(Feature.DELAY_LEVELS.label()) + anomalies.count(Feature.TIMERS.label());
    if (reason == null && timed == 0) {
      reason =
          "No consumer received a delayed message while all clocks were right, so nobody knows when they came.";
    }
    long recalled = delayed.ok(SendOp.class).filter(send -> wasRecalled(send, 0)).count();
    anomalies.count(Feature.RECALLS.label(), recalled);
    long acknowledged = delayed.ok(SendOp.class).count();
    String passed =
        "%d delayed messages came; %d were seen to arrive while all clocks were right, none early."
            .formatted(acknowledged - recalled - queues.expiredUndelivered(), timed);
    return queues.result(name(), reason, passed, acknowledged, Map.of());
  }

  /** Checks the first sighting of a message by anyone. */
  private static void seen(
      @Nullable SendOp send, Sighting read, FaultTimeline faults, AnomalyCollector anomalies) {
    String value = read.message().value();
    if (send == null || send.invokedAt() > read.completedAt()) {
      String summary = "Message %s was read, but nobody sent it.".formatted(value);
      anomalies.add(
          AnomalyKind.UNEXPECTED, read.key(), summary, AnomalyDetails.of(value), read.witness());
      return;
    }
    long delay = send.delayMillis();
    long earlyNanos = send.dueNanos() - read.endNanos();
    boolean recalled = wasRecalled(send, Math.max(0, earlyNanos));
    if (earlyNanos > EARLY_TOLERANCE.toNanos() && !recalled) {
      AnomalyKind kind = AnomalyKind.EARLY_DELIVERY;
      long millis = Math.round(earlyNanos / 1e6);
      String summary =
          "Message %s was seen %d ms before its delay of %d ms was over."
              .formatted(value, millis, delay);
      anomalies.end(send.completion(), ObligationStatus.violated(kind));
      anomalies.add(
          kind,
          read.place().queue(),
          summary,
          timer(value).earlyMillis(millis),
          send.invocation(),
          read.witness());
    } else if (recalled) {
      AnomalyKind kind = AnomalyKind.RECALLED_VISIBLE;
      String summary = "Message %s was seen though it was recalled.".formatted(value);
      anomalies.add(kind, send.key(), summary, timer(value), send.invocation(), read.witness());
      // A fault that takes the end of a log may take the recall, and leave the timer.
      Op recall = send.message().decided(ROLLBACK).findAny().orElseThrow();
      Disappearance gone = Disappearance.of(recall, read.completedAt());
      anomalies.explain(kind, faults.explain(kind, send.key(), gone), send.completion());
    } else if (delay >= 0
        && send.held()
        && !read.isFinal()
        && !faults.during(Disruption.CLOCK_SKEW).overlaps(send.startNanos(), read.endNanos())) {
      // A level is a number of seconds; the timers of a workload are not.
      anomalies.count((delay % 1_000 == 0 ? Feature.DELAY_LEVELS : Feature.TIMERS).label(), 1);
    }
  }

  /** Returns whether a recall was in time. A later one races with a delivery that came so early. */
  public static boolean wasRecalled(SendOp send, long earlyNanos) {
    long halfway = send.startNanos() + send.delayMillis() * 500_000 - earlyNanos / 2;
    return send.message().decided(ROLLBACK).anyMatch(op -> op.ok() && op.endNanos() < halfway);
  }

  private static AnomalyDetails timer(String value) {
    return AnomalyDetails.of(value).stage(DeliveryStage.TIMER);
  }

  /** Ends the obligation of a message that nobody has seen. */
  private static void absent(
      DeliveryHistory queues, SendOp send, TimeSpans clockSkew, long waitedUntil) {
    IndexedMessage message = send.message();
    long lastDueSend = waitedUntil - Math.max(0, send.delayMillis()) * 1_000_000;
    if (message.decided(ROLLBACK).findAny().isPresent()) {
      queues.end(message, ObligationStatus.of(ObligationState.SATISFIED, "recalled"));
    } else if (send.endNanos() > lastDueSend) {
      queues.end(message, ObligationStatus.untested("the run did not wait for them"));
    } else if (clockSkew.overlaps(lastDueSend, Long.MAX_VALUE)) {
      queues.end(
          message,
          ObligationStatus.untested("the clock of a node was wrong, so they may come yet"));
    } else {
      String summary =
          "Message %s was acknowledged, its delay of %d ms was long over, and it is in no queue."
              .formatted(message, send.delayMillis());
      queues.undelivered(
          AnomalyKind.NEVER_DELIVERED,
          send.key(),
          summary,
          timer(message.value()),
          send.completion());
    }
  }

  /**
   * Returns whether two queues are of one topic in different groups. A slave that acts as master
   * cannot write to its own log, and hands a due message to another group.
   */
  private static boolean hasEscaped(String sent, String read, Set<String> groups) {
    String from = LogOperations.groupOf(sent, groups).orElse("");
    String to = LogOperations.groupOf(read, groups).orElse("");
    return !from.isEmpty()
        && !to.isEmpty()
        && !from.equals(to)
        && topicOf(sent, from).equals(topicOf(read, to));
  }

  private static String topicOf(String queue, String group) {
    return queue.substring(0, Math.max(0, queue.lastIndexOf("-" + group + "-")));
  }
}
