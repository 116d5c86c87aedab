package org.ordeal.checks.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.SentMessages.Message;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.Filter;
import org.ordeal.history.messaging.Subscription.Kind;

/**
 * What the consumer groups of a history have done with each message, up to the moment at which they
 * had settled. {@link DeliveryRules} judges it. Takes every event in order. Not thread-safe.
 */
final class GroupModel {

  static final long SECOND = 1_000_000_000L;

  /** An operation of a consumer, with the positions of its two events in the history. */
  record Step(Operation begun, long begunAt, Operation ended, long endedAt) {

    boolean ok() {
      return ended.type() == OperationType.OK;
    }

    boolean is(String f) {
      return begun.f().equals(f);
    }

    /** Returns whether a push consumer got the message from its retry topic, without an offset. */
    boolean isRetry() {
      return begun.value() instanceof List<?> pair && Long.valueOf(-1).equals(pair.get(0));
    }

    /** Returns when the consumer got the message. */
    long nanos() {
      return is(DeliveryOperations.CONSUME) ? begun.time() : ended.time();
    }

    /** Returns the earliest moment at which a message that it has hidden may come again. */
    long hiddenUntil() {
      Object asked = begun.value() instanceof List<?> pair ? pair.get(1) : begun.value();
      return begun.time() + (asked instanceof Long millis ? millis * 1_000_000 : 0);
    }

    /** Returns the time to which a reset goes back. */
    long target() {
      return 2 * begun.time() - hiddenUntil();
    }

    /** Returns its disappearance: a fault may undo what is not on disk, or not copied. */
    Disappearance goneAt(long position) {
      return new Disappearance(begunAt, endedAt, endedAt, position);
    }

    /** Returns its end with one message only, so that a witness can be read. */
    Operation witness(Message message) {
      return is(DeliveryOperations.POP) && ended.value() instanceof List<?> pairs
          ? ended.withValue(
              pairs.stream().filter(p -> message.value.equals(DeliveryHistory.valueOf(p))).toList())
          : ended;
    }
  }

  /** The way of one message through one group. */
  static final class Delivery {
    /** Each time that it was consumed, popped or hidden anew. */
    final List<Step> steps = new ArrayList<>(1);

    /** The first acknowledgement of a pop that came in time. */
    @Nullable Step acknowledgement;

    @Nullable Operation deadLetter;

    /** Whether the group has done all that it can to be rid of it. */
    boolean finished;

    /** Whether a change of its invisible time was late or got no answer: it may come twice. */
    boolean split;

    @Nullable Step lastOf(int process) {
      return steps.stream()
          .filter(s -> s.begun.process() == process)
          .reduce((a, b) -> b)
          .orElse(null);
    }

    /**
     * Returns the position of a new step. The answer to a pop can be so slow that its time ends,
     * and the answer to the next pop overtakes it.
     */
    int placeOf(Step step, long sentNanos) {
      long hiddenUntil = step.hiddenUntil() + Math.max(0, sentNanos - step.begun.time());
      int last = steps.size() - 1;
      while (last >= 0 && !steps.get(last).is(DeliveryOperations.POP)) {
        last--;
      }
      boolean overtaken =
          last >= 0
              && hiddenUntil <= steps.get(last).nanos()
              && step.nanos() < last().hiddenUntil();
      return overtaken ? last : steps.size();
    }

    Step last() {
      return steps.get(steps.size() - 1);
    }
  }

  /** One consumer group. */
  static final class Group {
    final Subscription subscription;
    final Map<Message, Delivery> deliveries = new LinkedHashMap<>();

    /** Members that joined or left. */
    final TimeSpans changes = new TimeSpans();

    final List<Step> joins = new ArrayList<>();
    final List<Step> resets = new ArrayList<>();

    /** Pops that got no answer, and may have taken messages all the same. */
    final List<Step> unanswered = new ArrayList<>();

