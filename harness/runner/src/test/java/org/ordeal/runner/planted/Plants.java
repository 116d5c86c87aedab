package org.ordeal.runner.planted;

import static org.ordeal.runner.planted.SimulatedCluster.GROUP;
import static org.ordeal.runner.planted.SimulatedCluster.QUEUE;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.LogOperations;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MetadataOperations;
import org.ordeal.runner.planted.SimulatedCluster.Client;

/** One of each anomaly, to be planted in a quiet cluster behind the load of a workload. */
final class Plants {

  private static final String REGISTER = QUEUE + "/register-0";

  /** A queue from which the consumers do not pop on their own. */
  private static final String UNPOPPED = "t1-g0-0";

  private Plants() {}

  /**
   * An anomaly in the history of a workload.
   *
   * @param check the check that must name it
   * @param anomaly what the cluster does wrong, and how its clients record that
   */
  record Plant(
      String workload, String check, AnomalyKind kind, Consumer<SimulatedCluster> anomaly) {

    @Override
    public String toString() {
      return "%s by %s of %s".formatted(kind.id(), check, workload);
    }
  }

  /** Does something wrong to the queue whose end is given. */
  private interface AtTheEnd {
    void plant(SimulatedCluster cluster, List<String> log, long end);
  }

  static Stream<Plant> all() {
    return Stream.of(missing(), offsets(), copies(), delivery(), transactionsAndDelay(), others())
        .flatMap(plants -> plants);
  }

  private static Plant inQueue(String workload, String check, AnomalyKind kind, AtTheEnd plant) {
    return new Plant(
        workload,
        check,
        kind,
        cluster -> {
          List<String> log = cluster.log(QUEUE);
          plant.plant(cluster, log, log.size());
        });
  }

  private static Plant durability(AnomalyKind kind, AtTheEnd plant) {
    return inQueue("durability", "durability", kind, plant);
  }

  private static void sendWithoutAnswer(SimulatedCluster cluster, String value) {
    Client client = cluster.new Client();
    client.invoke(LogOperations.SEND, QUEUE, null, value);
    client.end(OperationType.INFO, value, "time-out");
  }

  private static void poll(SimulatedCluster cluster, long offset, String... values) {
    List<Object> pairs = new ArrayList<>();
    for (String value : values) {
      pairs.add(List.of(offset + pairs.size(), value));
    }
    cluster.done(LogOperations.POLL, QUEUE, offset, pairs);
  }

  private static Stream<Plant> missing() {
    return Stream.of(
        durability(AnomalyKind.LOST, (cluster, _, end) -> cluster.sent(QUEUE, end, "x.0")),
        durability(
            AnomalyKind.UNREADABLE,
            (cluster, _, end) -> {
              cluster.sent(QUEUE, end, "x.0");
              cluster.done(LogOperations.FOUND_IN_FILES, QUEUE, null, List.of("x.0"));
            }),
        durability(
            AnomalyKind.TRUNCATED,
            (cluster, _, end) -> {
              cluster.sent(QUEUE, end, "x.0");
              cluster.sent(QUEUE, end + 1, "x.1");
            }),
        durability(
            AnomalyKind.CONSUMED_THEN_LOST,
            (cluster, _, end) -> {
              sendWithoutAnswer(cluster, "x.0");
              poll(cluster, end, "x.0");
            }),
        inQueue(
            "replica-reads",
            "durability",
            AnomalyKind.CONSUMED_THEN_LOST,
            (cluster, _, end) -> {
              sendWithoutAnswer(cluster, "x.0");
              poll(cluster, end, "x.0");
            }),
        inQueue(
            "batch",
            "batches",
            AnomalyKind.TORN_BATCH,
            (cluster, log, end) -> {
              for (int i = 0; i < 3; i++) {
                cluster.sent(QUEUE, end + i, "x.0-%dof3".formatted(i));
              }
              log.addAll(List.of("x.0-0of3", "x.0-1of3"));
            }));
  }

