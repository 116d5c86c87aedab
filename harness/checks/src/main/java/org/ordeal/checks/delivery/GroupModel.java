package org.ordeal.checks.delivery;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.messaging.Subscription.Filter;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.AckOp;
import org.ordeal.history.typed.Op.ConsumeOp;
import org.ordeal.history.typed.Op.DeadLetterOp;
import org.ordeal.history.typed.Op.HideOp;
import org.ordeal.history.typed.Op.JoinOp;
import org.ordeal.history.typed.Op.LeaveOp;
import org.ordeal.history.typed.Op.LockOp;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.PopOp;
import org.ordeal.history.typed.Op.RebalanceOp;
import org.ordeal.history.typed.Op.ResetOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.SettleOp;
import org.ordeal.history.typed.OpSpan;
import org.ordeal.history.typed.Recorded;
import org.ordeal.history.typed.Sighting;

/**
 * What the consumer groups of a history have done with each message, up to the moment at which they
 * had settled. {@link DeliveryRules} judges it. Not thread-safe.
 */
final class GroupModel {

  static final long SECOND = 1_000_000_000L;

  /** An operation of a consumer. */
  record ConsumerStep(Op op) implements Recorded {
    @Override
    public OpSpan span() {
      return op.span();
    }

    boolean is(Class<? extends Op> type) {
      return type.isInstance(op);
    }

    /** Returns when the consumer got the message. */
    long nanos() {
      return op instanceof ConsumeOp ? startNanos() : endNanos();
    }

    /** Returns the earliest moment at which a message that it has hidden may come again. */
    long hiddenUntil() {
      long millis =
          op instanceof PopOp pop
              ? pop.invisibleMillis()
              : op instanceof HideOp hide ? hide.invisibleMillis() : 0;
      return startNanos() + millis * 1_000_000;
    }

    /** Returns its end with one message only, so that a witness can be read. */
    Operation witness(QueuedMessage message) {
      return op.sightings().stream()
          .filter(seen -> op instanceof PopOp && seen.message().equals(message.send.message()))
          .map(Sighting::witness)
          .findFirst()
          .orElse(completion());
    }
  }

  /** The way of one message through one group. */
  static final class Delivery {
    /** Each time that it was consumed, popped or hidden anew. */
    final List<ConsumerStep> steps = new ArrayList<>(1);

    /** The first acknowledgement of a pop that came in time. */
    @Nullable ConsumerStep acknowledgement;

    @Nullable Operation deadLetter;

    /** True if the group has done all that it can to be rid of it. */
    boolean finished;

    @Nullable ConsumerStep lastOf(int process) {
      return steps.stream()
          .filter(s -> s.invocation().process() == process)
          .reduce((a, b) -> b)
          .orElse(null);
    }

    /**
     * Returns the position of a new step. The answer to a pop can be so slow that its time ends,
     * and the answer to the next pop overtakes it.
     */
    int placeOf(ConsumerStep step, long dueNanos) {
      long hiddenUntil = step.hiddenUntil() + Math.max(0, dueNanos - step.startNanos());
      int last = steps.size() - 1;
      while (last >= 0 && !steps.get(last).is(PopOp.class)) {
        last--;
      }
      boolean overtaken =
          last >= 0
              && hiddenUntil <= steps.get(last).nanos()
              && step.nanos() < last().hiddenUntil();
      return overtaken ? last : steps.size();
    }

    ConsumerStep last() {
      return steps.get(steps.size() - 1);
    }
  }

  /** One consumer group. */
  static final class Group {
    final Subscription subscription;
    final Map<QueuedMessage, Delivery> deliveries = new LinkedHashMap<>();

    final List<ConsumerStep> joins = new ArrayList<>();

    /** The times at which a member was given its queues, if its client records that. */
    final TreeSet<Long> rebalances = new TreeSet<>();

    /** By the time of their completion. */
    final TreeMap<Long, ResetOp> resets = new TreeMap<>();

