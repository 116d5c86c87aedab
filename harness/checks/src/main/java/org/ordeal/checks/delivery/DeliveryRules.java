package org.ordeal.checks.delivery;

import static org.ordeal.checks.delivery.GroupModel.SECOND;
import static org.ordeal.history.Obligations.ObligationState.EXPIRED;
import static org.ordeal.history.Obligations.ObligationState.WAIVED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.GroupModel.ConsumerStep;
import org.ordeal.checks.delivery.GroupModel.Delivery;
import org.ordeal.checks.delivery.GroupModel.Group;
import org.ordeal.checks.delivery.GroupsCheck.GroupCounts;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.checks.explanation.RiskInterval;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.HideOp;
import org.ordeal.history.typed.Op.PopOp;
import org.ordeal.history.typed.Op.ResetOp;

/**
 * Checks the deliveries to one consumer group: every subscribed message is delivered, on time, in
 * order if the group is orderly, and only once. A message is <em>finished</em> when the group has
 * consumed it, acknowledged it, or moved it to the dead-letter queue.
 *
 * <p>RocketMQ delivers at least once, so many anomalies are harmless. This class does not decide
 * which: it reports each to the {@link AnomalyJudge} with the state that was at {@link Risk}, and
 * lists those that the judge does not waive. Times are nanoseconds. For one use, by one thread.
 */
final class DeliveryRules {

  static final ObligationStatus TOO_LATE =
      ObligationStatus.of(EXPIRED, "it came too late, or again");

  /** By how much a message may seem to be early: brokers count in milliseconds. */
  static final long TOLERANCE = SECOND / 20;

  /** Longest time for which a broker holds the pop of a client that was killed. */
  static final long MAX_LONG_POLL = 35 * SECOND;

  /** Maximum time for an idle group to get a message, or to rebalance; a long poll lasts 15 s. */
  static final long MAX_DELIVERY_DELAY = GroupsCheck.MAX_DELAY.toNanos();

  /** Life of the lock of a consumer that is gone, and the interval at which another asks for it. */
  private static final long MAX_LOCK_WAIT = (60 + 20) * SECOND;

  /** Maximum lateness of a retry: a client may need 50 s to find and take a new retry queue. */
  static final long MAX_RETRY_DELAY = 60 * SECOND;

  /** Shortest invisible time of our POP consumers. */
  static final long MIN_INVISIBLE_TIME = 3 * SECOND;

  /** Time for which a broker may still work on a request after its client gave up. */
  static final long MAX_REQUEST_TIME = 5 * SECOND;

  private final GroupModel model;
  private final Group group;
  private final Subscription subscription;
  final String name;
  private final AnomalyCollector anomalies;
  private final AnomalyJudge judge;

  /** By queue: the times at which the group got its messages. */
  private final Map<String, TreeSet<Long>> arrivals = new HashMap<>();

  /** By start: the ends of calls in which our own listener took half as long as a delivery may. */
  private final TreeMap<Long, Long> slowListeners = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

  /** By the key of a pop: the times of answers that had no room for another message. */
  private final Map<String, TreeSet<Long>> fullPops = new HashMap<>();

  /**
   * By queue and by the time of a first delivery, which shows that a member had the queue: since
   * when the queue had offered the newest such message.
   */
  private final Map<String, NavigableMap<Long, Long>> pulls = new HashMap<>();

  /**
   * By the time of a first delivery: since when the oldest message waited that came then or later.
   * Filled on demand.
   */
  private final TreeMap<Long, Long> oldestWaiting = new TreeMap<>();

  /** By queue: the highest offset that the group has finished. */
  private final Map<String, Long> highestFinished = new HashMap<>();

  private final Map<String, Long> counts = new HashMap<>();

  /** By queue and offset: the first delivery of each message, if the group was ever reset. */
  private final Map<String, TreeMap<Long, Long>> firstDeliveries = new HashMap<>();