  private static Stream<Plant> offsets() {
    return Stream.of(
        durability(
            AnomalyKind.INCONSISTENT_OFFSET,
            (cluster, log, end) -> {
              sendWithoutAnswer(cluster, "x.0");
              cluster.sent(QUEUE, end, "x.1");
              log.addAll(List.of("x.0", "x.1"));
            }),
        durability(
            AnomalyKind.NONMONOTONIC_OFFSET,
            (cluster, log, end) -> {
              cluster.sent(QUEUE, end + 1, "x.0");
              cluster.sent(QUEUE, end, "x.1");
              log.addAll(List.of("x.1", "x.0"));
            }),
        durability(
            AnomalyKind.OFFSET_GAP,
            (cluster, log, end) -> {
              cluster.sent(QUEUE, end + 1, "x.0");
              log.addAll(List.of("", "x.0"));
            }),
        inQueue(
            "log",
            "log",
            AnomalyKind.STALE_READ,
            (cluster, log, end) -> {
              cluster.sent(QUEUE, end, "x.0");
              log.add("x.0");
              Object asked = SimulatedCluster.at(end, null);
              cluster.done(LogOperations.READ, QUEUE, asked, asked);
            }),
        inQueue(
            "log",
            "linearizable-log",
            AnomalyKind.NOT_LINEARIZABLE,
            (cluster, log, end) -> {
              cluster.sent(QUEUE, end, "x.0");
              log.add("x.0");
              Object asked = SimulatedCluster.at(end, null);
              cluster.done(LogOperations.READ, QUEUE, asked, asked);
            }),
        inQueue(
            "log",
            "log",
            AnomalyKind.END_OFFSET_REGRESSION,
            (cluster, log, end) -> {
              cluster.sent(QUEUE, end, "x.0");
              log.add("x.0");
              cluster.done(LogOperations.MAX_OFFSET, QUEUE, null, end);
            }));
  }

  private static Stream<Plant> copies() {
    AtTheEnd differentReplica =
        (cluster, log, _) -> {
          cluster.replicas.put("n1 " + QUEUE, List.copyOf(log));
          sendWithoutAnswer(cluster, "x.0");
          log.add("x.0");
        };
    return Stream.of(
        durability(AnomalyKind.DIVERGENCE, differentReplica),
        inQueue("transactions", "transactions", AnomalyKind.DIVERGENCE, differentReplica),
        inQueue("delay", "delay", AnomalyKind.DIVERGENCE, differentReplica),
        inQueue("orderly", "ordered-delivery", AnomalyKind.DIVERGENCE, differentReplica),
        durability(
            AnomalyKind.DUPLICATE,
            (cluster, log, end) -> {
              cluster.sent(QUEUE, end, "x.0");
              log.addAll(List.of("x.0", "x.0"));
            }),
        durability(
            AnomalyKind.DUPLICATE_BY_CLIENT,
            (cluster, log, end) -> {
              cluster.sent(QUEUE, end, "x.0");
              cluster.sent(QUEUE, end + 1, "x.0");
              log.addAll(List.of("x.0", "x.0"));
            }),
        durability(AnomalyKind.UNEXPECTED, (_, log, _) -> log.add("x.0")),
        durability(
            AnomalyKind.ABORTED_READ,
            (cluster, log, _) -> {
              Client client = cluster.new Client();
              client.invoke(LogOperations.SEND, QUEUE, null, "x.0");
              client.end(OperationType.FAIL, "x.0", "2 SYSTEM_BUSY");
              log.add("x.0");
            }));
  }

  private static void consume(Client consumer, long offset, String value) {
    List<Object> held = List.of(offset, value);
    consumer.invoke(DeliveryOperations.CONSUME, QUEUE, null, held);
    consumer.end(OperationType.OK, held, null);
  }

  /** Two messages of one process, which are in its order. */
  private static void twoInOrder(SimulatedCluster cluster, List<String> log, long end) {
    Client client = cluster.new Client();
    for (int i = 0; i < 2; i++) {
      String value = "x." + i;
      cluster.done(client, LogOperations.SEND, QUEUE, value, List.of(end + i, value));
      log.add(value);
    }
  }

  private static Plant pops(AnomalyKind kind, String queue, boolean acknowledged, int pops) {
    return new Plant(
        "pop",
        "pops",
        kind,
        cluster -> SimulatedPops.plantPops(cluster, queue, acknowledged, pops));
  }

