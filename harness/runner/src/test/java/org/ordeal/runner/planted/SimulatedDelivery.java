package org.ordeal.runner.planted;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.runner.planted.SimulatedCluster.Answer;
import org.ordeal.runner.planted.SimulatedCluster.Client;

/** Consumers that commit offsets or take messages in order, transactions, and delayed messages. */
final class SimulatedDelivery {

  private static final String TOPIC = "t0";
  private static final int POLLS_UNTIL_RESTART = 3;
  private static final long[] DELAYS = {1_000, 5_000, 10_000};

  private final SimulatedLoad load;
  private final SimulatedCluster cluster;
  private final Random random;

  /** Transactions whose messages are seen, or never will be. */
  private final Set<String> ended = new HashSet<>();

  SimulatedDelivery(SimulatedLoad load) {
    this.load = load;
    this.cluster = load.cluster;
    this.random = load.random;
  }

  /** The committed offsets of a group on one queue; the last one counts. */
  private static final class Committed {
    final List<@Nullable Long> offsets = new ArrayList<>();

    Committed() {
      offsets.add(null);
    }
  }

  Runnable committedOffsets() {
    Map<String, Committed> group = new HashMap<>();
    cluster.queues.forEach(queue -> group.put(queue, new Committed()));
    // A broker writes and copies them every few seconds, so the newest may be gone, but not all.
    load.mayLosePower(
        () ->
            group
                .values()
                .forEach(
                    committed -> {
                      int size = committed.offsets.size();
                      int kept = Math.min(size, 2 + random.nextInt(size));
                      committed.offsets.subList(kept, committed.offsets.size()).clear();
                    }));
    load.clients(2, load::send);
    consume(group, 6);
    return () -> {
      consume(group, 4);
      cluster.run();
      settle();
    };
  }

  private void consume(Map<String, Committed> group, int rounds) {
    group.forEach(
        (queue, committed) -> {
          Client consumer = cluster.new Client();
          cluster.repeat(
              rounds,
              20,
              then ->
                  cluster.read(
                      consumer,
                      LogOperations.COMMITTED,
                      queue,
                      null,
                      committed.offsets::getLast,
                      answer -> {
                        Long offset = SimulatedLoad.number(answer.value());
                        if (answer.type() == OperationType.OK) {
                          polls(consumer, queue, committed, offset == null ? 0 : offset, 0, then);
                        } else {
                          then.run();
                        }
                      }));
        });
  }

  private void polls(
      Client consumer, String queue, Committed committed, long offset, int polls, Runnable then) {
    if (polls == POLLS_UNTIL_RESTART) {
      then.run();
      return;
    }
    load.poll(
        consumer,
        queue,
        offset,
        next -> {
          if (next == offset) {
            cluster.after(5, () -> polls(consumer, queue, committed, next, polls + 1, then));
            return;
          }
          cluster.write(
              consumer,
              LogOperations.COMMIT,
              queue,
              next,
              () -> {
                committed.offsets.add(next);
                return Answer.ok(next);
              },
              _ -> polls(consumer, queue, committed, next, polls + 1, then));
        });
  }

  private void settle() {
    cluster.done(DeliveryOperations.SETTLE, null, "group", "group");
  }

  /** The members of a group that consumes one queue, one of them at a time. */
  private final class Ownership {
    final String queue;
    Client owner = cluster.new Client();
    Client other = cluster.new Client();
    int position;

    Ownership(String queue) {
      this.queue = queue;
    }

    /** Hands out messages to the end of the queue; what was consumed may come again. */
    void consume(Runnable then) {
      if (random.nextInt(8) == 0) {
        Client left = owner;
        owner = other;
        other = left;
        position = Math.max(0, position - random.nextInt(3));
      }
      List<String> log = cluster.log(queue);
      if (position >= log.size()) {
        then.run();
        return;
      }
      List<Object> held = List.of((long) position, log.get(position));
      owner.invoke(DeliveryOperations.CONSUME, queue, null, held);
      int luck = random.nextInt(40);
      if (luck == 0) { // killed
        owner = cluster.new Client();
        cluster.after(20, () -> consume(then));
        return;
      }
      cluster.after(
          1,
          () -> {
            if (luck == 1) {
              owner.end(OperationType.FAIL, held, "given back to get it once more");
            } else {
              owner.end(OperationType.OK, held, null);
              position++;
            }
            consume(then);
          });
    }
  }

  Runnable orderly() {
    load.mayLosePower(() -> {});
    load.clients(2, load::send);
    List<Ownership> group = cluster.queues.stream().map(Ownership::new).toList();
    group.forEach(queue -> cluster.repeat(12, 25, queue::consume));
    cluster.run();
    group.forEach(queue -> queue.consume(() -> {}));
    return this::settle;
  }

  Runnable transactions() {
    load.mayLosePower(() -> {});
    load.clients(3, (client, _, then) -> transact(client, then));
    load.follow(10, 80);
    return this::settle;
  }

  private void transact(Client client, Runnable then) {
    boolean commit = random.nextInt(8) < 5;
    boolean later = random.nextInt(4) == 0;
    String decision = commit ? DeliveryOperations.COMMIT : DeliveryOperations.ROLLBACK;
    String value = (later ? "later." : "") + decision + "-" + client.uniqueValue();
    cluster.write(
        client,
        LogOperations.SEND,
        TOPIC,
        value,
        () -> {
          cluster.after(150, () -> ask(value, decision));
          return Answer.ok(value);
        },
        answer -> {
          if (answer.type() != OperationType.OK) {
            then.run();
            return;
          }
          List<Object> told = List.of(value, later ? DeliveryOperations.LATER : decision);
          client.invoke(DeliveryOperations.END, TOPIC, null, told);
          // Told one way: nobody learns whether it arrives.
          if (!later && random.nextInt(5) > 0) {
            cluster.after(random.nextInt(30), () -> end(value, decision));
          }
          client.end(OperationType.OK, told, null);
          then.run();
        });
  }

  private void ask(String value, String decision) {
    if (cluster.down()) {
      cluster.after(50, () -> ask(value, decision));
    } else if (!ended.contains(value)) {
      cluster.done(
          DeliveryOperations.ANSWER, TOPIC, List.of(value, decision), List.of(value, decision));
      end(value, decision);
    }
  }

  private void end(String value, String decision) {
    if (!cluster.down() && ended.add(value) && decision.equals(DeliveryOperations.COMMIT)) {
      cluster.append(cluster.queues.get(random.nextInt(cluster.queues.size())), value);
    }
  }

  Runnable delayed() {
    load.mayLosePower(() -> {});
    load.clients(
        2,
        (client, queue, then) -> {
          long delay = DELAYS[random.nextInt(DELAYS.length)];
          String value = delay + "ms-" + client.uniqueValue();
          cluster.write(
              client,
              LogOperations.SEND,
              queue,
              value,
              () -> {
                cluster.after(delay + random.nextInt(3_000), () -> cluster.append(queue, value));
                return Answer.ok(value);
              },
              _ -> then.run());
        });
    load.follow(15, 4_000);
    return () -> {
      cluster.pass(30_000);
      settle();
    };
  }
}