  /** The end of the obligation of the message that is being checked. */
  private ObligationStatus status = ObligationStatus.SATISFIED;

  private long undecided;

  DeliveryRules(GroupModel model, Group group, AnomalyCollector anomalies) {
    this.model = model;
    this.group = group;
    this.subscription = group.subscription;
    this.name = group.name();
    this.anomalies = anomalies;
    this.judge = model.judge;
    group.deliveries.forEach(
        (message, delivery) -> {
          TreeSet<Long> times = arrivals.computeIfAbsent(message.queue, any -> new TreeSet<>());
          for (ConsumerStep step : delivery.steps) {
            times.add(step.nanos());
            if (step.endNanos() - step.nanos() > MAX_DELIVERY_DELAY / 2) {
              slowListeners.merge(step.nanos(), step.endNanos(), Math::max);
            }
            if (step.op() instanceof PopOp pop
                && pop.sightings().size() >= DeliveryOperations.POP_MESSAGES) {
              fullPops.computeIfAbsent(step.key(), any -> new TreeSet<>()).add(step.nanos());
            }
          }
          pulls
              .computeIfAbsent(message.queue, any -> new TreeMap<>())
              .merge(delivery.steps.get(0).nanos(), message.visibleNanos, Math::max);
          if (!group.resets.isEmpty() && message.copies.size() == 1) {
            firstDeliveries
                .computeIfAbsent(message.queue, any -> new TreeMap<>())
                .put(message.offset, delivery.steps.get(0).nanos());
          }
          highestFinished.merge(message.queue, delivery.finished ? message.offset : -1, Math::max);
        });
  }

  /**
   * Returns the number of messages that the group has not finished, or that are still invisible.
   */
  long awaited() {
    long awaited = 0;
    for (QueuedMessage message : model.queued.of(subscription)) {
      Delivery delivery = group.deliveries.get(message);
      boolean hidden =
          delivery != null
              && delivery.acknowledgement != null
              && delivery.steps.get(0).hiddenUntil() + 2 * SECOND > model.now;
      boolean open =
          delivery == null || !delivery.finished || ignoredReset(message, delivery) != null;
      awaited += hidden || (open && isExpected(message)) ? 1 : 0;
    }
    return model.settled ? 0 : awaited;
  }

  /**
   * Counts what showed at some times. A miss shows with the next delivery from its queue. That of a
   * message at a reused offset counts too, although the judge rules only on the loss before it.
   */
  GroupCounts during(History history, LongPredicate when) {
    long deliveries = 0;
    long missed = 0;
    long repeated = 0;
    for (QueuedMessage message : model.queued.of(subscription)) {
      Delivery delivery = group.deliveries.get(message);
      if (delivery != null) {
        List<ConsumerStep> got = delivery.steps.stream().filter(s -> !s.is(HideOp.class)).toList();
        deliveries += got.stream().filter(step -> when.test(step.nanos())).count();
        repeated += got.stream().skip(1).anyMatch(step -> when.test(step.nanos())) ? 1 : 0;
      } else if (model.settled
          && message.acknowledgement != null
          && history.survived(message.send.message())
          && (message.offered
              ? isExpected(message)
              : subscription.wants(message.value, message.send.key()))) {
        Long next = pulls(message).higherKey(message.visibleNanos);
        missed += when.test(next == null ? model.now : next) ? 1 : 0;
      }
    }
    return new GroupCounts(deliveries, missed, repeated);
  }

  private NavigableMap<Long, Long> pulls(QueuedMessage message) {
    return pulls.getOrDefault(message.queue, new TreeMap<>());
  }

  /** A send without an answer may be stored at any time, even as the group comes to the end. */
  private boolean isConsumable(QueuedMessage message) {
    return message.offered
        && (message.acknowledgement != null
            || message.visibleNanos <= model.now - (model.settled ? MAX_LONG_POLL : 0));
  }