  private static Stream<Plant> delivery() {
    return Stream.of(
        inQueue(
            "queue",
            "consumption",
            AnomalyKind.POLL_SKIP,
            (cluster, log, end) -> {
              twoInOrder(cluster, log, end);
              cluster.done(LogOperations.POLL, QUEUE, end, List.of(List.of(end + 1, "x.1")));
            }),
        inQueue(
            "queue",
            "consumption",
            AnomalyKind.NONMONOTONIC_POLL,
            (cluster, log, end) -> {
              twoInOrder(cluster, log, end);
              cluster.done(LogOperations.POLL, QUEUE, end + 1, List.of(List.of(end, "x.0")));
            }),
        inQueue(
            "queue",
            "consumption",
            AnomalyKind.GROUP_OFFSET_REGRESSION,
            (cluster, _, end) -> {
              cluster.done(LogOperations.COMMIT, QUEUE, end, end);
              cluster.done(LogOperations.COMMITTED, QUEUE, null, null);
            }),
        inQueue(
            "orderly",
            "ordered-delivery",
            AnomalyKind.CONSUMED_THEN_LOST,
            (cluster, _, end) -> {
              sendWithoutAnswer(cluster, "x.0");
              consume(cluster.new Client(), end, "x.0");
            }),
        inQueue(
            "orderly",
            "ordered-delivery",
            AnomalyKind.NEVER_DELIVERED,
            (cluster, log, end) -> {
              cluster.sent(QUEUE, end, "x.0");
              log.add("x.0");
            }),
        inQueue(
            "orderly",
            "ordered-delivery",
            AnomalyKind.SKIPPED,
            (cluster, log, end) -> {
              cluster.sent(QUEUE, end, "x.0");
              cluster.sent(QUEUE, end + 1, "x.1");
              log.addAll(List.of("x.0", "x.1"));
              cluster.done(
                  DeliveryOperations.CONSUME,
                  QUEUE,
                  List.of(end + 1, "x.1"),
                  List.of(end + 1, "x.1"));
            }),
        pops(AnomalyKind.NEVER_DELIVERED, UNPOPPED, false, 1),
        pops(AnomalyKind.NEVER_DELIVERED, UNPOPPED, false, 0),
        inQueue(
            "orderly",
            "ordered-delivery",
            AnomalyKind.ORDER_VIOLATION,
            (cluster, log, end) -> {
              twoInOrder(cluster, log, end);
              Client consumer = cluster.new Client();
              consume(consumer, end + 1, "x.1");
              consume(consumer, end, "x.0");
            }),
        inQueue(
            "orderly",
            "ordered-delivery",
            AnomalyKind.DOUBLE_OWNERSHIP,
            (cluster, log, end) -> {
              twoInOrder(cluster, log, end);
              Client first = cluster.new Client();
              List<Object> held = List.of(end, "x.0");
              first.invoke(DeliveryOperations.CONSUME, QUEUE, null, held);
              Client second = cluster.new Client();
              consume(second, end, "x.0");
              first.end(OperationType.OK, held, null);
              consume(second, end + 1, "x.1");
            }));
  }

  private static void transaction(SimulatedCluster cluster, String decision) {
    List<Object> told = List.of("x.0", decision);
    cluster.done(LogOperations.SEND, "t0", "x.0", "x.0");
    cluster.done(DeliveryOperations.END, "t0", told, told);
  }

  private static Plant delay(AnomalyKind kind, long appearsAfterMillis) {
    return inQueue(
        "delay",
        "delay",
        kind,
        (cluster, log, end) -> {
          cluster.done(LogOperations.SEND, QUEUE, "1000ms-x.0", "1000ms-x.0");
          cluster.pass(appearsAfterMillis);
          log.add("1000ms-x.0");
          poll(cluster, end, "1000ms-x.0");
        });
  }

