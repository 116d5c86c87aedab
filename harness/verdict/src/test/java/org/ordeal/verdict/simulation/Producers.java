package org.ordeal.verdict.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.history.LogOperations;
import org.ordeal.history.messaging.MessageType;

/** Sends of every kind. Several can be under way to one queue. */
final class Producers {
  private static final int TIMEOUT_MILLIS = 3_000;
  private static final List<String> DECISIONS =
      List.of(
          "commit-",
          Transactions.LATER + "commit-",
          "rollback-",
          "commit-",
          Transactions.LATER + "rollback-");

  private record Send(World.Call call, LogEntry entry) {}

  private final World world;
  private final Cluster cluster;
  private final Truth truth;
  private final Transactions transactions;
  private final List<String> queues;
  private final List<Send> open = new ArrayList<>();
  private final Map<String, Deque<Integer>> idleByQueue = new HashMap<>();
  private final Map<String, Integer> sentByQueue = new HashMap<>();

  Producers(World world, Cluster cluster, Truth truth, Transactions transactions) {
    this.world = world;
    this.cluster = cluster;
    this.truth = truth;
    this.transactions = transactions;
    this.queues = world.scenario.queues();
  }

  /** Sends a message to each queue. */
  void sweep() {
    queues.forEach(this::send);
  }

  void sendToAnyQueue() {
    send(queues.get(world.random.nextInt(queues.size())));
  }

  boolean isIdle() {
    return open.isEmpty();
  }

  void tick() {
    open.removeIf(this::completes);
  }

  private Deque<Integer> idle(String queue) {
    return idleByQueue.computeIfAbsent(queue, _ -> new ArrayDeque<>());
  }

  private void send(String queue) {
    int process = idle(queue).isEmpty() ? world.newProcess() : idle(queue).pop();
    int number = sentByQueue.merge(queue, 1, Integer::sum);
    String prefix =
        switch (MessageType.of(queue)) {
          case NORMAL, FIFO -> "";
          case DELAY -> world.oneIn(3) ? "5000ms-" : "1000ms-";
          case TRANSACTION -> DECISIONS.get(number % DECISIONS.size());
        };
    Message message = new Message(prefix + process + "#" + number, queue, process, world.millis());
    World.Call call =
        world.invoke(
            process,
            LogOperations.SEND,
            message.isTransactional() ? Queues.topic(queue) : queue,
            null,
            message.value());
    if (cluster.isLed() && !message.isTransactional()) {
      call.answeredBy(cluster.leader().name);
    }
    Optional<LogEntry> stored = cluster.send(message);
    if (stored.isPresent()) {
      truth.sent(message);
      open.add(new Send(call, stored.get()));
    } else {
      call.fail(cluster.isLed() ? "14 SERVICE_NOT_AVAILABLE" : "no NameServer knows a master");
      idle(queue).push(process);
    }
  }

  private boolean completes(Send send) {
    Message message = send.entry.message();
    if (cluster.hasAbandoned(send.entry)
        || world.millis() > message.sentMillis() + TIMEOUT_MILLIS) {
      send.call.info("RemotingTimeoutException");
      return true;
    }
    if (!cluster.acknowledges(send.entry)) {
      return false;
    }
    send.call.ok(Queues.isHeld(message.queue()) ? message.value() : send.entry.pair());
    truth.acknowledged(cluster.leader(), send.entry);
    if (message.isTransactional()) {
      transactions.end(message);
    }
    idle(message.queue()).push(message.sender());
    return true;
  }
}