    /** By queue: the consumption that ended last. */
    final Map<String, Step> lastConsumed = new HashMap<>();

    /** Dead letters that no listener got: see {@link #mayHaveSpent}. */
    final List<Message> spent = new ArrayList<>();

    long leaves;

    Group(Subscription subscription) {
      this.subscription = subscription;
    }
  }

  final SentMessages messages = new SentMessages();
  final Map<String, Group> groups = new LinkedHashMap<>();

  /** Faults, changes of roles, recoveries, and time-outs. */
  final Disturbances faults = new Disturbances();

  /** The same without time-outs. */
  final Disturbances injected = new Disturbances();

  /** Sends that took more than a second. */
  final TimeSpans overload = new TimeSpans();

  final WrongClocks clocks = new WrongClocks();
  final Leases leases;

  /** The time of the last event that counts. */
  long now;

  boolean settled;

  /** A group that consumed and never joined, so that nobody knows what is owed to it. */
  @Nullable String stranger;

  private final DeliveryAnomalies anomalies;
  private final Predicate<Kind> judged;
  private final Map<String, Kind> kinds = new HashMap<>();
  private final Map<Integer, Step> open = new HashMap<>();

  private long position = -1;

  /** Makes a model of the groups of some kinds. */
  GroupModel(DeliveryAnomalies anomalies, Predicate<Kind> judged) {
    this.anomalies = anomalies;
    this.judged = judged;
    this.leases = new Leases(anomalies);
  }

  void take(Operation event) {
    position++;
    if (!event.byNemesis()) {
      messages.take(event);
    }
    if (settled) {
      return;
    }
    now = event.time();
    if (event.byNemesis()) {
      disturb(event);
    } else if (event.type() == OperationType.INVOKE) {
      open.put(event.process(), new Step(event, position, event, position));
      begin(event);
    } else {
      Step begun = open.remove(event.process());
      if (begun != null) {
        end(new Step(begun.begun, begun.begunAt, event, position));
      }
    }
  }

  private void disturb(Operation event) {
    clocks.take(event);
    faults.take(event);
    injected.take(event);
    if (ClusterEvent.of(event) instanceof ClusterEvent.FaultChanged change) {
      leases.fault(change);
    }
  }

  private void begin(Operation event) {
    String name = String.valueOf(event.key());
    if (event.f().equals(DeliveryOperations.JOIN)) {
      add(Subscription.of(name, event.value()));
    } else if (event.f().equals(DeliveryOperations.ACKNOWLEDGE)) {
      Delivery delivery = delivery(group(event), event.value());
      // One who had popped it before the last pop has a receipt that counts no more. A process that
      // nobody knows may be the successor of the one that popped it.
      if (delivery != null) {
        Step own = delivery.lastOf(event.process());
        delivery.finished |= own == null || own.equals(delivery.last());
      }
    }
  }

  private void add(Subscription subscription) {
    if (kinds.putIfAbsent(subscription.group(), subscription.kind()) == null
        && judged.test(subscription.kind())) {
      groups.put(subscription.group(), new Group(subscription));
    }
  }

  /** A history that names no groups has one, which wants every message. */
  private void addNameless(Kind kind) {
    add(new Subscription("", kind, List.of(), Filter.ALL, false, Subscription.ENDLESS, 0));
  }

  /** Returns the group of a consumer's operation, if it is judged. */
  private @Nullable Group group(Operation event) {
    String name = Subscription.groupOf(event.key());
    if (name.isEmpty()) {
      addNameless(event.f().equals(DeliveryOperations.CONSUME) ? Kind.ORDERLY : Kind.POP);
    } else if (!kinds.containsKey(name)) {
      stranger = name;
    }
    return groups.get(name);
  }

  private @Nullable Delivery delivery(@Nullable Group group, @Nullable Object value) {
    return group == null ? null : group.deliveries.get(messages.get(String.valueOf(value)));
  }

