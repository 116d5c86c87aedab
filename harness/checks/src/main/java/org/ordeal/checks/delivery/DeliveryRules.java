package org.ordeal.checks.delivery;

import static org.ordeal.checks.delivery.GroupModel.SECOND;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.GroupModel.Delivery;
import org.ordeal.checks.delivery.GroupModel.Group;
import org.ordeal.checks.delivery.GroupModel.Step;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.Obligations.State;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.Kind;
import org.ordeal.history.typed.Op.HideOp;
import org.ordeal.history.typed.Op.PopOp;
import org.ordeal.history.typed.Op.ResetOp;

/**
 * Judges one consumer group: which messages must come, when, in which order, and which may come
 * again. For one use, by one thread.
 */
final class DeliveryRules {

  static final Ending TOO_LATE = Ending.of(State.EXPIRED, "it came too late, or again");

  /** By how much a message may seem to come early: brokers count in milliseconds. */
  private static final long TOLERANCE = SECOND / 20;

  /** Longest time until a client has committed what it consumed; Apache's first waits 10 s. */
  private static final long UNCOMMITTED = 12 * SECOND;

  /** Longest time for which a broker holds the pop of a client that was killed. */
  static final long HELD = 35 * SECOND;

  /** Time in which a calm group gets a message, or agrees on its queues; a long poll lasts 15 s. */
  static final long PROMPT = 8 * SECOND;

  /** The interval at which our consumers share out their queues. */
  private static final long REBALANCING = 3 * SECOND;

  /** Time in which a retry comes: a client may need 50 s to find and take a new retry queue. */
  private static final long RETRY_PROMPT = 60 * SECOND;

  /** Shortest time for which any of our pops hides a message. */
  private static final long LEAST_HIDDEN = 3 * SECOND;

  /** Repeats of a stored copy that one cause explains: it may be retried twice. */
  private static final int REPEATS = 3;

  private static final String TOO_OFTEN =
      "came to %s more often than faults and rebalancing explain";

  /** Late messages that make a failure: a single one may have slipped in before a poll waited. */
  private static final int LATE_MESSAGES = 3;

  private record Late(QueuedMessage message, String what, @Nullable Operation shown) {}

  private final GroupModel model;
  private final Group group;
  private final Subscription subscription;
  private final String name;
  private final DeliveryAnomalies anomalies;

  /** By queue: the times at which the group got its messages. */
  private final Map<String, TreeSet<Long>> arrivals = new HashMap<>();

  /** By queue: the highest offset that the group has finished. */
  private final Map<String, Long> furthest = new HashMap<>();

  private final List<Late> late = new ArrayList<>();
  private final Map<String, Long> counts = new HashMap<>();

  /** Whether a second pop of some message would have counted. */
  private boolean testedPops;

  private long undecided;

  DeliveryRules(GroupModel model, Group group, DeliveryAnomalies anomalies) {
    this.model = model;
    this.group = group;
    this.subscription = group.subscription;
    this.name = subscription.group().isEmpty() ? "the group" : subscription.group();
    this.anomalies = anomalies;
    group.deliveries.forEach(
        (message, delivery) -> {
          TreeSet<Long> times = arrivals.computeIfAbsent(message.queue, any -> new TreeSet<>());
          delivery.steps.forEach(step -> times.add(step.nanos()));
          furthest.merge(message.queue, delivery.finished ? message.offset : -1, Math::max);
        });
  }

  /** Returns the number of things that the group has yet to show. */
  long awaited() {
    long awaited = 0;
    for (QueuedMessage message : model.messages.values()) {
      Delivery delivery = group.deliveries.get(message);
      boolean hidden =
          delivery != null
              && delivery.acknowledgement != null
              && delivery.steps.get(0).hiddenUntil() + 2 * SECOND > model.now;
      boolean open =
          delivery == null || !delivery.finished || skippedReset(message, delivery) != null;
      awaited += hidden || (open && isOwed(message)) ? 1 : 0;
    }
    return awaited;
  }

