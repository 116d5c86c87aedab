package org.ordeal.verdict.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.history.messaging.Feature.DELAY_LEVELS;
import static org.ordeal.history.messaging.Feature.FIFO;
import static org.ordeal.history.messaging.Feature.POP;
import static org.ordeal.history.messaging.Feature.PUSH;
import static org.ordeal.history.messaging.Feature.RETRIES;
import static org.ordeal.history.messaging.Feature.TRANSACTIONS;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.messaging.Feature;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.SampleRuns;

/**
 * The plan of one simulated run.
 *
 * @param features of the workload {@code application}; none for the workload {@code log}
 * @param faults one after the other, each after the recovery from the last
 * @param rounds whether the replicas are read after each fault
 */
record Scenario(
    long seed,
    Bug bug,
    Setup setup,
    Set<Feature> features,
    List<Fault> faults,
    boolean rounds,
    Machine machine) {

  /** The processes that lack processor time. */
  enum Machine {
    FAST,
    /** A process that no request needs is starved all the time. */
    STARVED_BYSTANDER,
    /** The brokers are starved for some seconds, again and again. */
    SLOW_BROKERS,
    /** The same for the consumers. */
    SLOW_CONSUMERS;

    boolean isSlow() {
      return this == SLOW_BROKERS || this == SLOW_CONSUMERS;
    }
  }

  /**
   * The system and its settings.
   *
   * @param apache whether it declares the traits of Apache RocketMQ, and so may serve stale reads
   * @param flushMillis interval of the log's flush under ASYNC_FLUSH
   * @param storeMillis interval at which a broker writes its progress to disk
   * @param copyMillis interval at which followers copy that progress
   */
  record Setup(
      boolean apache,
      Topology topology,
      boolean sync,
      boolean hardened,
      int flushMillis,
      int storeMillis,
      int copyMillis) {

    int replicas() {
      return topology == Topology.SINGLE ? 1 : topology.elects() ? 3 : 2;
    }

    /** Returns the number of brokers that have a message when it is acknowledged. */
    int quorum() {
      return switch (topology) {
        case SINGLE, ASYNC_MASTER -> 1;
        case DLEDGER -> 2;
        case SYNC_MASTER, CONTROLLER -> hardened ? 2 : 1;
      };
    }

    boolean electsAnyReplica() {
      return topology == Topology.CONTROLLER && !hardened;
    }

    /** States the documented table of guarantees again, independently of the judge. */
    boolean mayLoseTo(Fault fault) {
      boolean copyLeft =
          fault == Fault.POWER_LEADER && quorum() > 1 && topology != Topology.DLEDGER;
      return electsAnyReplica() || (fault.cutsPower() && !sync && !copyLeft);
    }

    private boolean allows(Fault fault) {
      return (fault != Fault.KILL_FOLLOWER || replicas() > 1)
          && (fault != Fault.ISOLATE_LEADER || topology == Topology.DLEDGER);
    }
  }

  /** Draws a scenario in which the bug can show. */
  static Scenario of(long seed, Bug bug) {
    SplittableRandom random = new SplittableRandom(seed);
    return Stream.generate(() -> draw(seed, bug, random))
        .filter(bug.needs)
        .findFirst()
        .orElseThrow();
  }

  private static Scenario draw(long seed, Bug bug, SplittableRandom random) {
    Setup setup =
        new Setup(
            random.nextInt(3) > 0,
            any(Topology.values(), random),
            random.nextBoolean(),
            random.nextBoolean(),
            random.nextInt(300, 5_000),
            random.nextInt(1_000, 60_000),
            random.nextInt(1_000, 30_000));
    Set<Feature> features = EnumSet.noneOf(Feature.class);
    if (random.nextInt(6) > 0) {
      features.add(Feature.SENDS);
      Stream.of(PUSH, RETRIES, FIFO, POP, DELAY_LEVELS, TRANSACTIONS)
          .filter(_ -> random.nextInt(5) < 2)
          .forEach(feature -> features.addAll(List.of(feature, feature.base())));
    }
    List<Fault> faults =
        Stream.generate(() -> any(Fault.values(), random))
            .filter(setup::allows)
            .limit(random.nextInt(1, 4))
            .toList();
    Machine machine = random.nextBoolean() ? Machine.FAST : any(Machine.values(), random);
    return new Scenario(seed, bug, setup, features, faults, random.nextInt(4) > 0, machine);
  }

  private static <T> T any(T[] values, SplittableRandom random) {
    return values[random.nextInt(values.length)];
  }

  boolean readsLog() {
    return features.isEmpty();
  }

  boolean mayLose() {
    return faults.stream().anyMatch(setup::mayLoseTo);
  }

  boolean isReplicated() {
    return setup.replicas() > 1;
  }

  boolean hitsLeaderFirst() {
    return faults.getFirst() != Fault.KILL_FOLLOWER;
  }

  boolean failsOver() {
    return setup.topology.elects() && faults.getFirst().target == FaultTarget.LEADER;
  }

  /** Returns the queues of the load: two for plain messages, and one for each other type. */
  List<String> queues() {
    return Stream.concat(
            Stream.of(Queues.PLAIN, Queues.SECOND_PLAIN),
            features.stream().map(Feature::type).map(Queues::of))
        .distinct()
        .toList();
  }

  Guarantee guaranteeUnder(List<Fault> some) {
    Set<Integer> losesTo =
        IntStream.range(0, some.size())
            .filter(i -> setup.mayLoseTo(some.get(i)))
            .boxed()
            .collect(Collectors.toSet());
    return new Guarantee(losesTo.isEmpty(), false, losesTo, "The documented guarantee.");
  }

  /** Returns {@code run.json}. */
  RunInfo info() {
    Map<String, String> settings =
        new TreeMap<>(setup.hardened ? setup.topology.hardened() : Map.of());
    settings.put("flushIntervalCommitLog", String.valueOf(setup.flushMillis));
    settings.put("flushConsumerOffsetInterval", String.valueOf(setup.storeMillis));
    settings.put("flushDelayOffsetInterval", String.valueOf(setup.storeMillis));
    RunSpec spec =
        RunSpec.of(readsLog() ? "log" : "application")
            .withSystem(setup.apache ? "rocketmq:5.5.1" : "reference");
    spec =
        spec.withCluster(
            spec.cluster().withMode(setup.topology, setup.sync ? Flush.SYNC : Flush.ASYNC));
    assertThat(spec.cluster().groupSize()).isEqualTo(setup.replicas());
    Stream<String> checks =
        readsLog() ? Stream.of("log", "linearizable-log") : features.stream().map(Feature::check);
    var criteria =
        new RunInfo.Criteria(
            guaranteeUnder(faults),
            Stream.concat(checks, Stream.of("availability")).distinct().toList(),
            RunInfo.Criteria.MIN_SAMPLES,
            features.stream().map(Feature::label).toList());
    var disks = new RunInfo.DiskTiming("ext4", 30_000, 5_000, false);
    RunInfo sample = SampleRuns.info(spec, criteria.guarantee());
    return new RunInfo(
        sample.origin(),
        spec,
        "",
        sample.traits(),
        new RunInfo.Setup(settings, List.of(), List.of(), null, disks, null),
        criteria,
        null);
  }
}
