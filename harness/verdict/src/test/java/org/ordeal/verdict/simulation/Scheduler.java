package org.ordeal.verdict.simulation;

import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The leader's service that releases delayed messages and retries when they are due. */
record Scheduler(World world, Cluster cluster) {
  static final long RETRY_MILLIS = 10_000;
  static final long INVISIBLE_MILLIS = 3_000;

  void tick() {
    if (!cluster.isLed()) {
      return;
    }
    if (!world.hasSinceFault(Bug.STOPS_RELEASING)) {
      Queues.DELAYED.forEach(queue -> forEachDue(queue, this::delayMillis, this::release));
    }
    forEachDue(
        Queues.SENT_BACK, _ -> world.has(Bug.RETRIES_EARLY) ? 1_000 : RETRY_MILLIS, this::retry);
    forEachDue(Queues.POP_CHECKPOINTS, _ -> INVISIBLE_MILLIS, this::revive);
  }

  boolean isIdle() {
    Broker leader = cluster.leader();
    return Stream.concat(
            Queues.DELAYED.stream(), Stream.of(Queues.SENT_BACK, Queues.POP_CHECKPOINTS))
        .allMatch(queue -> leader.offset(queue) >= leader.queue(queue).size());
  }

  private void forEachDue(
      String queue, ToLongFunction<Message> delayMillis, Consumer<Message> action) {
    Broker leader = cluster.leader();
    while (leader.offset(queue) < leader.end(queue)) {
      LogEntry next = leader.queue(queue).get(leader.offset(queue));
      if (world.millis() <= next.storedMillis() + delayMillis.applyAsLong(next.message())) {
        return;
      }
      action.accept(next.message());
      leader.progress.put(queue, next.offset() + 1);
    }
  }

  private long delayMillis(Message message) {
    return world.triggers(Bug.RELEASES_EARLY)
        ? 0
        : message.delayMillis() + (world.has(Bug.RELEASES_LATE) ? 25_000 : 0);
  }

  private void release(Message message) {
    if (!world.triggers(Bug.DROPS_DELAYED_MESSAGE)) {
      cluster.append(message.queue(), message);
    }
    if (world.has(Bug.RELEASES_TWICE)) {
      cluster.append(message.queue(), message);
    }
  }

  private void retry(Message message) {
    if (!world.triggers(Bug.DROPS_RETRY)) {
      cluster.append(Queues.PUSH_RETRIES, message);
    }
  }

  private void revive(Message message) {
    if (!cluster.leader().holds(Queues.POP_ACKS, message) && !world.triggers(Bug.DROPS_POP_RETRY)) {
      cluster.append(Queues.popRetries(message.queue()), message);
    }
  }
}