  private void end(Step step) {
    switch (step.begun.f()) {
      case DeliveryOperations.CONSUME -> consumed(step);
      case DeliveryOperations.POP -> popped(step);
      case DeliveryOperations.ACKNOWLEDGE -> acknowledged(step);
      case DeliveryOperations.HIDE -> hidden(step);
      case DeliveryOperations.SETTLE -> settled = step.ok();
      case DeliveryOperations.JOIN,
          DeliveryOperations.LEAVE,
          DeliveryOperations.RESET,
          DeliveryOperations.DEAD_LETTER -> {
        Group group = groups.get(step.begun.key());
        if (group != null) {
          ofGroup(group, step);
        }
      }
      case LogOperations.SEND -> sent(step);
      default -> {
        if (judged.test(Kind.ORDERLY)) {
          leases.end(step.begun, step.ended);
        }
      }
    }
  }

  /** A client closes a connection on which a request timed out, and so leaves its groups. */
  private void sent(Step step) {
    if (step.ended.time() - step.begun.time() > SECOND) {
      (step.ok() ? overload : faults).add(step.begun.time(), step.ended.time());
    }
  }

  private void ofGroup(Group group, Step step) {
    if (step.is(DeliveryOperations.DEAD_LETTER)) {
      String value = String.valueOf(step.ended.value());
      Message message = messages.get(value);
      Delivery delivery = group.deliveries.get(message);
      if (delivery == null
          && message != null
          && mayHaveSpent(group.subscription, message, now)
          && !passedOver(group, message)) {
        group.spent.add(message);
      } else if (delivery == null) {
        unexpected(step.ended, value, "is a dead letter of a group that never had it");
      } else if (delivery.deadLetter == null) {
        delivery.deadLetter = step.ended;
        delivery.finished = true;
      }
      return;
    }
    group.changes.add(step.begun.time(), step.ended.time());
    if (step.is(DeliveryOperations.RESET)) {
      group.resets.add(step);
    } else if (step.ok() && step.is(DeliveryOperations.JOIN)) {
      group.joins.add(step);
    } else if (step.ok()) {
      group.leaves++;
    }
  }

  /** Returns whether a fault may have used up attempts: a pop counts even if its answer is lost. */
  boolean mayHaveSpent(Subscription by, Message message, long until) {
    boolean popped = by.kind() == Kind.PUSH_POP && by.wants(message.value, message.send.key());
    return popped && faults.within(message.send.time(), until);
  }

  /**
   * Returns whether a group got a much newer message of the same queue with nothing amiss since
   * this one was due. Its first attempt came before that, so no later fault explains the loss of
   * it.
   */
  private boolean passedOver(Group group, Message message) {
    long from = message.send.time() - DeliveryRules.HELD;
    return group.deliveries.entrySet().stream()
        .filter(other -> other.getKey().queue.equals(message.queue))
        .filter(other -> other.getKey().send.time() - DeliveryRules.PROMPT > message.visibleNanos)
        .findFirst()
        .map(other -> other.getValue().steps.get(0).nanos())
        .filter(at -> !faults.within(from, at) && !overload.within(from, at))
        .filter(at -> group.leaves == 0 || !group.changes.within(from, at))
        .isPresent();
  }

  private void consumed(Step step) {
    messages.seen(step.begun, step.begun.value());
    Group group = group(step.begun);
    Delivery delivery = group == null ? null : received(group, step, step.begun.value());
    if (group == null || delivery == null) {
      return;
    }
    delivery.finished |= step.ok();
    // One that never gives its message back was killed, which proves nothing.
    Step other = group.lastConsumed.put(String.valueOf(step.begun.key()), step);
    Kind kind = group.subscription.kind();
    if (kind.isOrderly()
        && other != null
        && other.endedAt > step.begunAt
        && !(kind == Kind.ORDERLY_POP && mayHaveLapsed(other, step))) {
      anomalies.add(
          AnomalyKind.DOUBLE_OWNERSHIP,
          step.begun.key(),
          "Processes %d and %d had messages of one queue in hand at the same time."
              .formatted(other.begun.process(), step.begun.process()),
          AnomalyDetails.NONE,
          other.begun,
          step.begun);
    }
  }