    /** By queue: the consumption that ended last. */
    final Map<String, ConsumerStep> lastConsumed = new HashMap<>();

    /** Dead letters that no listener got. */
    final Map<QueuedMessage, Operation> undeliveredDeadLetters = new HashMap<>();

    long leaves;

    @Nullable Op lastLeave;

    Group(Subscription subscription) {
      this.subscription = subscription;
    }

    String name() {
      return subscription.group().isEmpty() ? "the group" : subscription.group();
    }

    AnomalyDetails details(QueuedMessage message) {
      return AnomalyDetails.of(message.value).group(name()).with("consumer", subscription.kind());
    }

    /** Returns a sentence about a message; {@code %s} in its predicate stands for the group. */
    String describe(QueuedMessage message, String what) {
      return "Message %s %s.".formatted(message.value, what.formatted(name()));
    }
  }

  /** The messages of a history, which the checks of all kinds of group share. Thread-safe. */
  static final class QueuedMessages {
    private final Map<IndexedMessage, QueuedMessage> all;
    private final Map<String, List<QueuedMessage>> byKey;
    private final Map<List<String>, List<QueuedMessage>> byTopics = new ConcurrentHashMap<>();

    private QueuedMessages(History history) {
      all = QueuedMessage.of(history);
      byKey = all.values().stream().collect(groupingBy(message -> message.send.key()));
    }

    /**
     * Returns those of the topics of a subscription, whatever its filter, in order of the index.
     */
    List<QueuedMessage> of(Subscription subscription) {
      return byTopics.computeIfAbsent(
          subscription.topics(),
          any ->
              byKey.entrySet().stream()
                  .filter(key -> subscription.covers(key.getKey()))
                  .flatMap(key -> key.getValue().stream())
                  .sorted(Comparator.comparingInt(message -> message.send.message().number()))
                  .toList());
    }
  }

  final QueuedMessages queued;
  final Map<IndexedMessage, QueuedMessage> messages;
  final Map<String, Group> groups = new LinkedHashMap<>();

  final FaultTimeline faults;

  final Leases leases;
  final long lastSendNanos;

  /** The time of the last event that counts. */
  long now;

  boolean settled;

  /** A group that consumed and never joined, so that nobody knows what is owed to it. */
  @Nullable String stranger;

  private final AnomalyCollector anomalies;
  private final Predicate<ConsumerKind> judged;
  private final Map<String, ConsumerKind> kinds = new HashMap<>();
  private final Map<String, String> groupNames = new HashMap<>();
  private final History history;

  /** Makes a model of the groups of some kinds. */
  GroupModel(History history, AnomalyCollector anomalies, Predicate<ConsumerKind> judged) {
    this.faults = FaultTimeline.of(history);

    this.history = history;
    this.queued = history.shared(QueuedMessages.class, QueuedMessages::new);
    this.messages = queued.all;
    this.anomalies = anomalies;
    this.judged = judged;
    this.leases = new Leases(anomalies, faults);
    history.positions().forEach(this::take);
    lastSendNanos = history.all(SendOp.class).mapToLong(Op::startNanos).max().orElse(0);
  }

  /** Returns the model of all groups that the readers of a history share. Do not change it. */
  static GroupModel ofAll(History history) {
    return history.shared(
        GroupModel.class, all -> new GroupModel(all, new AnomalyCollector(all), kind -> true));
  }

  private void take(int position) {
    Op op = history.op(position);
    now = settled ? now : history.line(position).time();
    // Once the groups have settled nothing is owed any more, but a delivery can still be wrong.
    boolean delivers = op instanceof ConsumeOp || op instanceof PopOp;
    if (op instanceof NemesisOp || op instanceof PollOp || (settled && !delivers)) {
      return;
    }
    if (position == op.invokedAt()) {
      begin(op);
    } else {
      end(op);
    }
  }

