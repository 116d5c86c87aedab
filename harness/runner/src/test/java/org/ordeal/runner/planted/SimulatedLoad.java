package org.ordeal.runner.planted;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.BatchCheck;
import org.ordeal.history.LogOperations;
import org.ordeal.history.OperationType;
import org.ordeal.runner.planted.SimulatedCluster.Answer;
import org.ordeal.runner.planted.SimulatedCluster.Client;

/**
 * The load of each workload as its clients record it, with a power loss in every other history.
 *
 * <p>Each history has a load, then whatever a test plants, then the end: the clients wait until the
 * cluster has nothing left to do, and every replica is drained.
 */
final class SimulatedLoad {

  private static final int READS_AT_ONCE = 32;

  /** Time between two operations of one client. */
  private static final long PAUSE_MILLIS = 20;

  private static final int OPERATIONS = 6;

  final SimulatedCluster cluster;
  final Random random;

  private SimulatedLoad(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random;
  }

  /** Makes the history of a workload; the same seed gives the same one. */
  static SimulatedCluster of(String workload, long seed, Consumer<SimulatedCluster> plant) {
    SimulatedCluster cluster = new SimulatedCluster(seed);
    SimulatedLoad load = new SimulatedLoad(cluster);
    Runnable end =
        switch (workload) {
          case "durability", "acknowledgements" -> load.sendsAndFollowers();
          case "log" -> load.logs();
          case "batch" -> load.batches();
          case "replica-reads" -> load.replicaReads();
          case "register" -> new SimulatedRegisters(load).groupOffsets();
          case "churn" -> load.names();
          case "queue" -> new SimulatedDelivery(load).committedOffsets();
          case "orderly" -> new SimulatedDelivery(load).orderly();
          case "transactions" -> new SimulatedDelivery(load).transactions();
          case "delay", "timers" -> new SimulatedDelivery(load).delayed();
          case "pop" -> new SimulatedPops(load).popped();
          default ->
              throw new IllegalArgumentException(
                  "Nothing simulates the clients of workload %s.".formatted(workload));
        };
    cluster.run();
    plant.accept(cluster);
    end.run();
    cluster.run();
    cluster.finalRead();
    return cluster;
  }

  /** A power loss in the middle of the load, in every other history. */
  void mayLosePower(Runnable forget) {
    if (random.nextBoolean()) {
      cluster.powerLoss(30 + random.nextInt(60), 60, random.nextBoolean(), forget);
    }
  }

  /** Some clients for each queue, each with one operation after the other. */
  void clients(int perQueue, Step step) {
    for (String queue : cluster.queues) {
      for (int i = 0; i < perQueue; i++) {
        Client client = cluster.new Client();
        cluster.repeat(OPERATIONS, PAUSE_MILLIS, then -> step.run(client, queue, then));
      }
    }
  }

  /** One operation of a client on a queue. */
  interface Step {
    void run(Client client, String queue, Runnable then);
  }

  void send(Client client, String queue, Runnable then) {
    String value = client.uniqueValue();
    cluster.write(
        client, LogOperations.SEND, queue, value, () -> stored(queue, value), _ -> then.run());
  }

  private Answer stored(String queue, String value) {
    List<Object> told = List.of(cluster.append(queue, value), value);
    return random.nextInt(20) == 0
        ? new Answer(OperationType.INFO, told, LogOperations.WEAKER + "FLUSH_SLAVE_TIMEOUT")
        : Answer.ok(told);
  }

  /** Polls from an offset; tells at which one to go on. */
  void poll(Client client, String queue, long offset, Consumer<Long> then) {
    cluster.read(
        client,
        LogOperations.POLL,
        queue,
        offset,
        () -> SimulatedCluster.pairs(cluster.log(queue), offset, READS_AT_ONCE),
        answer ->
            then.accept(
                answer.type() == OperationType.OK && answer.value() instanceof List<?> pairs
                    ? offset + pairs.size()
                    : offset));
  }

  /** One reader for each queue that polls it from its first offset on. */
  void follow(int polls, long pauseMillis) {
    for (String queue : cluster.queues) {
      Client reader = cluster.new Client();
      long[] offset = {0};
      cluster.repeat(
          polls,
          pauseMillis,
          then ->
              poll(
                  reader,
                  queue,
                  offset[0],
                  next -> {
                    offset[0] = next;
                    then.run();
                  }));
    }
  }

