package org.ordeal.checks.delivery;

import static org.ordeal.checks.delivery.DeliveryRules.MAX_LONG_POLL;
import static org.ordeal.checks.delivery.DeliveryRules.MAX_RETRY_DELAY;
import static org.ordeal.checks.delivery.DeliveryRules.MIN_INVISIBLE_TIME;
import static org.ordeal.checks.delivery.DeliveryRules.TOLERANCE;
import static org.ordeal.checks.delivery.GroupModel.SECOND;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.ordeal.checks.delivery.GroupModel.ConsumerStep;
import org.ordeal.checks.delivery.GroupModel.Delivery;
import org.ordeal.checks.delivery.GroupModel.Group;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.checks.explanation.RiskInterval;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.typed.Op.AckOp;
import org.ordeal.history.typed.Op.ConsumeOp;
import org.ordeal.history.typed.Op.HideOp;
import org.ordeal.history.typed.Op.JoinOp;

/**
 * Finds the deliveries to one group that nothing has asked for. A message is owed once for each
 * stored copy and each reset of the offsets, and once more for each failure of a listener and each
 * invisible time that ran out. Every further delivery goes to the judge, with the number of
 * disruptions that it takes. Times are nanoseconds. For one thread.
 */
final class Redeliveries {
  /**
   * Repeats of a pop by one disruption: its offset, its checkpoint and its retry may each go back.
   */
  private static final int POP_REPEATS = 3;

  /** Longest invisible time of a push consumer that pops: a proxy's default. */
  static final long MAX_INVISIBLE_TIME = 60 * SECOND;

  /** Period in which every member of a group reads its share again ({@code RebalanceService}). */
  private static final long REBALANCE_INTERVAL = 20 * SECOND;

  private final Group group;
  private final Subscription subscription;
  private final AnomalyJudge judge;
  private final AnomalyCollector anomalies;
  private final DeliveryHistory history;
  private final boolean pops;
  private final Map<String, String> keys = new HashMap<>();

  /** By queue: the times of first deliveries. */
  private final Map<String, NavigableMap<Long, Long>> pulls;

  /** By queue and offset: when the messages were sent that came only once. */
  private final Map<String, TreeMap<Long, Long>> singles = new HashMap<>();

  Redeliveries(
      Group group,
      Map<String, NavigableMap<Long, Long>> pulls,
      AnomalyJudge judge,
      AnomalyCollector anomalies,
      DeliveryHistory history) {
    this.group = group;
    this.pulls = pulls;
    this.subscription = group.subscription;
    this.judge = judge;
    this.anomalies = anomalies;
    this.history = history;
    this.pops =
        Set.of(ConsumerKind.POP, ConsumerKind.PUSH_POP, ConsumerKind.ORDERLY_POP)
            .contains(subscription.kind());
    group.deliveries.forEach(
        (message, delivery) -> {
          if (!pops && group.members > 1 && delivery.steps.size() == 1 && message.offset >= 0) {
            singles
                .computeIfAbsent(message.queue, any -> new TreeMap<>())
                .merge(message.offset, message.send.startNanos(), Math::max);
          }
        });
  }

  /** Returns whether a second delivery of a message would have failed the run, whenever it came. */
  boolean isStrict(QueuedMessage message, Delivery delivery, long endNanos) {
    return !judge.wouldWaive(risks(message, delivery.steps.subList(0, 1), endNanos, 1));
  }

