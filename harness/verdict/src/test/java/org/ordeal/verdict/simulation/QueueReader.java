package org.ordeal.verdict.simulation;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ordeal.history.LogOperations;

/**
 * A reader without a group. It follows one queue; in the workload {@code log} it also probes it.
 */
final class QueueReader implements Reader {
  private final World world;
  private final Cluster cluster;
  private final Truth truth;
  private final String queue;
  private final int process;
  private int position;

  QueueReader(World world, Cluster cluster, Truth truth, String queue) {
    this.world = world;
    this.cluster = cluster;
    this.truth = truth;
    this.queue = queue;
    this.process = world.newProcess();
  }

  @Override
  public boolean isIdle() {
    return position >= cluster.leader().queue(queue).size();
  }

  @Override
  public void tick() {
    if (!cluster.isLed() || !world.every(500) || (isIdle() && !world.every(5_000))) {
      return;
    }
    Broker leader = cluster.leader();
    List<LogEntry> found = cluster.read(leader, queue, position);
    world
        .invoke(process, LogOperations.POLL, queue, leader.name, position)
        .ok(found.stream().map(LogEntry::pair).toList());
    found.forEach(truth::seen);
    position = leader.end(queue);
    if (world.scenario.readsLog()) {
      // A deposed master of Apache RocketMQ goes on answering.
      probe(
          cluster.brokers.stream()
              .filter(
                  broker -> broker.isolated && world.scenario.setup().apache() && world.oneIn(2))
              .findFirst()
              .orElse(leader));
    }
  }

  private void probe(Broker broker) {
    int end = world.has(Bug.NEW_LEADER_SAYS_EMPTY) && cluster.term() == 2 ? 0 : broker.end(queue);
    world.invoke(process, LogOperations.MAX_OFFSET, queue, broker.name, null).ok(end);
    truth.namedEnd(broker, queue, end);
    int offset = Math.max(0, position - world.random.nextInt(4));
    Optional<LogEntry> found =
        cluster.read(broker, queue, offset).stream()
            .filter(entry -> entry.offset() == offset && offset < end)
            .findFirst();
    List<Object> nothing = Arrays.asList(offset, null);
    world
        .invoke(process, LogOperations.READ, queue, broker.name, nothing)
        .ok(found.map(LogEntry::pair).orElse(nothing));
    found.ifPresent(truth::seen);
  }
}