  /** Returns whether the group must get a message. */
  private boolean isExpected(QueuedMessage message) {
    return isSubscribed(message)
        && !skipped(message).map(risks -> risks.stream().allMatch(judge::wouldWaive)).orElse(false);
  }

  private boolean isSubscribed(QueuedMessage message) {
    if ((group.joins.isEmpty() && !subscription.group().isEmpty())
        || !isConsumable(message)
        || group.undeliveredDeadLetters.contains(message)
        || !subscription.wants(message.value, message.send.key())) {
      return false;
    }
    // With CONSUME_FROM_LAST_OFFSET, the first delivery shows where the group started.
    return !subscription.fromEnd() || pulls(message).lowerKey(message.send.startNanos()) != null;
  }

  /**
   * Returns the risks that must all be waived if the group was right to skip a message; empty if
   * nothing moved its offset. A new member that finds no committed offset may start at the end.
   */
  private Optional<List<RiskInterval>> skipped(QueuedMessage message) {
    if (group.deliveries.containsKey(message)) {
      return Optional.empty();
    }
    long rejoined = group.joins.size() < 2 ? 0 : group.joins.get(group.joins.size() - 1).nanos();
    if (subscription.fromEnd() && rejoined + MAX_DELIVERY_DELAY > message.send.startNanos()) {
      long started = pulls(message).firstKey();
      RiskInterval first = Risk.UNCOMMITTED_OFFSET.during(started, rejoined).changedAt(started);
      return Optional.of(List.of(first.of(name)));
    }
    return skippedByReset(message);
  }

  /**
   * Returns the risks that must all be waived if an offset reset is to explain an undelivered
   * message; empty if no reset can. A reset moves a lagging group past older messages. It does not
   * explain a message that later messages of its queue had overtaken before.
   */
  private Optional<List<RiskInterval>> skippedByReset(QueuedMessage message) {
    for (ResetOp reset : group.resets.tailMap(message.send.startNanos()).values()) {
      RiskInterval clock = Risk.WALL_CLOCK.during(message.send.startNanos(), reset.endNanos());
      boolean older = message.send.startNanos() < reset.targetNanos() + TOLERANCE;
      if (older || judge.wouldWaive(clock)) {
        List<RiskInterval> risks = new ArrayList<>(older ? List.of() : List.of(clock));
        Optional.ofNullable(firstDeliveries.get(message.queue))
            .map(queue -> queue.higherEntry(message.offset))
            .map(Map.Entry::getValue)
            .filter(overtaken -> message.visibleNanos < overtaken && overtaken < reset.startNanos())
            .map(at -> Risk.PULLED_BATCH.during(at, reset.endNanos()).changedAt(at).of(name))
            .ifPresent(risks::add);
        return Optional.of(risks);
      }
    }
    return Optional.empty();
  }

  /** Returns whether a message came long after the start, and its queue has delivered nothing. */
  private boolean isInSilentQueue(QueuedMessage message) {
    return !arrivals.containsKey(message.queue)
        && isConsumable(message)
        && subscription.wants(message.value, message.send.key())
        && group.joins.stream()
            .allMatch(join -> join.nanos() + MAX_DELIVERY_DELAY < message.send.startNanos());
  }