  private Runnable sendsAndFollowers() {
    mayLosePower(() -> {});
    clients(2, this::send);
    follow(OPERATIONS, PAUSE_MILLIS);
    return () -> {};
  }

  private Runnable logs() {
    mayLosePower(() -> {});
    clients(
        3,
        (client, queue, then) -> {
          List<String> log = cluster.log(queue);
          int kind = random.nextInt(20);
          long offset = Math.max(0, log.size() - 2 + random.nextInt(3));
          if (kind < 3) {
            cluster.read(
                client,
                LogOperations.MAX_OFFSET,
                queue,
                null,
                () -> (long) log.size(),
                _ -> then.run());
          } else if (kind < 10) {
            cluster.read(
                client,
                LogOperations.READ,
                queue,
                SimulatedCluster.at(offset, null),
                () ->
                    SimulatedCluster.at(offset, offset < log.size() ? log.get((int) offset) : null),
                _ -> then.run());
          } else {
            send(client, queue, then);
          }
        });
    return () -> {};
  }

  private Runnable batches() {
    mayLosePower(() -> {});
    clients(2, this::batch);
    follow(OPERATIONS, PAUSE_MILLIS);
    return () -> {};
  }

  /** One {@code send} for each message, each by a client of its own; they end alike. */
  private void batch(Client first, String queue, Runnable then) {
    String batch = first.uniqueValue();
    int messages = 1 + random.nextInt(3);
    List<Client> clients = new ArrayList<>(List.of(first));
    List<String> values = new ArrayList<>();
    for (int i = 0; i < messages; i++) {
      if (i > 0) {
        clients.add(cluster.new Client());
      }
      values.add(BatchCheck.value(batch, i, messages));
      clients.get(i).invoke(LogOperations.SEND, queue, null, values.get(i));
    }
    cluster.after(
        random.nextInt(5),
        () -> {
          boolean answered = !cluster.down() && random.nextInt(8) > 0;
          // Nobody guarantees that one without an answer is stored whole or not at all.
          int stored = answered ? messages : random.nextInt(messages + 1);
          List<Long> offsets = new ArrayList<>();
          values.subList(0, stored).forEach(value -> offsets.add(cluster.append(queue, value)));
          cluster.after(
              random.nextInt(5),
              () -> {
                for (int i = 0; i < messages; i++) {
                  String value = values.get(i);
                  if (answered) {
                    clients.get(i).end(OperationType.OK, List.of(offsets.get(i), value), null);
                  } else {
                    clients.get(i).end(OperationType.INFO, value, "time-out");
                  }
                }
                then.run();
              });
        });
  }

  /** A long time in which the master is away and another replica serves consumers. */
  private Runnable replicaReads() {
    cluster.role("n0", "leader");
    cluster.role("n1", "follower");
    if (random.nextBoolean()) {
      cluster.powerLoss(30, 25_000, false, () -> {});
    }
    clients(2, this::send);
    for (String queue : cluster.queues) {
      Client reader = cluster.new Client();
      Map<String, Long> offsets = new HashMap<>();
      cluster.repeat(
          15,
          6_000,
          then -> {
            long offset = offsets.getOrDefault(queue, 0L);
            boolean master = !cluster.down();
            poll(
                reader,
                queue,
                offset,
                next -> {
                  offsets.put(queue, next);
                  if (!master) {
                    pollFollower(reader, queue, next, offsets);
                  }
                  then.run();
                });
          });
    }
    return () -> {};
  }

  /** Reads on from another replica, and older messages again where there is nothing new. */
  private void pollFollower(Client reader, String queue, long offset, Map<String, Long> offsets) {
    int found = pollFollower(reader, queue, offset, random.nextInt(READS_AT_ONCE));
    if (found == 0) {
      pollFollower(reader, queue, offset / 2, 1);
    }
    offsets.put(queue, offset + found);
  }

  private int pollFollower(Client reader, String queue, long offset, int max) {
    List<Object> pairs = SimulatedCluster.pairs(cluster.log(queue), offset, max);
    reader.invoke(LogOperations.POLL, queue, "n1", offset);
    reader.end(OperationType.OK, pairs, null);
    return pairs.size();
  }

  private Runnable names() {
    SimulatedNames names = new SimulatedNames(cluster);
    mayLosePower(() -> {});
    clients(1, this::send);
    clients(2, (client, _, then) -> names.step(client, then));
    return () -> names.list(cluster.new Client(), () -> {});
  }

  static @Nullable Long number(@Nullable Object value) {
    return value instanceof Long number ? number : null;
  }
}
