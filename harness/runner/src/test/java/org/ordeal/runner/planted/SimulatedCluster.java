package org.ordeal.runner.planted;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.format.HistorySource;

/**
 * A cluster that keeps every guarantee, and the history that its clients record, in simulated time.
 *
 * <p>An operation takes effect at one moment between its invocation and its completion; one whose
 * outcome its client does not know takes effect then, later or never. Several clients work at the
 * same time. Not thread-safe.
 */
final class SimulatedCluster {

  static final String GROUP = "g0";
  static final List<String> NODES = List.of("n0", "n1");
  static final String QUEUE = "t0-g0-0";

  private static final long MILLI = 1_000_000;

  /** Something that happens at a moment; the number keeps the order of those at one moment. */
  private record Event(long nanos, long number, Runnable action) {}

  /**
   * The answer to an operation that took effect.
   *
   * @param type {@code ok}, or {@code fail} for a refusal such as that of a cas
   */
  record Answer(OperationType type, @Nullable Object value, @Nullable String error) {

    static Answer ok(@Nullable Object value) {
      return new Answer(OperationType.OK, value, null);
    }
  }

  /** The change that an operation makes, and the answer to it. */
  interface Effect {
    Answer take();
  }

  final Random random;

  /** One or two. */
  final List<String> queues;

  /** By queue: the values that all replicas serve; an empty one leaves its offset out. */
  final Map<String, List<String>> logs = new TreeMap<>();

  /** By node and queue: what a replica serves that differs from the others. */
  final Map<String, List<String>> replicas = new TreeMap<>();

  private final List<Operation> operations = new ArrayList<>();
  private final PriorityQueue<Event> agenda =
      new PriorityQueue<>(
          java.util.Comparator.comparingLong(Event::nanos).thenComparingLong(Event::number));
  private long now;
  private long events;
  private int processes;
  private boolean down;

  SimulatedCluster(long seed) {
    random = new Random(seed);
    queues = random.nextBoolean() ? List.of(QUEUE) : List.of(QUEUE, "t0-g0-1");
    queues.forEach(queue -> logs.put(queue, new ArrayList<>()));
  }

  /** A process of a client node: takes a fresh number after each unknown outcome. */
  final class Client {
    int process = processes++;
    private int values;
    private @Nullable Operation open;

    String uniqueValue() {
      return process + "." + values++;
    }

    void invoke(String f, @Nullable String key, @Nullable String node, @Nullable Object value) {
      open = event(process, OperationType.INVOKE, f, value, key, node, null);
    }

    void end(OperationType type, @Nullable Object value, @Nullable String error) {
      Operation invoked = open;
      if (invoked == null) {
        throw new IllegalStateException("Process %d has no operation open.".formatted(process));
      }
      open = null;
      event(process, type, invoked.f(), value, invoked.key(), invoked.node(), error);
      if (type == OperationType.INFO) {
        process = processes++;
        values = 0;
      }
    }
  }

  private Operation event(
      int process,
      OperationType type,
      String f,
      @Nullable Object value,
      @Nullable String key,
      @Nullable String node,
      @Nullable String error) {
    Operation operation =
        new Operation(operations.size(), now++, process, type, f, value, key, node, error);
    operations.add(operation);
    return operation;
  }

  boolean down() {
    return down;
  }

  long nowMillis() {
    return now / MILLI;
  }

  /** Lets something happen later. */
  void after(long millis, Runnable action) {
    agenda.add(new Event(now + millis * MILLI, events++, action));
  }

  private void soon(Runnable action) {
    agenda.add(new Event(now + 1 + random.nextLong(5 * MILLI), events++, action));
  }

  /** Does something several times, each after the last has ended and a pause. */
  void repeat(int times, long pauseMillis, Consumer<Runnable> step) {
    if (times > 0) {
      after(
          random.nextLong(pauseMillis + 1),
          () -> step.accept(() -> repeat(times - 1, pauseMillis, step)));
    }
  }

  /** Lets everything happen that is to come. */
  void run() {
    for (Event next = agenda.poll(); next != null; next = agenda.poll()) {
      now = Math.max(now, next.nanos);
      next.action.run();
    }
  }

  /** An operation that changes something, and may end in every way in which one can. */
  void write(
      Client client,
      String f,
      @Nullable String key,
      @Nullable Object asked,
      Effect effect,
      Consumer<Answer> then) {
    client.invoke(f, key, null, asked);
    soon(
        () -> {
          int luck = random.nextInt(16);
          if (luck == 0 || (down && luck < 8)) {
            ends(client, new Answer(OperationType.FAIL, asked, "2 SYSTEM_BUSY"), then);
          } else if (luck == 1 || down) {
            if (random.nextBoolean()) {
              after(random.nextLong(40), effect::take);
            }
            ends(client, new Answer(OperationType.INFO, asked, "time-out"), then);
          } else {
            ends(client, effect.take(), then);
          }
        });
  }

