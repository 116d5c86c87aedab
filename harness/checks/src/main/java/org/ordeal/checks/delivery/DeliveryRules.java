package org.ordeal.checks.delivery;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.GroupModel.ConsumerStep;
import org.ordeal.checks.delivery.GroupModel.Delivery;
import org.ordeal.checks.delivery.GroupModel.Group;
import org.ordeal.checks.delivery.GroupsCheck.GroupCounts;
import org.ordeal.checks.delivery.QueuedMessage.QueueOccupant;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.Suspects;
import org.ordeal.checks.explanation.TimeSpans;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.HideOp;
import org.ordeal.history.typed.Op.ResetOp;

/**
 * Checks the deliveries to one consumer group, by the order of events: every subscribed message is
 * delivered at least once, and in order if the group is orderly. A message is <em>finished</em>
 * when the group has consumed it, acknowledged it, or moved it to the dead-letter queue. Times are
 * nanoseconds. For one use, by one thread.
 */
final class DeliveryRules {
  /** By how much two times may seem to differ: brokers count in milliseconds. */
  static final long TOLERANCE = DelayCheck.EARLY_TOLERANCE.toNanos();

  /** A client that got no queues at its start asks again after this time. */
  private static final long REBALANCE_INTERVAL = 20 * GroupModel.SECOND;

  /** Time from a join to the first request of a client that records no rebalance. */
  private static final long FIRST_REQUEST = 2 * GroupModel.SECOND;

  private static final List<Disruption> DELAY_A_START =
      List.of(
          Disruption.UNRECOVERED, Disruption.ELECTION, Disruption.STARVED, Disruption.SEND_TIMEOUT);

  /** The place at which a member that starts at the end of a queue began, relative to a message. */
  private enum MemberStart {
    /** The group owes the message. */
    BEFORE,
    /** The member had joined, but a fault or a slow machine may have kept it from its queue. */
    UNKNOWN,
    /** The member came too late for the message. */
    BEHIND
  }

  /** The first deliveries from one queue. */
  private static final class QueueProgress {
    /** By their time: when the message was sent. */
    final TreeMap<Long, Long> sent = new TreeMap<>();

    /** Their times by offset, for the messages that the queue has once. */
    final TreeMap<Long, Long> byOffset = new TreeMap<>();

    /** The highest offset at which the group got a message that is gone from there. */
    long vacated = -1;

    /** Returns when the group first got a message that was sent after a time. */
    long movedOn(long nanos) {
      return sent.tailMap(nanos).entrySet().stream()
          .filter(one -> one.getValue() > nanos)
          .mapToLong(Map.Entry::getKey)
          .findFirst()
          .orElse(Long.MAX_VALUE);
    }
  }

  private final GroupModel model;
  private final Group group;
  private final Subscription subscription;
  final String name;
  private final AnomalyCollector anomalies;
  private final TimeSpans clockSkew;
  private final Map<String, QueueProgress> queues = new HashMap<>();
  private final Map<String, Long> counts = new HashMap<>();

  /** The end of the obligation of the message that is being checked. */
  private ObligationStatus status = ObligationStatus.SATISFIED;

  /** Why some deliveries could not be judged. */
  private @Nullable String undecided;

  DeliveryRules(GroupModel model, Group group, AnomalyCollector anomalies) {
    this.model = model;
    this.group = group;
    this.subscription = group.subscription;
    this.name = group.name();
    this.anomalies = anomalies;
    clockSkew = model.faults.during(Disruption.CLOCK_SKEW);
    group.deliveries.forEach(
        (message, delivery) -> {
          QueueProgress queue = queue(message);
          queue.sent.merge(delivery.steps.get(0).nanos(), message.send.startNanos(), Math::max);
          queue.vacated = Math.max(queue.vacated, message.vacated);
          if (message.isOfferedOnce()) {
            queue.byOffset.put(message.offset, delivery.steps.get(0).nanos());
          }
        });
  }

  private QueueProgress queue(QueuedMessage message) {
    return queues.computeIfAbsent(message.queue, any -> new QueueProgress());
  }

