package org.ordeal.verdict.simulation;

import java.util.List;
import org.ordeal.history.messaging.DeliveryOperations;

/** The decisions on half messages: by the local transaction, or when the leader asks. */
record Transactions(World world, Cluster cluster, Truth truth) {
  static final String LATER = "later.";

  /** Ends the local transaction of an acknowledged half message. The request is one-way. */
  void end(Message message) {
    if (message.value().startsWith(LATER)) {
      tell(message.sender(), DeliveryOperations.END, message, DeliveryOperations.LATER);
      if (world.triggers(Bug.SHOWS_HALF_MESSAGE)) {
        cluster.append(message.queue(), message);
        cluster.append(Queues.DECISIONS, message);
      } else if (world.triggers(Bug.DELIVERS_HALF_MESSAGE)) {
        cluster.append(Queues.PUSH_RETRIES, message);
      }
      return;
    }
    decide(message.sender(), DeliveryOperations.END, message);
    if (!world.has(Bug.COMMITS_ONLY_AFTER_ASKING)) {
      apply(message);
    }
  }

  void tick() {
    if (!world.every(2_000) || !cluster.isLed() || world.hasSinceFault(Bug.STOPS_ASKING)) {
      return;
    }
    for (LogEntry half : undecided()) {
      if (world.millis() > half.storedMillis() + 3_000
          && half.position() < cluster.leader().indexed) {
        decide(world.newProcess(), DeliveryOperations.ANSWER, half.message());
        apply(half.message());
      }
    }
  }

  List<LogEntry> undecided() {
    Broker leader = cluster.leader();
    return leader.queue(Queues.HALF_MESSAGES).stream()
        .filter(half -> !leader.holds(Queues.DECISIONS, half.message()))
        .toList();
  }

  private void decide(int process, String f, Message message) {
    tell(
        process,
        f,
        message,
        message.rollsBack() ? DeliveryOperations.ROLLBACK : DeliveryOperations.COMMIT);
    truth.decided(message);
  }

  private void tell(int process, String f, Message message, String decision) {
    world
        .invoke(process, f, Queues.topic(message.queue()), null, List.of(message.value(), decision))
        .ok();
  }

  private void apply(Message message) {
    if (message.rollsBack()
        ? world.triggers(Bug.COMMITS_ROLLBACK)
        : !world.triggers(Bug.DROPS_COMMIT)) {
      cluster.append(message.queue(), message);
    }
    cluster.append(Queues.DECISIONS, message);
  }
}
