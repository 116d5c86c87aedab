package org.ordeal.verdict.simulation;

import java.util.Set;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Subscription;

/** Records each dead letter of a group once. */
record DeadLetterReader(
    World world, Cluster cluster, Truth truth, Subscription group, Set<Message> seen)
    implements Reader {

  @Override
  public boolean isIdle() {
    return cluster.leader().queue(Queues.DEAD_LETTERS).stream()
        .allMatch(entry -> seen.contains(entry.message()));
  }

  @Override
  public void tick() {
    if (!cluster.isLed() || !world.every(500)) {
      return;
    }
    for (LogEntry entry : cluster.read(cluster.leader(), Queues.DEAD_LETTERS, 0)) {
      if (seen.add(entry.message())) {
        world
            .invoke(
                world.newProcess(),
                DeliveryOperations.DEAD_LETTER,
                group.group(),
                null,
                entry.message().value())
            .ok();
        truth.deadLettered(group, entry.message());
      }
    }
  }
}