  /** Checks every message. Returns why the result is inconclusive; null if it is conclusive. */
  @Nullable String check(DeliveryHistory history, Map<String, Long> sums) {
    Redeliveries repeats = new Redeliveries(group, pulls, judge, anomalies, history);

    boolean complete = model.settled && history.isComplete();
    for (QueuedMessage message : model.queued.of(subscription)) {
      Delivery delivery = group.deliveries.get(message);
      status =
          delivery != null && delivery.finished
              ? ObligationStatus.SATISFIED
              : ObligationStatus.untested("the group may get it yet");
      if (delivery != null) {
        tally(delivery);
        checkRetryDelay(message, delivery);
        if (delivery.acknowledgement != null && complete) {
          anomalies.end(delivery.acknowledgement.completion(), ObligationStatus.SATISFIED);
        }
        status = status.or(repeats.check(message, delivery));
        count(GroupsCheck.STRICT, repeats.isStrict(message, delivery, model.now));
        checkDeadLetter(message, delivery);
        checkOrder(message, delivery);
      }
      if (isExpected(message)) {
        checkDeliveryDelay(message, delivery);
        checkDelivered(message, delivery, history);
      } else if (isSubscribed(message)) {
        skipped(message).ifPresent(risks -> risks.forEach(judge::rule));
        String cause = subscription.fromEnd() ? "a new member" : "a reset";
        status = ObligationStatus.of(EXPIRED, cause + " skipped it");
      } else if (group.undeliveredDeadLetters.contains(message)) {
        status = ObligationStatus.of(WAIVED, "lost pops made it a dead letter");
      } else if (delivery == null) {
        continue;
      }
      anomalies.statuses().endDelivery(status);
    }
    countFeatures();
    counts.put("undelivered-dead-letters", (long) group.undeliveredDeadLetters.size());
    counts.forEach((what, count) -> sums.merge(what, count, Long::sum));
    if (counted("finished") == 0) {
      return "No message was consumed by %s, so nothing was tested.".formatted(name);
    }
    if (subscription.fromEnd()
        && model.queued.of(subscription).stream().anyMatch(this::isInSilentQueue)) {
      return "A queue with new messages gave none to %s, so nobody knows where it began."
          .formatted(name);
    }
    if (group.undeliveredDeadLetters.size() > counted("finished")) {
      return "%d messages became dead letters of %s without a delivery, more than it consumed: lost pops may explain some, hardly all."
          .formatted(group.undeliveredDeadLetters.size(), name);
    }
    if (subscription.kind() == ConsumerKind.POP
        && counted(GroupsCheck.STRICT) == 0
        && anomalies.count("repeated") >= counted("finished")) {
      return "Every pop was within reach of a fault, and messages came again as often as they were finished.";
    }
    if (!model.settled) {
      return "The consumers did not come to the end of the queues: the rest may come yet.";
    }
    return undecided == 0
        ? null
        : "%d messages never came again, and a clock was wrong while they were held back."
            .formatted(undecided);
  }

  private void tally(Delivery delivery) {
    count("finished", delivery.finished);
    count("acknowledgements", delivery.acknowledgement != null);
    var reset = group.resets.higherEntry(delivery.steps.get(0).nanos());
    count(
        "replayed",
        reset != null && reset.getValue().ok() && reset.getKey() < delivery.last().nanos());
    count("dead-letters", delivery.deadLetter != null);
    count("retried", !delivery.steps.get(0).ok() && delivery.last().ok());
    for (ConsumerStep step : delivery.steps) {
      count(step.is(HideOp.class) ? Feature.INVISIBLE_TIME.label() : "deliveries", true);
    }
  }

  private void countFeatures() {
    for (Feature feature : Feature.values()) {
      if (feature.group().equals(name)) {
        boolean shown =
            switch (feature) {
              case REBALANCING -> group.leaves > 0;
              case FIFO -> subscription.kind() == ConsumerKind.ORDERLY_POP || model.leases.asked();
              case RESETS -> counted("replayed") > 0;
              default -> true;
            };
        counts.put(feature.label(), shown ? counted("finished") : 0);
      }
    }
    counts.put(Feature.RETRIES.label(), Math.min(counted("retried"), counted("dead-letters")));
  }

  private void count(String what, boolean one) {
    if (one) {
      counts.merge(what, 1L, Long::sum);
    }
  }

  private long counted(String what) {
    return counts.getOrDefault(what, 0L);
  }

  private void report(
      AnomalyKind kind, QueuedMessage message, String what, @Nullable Operation shown) {
    status = status.or(ObligationStatus.violated(kind));
    anomalies.add(
        kind,
        message.queue,
        group.describe(message, what),
        group.details(message),
        message.witness(),
        shown);
  }