  /** A send without an answer may be stored at any time, even as the group comes to the end. */
  private boolean isOffered(QueuedMessage message) {
    return message.offered
        && (message.acknowledgement != null
            || message.visibleNanos <= model.now - (model.settled ? HELD : 0));
  }

  private boolean isOwed(QueuedMessage message) {
    if ((group.joins.isEmpty() && !subscription.group().isEmpty())
        || !isOffered(message)
        || group.spent.contains(message)
        || !subscription.wants(message.value, message.send.key())) {
      return false;
    }
    if (!group.deliveries.containsKey(message) && mayBeSkippedByReset(message)) {
      return false;
    }
    // Where the end was shows by the first message. A member that a fault made start anew may have
    // found no offset, and a later end.
    TreeSet<Long> times = arrivals.get(message.queue);
    return !subscription.fromEnd()
        || (times != null
            && times.first() < message.send.startNanos()
            && group.joins.stream()
                .skip(1)
                .noneMatch(join -> join.nanos() + PROMPT > message.send.startNanos()));
  }

  /** A reset skips what a group that lags has not come to, but not what it had passed over. */
  private boolean mayBeSkippedByReset(QueuedMessage message) {
    return group.resets.stream()
        .filter(
            reset ->
                message.send.startNanos() < reset.targetNanos() + TOLERANCE
                    || model.clocks.between(message.send.startNanos(), reset.endNanos()))
        .findFirst()
        .filter(reset -> !wasPassedOver(message, reset.startNanos() - REBALANCING))
        .isPresent();
  }

  /** Returns whether a later message of the queue came by a time, and no fault broke its batch. */
  private boolean wasPassedOver(QueuedMessage message, long by) {
    return group.deliveries.entrySet().stream()
        .filter(one -> one.getKey().offset > message.offset)
        .filter(one -> one.getKey().queue.equals(message.queue) && one.getKey().copies.size() == 1)
        .mapToLong(one -> one.getValue().steps.get(0).nanos())
        .filter(at -> message.visibleNanos < at && at < by)
        .anyMatch(at -> !model.faults.within(at, at + REBALANCING));
  }

  /** Returns whether a message came long after the start, and its queue has delivered nothing. */
  private boolean isInSilentQueue(QueuedMessage message) {
    return !arrivals.containsKey(message.queue)
        && isOffered(message)
        && subscription.wants(message.value, message.send.key())
        && group.joins.stream().allMatch(join -> join.nanos() + PROMPT < message.send.startNanos());
  }

