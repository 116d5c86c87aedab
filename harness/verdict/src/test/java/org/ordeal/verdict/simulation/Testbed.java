package org.ordeal.verdict.simulation;

import static org.ordeal.history.messaging.Feature.FIFO;
import static org.ordeal.history.messaging.Feature.POP;
import static org.ordeal.history.messaging.Feature.PUSH;
import static org.ordeal.history.messaging.Feature.RETRIES;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.ProcessorTime;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.model.configuration.Topology;
import org.ordeal.verdict.simulation.Scenario.Machine;

/** The cluster and its clients on a machine that may be slow. Time passes only here. */
final class Testbed {
  private static final int SAMPLE_MILLIS = 2_000;

  final World world;
  final Truth truth;
  final Cluster cluster;
  final Producers producers;

  private final Scheduler scheduler;
  private final Transactions transactions;
  private final List<Reader> readers = new ArrayList<>();
  private int sendsPerSecond;
  private boolean starving;

  Testbed(Scenario scenario) {
    world = new World(scenario);
    truth = new Truth(world);
    cluster = new Cluster(world, truth);
    scheduler = new Scheduler(world, cluster);
    transactions = new Transactions(world, cluster, truth);
    producers = new Producers(world, cluster, truth, transactions);
    startGroups(scenario.features(), scenario.queues());
    scenario.queues().stream()
        .filter(
            queue ->
                Queues.isHeld(queue)
                    || truth.groups.stream().noneMatch(group -> group.covers(queue)))
        .forEach(queue -> readers.add(new QueueReader(world, cluster, truth, queue)));
  }

  private void startGroups(Set<Feature> features, List<String> queues) {
    if (features.contains(PUSH)) {
      Subscription group =
          join(
              PUSH,
              ConsumerKind.PUSH,
              queues,
              features.contains(RETRIES) ? 1 : Subscription.ENDLESS,
              Scheduler.RETRY_MILLIS);
      Stream.concat(queues.stream(), Stream.of(Queues.PUSH_RETRIES))
          .forEach(queue -> readers.add(new QueueConsumer(world, cluster, truth, group, queue)));
      readers.add(new DeadLetterReader(world, cluster, truth, group, new HashSet<>()));
    }
    if (features.contains(FIFO)) {
      String queue = Queues.of(MessageType.FIFO);
      Subscription group =
          join(FIFO, ConsumerKind.ORDERLY, List.of(queue), Subscription.ENDLESS, 0);
      readers.add(new LockRivals(world, cluster, truth));
      readers.add(new QueueConsumer(world, cluster, truth, group, queue));
    }
    if (features.contains(POP)) {
      Subscription group =
          join(POP, ConsumerKind.POP, queues, Subscription.ENDLESS, Scheduler.INVISIBLE_MILLIS);
      for (String topic : group.topics()) {
        List<String> own = new ArrayList<>(queues);
        own.removeIf(queue -> !Queues.topic(queue).equals(topic));
        own.add(Queues.popRetries(own.getFirst()));
        readers.add(new PopConsumer(world, cluster, truth, group, own, world.newProcess()));
      }
    }
  }

  private Subscription join(
      Feature feature, ConsumerKind kind, List<String> queues, int retries, long retryMillis) {
    List<String> topics = queues.stream().map(Queues::topic).distinct().toList();
    var group =
        new Subscription(
            feature.group(), kind, topics, Subscription.Filter.ALL, false, retries, retryMillis);
    world
        .invoke(
            world.newProcess(),
            DeliveryOperations.JOIN,
            group.group(),
            null,
            new TreeMap<>(group.value()))
        .ok();
    truth.groups.add(group);
    return group;
  }

  /** Sets the mean rate of the load, from 0 to 10. */
  void setRate(int perSecond) {
    sendsPerSecond = perSecond;
  }

  void endReaders() {
    readers.clear();
  }

  boolean isIdle() {
    return producers.isIdle()
        && scheduler.isIdle()
        && readers.stream().allMatch(Reader::isIdle)
        && transactions.undecided().isEmpty();
  }

  void runFor(long millis) {
    runUntil(() -> false, millis);
  }

  /** Returns whether the condition came true within the time. */
  boolean runUntil(BooleanSupplier condition, long timeoutMillis) {
    long deadline = world.millis() + timeoutMillis;
    while (!condition.getAsBoolean()) {
      if (world.millis() >= deadline) {
        return false;
      }
      tick();
    }
    return true;
  }

  private void tick() {
    world.tick();
    cluster.runTimers();
    if (getsProcessor(Machine.SLOW_BROKERS)) {
      cluster.tick();
      scheduler.tick();
      transactions.tick();
    }
    producers.tick();
    if (world.random.nextInt(1_000 / World.TICK_MILLIS) < sendsPerSecond) {
      producers.sendToAnyQueue();
    }
    if (getsProcessor(Machine.SLOW_CONSUMERS)) {
      readers.forEach(Reader::tick);
    }
    if (world.every(SAMPLE_MILLIS)) {
      sampleProcessors();
      starving ^= world.oneIn(starving ? 3 : 8);
    }
  }

  private boolean starves(Machine machine) {
    return starving && world.scenario.machine() == machine;
  }

  private boolean getsProcessor(Machine slow) {
    return !starves(slow) || world.oneIn(12);
  }

  private void sampleProcessors() {
    Map<String, ProcessorTime> times = new TreeMap<>();
    // The controllers run in the NameServers, which are then no bystanders.
    times.put(
        world.scenario.setup().topology() == Topology.CONTROLLER ? "harness" : "ns0",
        time(world.scenario.machine() == Machine.STARVED_BYSTANDER));
    times.put("c0", time(starves(Machine.SLOW_CONSUMERS)));
    cluster
        .running()
        .forEach(broker -> times.put(broker.name, time(starves(Machine.SLOW_BROKERS))));
    world.write(new ClusterEvent.ProcessorsUsed(SAMPLE_MILLIS, 2, times));
  }

  private static ProcessorTime time(boolean starved) {
    return starved ? new ProcessorTime(100, 9_000, 1_800) : new ProcessorTime(200, 100, 20);
  }
}