  private static Stream<Plant> transactionsAndDelay() {
    return Stream.of(
        inQueue(
            "transactions",
            "transactions",
            AnomalyKind.COMMITTED_MISSING,
            (cluster, _, _) -> transaction(cluster, DeliveryOperations.COMMIT)),
        inQueue(
            "transactions",
            "transactions",
            AnomalyKind.NEVER_ASKED,
            (cluster, _, _) -> transaction(cluster, DeliveryOperations.LATER)),
        inQueue(
            "transactions",
            "transactions",
            AnomalyKind.ROLLED_BACK_VISIBLE,
            (cluster, log, _) -> {
              transaction(cluster, DeliveryOperations.ROLLBACK);
              log.add("x.0");
            }),
        inQueue(
            "transactions",
            "transactions",
            AnomalyKind.UNCOMMITTED_VISIBLE,
            (cluster, log, end) -> {
              log.add("x.0");
              cluster.done(LogOperations.SEND, "t0", "x.0", "x.0");
              poll(cluster, end, "x.0");
              List<Object> told = List.of("x.0", DeliveryOperations.COMMIT);
              cluster.done(DeliveryOperations.END, "t0", told, told);
            }),
        inQueue(
            "transactions",
            "transactions",
            AnomalyKind.CONSUMED_THEN_LOST,
            (cluster, _, end) -> {
              transaction(cluster, DeliveryOperations.COMMIT);
              poll(cluster, end, "x.0");
            }),
        inQueue(
            "delay",
            "delay",
            AnomalyKind.CONSUMED_THEN_LOST,
            (cluster, _, end) -> {
              cluster.done(LogOperations.SEND, QUEUE, "1000ms-x.0", "1000ms-x.0");
              cluster.pass(1_500);
              poll(cluster, end, "1000ms-x.0");
            }),
        inQueue(
            "transactions",
            "transactions",
            AnomalyKind.UNEXPECTED,
            (cluster, log, _) -> {
              cluster.done(LogOperations.SEND, "other", "x.0", "x.0");
              List<Object> told = List.of("x.0", DeliveryOperations.COMMIT);
              cluster.done(DeliveryOperations.END, "other", told, told);
              log.add("x.0");
            }),
        inQueue(
            "pop",
            "pops",
            AnomalyKind.UNEXPECTED,
            (cluster, _, end) ->
                cluster.done(
                    DeliveryOperations.POP,
                    QUEUE,
                    SimulatedPops.HIDDEN_MILLIS,
                    List.of(List.of(end, "x.0")))),
        delay(AnomalyKind.EARLY_DELIVERY, 500),
        inQueue(
            "delay",
            "delay",
            AnomalyKind.RECALLED_VISIBLE,
            (cluster, log, end) -> {
              List<Object> recall = List.of("1000ms-x.0", DeliveryOperations.ROLLBACK);
              cluster.done(LogOperations.SEND, QUEUE, "1000ms-x.0", "1000ms-x.0");
              cluster.done(DeliveryOperations.END, QUEUE, recall, recall);
              cluster.pass(1_100);
              log.add("1000ms-x.0");
              poll(cluster, end, "1000ms-x.0");
            }),
        inQueue(
            "delay",
            "delay",
            AnomalyKind.NEVER_DELIVERED,
            (cluster, _, _) ->
                cluster.done(LogOperations.SEND, QUEUE, "1000ms-x.0", "1000ms-x.0")));
  }

  private static Stream<Plant> others() {
    return Stream.of(
        new Plant(
            "register",
            "linearizable-register",
            AnomalyKind.NOT_LINEARIZABLE,
            cluster -> {
              cluster.done("write", REGISTER, 1_000L, 1_000L);
              cluster.done("write", REGISTER, 1_001L, 1_001L);
              cluster.done("read", REGISTER, null, 1_000L);
            }),
        new Plant(
            "churn",
            "existence",
            AnomalyKind.VANISHED,
            cluster -> {
              cluster.done(MetadataOperations.CREATE, GROUP, "topic/x", "topic/x");
              cluster.done(MetadataOperations.CREATE, GROUP, "group/x", "group/x");
            }),
        new Plant(
            "churn",
            "existence",
            AnomalyKind.RESURRECTED,
            cluster -> {
              cluster.done(MetadataOperations.CREATE, GROUP, "topic/x", "topic/x");
              cluster.done(MetadataOperations.DELETE, GROUP, "topic/x", "topic/x");
              cluster.done(MetadataOperations.LIST, GROUP, null, List.of("topic/x"));
            }),
        new Plant(
            "replica-reads",
            "read-availability",
            AnomalyKind.UNSERVED_READS,
            cluster -> {
              cluster.role("n0", "down");
              cluster.pass(30_000);
              cluster.role("n0", "leader");
            }));
  }
}