  /** Judges every message, and returns why that proves nothing; null if it does. */
  @Nullable String judge(DeliveryHistory history, Map<String, Long> sums) {
    for (QueuedMessage message : model.messages.values()) {
      Delivery delivery = group.deliveries.get(message);
      if (delivery != null) {
        tally(delivery);
        timelyRetry(message, delivery);
        if (subscription.kind() == Kind.POP) {
          poppedAgain(message, delivery, history);
        } else {
          consumedAgain(message, delivery, history);
          deadLetter(message, delivery);
          order(message, delivery);
        }
      }
      if (isOwed(message)) {
        timely(message, delivery);
        complete(message, delivery, history);
      }
    }
    for (Late one : late.size() < LATE_MESSAGES ? List.<Late>of() : late) {
      anomalies.end(one.message.acknowledgement, Ending.broken(AnomalyKind.LATE_DELIVERY));
      report(AnomalyKind.LATE_DELIVERY, one.message, one.what, one.shown);
    }
    countFeatures();
    counts.put("undelivered-dead-letters", (long) group.spent.size());
    counts.forEach((what, count) -> sums.merge(what, count, Long::sum));
    if (counted("finished") == 0) {
      return "No message was consumed by %s, so nothing was tested.".formatted(name);
    }
    if (subscription.fromEnd()
        && model.messages.values().stream().anyMatch(this::isInSilentQueue)) {
      return "A queue with new messages gave none to %s, so nobody knows where it began."
          .formatted(name);
    }
    if (group.spent.size() > counted("finished")) {
      return "%d messages became dead letters of %s without a delivery, more than it consumed: lost pops may explain some, hardly all."
          .formatted(group.spent.size(), name);
    }
    if (subscription.kind() == Kind.POP && !testedPops) {
      return "A pop without an answer was under way whenever a message was sent or popped, so that a second delivery would prove nothing.";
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
    count("dead-letters", delivery.deadLetter != null);
    count("retried", !delivery.steps.get(0).ok() && delivery.last().ok());
    for (Step step : delivery.steps) {
      count(step.is(HideOp.class) ? Feature.INVISIBLE_TIME.label() : "deliveries", true);
    }
  }

  private void countFeatures() {
    for (Feature feature : Feature.values()) {
      if (feature.group().equals(name)) {
        boolean shown =
            switch (feature) {
              case REBALANCING -> group.leaves > 0;
              case FIFO -> subscription.kind() == Kind.ORDERLY_POP || model.leases.asked();
              case RESETS -> counted("replayed") > 0;
              default -> true;
            };
        counts.put(feature.label(), shown ? counted("finished") : 0);
      }
    }
    counts.put(Feature.RETRIES.label(), Math.min(counted("retried"), counted("dead-letters")));
  }

  private void count(String what, boolean one) {
    counts.merge(what, one ? 1L : 0, Long::sum);
  }

  private long counted(String what) {
    return counts.getOrDefault(what, 0L);
  }

  private void report(
      AnomalyKind kind, QueuedMessage message, String what, @Nullable Operation shown) {
    anomalies.add(
        kind, message.queue, sentence(message, what), details(message), message.witness(), shown);
  }

  private AnomalyDetails details(QueuedMessage message) {
    return AnomalyDetails.of(message.value).group(name).with("consumer", subscription.kind());
  }

  private String sentence(QueuedMessage message, String what) {
    return "Message %s %s.".formatted(message.value, what.formatted(name));
  }

  /** A message must come until the group has finished it, and once more after a reset. */
  private void complete(
      QueuedMessage message, @Nullable Delivery delivery, DeliveryHistory history) {
    long reached = furthest.getOrDefault(message.queue, -1L);
    boolean passedOver = subscription.kind().isOrderly() && message.offset < reached;
    if (!history.whole() || !(model.settled || passedOver)) {
      return;
    }
    if (delivery == null) {
      String summary = sentence(message, "is in its queue and never came to %s");
      history.missing(
          AnomalyKind.NEVER_DELIVERED,
          message.queue,
          summary,
          details(message).stage(DeliveryStage.FIRST_DELIVERY),
          message.witness());
    } else if (delivery.finished) {
      ResetOp reset = skippedReset(message, delivery);
      if (reset != null && reset.endNanos() + PROMPT < model.now) {
        report(
            AnomalyKind.NEVER_DELIVERED,
            message,
            "did not come again after the offsets of %s were reset",
            reset.completion());
      }
    } else if (model.clocks.between(
        Math.max(delivery.last().startNanos(), model.now - 2 * RETRY_PROMPT), Long.MAX_VALUE)) {
      undecided++;
    } else {
      Step last = delivery.last();
      history.undone(
          AnomalyKind.NEVER_DELIVERED,
          message.queue,
          sentence(
              message, "was left unfinished by %s, and neither came again nor is a dead letter"),
          details(message).stage(DeliveryStage.RETRY),
          last.goneAt(Long.MAX_VALUE),
          message.acknowledgement,
          message.witness(),
          last.witness(message));
    }
  }

  /** Returns an undisturbed reset that went back before a message, and did not bring it again. */
  private @Nullable ResetOp skippedReset(QueuedMessage message, Delivery delivery) {
    for (ResetOp reset : group.resets) {
      long at = reset.startNanos();
      if (reset.ok()
          && delivery.last().nanos() < at
          && message.send.startNanos() > reset.targetNanos() + TOLERANCE
          && isCalm(at, reset.endNanos() + PROMPT)
          && !model.clocks.between(message.send.startNanos(), at)) {
        return reset;
      }
    }
    return null;
  }

  private boolean isCalm(long from, long to) {
    return !model.faults.within(from - GroupsCheck.UNSETTLED.toNanos(), to);
  }

  /** A calm group that gets nothing else from a queue must get a message soon. */
  private void timely(QueuedMessage message, @Nullable Delivery delivery) {
    if (group.joins.isEmpty() || message.visibleNanos > model.now) {
      return;
    }
    long due = Math.max(message.visibleNanos, group.joins.get(0).nanos() + 1);
    TreeSet<Long> times = arrivals.getOrDefault(message.queue, new TreeSet<>());
    // A client may take long to find its queues, also after a time-out. One that has got a message
    // since then has found this one.
    Long reads = subscription.kind() == Kind.POP ? Long.valueOf(due) : times.floor(due);
    if (delivery == null
        || reads == null
        || model.faults.within(reads - REBALANCING, due + PROMPT)
        || model.injected.within(due - GroupsCheck.UNSETTLED.toNanos(), due)
        || model.overload.within(due, due + PROMPT)
        || group.changes.within(due, due + PROMPT)) {
      return;
    }
    count("timed", true);
    Step first = delivery.steps.get(0);
    if (first.nanos() > due + PROMPT && times.subSet(due + 1, due + PROMPT).isEmpty()) {
      late.add(
          new Late(
              message,
              "waited %d s in its queue while %%s was idle"
                  .formatted((first.nanos() - due) / SECOND),
              first.witness(message)));
    }
  }

  /**
   * A calm group gets its first retry soon after the delay. Later delays are the broker's choice.
   */
  private void timelyRetry(QueuedMessage message, Delivery delivery) {
    if (delivery.steps.size() < 2 || delivery.split || subscription.retryMillis() == 0) {
      return;
    }
    Step first = delivery.steps.get(0);
    Step again = delivery.steps.get(1);
    long due = first.nanos() + subscription.retryMillis() * 1_000_000;
    if ((first.is(PopOp.class) || !first.ok())
        && again.nanos() > due + RETRY_PROMPT
        && isCalm(first.nanos(), due + RETRY_PROMPT)
        && !model.overload.within(first.nanos(), due + RETRY_PROMPT)
        && !hadBacklog(due + RETRY_PROMPT - PROMPT, due + RETRY_PROMPT)) {
      String what = "came again to %%s %d s late".formatted((again.nanos() - due) / SECOND);
      late.add(new Late(message, what, again.witness(message)));
    }
  }

  /** A dead letter is one as soon as its last retry has failed, and not before. */
  private void deadLetter(QueuedMessage message, Delivery delivery) {
    Operation dead = delivery.deadLetter;
    if (dead == null) {
      return;
    }
    List<Step> failures =
        delivery.steps.stream().filter(s -> !s.ok() && s.nanos() < dead.time()).toList();
    long last = failures.isEmpty() ? dead.time() : failures.get(failures.size() - 1).nanos();
    if (failures.size() <= subscription.retries()
        && !model.mayHaveSpent(subscription, message, dead.time())
        && (failures.isEmpty()
            || isCalm(failures.get(0).nanos(), dead.time())
            || showsEveryAttempt(message, dead.time()))) {
      report(
          AnomalyKind.UNEXPECTED,
          message,
          "is a dead letter of %%s after %d failures".formatted(failures.size()),
          dead);
    } else if (dead.time() > last + PROMPT
        && !model.faults.within(last - PROMPT / 2, last + PROMPT)
        && !model.overload.within(last, last + PROMPT)
        && (isCalm(last, dead.time())
            || !hadBacklog(dead.time() - PROMPT, dead.time() - PROMPT / 2))) {
      late.add(
          new Late(
              message,
              "became a dead letter of %%s only %d s after its last retry had failed"
                  .formatted((dead.time() - last) / SECOND),
              dead));
    }
  }

  /**
   * Returns whether no attempt at a message can have been lost to an earlier fault. Pops get lost
   * long after one, but each hides its message for seconds.
   */
  private boolean showsEveryAttempt(QueuedMessage message, long until) {
    long sent = message.send.startNanos();
    return !model.faults.within(sent - GroupsCheck.AFTERMATH.toNanos(), until)
        && (subscription.kind() == Kind.PUSH || until - sent < LEAST_HIDDEN);
  }

  /** Returns whether a message waited for its first delivery during all of a time. */
  private boolean hadBacklog(long from, long to) {
    return group.deliveries.entrySet().stream()
        .anyMatch(
            one -> one.getKey().visibleNanos < from && one.getValue().steps.get(0).nanos() > to);
  }

  /** An orderly group gets a message only when it is done with the one before. */
  private void order(QueuedMessage message, Delivery delivery) {
    QueuedMessage before = message.before;
    while (before != null && !subscription.wants(before.value, before.send.key())) {
      before = before.before;
    }
    if (!subscription.kind().isOrderly() || before == null) {
      return;
    }
    Step first = delivery.steps.get(0);
    Delivery earlier = group.deliveries.get(before);
    Step done = earlier == null ? null : finishing(earlier.steps);
    if (done == null ? isOwed(before) : done.completedAt() > first.invokedAt()) {
      anomalies.add(
          AnomalyKind.ORDER_VIOLATION,
          first.key(),
          "Message %s was handed out before %s was consumed, which the same process had sent to the same queue before it."
              .formatted(message.value, before.value),
          details(message).with("before", before.value),
          before.acknowledgement,
          first.invocation());
    }
  }

  /** Returns the first delivery after which no other is due: a success, or the last retry. */
  private @Nullable Step finishing(List<Step> steps) {
    for (int i = 0; i < steps.size(); i++) {
      if (steps.get(i).ok() || i >= subscription.retries()) {
        return steps.get(i);
      }
    }
    return null;
  }

  /**
   * A message that was finished comes again only if the group's offset may not have passed it at a
   * fault or a change of members. One that failed waits for its retry.
   */
  private void consumedAgain(QueuedMessage message, Delivery delivery, DeliveryHistory history) {
    Step done = finishing(delivery.steps);
    int repeats = 0;
    // A history without joins does not tell when members changed.
    for (int i = 1; i < delivery.steps.size() && !group.joins.isEmpty(); i++) {
      Step again = delivery.steps.get(i);
      Step before = delivery.steps.get(i - 1);
      boolean repeat = done != null && done.completedAt() < again.completedAt();
      if (!repeat
          && again.nanos() >= before.nanos() + subscription.retryMillis() * 1_000_000 - TOLERANCE) {
        continue;
      }
      count(
          "replayed",
          group.resets.stream()
              .anyMatch(
                  r -> r.ok() && before.nanos() < r.endNanos() && r.endNanos() < again.nanos()));
      if (again.ok() && isTooOften(++repeats, message, delivery, again)) {
        redelivered(message, TOO_OFTEN, before, null, again, history);
        return;
      } else if (message.copies.size() > 1
          || (repeat && isOwedRetry(delivery.steps.subList(0, i + 1)))
          || delivery.steps.subList(0, i).stream().anyMatch(s -> isExposed(s, again))) {
        count("repeated", true);
      } else if (repeat) {
        redelivered(
            message,
            "came to %s again, and no fault or rebalancing was near",
            before,
            null,
            again,
            history);
        return;
      } else if (!model.clocks.between(before.nanos(), again.nanos())) {
        report(
            AnomalyKind.EARLY_DELIVERY,
            message,
            "was retried by %s before its delay was over",
            again.completion());
        return;
      }
    }
  }

  /** Each disturbance explains a further repeat, and one for each rebalancing while it lasts. */
  private boolean isTooOften(int repeats, QueuedMessage message, Delivery delivery, Step again) {
    long from = delivery.steps.get(0).nanos() - UNCOMMITTED;
    long causes =
        model.faults.periods(from, again.nanos(), REBALANCING)
            + group.changes.periods(from, again.nanos(), REBALANCING);
    return repeats > Math.max(1, message.copies.size()) * (REPEATS + causes);
  }

  /** Returns whether the last step is a retry that is due: two members may both have failed. */
  private boolean isOwedRetry(List<Step> steps) {
    int last = steps.size() - 1;
    return subscription.kind() == Kind.PUSH
        && subscription.retries() == Subscription.ENDLESS
        && steps.get(last).isRetry()
        && steps.stream().filter(Step::isRetry).count()
            <= steps.subList(0, last).stream().filter(step -> !step.ok()).count();
  }

  private boolean isExposed(Step first, Step again) {
    long committed = Math.min(first.endNanos() + UNCOMMITTED, again.endNanos());
    long retry = first.ok() ? 0 : subscription.retryMillis() * 1_000_000 * subscription.retries();
    return !isCalm(first.nanos(), committed)
        || group.changes.within(
            Math.max(first.nanos() - PROMPT, again.nanos() - UNCOMMITTED - retry), committed);
  }

  /** A popped message comes again only when its time is over, and if it was not acknowledged. */
  private void poppedAgain(QueuedMessage message, Delivery delivery, DeliveryHistory history) {
    Step acknowledged = delivery.acknowledgement;
    testedPops |= !mayComeTwice(message, delivery.steps.get(0), false);
    if (acknowledged != null && model.settled && history.whole()) {
      anomalies.end(acknowledged.completion(), Ending.MET);
    }
    int pops = 1;
    int repeats = 0;
    Step popped = delivery.steps.get(0);
    for (int i = 1; i < delivery.steps.size(); i++) {
      Step again = delivery.steps.get(i);
      Step before = delivery.steps.get(i - 1);
      if (again.is(HideOp.class)) {
        continue;
      }
      boolean retried = pops++ > 1 || model.clocks.between(before.startNanos(), again.nanos());
      boolean done = acknowledged != null && acknowledged.nanos() < again.startNanos();
      Step undone = done && acknowledged != null ? acknowledged : before;
      boolean twice = mayComeTwice(message, popped, retried);
      popped = again;
      if (!done && again.nanos() >= before.hiddenUntil() - TOLERANCE) {
        continue;
      }
      if (isTooOften(++repeats, message, delivery, again)) {
        redelivered(message, TOO_OFTEN, before, done ? undone : null, again, history);
        return;
      } else if (delivery.split
          || message.copies.size() > 1
          || twice
          || model.clocks.between(undone.startNanos(), again.nanos())) {
        count("repeated", true);
        anomalies.end(
            undone.completion(),
            Ending.of(State.WAIVED, "a pop got no answer, or a clock was wrong"));
      } else {
        String what = done ? "had been acknowledged" : "was still hidden by another pop";
        redelivered(
            message,
            "was popped again although it " + what,
            before,
            done ? undone : null,
            again,
            history);
        return;
      }
    }
  }

  private void redelivered(
      QueuedMessage message,
      String what,
      Step before,
      @Nullable Step acknowledged,
      Step again,
      DeliveryHistory history) {
    Step undone = acknowledged == null ? before : acknowledged;
    history.undone(
        AnomalyKind.REDELIVERED,
        again.key(),
        sentence(message, what),
        details(message),
        undone.goneAt(again.completedAt()),
        undone.completion(),
        before.witness(message),
        acknowledged == null ? null : acknowledged.completion(),
        again.witness(message));
  }

  /**
   * Returns whether a pop without an answer may have taken the message, and died before it moved
   * the group's offset. Without a fault nothing dies.
   *
   * @param retried whether it may have been in the retry queue, from which every pop takes
   */
  private boolean mayComeTwice(QueuedMessage message, Step delivered, boolean retried) {
    long aftermath = GroupsCheck.AFTERMATH.toNanos();
    for (Step pop : group.unanswered) {
      long until =
          pop.completedAt() == pop.invokedAt() ? pop.nanos() + HELD : pop.nanos() + aftermath;
      if (pop.startNanos() < delivered.nanos()
          && until > message.send.startNanos()
          && (retried || (message.queue + "-").startsWith(Subscription.placeOf(pop.key()) + "-"))
          && model.faults.within(
              Math.max(pop.startNanos(), message.send.startNanos()) - aftermath, until)) {
        return true;
      }
    }
    return false;
  }
}
