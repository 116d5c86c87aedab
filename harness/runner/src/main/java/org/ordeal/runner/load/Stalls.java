package org.ordeal.runner.load;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.AckOp;
import org.ordeal.history.typed.Op.CommitOp;
import org.ordeal.history.typed.Op.DecisionOp;
import org.ordeal.history.typed.Op.NameChangeOp;
import org.ordeal.history.typed.Op.PopOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.history.typed.ReadPath;
import org.ordeal.history.typed.Sighting;

/**
 * The work that clients have given the brokers since a recovery, and of whose kind none was done.
 * The cluster has caught up when no such work is left. Each feature, queue and consumer group
 * counts by itself. The next restart would cure a broker that takes sends but whose timers stand
 * still, so the next fault waits. For one thread.
 */
public final class Stalls {

  /** Time without progress after which a group has stopped: a retry or a lock may take a minute. */
  public static final Duration GROUP_TIMEOUT = Duration.ofSeconds(90);

  /** Requests that clients repeat until they are served, beside sends. */
  private static final Set<Class<?>> REPEATED = Set.of(CommitOp.class, PopOp.class, AckOp.class);

  private static final String CHECK_BACKS = "transaction check-backs";
  private static final String REVIVALS = "retries of popped messages";

  private final History history;
  private final Collection<Subscription> groups;
  private final Set<String> ofBrokers = new TreeSet<>();
  private final Set<String> ofGroups = new TreeSet<>();
  private final Set<String> done = new HashSet<>();
  private final Set<IndexedMessage> unacknowledged = new HashSet<>();
  private final Set<List<?>> backlog = new HashSet<>();

  /** Reads the operations since the recovery. */
  public Stalls(Iterator<Operation> since, Collection<Subscription> groups) {
    this.history = History.of(since);
    this.groups = groups;
    history.all(Op.class).forEach(this::take);
    if (!unacknowledged.isEmpty()) {
      ofBrokers.add(REVIVALS);
    }
    ofBrokers.removeAll(done);
    ofGroups.removeAll(done);
  }

  /** Returns the kinds of work that the brokers alone owe, in words. */
  public Set<String> ofBrokers() {
    return ofBrokers;
  }

  /** Returns each group with each queue that it lags in, which may be its clients' doing. */
  public Set<String> ofGroups() {
    return ofGroups;
  }

  /** Returns a number that grows while the cluster delivers older messages. */
  public int progress() {
    return backlog.size();
  }

  private void take(Op op) {
    if (op instanceof SendOp send) {
      (op.ok() ? done : ofBrokers).add("accepting " + kind(send));
    } else if (op.invocation().f().equals(LogOperations.DEFAULT_SEND)) {
      (op.ok() ? done : ofGroups).add("the default producer of " + op.invocation().value());
    } else if (REPEATED.contains(op.getClass())
        || (op instanceof NameChangeOp change && change.creates())) {
      (op.ok() ? done : ofBrokers).add("'" + op.invocation().f() + "' of " + op.key());
    }
    if (op instanceof AckOp ack) {
      unacknowledged.remove(ack.message()); // also without an answer, it may have counted
    } else if (op.ok()) {
      served(op);
      op.sightings().forEach(this::seen);
    }
  }

  private static String kind(SendOp send) {
    return Feature.ofSend(send.key(), send.message().value()).label() + " of " + send.key();
  }

  /**
   * Names the task that delivers a message with a delay level. A broker has one task for each
   * level, which serves all its queues. An older message also shows that the task runs.
   */
  private static Optional<String> level(String queue, IndexedMessage message) {
    long millis = DeliveryOperations.delayMillis(message.value());
    return Feature.ofSend(queue, message.value()) == Feature.DELAY_LEVELS
        ? Optional.of("delays of %d ms of %s".formatted(millis, queue.replaceFirst("-\\d+$", "")))
        : Optional.empty();
  }

  private void served(Op op) {
    switch (op) {
      case SendOp send when MessageType.of(op.key()) == MessageType.DELAY -> {
        ofBrokers.add(kind(send));
        level(send.key(), send.message()).ifPresent(ofBrokers::add);
      }
      case SendOp send when !send.held() ->
          groups.stream()
              .filter(group -> group.wants(send.message().value(), op.key()))
              .forEach(group -> ofGroups.add(group.key(op.key())));
      case DecisionOp told when told.asked() -> done.add(CHECK_BACKS);
      case DecisionOp told when told.decision() == TransactionDecision.COMMIT ->
          history.sends(told.message()).forEach(half -> ofBrokers.add(kind(half)));
      case DecisionOp told when told.decision() == TransactionDecision.UNKNOWN ->
          ofBrokers.add(CHECK_BACKS);
      default -> {}
    }
  }

  private void seen(Sighting seen) {
    if (seen.path() == ReadPath.POP && !unacknowledged.add(seen.message())) {
      done.add(REVIVALS);
    }
    SendOp send = history.send(seen.message());
    String group = Subscription.groupOf(seen.key());
    if (seen.path()
        != ReadPath.ROUND_READ) { // which also finds what was delivered before the fault
      level(send == null ? seen.key() : send.key(), seen.message()).ifPresent(done::add);
    }
    if (send == null) {
      if (!group.isEmpty() || MessageType.of(seen.key()).isHeld()) {
        backlog.add(List.of(seen.key(), seen.message()));
      }
      return;
    }
    done.addAll(List.of(kind(send), group + "@" + send.key()));
  }
}