  /** Reports a late message. One that came within a long poll of its time may be a straggler. */
  private void late(
      QueuedMessage message, String what, Operation shown, long lateNanos, RiskInterval... risks) {
    List<RiskInterval> all = new ArrayList<>(List.of(risks));
    if (lateNanos <= MAX_LONG_POLL + MAX_DELIVERY_DELAY) {
      all.add(Risk.STRAGGLER.at(shown.time()).of(name));
    }
    AnomalyKind kind = AnomalyKind.LATE_DELIVERY;
    ObligationStatus ruled =
        status(judge.rule(all.toArray(RiskInterval[]::new)), kind, "it came late");
    status = status.or(ruled);
    if (ruled.anomaly() != null) {
      anomalies.end(message.acknowledgement, ruled);
      report(kind, message, what, shown);
    }
  }

  /** Returns the end of an obligation on whose anomaly the judge has ruled. */
  static ObligationStatus status(ObligationState ruled, AnomalyKind kind, String reason) {
    return ruled == ObligationState.VIOLATED
        ? ObligationStatus.violated(kind)
        : ObligationStatus.of(ruled, reason);
  }

  /** A message must be delivered until the group has finished it, and once more after a reset. */
  private void checkDelivered(
      QueuedMessage message, @Nullable Delivery delivery, DeliveryHistory history) {
    long reached = highestFinished.getOrDefault(message.queue, -1L);
    boolean overtaken = subscription.kind().isOrderly() && message.offset < reached;
    if (!history.isComplete() || !(model.settled || overtaken)) {
      return;
    }
    if (delivery == null) {
      String summary = group.describe(message, "is in its queue and never came to %s");
      status = status.or(ObligationStatus.violated(AnomalyKind.NEVER_DELIVERED));
      history.missing(
          AnomalyKind.NEVER_DELIVERED,
          message.queue,
          summary,
          group.details(message).stage(DeliveryStage.FIRST_DELIVERY),
          message.witness());
    } else if (delivery.finished) {
      ResetOp reset = ignoredReset(message, delivery);
      if (reset != null) {
        report(
            AnomalyKind.NEVER_DELIVERED,
            message,
            "did not come again after the offsets of %s were reset",
            reset.completion());
      }
    } else if (model
        .faults
        .during(Disruption.CLOCK_SKEW)
        .overlaps(
            Math.max(delivery.last().startNanos(), model.now - 2 * MAX_RETRY_DELAY),
            Long.MAX_VALUE)) {
      undecided++;
    } else {
      ConsumerStep last = delivery.last();
      status = status.or(ObligationStatus.violated(AnomalyKind.NEVER_DELIVERED));
      history.undone(
          AnomalyKind.NEVER_DELIVERED,
          message.queue,
          group.describe(
              message, "was left unfinished by %s, and neither came again nor is a dead letter"),
          group.details(message).stage(DeliveryStage.RETRY),
          Disappearance.of(last, Long.MAX_VALUE),
          message.acknowledgement,
          message.witness(),
          last.witness(message));
    }
  }

  /** Returns a reset that went back before a message and did not redeliver it, unless waived. */
  private @Nullable ResetOp ignoredReset(QueuedMessage message, Delivery delivery) {
    for (ResetOp reset : group.resets.tailMap(delivery.last().nanos()).values()) {
      if (message.send.startNanos() <= reset.targetNanos() + TOLERANCE) {
        break;
      }
      long at = reset.startNanos();
      long deadline = reset.endNanos() + MAX_DELIVERY_DELAY;
      // A group replays before it goes on, so no later fault explains that it did not.
      Long movedOn = pulls(message).higherKey(deadline);
      if (reset.ok()
          && delivery.last().nanos() < at
          && (deadline < model.now || !model.closed)
          && !judge.waives(
              Risk.OFFSET_RESET
                  .during(message.send.startNanos(), movedOn == null ? model.now : movedOn)
                  .changedAt(reset.endNanos()),
              Risk.WALL_CLOCK.during(message.send.startNanos(), at))) {
        return reset;
      }
    }
    return null;
  }

