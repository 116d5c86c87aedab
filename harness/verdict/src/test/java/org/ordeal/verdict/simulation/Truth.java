package org.ordeal.verdict.simulation;

import static org.ordeal.history.messaging.Feature.PUSH;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;

/**
 * Decides which guarantees were broken in a way that a client saw. It knows what each fault really
 * took. It reads neither the history nor the scenario's bug, and shares no rule with the judge.
 */
final class Truth {
  private record Delivery(String group, Message message) {}

  private record Replica(Broker broker, String queue) {}

  /** One example of each breach. */
  final Map<Breach, String> breaches = new EnumMap<>(Breach.class);

  final List<Subscription> groups = new ArrayList<>();
  final SequencedSet<Message> acknowledged = new LinkedHashSet<>();

  private final World world;

  /** For each send that was not refused: how far its queue had been read when it began. */
  private final Map<Message, Integer> sent = new HashMap<>();

  private final Set<Message> committed = new LinkedHashSet<>();
  private final Set<Message> seen = new LinkedHashSet<>();
  private final Set<LogEntry> dropped = new HashSet<>();
  private final Set<Message> permittedLosses = new HashSet<>();
  private final Map<Delivery, Long> firstDeliveryMillis = new HashMap<>();
  private final Set<Delivery> finished = new HashSet<>();
  private final Set<Delivery> permittedSkips = new HashSet<>();
  private final Map<Integer, Long> newestInOrderBySender = new HashMap<>();
  private final List<LogEntry> orderlyDeliveries = new ArrayList<>();
  private final Map<String, Integer> readEnds = new HashMap<>();
  private final Map<Replica, Integer> owedEnds = new HashMap<>();
  private boolean lossPermitted;

  Truth(World world) {
    this.world = world;
  }

  void breachIf(boolean broken, Breach breach, Object example) {
    if (broken) {
      breaches.computeIfAbsent(breach, _ -> example + " at " + world.millis() + " ms");
    }
  }

  void faultBegins(Fault fault) {
    lossPermitted = world.scenario.setup().mayLoseTo(fault);
  }

  void faultsAreOver() {
    lossPermitted = false;
  }

  void droppedByPowerLoss(List<LogEntry> entries) {
    dropped.addAll(entries);
  }

  private boolean mayBeLost(LogEntry entry) {
    return lossPermitted && (dropped.contains(entry) || world.scenario.setup().electsAnyReplica());
  }

  /** Notes the entries that the former leader had committed and the new leader lacks. */
  void takenByFault(List<LogEntry> entries) {
    for (LogEntry entry : entries.stream().filter(this::mayBeLost).toList()) {
      if (entry.queue().equals(entry.message().firstQueue())) {
        permittedLosses.add(entry.message());
      } else if (List.of(Queues.SENT_BACK, Queues.DEAD_LETTERS).contains(entry.queue())) {
        permittedSkips.add(new Delivery(PUSH.group(), entry.message()));
      }
      readEnds.computeIfPresent(entry.queue(), (_, end) -> Math.min(end, entry.offset()));
      owedEnds.replaceAll(
          (at, end) -> at.queue.equals(entry.queue()) ? Math.min(end, entry.offset()) : end);
    }
  }

  /** Notes a message at an offset that the group had passed before a loss. */
  void atReusedOffset(Subscription group, Message message) {
    permittedSkips.add(
        new Delivery(group.group(), message)); // A forbidden loss is a breach itself.
  }

  void sent(Message message) {
    sent.put(message, readEnds.getOrDefault(message.queue(), 0));
  }

  void acknowledged(Broker leader, LogEntry entry) {
    Message message = entry.message();
    acknowledged.add(message);
    owedEnds.merge(new Replica(leader, message.queue()), sent.get(message), Math::max);
    breachIf(
        world.scenario.setup().sync() && !leader.hasSynced(entry), Breach.NOT_DURABLE, message);
  }

  void decided(Message message) {
    if (!message.rollsBack()) {
      committed.add(message);
    }
  }

  void namedEnd(Broker broker, String queue, int end) {
    breachIf(end < owedEnds.getOrDefault(new Replica(broker, queue), 0), Breach.STALE_READ, queue);
  }

  void seen(LogEntry entry) {
    Message message = entry.message();
    seen.add(message);
    readEnds.merge(entry.queue(), entry.offset() + 1, Math::max);
    breachIf(!sent.containsKey(message), Breach.NOT_SENT, message);
    breachIf(world.millis() < message.sentMillis() + message.delayMillis(), Breach.EARLY, message);
    breachIf(
        message.isTransactional() && !committed.contains(message), Breach.UNCOMMITTED, message);
  }