  /**
   * A pop hides its queue for a time only, which cannot begin before the message was sent. A member
   * begins no message in the second half of that time. So only a fault, a slow answer or a slow
   * listener outlasts it.
   */
  private boolean mayHaveLapsed(Step one, Step other) {
    long metAt = Math.max(one.nanos(), other.nanos());
    long poppedBy = metAt - Subscription.ORDERLY_HOLD_MILLIS * 1_000_000;
    boolean slow =
        Math.abs(one.nanos() - other.nanos()) > SECOND || overload.within(poppedBy, metAt);
    boolean old =
        Stream.of(one, other)
            .map(step -> messages.get(DeliveryHistory.valueOf(step.begun.value())))
            .anyMatch(message -> message != null && message.send.time() <= poppedBy);
    return faults.within(now - 60 * SECOND, now) || (slow && old);
  }

  private void popped(Step step) {
    Group group = group(step.begun);
    if (group != null && !step.ok()) {
      group.unanswered.add(step);
    } else if (group != null && step.ended.value() instanceof List<?> pairs) {
      pairs.forEach(pair -> received(group, step, pair));
    }
  }

  private @Nullable Delivery received(Group group, Step step, @Nullable Object pair) {
    String value = String.valueOf(DeliveryHistory.valueOf(pair));
    Message message = messages.get(value);
    Operation read =
        step.is(DeliveryOperations.POP)
            ? step.ended.withValue(List.of(String.valueOf(pair)))
            : step.ended;
    if (message == null || message.send.time() > step.nanos()) {
      unexpected(read, value, "was delivered, but nobody had sent it");
      return null;
    }
    if (!group.subscription.wants(value, message.send.key())) {
      unexpected(read, value, "was delivered to a group that has not subscribed to it");
      return null;
    }
    Delivery delivery = group.deliveries.computeIfAbsent(message, any -> new Delivery());
    delivery.steps.add(delivery.placeOf(step, message.send.time()), step);
    return delivery;
  }

  private void unexpected(Operation read, String value, String what) {
    String summary = "Message %s %s.".formatted(value, what);
    anomalies.add(AnomalyKind.UNEXPECTED, read.key(), summary, AnomalyDetails.of(value), read);
  }

  private void acknowledged(Step step) {
    Delivery delivery = delivery(group(step.begun), step.begun.value());
    if (delivery == null || !step.ok()) {
      return;
    }
    // One that comes too late changes nothing: the message is on its way to somebody else.
    if (inTime(delivery, step) && delivery.acknowledgement == null) {
      delivery.acknowledgement = step;
    } else {
      anomalies.end(step.ended, DeliveryRules.TOO_LATE);
    }
  }

  private void hidden(Step step) {
    Object value = step.begun.value() instanceof List<?> pair ? pair.get(0) : null;
    Delivery delivery = delivery(group(step.begun), value);
    if (delivery != null && step.ok() && inTime(delivery, step)) {
      delivery.steps.add(step);
    } else if (delivery != null) {
      delivery.split = true;
    }
  }

  private static boolean inTime(Delivery delivery, Step step) {
    Step held = delivery.lastOf(step.begun.process());
    return held != null && step.ended.time() < held.hiddenUntil();
  }

  /** Takes the pops that are still open for unanswered. Call it once, at the end. */
  void close() {
    if (kinds.isEmpty() && stranger == null) {
      addNameless(judged.test(Kind.ORDERLY) ? Kind.ORDERLY : Kind.POP);
    }
    for (Step step : open.values()) {
      Group group = step.is(DeliveryOperations.POP) ? group(step.begun) : null;
      if (group != null) {
        group.unanswered.add(step);
      }
    }
  }
}