  /**
   * A group that gets nothing else from a queue must get a message soon. If a disruption explains
   * the start of the wait, it must explain its end too. Newer messages show no backlog.
   */
  private void checkDeliveryDelay(QueuedMessage message, @Nullable Delivery delivery) {
    if (group.joins.isEmpty() || message.visibleNanos > model.now || delivery == null) {
      return;
    }
    ConsumerStep first = delivery.steps.get(0);
    long ready =
        Math.max(
            group.joins.get(0).nanos() + 1, slowListeners.lowerEntry(first.nanos()).getValue());
    long due = Math.max(message.visibleNanos, ready);
    boolean disrupted = judge.wouldWaive(firstDelivery(message, due));
    count("timed", !disrupted);
    if (first.nanos() <= due + MAX_DELIVERY_DELAY) {
      return;
    }
    long recovered = model.faults.during(Disruption.UNRECOVERED).last(first.nanos()) + 1;
    TreeSet<Long> times = arrivals.getOrDefault(message.queue, new TreeSet<>());
    // The broker chooses the queues of a pop, and may fill it from others.
    TreeSet<Long> full = fullPops.getOrDefault(first.key(), new TreeSet<>());
    Optional<RiskInterval> idle =
        LongStream.concat(
                LongStream.of(due, recovered, first.nanos() - MAX_DELIVERY_DELAY - SECOND)
                    .limit(disrupted ? 3 : 1),
                full.subSet(due, first.nanos()).stream().mapToLong(Long::longValue))
            .filter(from -> due <= from && from + MAX_DELIVERY_DELAY < first.nanos())
            .filter(from -> times.subSet(from + 1, from + MAX_DELIVERY_DELAY).isEmpty())
            .filter(from -> full.subSet(from + 1, from + MAX_DELIVERY_DELAY).isEmpty())
            .mapToObj(from -> firstDelivery(message, from))
            .reduce(RiskInterval::and);
    Optional<RiskInterval> risk = idle.or(() -> overtaken(message, due, first.nanos()));
    if (risk.isPresent()) {
      String what =
          "waited %d s in its queue while %%s %s"
              .formatted(
                  (first.nanos() - due) / SECOND, idle.isPresent() ? "was idle" : "got newer ones");
      late(message, what, first.witness(message), sinceRecovery(due, first.nanos()), risk.get());
    }
  }

  /** Returns the risk of a message that came long after a newer message of its queue. */
  private Optional<RiskInterval> overtaken(QueuedMessage message, long due, long came) {
    var others = pulls(message).subMap(due, true, came - MAX_DELIVERY_DELAY, false);
    if (others.isEmpty() || others.lastEntry().getValue() <= due) {
      return Optional.empty();
    }
    var newer = others.entrySet().stream().filter(one -> one.getValue() > due);
    long passed = newer.findFirst().orElseThrow().getKey();
    RiskInterval start = firstDelivery(message, due);
    RiskInterval risk = start.risk().during(start.fromNanos(), Math.max(start.toNanos(), passed));
    return Optional.of(
        risk.of(start.subject()).and(ending(start.risk(), came).of(start.subject())));
  }