  void delivered(Subscription group, LogEntry entry) {
    seen(entry);
    Message message = entry.message();
    Delivery delivery = new Delivery(group.group(), message);
    Long first = firstDeliveryMillis.putIfAbsent(delivery, world.millis());
    if (first != null) {
      breachIf(
          entry.queue().equals(Queues.PUSH_RETRIES) && world.millis() < first + group.retryMillis(),
          Breach.EARLY,
          delivery);
    } else if (group.kind().isOrderly() && !permittedSkips.contains(delivery)) {
      long newest = newestInOrderBySender.merge(message.sender(), message.sentMillis(), Math::max);
      breachIf(newest > message.sentMillis(), Breach.OUT_OF_ORDER, delivery);
      orderlyDeliveries.add(entry);
    }
  }

  boolean wasDelivered(Subscription group, Message message) {
    return firstDeliveryMillis.containsKey(new Delivery(group.group(), message));
  }

  void finished(Subscription group, Message message) {
    finished.add(new Delivery(group.group(), message));
  }

  void deadLettered(Subscription group, Message message) {
    breachIf(!wasDelivered(group, message), Breach.DEAD_WITHOUT_DELIVERY, message);
    finished(group, message);
  }

  /** Returns the acknowledged messages of a queue that were sent since a time. */
  Stream<Message> acknowledgedSince(String queue, long millis) {
    return acknowledged.stream()
        .filter(one -> one.sentMillis() >= millis && one.queue().equals(queue));
  }

  /** Returns whether a message has reached everybody who reads its queue. */
  boolean hasArrived(Message message) {
    return seen.contains(message)
        && groups.stream()
            .allMatch(group -> !group.covers(message.queue()) || wasDelivered(group, message));
  }

  /** Returns whether every held message is served, and every group has finished what is served. */
  boolean isComplete(List<Message> served) {
    return acknowledged.stream()
            .allMatch(one -> !Queues.isHeld(one.queue()) || one.rollsBack() || seen.contains(one))
        && groups.stream()
            .allMatch(
                group ->
                    served.stream()
                        .filter(one -> group.covers(one.queue()))
                        .allMatch(one -> finished.contains(new Delivery(group.group(), one))));
  }

  /** Compares what the leader serves in the end with what clients were promised or have seen. */
  void checkKept(Broker leader, List<Message> served) {
    Set<Message> kept = new HashSet<>();
    for (Message message : served) {
      breachIf(!kept.add(message) && !Queues.isHeld(message.queue()), Breach.STORED_TWICE, message);
    }
    Stream.of(acknowledged, seen, committed)
        .flatMap(Set::stream)
        .filter(one -> !kept.contains(one) && !one.rollsBack())
        .filter(one -> !permittedLosses.contains(one) || leader.holds(one.firstQueue(), one))
        .forEach(one -> breachIf(true, absence(leader, one), one));
  }

  private Breach absence(Broker leader, Message message) {
    if (Queues.isHeld(message.queue()) && !seen.contains(message)) {
      return Breach.NEVER_RELEASED;
    }
    return leader.holds(message.queue(), message) ? Breach.UNREADABLE : Breach.LOST;
  }

  /** Looks for the messages of a queue that a group has not finished after a long, idle wait. */
  void checkDelivered(List<Message> queue) {
    List<Integer> offsets =
        orderlyDeliveries.stream()
            .filter(one -> queue.contains(one.message()))
            .map(LogEntry::offset)
            .toList();
    breachIf(!offsets.equals(offsets.stream().sorted().toList()), Breach.OUT_OF_ORDER, offsets);
    for (Subscription group : groups) {
      boolean passed = false;
      for (Message message : queue.reversed()) {
        Delivery delivery = new Delivery(group.group(), message);
        boolean delivered = wasDelivered(group, message);
        Breach undelivered = passed ? Breach.SKIPPED : Breach.NEVER_DELIVERED;
        breachIf(
            group.covers(message.queue())
                && !finished.contains(delivery)
                && !permittedSkips.contains(delivery),
            delivered ? Breach.NEVER_RETRIED : undelivered,
            delivery);
        boolean leftBehind = passed && delivered && !finished.contains(delivery);
        breachIf(leftBehind && group.kind().isOrderly(), Breach.OUT_OF_ORDER, delivery);
        passed |= delivered && group.kind() != ConsumerKind.POP;
      }
    }
  }
}