  /** Checks all deliveries of a message, and lists the first that is not waived. */
  ObligationStatus check(QueuedMessage message, Delivery delivery) {
    ObligationStatus status = ObligationStatus.SATISFIED;
    // A history without joins does not tell when listeners changed.
    boolean known = subscription.kind() == ConsumerKind.POP || !group.joins.isEmpty();
    int repeats = 0;
    int replays = 0;
    for (int i = 1; known && i < delivery.steps.size() && status.anomaly() == null; i++) {
      ConsumerStep again = delivery.steps.get(i);
      List<ConsumerStep> earlier = delivery.steps.subList(0, i);
      long copies = Math.max(1, message.copies.size());
      long sources = copies * (1 + resets(message, earlier.get(0), again)) + delivery.extraReceipts;
      if (again.is(HideOp.class)
          || isOwed(delivery, i, sources + repeats, again.nanos() + TOLERANCE)) {
        continue;
      }
      boolean early =
          again.is(ConsumeOp.class) && isOwed(delivery, i, sources + repeats, Long.MAX_VALUE);
      repeats++;
      // As long as acknowledgements get lost, a message comes again after each invisible time.
      RiskInterval[] own = lostAcknowledgement(earlier.get(i - 1), again);
      // Each member goes on from its own position, and a new owner from the committed offset.
      long each = copies * (pops ? POP_REPEATS : group.members + 1);
      long disruptions = judge.wouldWaive(own) ? 1 : 1 + replays++ / each;
      RiskInterval[] risks = risks(message, earlier, again.endNanos(), disruptions);
      // A replay begins before the group goes on with new messages, so its cause is recent.
      // A pop may be hidden once more, and then come as a retry. After a failure of a listener,
      // the delay is the broker's choice.
      long underWay = pops ? MAX_INVISIBLE_TIME + MAX_RETRY_DELAY : MAX_LONG_POLL;
      Long movedOn =
          pulls.getOrDefault(message.queue, new TreeMap<>()).floorKey(again.nanos() - underWay);
      if (copies == 1
          && movedOn != null
          && earlier.stream().allMatch(step -> step.ok() && step.hiddenUntil() < movedOn)) {
        Arrays.setAll(risks, at -> risks[at].and(recentCause(risks[at], movedOn)));
      }
      status = status.or(rule(message, delivery, i, early, risks));
    }
    return status;
  }

  /** Returns the risk that holds a replay up beyond a time. Any fault can hide a pop again. */
  private RiskInterval recentCause(RiskInterval of, long since) {
    Risk risk = of.risk() == Risk.WALL_CLOCK ? of.risk() : Risk.UNCOMMITTED_OFFSET;
    RiskInterval recent = risk.during(since, of.toNanos()).of(of.subject());
    return pops ? recent : recent.changedAt(of.changedNanos());
  }

  /** Counts the resets between two deliveries that went back before a message. */
  private long resets(QueuedMessage message, ConsumerStep first, ConsumerStep again) {
    return group.resets.tailMap(first.nanos()).values().stream()
        .takeWhile(
            reset ->
                reset.startNanos() < again.nanos()
                    && reset.targetNanos() < message.visibleNanos + TOLERANCE)
        .count();
  }

  /** Returns whether the sources of a message, and its retries due by a time, cover a step. */
  private boolean isOwed(Delivery delivery, int step, long sources, long dueBy) {
    long deliveries = 0;
    long retries = 0;
    for (ConsumerStep earlier : delivery.steps.subList(0, step)) {
      ConsumerStep end = delivery.endedBy.get(earlier);
      boolean open =
          end == null
              || (end.is(AckOp.class) && end.nanos() >= delivery.steps.get(step).startNanos());
      boolean due =
          earlier.is(ConsumeOp.class)
              ? !earlier.ok() && earlier.nanos() + subscription.retryMillis() * 1_000_000 <= dueBy
              : open && earlier.hiddenUntil() <= dueBy;
      retries += due ? 1 : 0;
      deliveries += earlier.is(HideOp.class) ? 0 : 1;
    }
    return deliveries < sources + Math.min(retries, sources * subscription.retries());
  }

  private RiskInterval[] lostAcknowledgement(ConsumerStep before, ConsumerStep again) {
    Risk risk = before.is(ConsumeOp.class) ? Risk.UNCOMMITTED_OFFSET : Risk.POP_CHECKPOINT;
    return pops && again.nanos() - before.nanos() >= MIN_INVISIBLE_TIME - TOLERANCE
        ? new RiskInterval[] {risk.at(before.nanos()).in(before.key())}
        : new RiskInterval[0];
  }