  /** An operation that changes nothing. */
  void read(
      Client client,
      String f,
      String key,
      @Nullable Object asked,
      Supplier<@Nullable Object> look,
      Consumer<Answer> then) {
    client.invoke(f, key, "n0", asked);
    soon(
        () ->
            ends(
                client,
                down ? new Answer(OperationType.FAIL, asked, "no answer") : Answer.ok(look.get()),
                then));
  }

  private void ends(Client client, Answer answer, Consumer<Answer> then) {
    soon(
        () -> {
          client.end(answer.type, answer.value, answer.error);
          then.accept(answer);
        });
  }

  /** An operation that ends at once, while nothing else is under way. */
  void done(String f, @Nullable String key, @Nullable Object asked, @Nullable Object answer) {
    done(new Client(), f, key, asked, answer);
  }

  void done(
      Client client,
      String f,
      @Nullable String key,
      @Nullable Object asked,
      @Nullable Object answer) {
    client.invoke(f, key, "n0", asked);
    client.end(OperationType.OK, answer, null);
  }

  /** An acknowledged send, whatever the queue holds. */
  void sent(String queue, long offset, String value) {
    done(LogOperations.SEND, queue, value, List.of(offset, value));
  }

  /** Appends to a queue and returns the offset. */
  long append(String queue, String value) {
    List<String> log = log(queue);
    log.add(value);
    return log.size() - 1L;
  }

  List<String> log(String queue) {
    return logs.computeIfAbsent(queue, _ -> new ArrayList<>());
  }

  /** Returns at most so many messages from an offset on, as polls and drains do. */
  static List<Object> pairs(List<String> log, long from, int max) {
    List<Object> pairs = new ArrayList<>();
    for (int i = (int) from; i < log.size() && pairs.size() < max; i++) {
      if (!log.get(i).isEmpty()) {
        pairs.add(List.of((long) i, log.get(i)));
      }
    }
    return pairs;
  }

  static List<@Nullable Object> at(long offset, @Nullable Object value) {
    return Arrays.asList(offset, value);
  }

  /**
   * A power loss of the leader, from which the cluster recovers without a loss. The harness notes
   * who leads some time after that has changed.
   *
   * @param election whether another replica takes over before the leader is back
   * @param forget takes from the leader what it is permitted to forget
   */
  void powerLoss(long atMillis, long durationMillis, boolean election, Runnable forget) {
    after(atMillis, () -> fault(OperationType.INVOKE, "inject"));
    after(
        atMillis + 2,
        () -> {
          down = true;
          forget.run();
        });
    after(
        atMillis + 4,
        () -> {
          fault(OperationType.INFO, "inject");
          role("n0", "down");
        });
    after(atMillis + (election ? durationMillis / 2 : durationMillis), () -> down = false);
    after(
        atMillis + durationMillis,
        () -> {
          fault(OperationType.INFO, "healed");
          role(election ? "n1" : "n0", "leader");
        });
    after(
        atMillis + durationMillis + 5,
        () -> nemesis(OperationType.INFO, "recovery", Map.of("unrecovered", List.of())));
  }

  /** Lets time pass in which nothing happens. */
  void pass(long millis) {
    now += millis * MILLI;
  }

  private void fault(OperationType type, String stage) {
    nemesis(type, "power-loss", Map.of("stage", stage, "number", 0L, "nodes", List.of("n0")));
  }

  void role(String node, String role) {
    nemesis(OperationType.INFO, "role", Map.of("node", node, "group", GROUP, "role", role));
  }

  private void nemesis(OperationType type, String f, Object value) {
    event(Operation.NEMESIS, type, f, SampleFaults.withTraits(f, value), null, null, null);
  }

  /** Reads every queue of every replica to its end. */
  void finalRead() {
    for (String node : NODES) {
      Client client = new Client();
      logs.forEach(
          (queue, common) -> {
            List<String> log = replicas.getOrDefault(node + " " + queue, common);
            if (!log.isEmpty()) {
              client.invoke(LogOperations.FINAL_READ, queue, node, 0L);
              client.end(OperationType.OK, pairs(log, 0, Integer.MAX_VALUE), null);
            }
            List<Long> ends = List.of(0L, (long) log.size());
            client.invoke(LogOperations.FINAL_READ_END, queue, node, ends);
            client.end(OperationType.OK, ends, null);
          });
    }
  }

  HistorySource history() {
    return HistorySource.of("simulated", operations);
  }
}