  /**
   * Returns the risk of a delivery that is due at a time. It began with the consumer's pending
   * request or lock, which is no older than its timeout, nor than its last pull of the queue.
   */
  private RiskInterval firstDelivery(QueuedMessage message, long due) {
    long oldest = due - (subscription.kind().isOrderly() ? MAX_LOCK_WAIT : MAX_LONG_POLL);
    long pulled = Objects.requireNonNullElse(pulls(message).floorKey(due), oldest);
    // The pop of a client that is gone may take the message, unless it ended with its master.
    long replaced =
        model.faults.during(Set.of(Disruption.MASTER_LOSS), "@" + message.queue).last(due);
    boolean pops =
        subscription.kind() == ConsumerKind.POP || subscription.kind() == ConsumerKind.PUSH_POP;
    long since = Math.max(oldest, pops ? Math.min(pulled, replaced + 1) : pulled);
    RiskInterval risk =
        Risk.FIRST_DELIVERY.during(since, Math.min(due + MAX_DELIVERY_DELAY, model.now));
    // A pop has no owner, so no rebalance delays it.
    return subscription.kind() == ConsumerKind.POP ? risk : risk.of(subscription.group());
  }

  /** A group gets its first retry soon after the delay. Later delays are the broker's choice. */
  private void checkRetryDelay(QueuedMessage message, Delivery delivery) {
    if (delivery.steps.size() < 2
        || delivery.extraReceipts > 0
        || subscription.retryMillis() == 0) {
      return;
    }
    ConsumerStep first = delivery.steps.get(0);
    ConsumerStep again = delivery.steps.get(1);
    long due = first.nanos() + subscription.retryMillis() * 1_000_000;
    if ((first.is(PopOp.class) || !first.ok())
        && again.nanos() > due + MAX_RETRY_DELAY
        && waitingSince(due + MAX_RETRY_DELAY) >= due + MAX_RETRY_DELAY - MAX_DELIVERY_DELAY) {
      String what = "came again to %%s %d s late".formatted((again.nanos() - due) / SECOND);
      RiskInterval risk = waited(Risk.RETRY, first.nanos(), due + MAX_RETRY_DELAY, again.nanos());
      late(
          message,
          what,
          again.witness(message),
          sinceRecovery(risk.toNanos(), again.nanos()),
          risk,
          waited(Risk.WALL_CLOCK, first.nanos(), risk.toNanos(), again.nanos()));
    }
  }

  /** Returns the risk of a wait that missed its deadline. A disruption must explain its end too. */
  private RiskInterval waited(Risk risk, long from, long deadline, long ended) {
    return risk.during(from, deadline).and(ending(risk, ended));
  }

  /** After the last disruption, a message may be hidden once more and retried once more. */
  private RiskInterval ending(Risk risk, long ended) {
    long hidden =
        subscription.kind() == ConsumerKind.PUSH_POP ? Redeliveries.MAX_INVISIBLE_TIME : 0;
    long retry = subscription.retryMillis() * 1_000_000 + MAX_RETRY_DELAY;
    return risk.during(ended - hidden - retry, ended);
  }

  /** A message goes to the dead-letter queue as soon as its last retry has failed, not before. */
  private void checkDeadLetter(QueuedMessage message, Delivery delivery) {
    Operation dead = delivery.deadLetter;
    if (dead == null) {
      return;
    }
    List<ConsumerStep> failures =
        delivery.steps.stream().filter(s -> !s.ok() && s.nanos() < dead.time()).toList();
    long last = failures.isEmpty() ? dead.time() : failures.get(failures.size() - 1).nanos();
    if (failures.size() <= subscription.retries()
        && !judge.waives(unseenAttempts(message, failures, dead.time()))) {
      report(
          AnomalyKind.UNEXPECTED,
          message,
          "is a dead letter of %%s after %d failures".formatted(failures.size()),
          dead);
    } else if (dead.time() > last + MAX_DELIVERY_DELAY) {
      String what =
          "became a dead letter of %%s only %d s after its last retry had failed"
              .formatted((dead.time() - last) / SECOND);
      RiskInterval own = waited(Risk.DEAD_LETTER, last, last + MAX_DELIVERY_DELAY, dead.time());
      long since = waitingSince(dead.time() - MAX_DELIVERY_DELAY / 2);
      RiskInterval backlog =
          since < dead.time() - MAX_DELIVERY_DELAY
              ? Risk.CONSUMER_BACKLOG.during(since, dead.time())
              : own;
      late(
          message,
          what,
          dead,
          sinceRecovery(last, dead.time()),
          own,
          backlog,
          waited(Risk.WALL_CLOCK, last, dead.time(), dead.time()));
    }
  }