  /** Returns the state whose loss brings a message again at a time, after some earlier steps. */
  private RiskInterval[] risks(
      QueuedMessage message, List<ConsumerStep> earlier, long nanos, long disruptions) {
    ConsumerStep before = earlier.get(earlier.size() - 1);
    long sent = message.send.startNanos();
    List<RiskInterval> risks = new ArrayList<>();
    if (before.is(ConsumeOp.class)) {
      long since = earlier.size() < group.members ? handOverBegan(message, nanos) : sent;
      risks.add(Risk.UNCOMMITTED_OFFSET.during(since, nanos).changedAt(before.endNanos()));
      if (pops) {
        risks.add(
            Risk.POP_CHECKPOINT.during(sent, nanos).changedAt(before.nanos() + MAX_INVISIBLE_TIME));
      }
    } else {
      long popped = earlier.get(0).nanos();
      long expires = before.hiddenUntil() + before.endNanos() - before.startNanos();
      risks.add(Risk.POP_CHECKPOINT.during(popped, nanos).changedAt(expires));
      group.unanswered.forEach(
          (place, unanswered) -> {
            // A long poll can outlast pops that began after it.
            var pop =
                unanswered
                    .subMap(before.nanos() - MAX_LONG_POLL, before.nanos())
                    .entrySet()
                    .stream()
                    .max(Map.Entry.comparingByValue())
                    .orElse(unanswered.lowerEntry(before.nanos()));
            // Every pop takes from the retry queue.
            if (pop != null
                && (earlier.size() > 1 || (message.queue + "-").startsWith(place + "-"))) {
              RiskInterval request =
                  Risk.UNANSWERED_POP.during(pop.getKey(), nanos).changedAt(pop.getValue());
              risks.add(
                  sent < pop.getValue()
                      ? Risk.UNANSWERED_POP.during(sent, nanos).changedAt(pop.getValue())
                      : request.and(Risk.UNANSWERED_POP.at(sent)));
            }
          });
    }
    if (pops || !before.ok() || !group.resets.isEmpty()) {
      risks.add(Risk.WALL_CLOCK.during(sent, nanos));
    }
    String key = keys.computeIfAbsent(message.queue, subscription::key);
    risks.replaceAll(risk -> risk.of(key).times(disruptions));
    return risks.toArray(new RiskInterval[0]);
  }

  /**
   * While a queue changes hands, each member may get a message once. Such a stretch began after the
   * last message that came once. It ends with the next such message, or when a member leaves or
   * reports its new share. A stretch that never ends is no hand-over. The order is that of the
   * queue: sends overtake each other, and a stretch can end inside a batch.
   */
  private long handOverBegan(QueuedMessage message, long repeatNanos) {
    long sent = message.send.startNanos();
    TreeMap<Long, Long> once = singles.get(message.queue);
    var next = group.changes.higherEntry(repeatNanos);
    boolean reported = next != null && !(next.getValue() instanceof JoinOp);
    if (once == null
        || message.offset < 0
        || !(reported || once.higherKey(message.offset) != null)) {
      return sent;
    }
    var last = once.lowerEntry(message.offset);
    return Math.max(sent - REBALANCE_INTERVAL, last == null ? 0 : Math.min(sent, last.getValue()));
  }

  private ObligationStatus rule(
      QueuedMessage message, Delivery delivery, int step, boolean early, RiskInterval[] risks) {
    ConsumerStep again = delivery.steps.get(step);
    ConsumerStep before = delivery.steps.get(step - 1);
    ConsumerStep acknowledged = delivery.acknowledgement;
    ConsumerStep undone =
        acknowledged != null && acknowledged.nanos() < again.startNanos() ? acknowledged : before;
    AnomalyKind kind = early ? AnomalyKind.EARLY_DELIVERY : AnomalyKind.REDELIVERED;
    ObligationStatus status =
        DeliveryRules.status(judge.rule(risks), kind, "the message came again");
    if (status.anomaly() == null) {
      anomalies.count("repeated", 1);
      anomalies.end(undone.is(AckOp.class) ? undone.completion() : null, status);
      return status;
    }
    String what =
        undone.is(AckOp.class)
            ? "was popped again although it had been acknowledged"
            : "was popped again although it was still hidden by another pop";
    if (risks[0].disruptions() > 1) {
      what = "came to %s more often than faults and rebalancing explain";
    } else if (again.is(ConsumeOp.class)) {
      what =
          early
              ? "was retried by %s before its delay was over"
              : "came to %s again, which no waiver covers";
    }
    history.undone(
        kind,
        again.key(),
        group.describe(message, what),
        group.details(message),
        Disappearance.of(undone, again.completedAt()),
        undone.completion(),
        before.witness(message),
        undone.is(AckOp.class) ? undone.completion() : null,
        again.witness(message));
    return status;
  }
}