  /** Returns the values of the messages that the group has not finished, and may get yet. */
  Stream<String> awaited() {
    return model.queued.of(subscription).stream()
        .filter(one -> !model.settled && isOwed(one) && mayCome(one))
        .map(one -> one.value);
  }

  private boolean mayCome(QueuedMessage message) {
    Delivery delivery = group.deliveries.get(message);
    if (delivery == null) {
      return message.former == null;
    }
    return !delivery.finished
        || ignoredReset(message, delivery)
            .filter(reset -> queue(message).movedOn(reset.endNanos()) > model.now)
            .isPresent();
  }

  /** Counts what showed at some times. A miss shows with the next delivery from its queue. */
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
          && (message.offered ? isOwed(message) : wants(message))) {
        Long next = queue(message).sent.higherKey(message.visibleNanos);
        missed += when.test(next == null ? model.now : next) ? 1 : 0;
      }
    }
    return new GroupCounts(deliveries, missed, repeated);
  }

  private boolean wants(QueuedMessage message) {
    return subscription.wants(message.value, message.send.key());
  }

  /**
   * A send without an answer may be stored at any time, so it counts only if the load saw it, or
   * the group got it or has pulled a message behind it.
   */
  private boolean isConsumable(QueuedMessage message) {
    return message.offered
        && wants(message)
        && (message.acknowledgement != null
            || group.deliveries.containsKey(message)
            || message.visibleNanos < model.lastSendNanos
            || (isOvertaken(message) && !subscription.kind().pops()));
  }

  private boolean isOvertaken(QueuedMessage message) {
    return queue(message).byOffset.higherKey(message.offset) != null;
  }

  /** Returns whether the group must finish a message. */
  private boolean isOwed(QueuedMessage message) {
    boolean joined = !group.joins.isEmpty() || subscription.group().isEmpty();
    return joined
        && isConsumable(message)
        && !group.undeliveredDeadLetters.containsKey(message)
        && (group.deliveries.containsKey(message)
            || !(startedBehind(message) || wasResetPast(message)));
  }

  /**
   * Returns whether a member that starts at the end of a queue can have started behind a message.
   */
  private boolean startedBehind(QueuedMessage message) {
    return start(message) != MemberStart.BEFORE;
  }

  /** Returns the most lenient start of any member. */
  private MemberStart start(QueuedMessage message) {
    return subscription.fromEnd()
        ? group.joins.stream()
            .map(join -> start(join, message))
            .max(Comparator.naturalOrder())
            .orElse(MemberStart.BEFORE)
        : MemberStart.BEFORE;
  }

  private MemberStart start(ConsumerStep join, QueuedMessage message) {
    long joined = join.startNanos();
    long sent = message.send.startNanos();
    if (joined >= sent) {
      return wasPassedOver(message, joined) ? MemberStart.BEFORE : MemberStart.BEHIND;
    }
    TreeMap<Long, Long> delivered = queue(message).sent;
    if (!delivered.subMap(joined, sent).isEmpty()) {
      return MemberStart.BEFORE;
    }
    // A client asks for the ends of its queues when it is given the queues.
    Long rebalance = group.rebalances.ceiling(joined);
    long latest = join.endNanos() + REBALANCE_INTERVAL;
    if (sent
        <= (rebalance == null ? join.endNanos() + FIRST_REQUEST : Math.min(rebalance, latest))) {
      return MemberStart.BEHIND;
    }
    // Until the first delivery, a fault can take the queue from a member that has stored no offset.
    long shown = Objects.requireNonNullElse(delivered.ceilingKey(sent), model.now);
    boolean calm =
        DELAY_A_START.stream().noneMatch(one -> model.faults.during(one).overlaps(joined, shown));
    return calm && (rebalance != null || sent > latest) ? MemberStart.BEFORE : MemberStart.UNKNOWN;
  }

  /** A reset moves a lagging group past the messages that are older by the broker's clock. */
  private boolean wasResetPast(QueuedMessage message) {
    long sent = message.send.startNanos();
    return group.resets.tailMap(sent).values().stream()
        .filter(
            reset ->
                sent < reset.targetNanos() + TOLERANCE
                    || clockSkew.overlaps(sent, reset.endNanos()))
        .limit(1)
        .anyMatch(reset -> !wasPassedOver(message, reset.startNanos()));
  }

  /** Returns whether the group got a later message, and then another batch, before a time. */
  private boolean wasPassedOver(QueuedMessage message, long before) {
    var next = queue(message).byOffset.higherEntry(message.offset);
    return next != null && queue(message).movedOn(next.getValue()) < before;
  }

  /** Checks every message. Returns why the result is inconclusive; null if it is conclusive. */
  @Nullable String check(DeliveryHistory history, Map<String, Long> sums) {
    model.queued.of(subscription).forEach(message -> check(message, history));
    countFeatures();
    counts.forEach((what, count) -> sums.merge(what, count, Long::sum));
    if (counted("finished") == 0) {
      return "No message was consumed by %s, so nothing was tested.".formatted(name);
    }
    if (subscription.fromEnd() && hasSilentQueue()) {
      return "A queue with new messages gave none to %s, so nobody knows where it began."
          .formatted(name);
    }
    if (!group.undeliveredDeadLetters.isEmpty()) {
      return "Messages became dead letters of %s without a delivery, and nothing shows that its pops were lost."
          .formatted(name);
    }
    return model.settled
        ? undecided
        : "The consumers did not come to the end of the queues: the rest may come yet.";
  }

  private void check(QueuedMessage message, DeliveryHistory history) {
    Delivery delivery = group.deliveries.get(message);
    Operation dead =
        group.undeliveredDeadLetters.getOrDefault(
            message, delivery == null ? null : delivery.deadLetter);
    status =
        delivery != null && delivery.finished
            ? ObligationStatus.SATISFIED
            : ObligationStatus.untested("the group may get it yet");
    if (dead != null) {
      checkDeadLetter(message, steps(message), dead);
    }
    if (delivery != null) {
      tally(delivery);
      checkOrder(message, delivery);
      checkRetries(message, delivery);
    }
    boolean owed = isOwed(message);
    if (owed && history.isComplete()) {
      checkFinished(message, delivery, history);
    }
    if (delivery == null
        && dead == null
        && isConsumable(message)
        && start(message) == MemberStart.UNKNOWN) {
      undecided =
          "Messages that were sent after %s had joined never came to it. It may have started too late."
              .formatted(name);
    }
    if (owed || delivery != null || dead != null) {
      anomalies.statuses().endDelivery(status);
    }
  }

  /**
   * Returns whether a queue gave the last member nothing, and got a message after other queues had.
   */
  private boolean hasSilentQueue() {
    long joined = group.joins.stream().mapToLong(ConsumerStep::startNanos).max().orElse(0);
    long started =
        queues.values().stream()
            .flatMap(queue -> Stream.ofNullable(queue.sent.higherKey(joined)))
            .max(Long::compare)
            .orElse(joined);
    return model.queued.of(subscription).stream()
        .filter(one -> one.send.startNanos() > started && queue(one).sent.higherKey(joined) == null)
        .anyMatch(this::isConsumable);
  }

  private void report(
      AnomalyKind kind,
      QueuedMessage message,
      AnomalyDetails details,
      String what,
      @Nullable Operation shown) {
    status = status.or(ObligationStatus.violated(kind));
    anomalies.add(
        kind, message.queue, group.describe(message, what), details, message.witness(), shown);
  }

  /** Notes the faults that may have caused the anomaly just reported, by taking something. */
  private void explain(AnomalyKind kind, QueuedMessage message, Disappearance gone) {
    Suspects faults = model.faults.explain(kind, message.queue, gone);
    anomalies.explain(kind, faults, message.acknowledgement);
  }

  /** A message must be delivered until the group has finished it, and once more after a reset. */
  private void checkFinished(
      QueuedMessage message, @Nullable Delivery delivery, DeliveryHistory history) {
    boolean overtaken = isOvertaken(message);
    if (!model.settled && !(overtaken && subscription.kind().isOrderly())) {
      return;
    }
    if (delivery == null) {
      reportUndelivered(message, overtaken);
    } else if (delivery.finished) {
      ignoredReset(message, delivery).ifPresent(reset -> reportIgnored(message, reset));
    } else if (clockSkew.overlaps(
        model.now - subscription.retryMillis() * 1_000_000, Long.MAX_VALUE)) {
      undecided = "Messages never came again, and a clock was wrong while they were held back.";
    } else {
      ConsumerStep last = delivery.last();
      var details = group.details(message).stage(DeliveryStage.RETRY);
      String what = "was left unfinished by %s, and neither came again nor is a dead letter";
      report(AnomalyKind.NEVER_DELIVERED, message, details, what, last.witness(message));
      explain(AnomalyKind.NEVER_DELIVERED, message, history.retryOf(last.op(), message.queue));
    }
  }

  private void reportUndelivered(QueuedMessage message, boolean overtaken) {
    AnomalyDetails details = group.details(message).stage(DeliveryStage.FIRST_DELIVERY);
    QueueOccupant former = message.former;
    if (former != null && mayHaveBeenAhead(message)) {
      String what = "reuses an offset that %s had passed, and never came to it";
      report(
          AnomalyKind.SKIPPED, message, details.otherMessage(former.message().value), what, null);
      explain(AnomalyKind.SKIPPED, message, message.displacing(former));
      QueuedMessage last = message.previous;
      if (last != null
          && last.former != null
          && last.visibleNanos > former.shown().endNanos()
          && !steps(last).isEmpty()) {
        undecided = "A group skipped a reused offset, though it got the new message before it.";
      }
    } else {
      // Later messages overtake one that a pop without a response has hidden.
      AnomalyKind kind =
          overtaken && !subscription.kind().pops()
              ? AnomalyKind.SKIPPED
              : AnomalyKind.NEVER_DELIVERED;
      report(kind, message, details, "is in its queue and never came to %s", null);
      anomalies.end(message.acknowledgement, ObligationStatus.violated(kind));
    }
  }

  /**
   * Filters, pops, resets and a start at the end move an offset without a delivery. A subscription
   * without topics does not tell its filter.
   */
  private boolean mayHaveBeenAhead(QueuedMessage message) {
    return queue(message).vacated >= message.offset
        || subscription.topics().isEmpty()
        || subscription.filter() != Subscription.Filter.ALL
        || subscription.kind().pops()
        || subscription.fromEnd()
        || !group.resets.isEmpty();
  }

  /** Finds a reset that went back before a message, and did not bring it again. */
  private Optional<ResetOp> ignoredReset(QueuedMessage message, Delivery delivery) {
    return group.resets.tailMap(delivery.last().nanos()).values().stream()
        .takeWhile(
            reset ->
                message.former == null
                    && message.send.startNanos() > reset.targetNanos() + TOLERANCE)
        .filter(reset -> reset.ok() && delivery.last().nanos() < reset.startNanos())
        .findFirst();
  }

  /** A group replays before it goes on, so that is when the anomaly shows. */
  private void reportIgnored(QueuedMessage message, ResetOp reset) {
    long shown = Math.min(model.now, queue(message).movedOn(reset.endNanos()));
    AnomalyDetails details = group.details(message).stage(DeliveryStage.REPLAY).until(shown);
    String what = "did not come again after the offsets of %s were reset";
    report(AnomalyKind.NEVER_DELIVERED, message, details, what, reset.completion());
  }

  /** A message goes to the dead-letter queue when its last retry has failed, not before. */
  private void checkDeadLetter(QueuedMessage message, List<ConsumerStep> steps, Operation dead) {
    long failures = steps.stream().filter(step -> !step.ok() && step.nanos() < dead.time()).count();
    if (failures > subscription.retries()) {
      return;
    }
    // The broker counts each send-back and each pop as an attempt, with or without a response.
    // No fault loses enough pops to use up endless retries.
    boolean pops = subscription.kind().pops();
    AnomalyDetails details =
        (pops ? subscription.retries() != Subscription.ENDLESS : failures > 0)
            ? group.details(message).stage(DeliveryStage.DEAD_LETTER)
            : group.details(message);
    long attempted = pops || steps.isEmpty() ? message.send.startNanos() : steps.get(0).nanos();
    // The long poll of a client that is gone, of any age, may have taken one attempt.
    long since = pops && failures > 0 && failures == subscription.retries() ? 0 : attempted;
    report(
        AnomalyKind.UNEXPECTED,
        message,
        details.since(since),
        "is a dead letter of %%s after %d failures".formatted(failures),
        dead);
  }

  /** Only a retry comes without an offset, so a repeat is never taken for an early retry. */
  private void checkRetries(QueuedMessage message, Delivery delivery) {
    ConsumerStep first = delivery.steps.get(0);
    long due = first.nanos() + subscription.retryMillis() * 1_000_000 - TOLERANCE;
    for (ConsumerStep again : delivery.steps.subList(1, delivery.steps.size())) {
      if (subscription.kind() == ConsumerKind.PUSH
          && !first.ok()
          && again.nanos() < due
          && again.op().sightings().get(0).offset() < 0) {
        var details = group.details(message).stage(DeliveryStage.RETRY).since(first.nanos());
        String what = "came to %s again before the delay of its retry was over";
        report(AnomalyKind.EARLY_DELIVERY, message, details, what, again.invocation());
        return;
      }
    }
  }

  /** An orderly group first finishes the previous message of the sender, and that of the queue. */
  private void checkOrder(QueuedMessage message, Delivery delivery) {
    ConsumerStep first = delivery.steps.get(0);
    Stream.of(wanted(message, one -> one.before), wanted(message, one -> one.previous))
        .flatMap(Optional::stream)
        .filter(before -> isDueBefore(before, message) && !isFinished(before, first))
        .findFirst()
        .ifPresent(before -> reportOrder(message, before, first));
  }

  /** A message that a loss took later, or whose offset was reused, counts if the group got it. */
  private boolean isDueBefore(QueuedMessage before, QueuedMessage message) {
    return group.deliveries.containsKey(before)
        ? before.offered || (!message.offered && message.former == null)
        : before.former == null && isOwed(before);
  }

  /** Follows links to the nearest message that an orderly group has subscribed to. */
  private Optional<QueuedMessage> wanted(
      QueuedMessage from, Function<QueuedMessage, @Nullable QueuedMessage> link) {
    QueuedMessage next = subscription.kind().isOrderly() ? link.apply(from) : null;
    while (next != null && !wants(next)) {
      next = link.apply(next);
    }
    return Optional.ofNullable(next);
  }

  private void reportOrder(QueuedMessage message, QueuedMessage before, ConsumerStep first) {
    AnomalyDetails details = group.details(message).with("before", before.value);
    boolean delivered = steps(before).stream().anyMatch(one -> one.invokedAt() < first.invokedAt());
    if (!delivered && before.former != null) {
      undecided = "Messages came out of order at reused offsets, which the group may have passed.";
      return;
    }
    status = status.or(ObligationStatus.violated(AnomalyKind.ORDER_VIOLATION));
    anomalies.add(
        AnomalyKind.ORDER_VIOLATION,
        first.key(),
        "Message %s was handed out before %s was consumed, which was sent to the same queue before it."
            .formatted(message.value, before.value),
        delivered ? details.observed(ObservedState.UNFINISHED) : details,
        before.witness(),
        first.invocation());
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

  private List<ConsumerStep> steps(QueuedMessage message) {
    return group.deliveries.getOrDefault(message, new Delivery()).steps;
  }

  /** Returns whether a success or the last retry of a message had ended before a step. */
  private boolean isFinished(QueuedMessage message, ConsumerStep next) {
    List<ConsumerStep> steps = steps(message);
    return IntStream.range(0, steps.size())
        .filter(i -> steps.get(i).ok() || i >= subscription.retries())
        .anyMatch(i -> steps.get(i).completedAt() < next.invokedAt());
  }
}