  /** Returns the ways in which the broker can have counted attempts that no listener saw. */
  private RiskInterval[] unseenAttempts(
      QueuedMessage message, List<ConsumerStep> failures, long until) {
    long sent = message.send.startNanos();
    // The pop of a client that is gone may have waited for the message, and then hidden it.
    boolean orphan = subscription.kind() != ConsumerKind.PUSH && until - sent >= MIN_INVISIBLE_TIME;
    if (failures.isEmpty() && subscription.kind() != ConsumerKind.PUSH_POP) {
      return new RiskInterval[0];
    }
    RiskInterval risk = Risk.ATTEMPT.during(orphan ? sent - MAX_LONG_POLL : sent, until);
    // Only a send-back counts as an attempt of a group that pulls.
    boolean pulled = subscription.kind() == ConsumerKind.PUSH;
    return new RiskInterval[] {
      pulled ? risk.changedAt(failures.get(failures.size() - 1).nanos()) : risk
    };
  }

  /** Returns the part of a wait that came after the last recovery. */
  private long sinceRecovery(long from, long to) {
    return to - Math.max(from, model.faults.during(Disruption.UNRECOVERED).last(to));
  }

  /** Returns since when the oldest message waited that had not been delivered by a time. */
  private long waitingSince(long nanos) {
    if (oldestWaiting.isEmpty()) {
      group.deliveries.forEach(
          (message, one) ->
              oldestWaiting.merge(one.steps.get(0).nanos(), message.visibleNanos, Math::min));
      long oldest = Long.MAX_VALUE;
      for (var delivered : oldestWaiting.descendingMap().entrySet()) {
        oldest = Math.min(oldest, delivered.getValue());
        delivered.setValue(oldest);
      }
    }
    var next = oldestWaiting.higherEntry(nanos);
    return next == null ? nanos : Math.min(nanos, next.getValue());
  }

  /** An orderly group gets a message only after it has finished the previous message. */
  private void checkOrder(QueuedMessage message, Delivery delivery) {
    QueuedMessage before = subscription.kind().isOrderly() ? message.before : null;
    while (before != null && !subscription.wants(before.value, before.send.key())) {
      before = before.before;
    }
    if (before == null) {
      return;
    }
    ConsumerStep first = delivery.steps.get(0);
    Delivery earlier = group.deliveries.get(before);
    ConsumerStep done = earlier == null ? null : finishing(earlier.steps);
    if (done == null ? isExpected(before) : done.completedAt() > first.invokedAt()) {
      RiskInterval risk = Risk.QUEUE_ORDER.during(before.send.startNanos(), first.nanos());
      ObligationState ruled = judge.rule(risk.in(first.key()));
      status = status.or(status(ruled, AnomalyKind.ORDER_VIOLATION, "it came out of order"));
      if (ruled != ObligationState.VIOLATED) {
        return;
      }
      anomalies.add(
          AnomalyKind.ORDER_VIOLATION,
          first.key(),
          "Message %s was handed out before %s was consumed, which the same process had sent to the same queue before it."
              .formatted(message.value, before.value),
          group.details(message).with("before", before.value),
          before.acknowledgement,
          first.invocation());
    }
  }

  /** Returns the first delivery after which no other is due: a success, or the last retry. */
  private @Nullable ConsumerStep finishing(List<ConsumerStep> steps) {
    for (int i = 0; i < steps.size(); i++) {
      if (steps.get(i).ok() || i >= subscription.retries()) {
        return steps.get(i);
      }
    }
    return null;
  }
}
