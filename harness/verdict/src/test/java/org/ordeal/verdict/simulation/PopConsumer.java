package org.ordeal.verdict.simulation;

import java.util.ArrayList;
import java.util.List;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Subscription;

/**
 * The consumer of one topic in a pop group. It leaves some messages to come again.
 *
 * @param queues of the topic, and last the queue of its retries
 */
record PopConsumer(
    World world, Cluster cluster, Truth truth, Subscription group, List<String> queues, int process)
    implements Reader {

  @Override
  public boolean isIdle() {
    return queues.stream().allMatch(queue -> offset(queue) >= cluster.leader().queue(queue).size());
  }

  private int offset(String queue) {
    return cluster.leader().offset(Queues.offsetKey(group.group(), queue));
  }

  @Override
  public void tick() {
    if (!world.every(500)) {
      return;
    }
    List<LogEntry> popped =
        cluster.takesSends() && !world.hasSinceFault(Bug.STOPS_POPS) ? pop() : List.of();
    if (popped.isEmpty() && !world.every(5_000)) {
      return;
    }
    String key = group.key(Queues.anyOfTopic(queues.getFirst()));
    World.Call call =
        world.invoke(
            cluster.isLed() ? process : world.newProcess(),
            DeliveryOperations.POP,
            key,
            null,
            group.retryMillis());
    if (!cluster.isLed()) {
      call.info("no NameServer knows a master");
      return;
    }
    call.answeredBy(cluster.leader().name)
        .ok(popped.stream().map(entry -> List.<Object>of(-1, entry.message().value())).toList());
    for (LogEntry entry : popped) {
      truth.delivered(group, entry);
      if (!world.oneIn(10)) {
        acknowledge(key, entry.message());
      }
    }
  }

  private List<LogEntry> pop() {
    List<LogEntry> popped = new ArrayList<>();
    for (String queue : queues) {
      for (LogEntry entry : cluster.read(cluster.leader(), queue, offset(queue))) {
        if (popped.size() == DeliveryOperations.POP_MESSAGES) {
          return popped;
        }
        cluster.leader().progress.put(Queues.offsetKey(group.group(), queue), entry.offset() + 1);
        if (!truth.wasDelivered(group, entry.message())
            && world.triggers(Bug.POP_DEAD_LETTERS_AT_ONCE)) {
          world
              .invoke(
                  process,
                  DeliveryOperations.DEAD_LETTER,
                  group.group(),
                  null,
                  entry.message().value())
              .ok();
          truth.deadLettered(group, entry.message());
        } else if (Queues.isInternal(queue) || !world.triggers(Bug.POP_SKIPS_MESSAGE)) {
          cluster.append(Queues.POP_CHECKPOINTS, entry.message());
          popped.add(entry);
        }
      }
    }
    return popped;
  }

  private void acknowledge(String key, Message message) {
    world
        .invoke(
            process, DeliveryOperations.ACKNOWLEDGE, key, cluster.leader().name, message.value())
        .ok();
    truth.finished(group, message);
    if (!world.has(Bug.FORGETS_POP_ACKS) || !world.oneIn(3)) {
      cluster.append(Queues.POP_ACKS, message);
    }
  }
}