  private void begin(Op op) {

    if (op instanceof JoinOp join) {
      add(join.subscription());
    } else if (op instanceof LeaveOp && groups.containsKey(op.key())) {
      groups.get(op.key()).lastLeave = op;
    } else if (op instanceof AckOp ack) {
      Delivery delivery = delivery(ack, ack.message());
      // The receipt of an earlier pop counts only until its time ends. A process that
      // nobody knows may be the successor of the one that popped it.
      if (delivery != null && op.outcome() != OperationType.FAIL) {
        ConsumerStep own = delivery.lastOf(op.invocation().process());
        delivery.finished |=
            own == null || own.equals(delivery.last()) || held(op, ack.message()).isPresent();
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
  private void addNameless(ConsumerKind kind) {
    add(new Subscription("", kind, List.of(), Filter.ALL, false, Subscription.ENDLESS, 0));
  }

  /** Returns the group of a consumer's operation, if it is judged. */
  private @Nullable Group group(Op op) {
    String name = groupNames.computeIfAbsent(op.key(), Subscription::groupOf);
    if (name.isEmpty()) {
      addNameless(op instanceof ConsumeOp ? ConsumerKind.ORDERLY : ConsumerKind.POP);
    } else if (!kinds.containsKey(name)) {
      stranger = name;
    }
    return groups.get(name);
  }

  private @Nullable Delivery delivery(Op op, IndexedMessage message) {
    Group group = group(op);
    return group == null ? null : group.deliveries.get(messages.get(message));
  }

  private void end(Op op) {
    ConsumerStep step = new ConsumerStep(op);
    Group named = groups.get(op.key());
    if (op instanceof ConsumeOp) {
      consumed(step);
    } else if (op instanceof PopOp) {
      popped(step);
    } else if (op instanceof AckOp ack) {
      held(op, ack.message())
          .filter(one -> one.acknowledgement == null)
          .ifPresent(one -> one.acknowledgement = step);
    } else if (op instanceof HideOp hide) {
      held(op, hide.message()).ifPresent(one -> one.steps.add(step));
    } else if (op instanceof SettleOp) {
      settled = op.ok();

    } else if (op instanceof LockOp lock && judged.test(ConsumerKind.ORDERLY)) {
      leases.end(lock);
    } else if (named != null) {
      endOfGroup(named, step);
    }
  }

  /** Ends an operation whose key is a group. */
  private void endOfGroup(Group group, ConsumerStep step) {
    Op op = step.op();
    if (op instanceof RebalanceOp) {
      group.rebalances.add(op.endNanos());
    } else if (op instanceof DeadLetterOp dead) {
      deadLetter(group, dead);
    } else if (op instanceof JoinOp || op instanceof LeaveOp || op instanceof ResetOp) {
      changed(group, step);
    }
  }

  private void deadLetter(Group group, DeadLetterOp dead) {
    QueuedMessage message = messages.get(dead.message());
    Delivery delivery = group.deliveries.get(message);
    if (delivery == null
        && message != null
        && message.send.startNanos() <= now
        && group.subscription.wants(message.value, message.send.key())) {
      group.undeliveredDeadLetters.putIfAbsent(message, dead.completion());
    } else if (delivery == null) {
      unexpected(
          dead.completion(),
          dead.message().value(),
          "is a dead letter of a group that never had it");
    } else if (delivery.deadLetter == null) {
      delivery.deadLetter = dead.completion();
      delivery.finished = true;
    }
  }

  private void changed(Group group, ConsumerStep step) {

    if (step.op instanceof ResetOp reset) {
      group.resets.put(reset.endNanos(), reset);
    } else if (step.ok() && step.is(JoinOp.class)) {
      group.joins.add(step);

    } else if (step.ok()) {
      group.leaves++;
    }
  }

  private void consumed(ConsumerStep step) {

    Group group = group(step.op);
    Delivery delivery = group == null ? null : received(group, step, step.op.sightings().get(0));
    if (group == null || delivery == null) {
      return;
    }
    delivery.finished |= step.ok();
    // One that never gives its message back was killed, which proves nothing.
    ConsumerStep other = group.lastConsumed.put(step.key(), step);
    ConsumerKind kind = group.subscription.kind();
    if (kind.isOrderly() && other != null && other.completedAt() > step.invokedAt()) {
      overlapped(group, other, step);
    }
  }

  /**
   * Reports two listeners that had one queue. A client may rely on a lock that it got long before.
   * A pop hides its queue for a time only, which cannot begin before the message was sent; a
   * listener that outlasts this time no longer has the queue.
   */
  private void overlapped(Group group, ConsumerStep one, ConsumerStep other) {
    long earlier = Math.min(one.nanos(), other.nanos());
    long later = Math.max(one.nanos(), other.nanos());
    long sent =
        Stream.of(one, other)
            .flatMap(step -> history.sends(step.op.sightings().get(0).message()))
            .mapToLong(Op::startNanos)
            .min()
            .orElse(later);
    // A member that leaves gives its locks back, even if its listener has not returned.
    Op leave = group.lastLeave;
    ConsumerKind kind = group.subscription.kind();
    boolean released =
        kind.pops()
            ? later - earlier > SECOND
                && later - sent >= Subscription.ORDERLY_HOLD_MILLIS * 1_000_000
            : leave != null && leave.startNanos() < later && leave.endNanos() > earlier;
    if (!released) {
      long since = kind.pops() ? sent : later - Leases.RELIED_ON.toNanos();
      anomalies.add(
          AnomalyKind.DOUBLE_OWNERSHIP,
          other.key(),
          "Processes %d and %d had messages of one queue in hand at the same time."
              .formatted(one.invocation().process(), other.invocation().process()),
          AnomalyDetails.NONE.with("consumer", kind).since(since),
          one.invocation(),
          other.invocation());
    }
  }

  private void popped(ConsumerStep step) {
    Group group = group(step.op);
    if (group != null) {
      step.op.sightings().forEach(seen -> received(group, new ConsumerStep(step.op), seen));
    }
  }

  private @Nullable Delivery received(Group group, ConsumerStep step, Sighting seen) {
    String value = seen.message().value();
    QueuedMessage message = messages.get(seen.message());
    if (message == null || message.send.startNanos() > step.nanos()) {
      unexpected(seen.witness(), value, "was delivered, but nobody had sent it");
      return null;
    }
    if (!group.subscription.wants(value, message.send.key())) {
      unexpected(seen.witness(), value, "was delivered to a group that has not subscribed to it");
      return null;
    }
    if (settled) {
      return null;
    }
    Delivery delivery = group.deliveries.computeIfAbsent(message, any -> new Delivery());
    long due = message.send.startNanos() + Math.max(0, message.send.delayMillis()) * 1_000_000;
    delivery.steps.add(delivery.placeOf(step, due), step);
    return delivery;
  }

  private void unexpected(Operation read, String value, String what) {
    String summary = "Message %s %s.".formatted(value, what);
    anomalies.add(AnomalyKind.UNEXPECTED, read.key(), summary, AnomalyDetails.of(value), read);
  }

  /** Finds the delivery that a request has changed in time. A late request changes nothing. */
  private Optional<Delivery> held(Op op, IndexedMessage message) {
    Delivery delivery = delivery(op, message);
    ConsumerStep held = delivery == null ? null : delivery.lastOf(op.invocation().process());
    return Optional.ofNullable(delivery)
        .filter(any -> op.ok() && held != null && op.endNanos() < held.hiddenUntil());
  }

  /** Ends the history. Call it once. */
  void close() {

    if (kinds.isEmpty() && stranger == null) {
      addNameless(judged.test(ConsumerKind.ORDERLY) ? ConsumerKind.ORDERLY : ConsumerKind.POP);
    }
  }
}
