package org.ordeal.verdict.simulation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPOutputStream;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Operation;
import org.ordeal.history.format.HistoryWriter;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;

/** Takes a {@link Testbed} through the stages of a real run, and writes the files of that run. */
final class Simulation {
  static final int RECOVERY_MILLIS = 60_000;

  private static final int CATCH_UP_MILLIS = 90_000;
  private static final int SETTLE_MILLIS = 150_000;
  private static final int SENDS_PER_SECOND = 7;

  private final Scenario scenario;
  private final Testbed testbed;
  private final World world;
  private final Cluster cluster;
  private final Truth truth;
  private final Inspector inspector;
  private final List<FaultRecord> faults = new ArrayList<>();
  private final List<RunEvidence.Round> rounds = new ArrayList<>();
  private final List<InconclusiveReason> stalls = new ArrayList<>();
  private final Set<String> unrecovered = new TreeSet<>();

  private Simulation(Scenario scenario) {
    this.scenario = scenario;
    this.testbed = new Testbed(scenario);
    this.world = testbed.world;
    this.cluster = testbed.cluster;
    this.truth = testbed.truth;
    this.inspector = new Inspector(testbed);
  }

  /** Writes a run, and returns an example for each guarantee that its cluster was seen to break. */
  static Map<Breach, String> run(Scenario scenario, RunDirectory directory) throws IOException {
    Simulation simulation = new Simulation(scenario);
    simulation.load();
    simulation.close();
    simulation.write(directory);
    return simulation.truth.breaches;
  }

  private void load() {
    testbed.setRate(SENDS_PER_SECOND);
    testbed.producers.sweep();
    testbed.runFor(1_000);
    world.write(new ClusterEvent.LoadCarried());
    awaitFlow();
    for (Fault fault : scenario.faults()) {
      if (!round(fault)) {
        break;
      }
      testbed.producers.sweep();
      awaitFlow();
    }
    truth.faultsAreOver();
    testbed.setRate(0);
    cluster.endWatch();
  }

  private void awaitFlow() {
    long wanted =
        truth.acknowledged.size() + RunInfo.Criteria.MIN_SAMPLES + world.random.nextInt(5, 15);
    testbed.runUntil(() -> truth.acknowledged.size() >= wanted, RECOVERY_MILLIS);
  }

  /** Returns whether the cluster is fit for another fault. */
  private boolean round(Fault fault) {
    faults.add(new Nemesis(testbed, world, cluster).inject(fault, faults.size()));
    boolean fit = recover();
    long recoveredMillis = world.millis();
    fit = fit && (!scenario.rounds() || readRound());
    long readNanos = world.nanos();
    fit = fit && catchUp(recoveredMillis);
    if (scenario.rounds()) {
      rounds.add(
          new RunEvidence.Round(
              rounds.size(), 1, scenario.guaranteeUnder(List.of(fault)), fit ? readNanos : null));
    }
    return fit;
  }

  private boolean recover() {
    testbed.runUntil(
        () -> cluster.takesSends() && cluster.running().equals(cluster.brokers), RECOVERY_MILLIS);
    cluster.brokers.stream()
        .filter(broker -> !broker.up)
        .forEach(broker -> unrecovered.add(broker.name));
    if (!cluster.takesSends()) {
      unrecovered.add(Queues.BROKER_GROUP);
    }
    cluster.reportRoles();
    boolean recovered = unrecovered.isEmpty();
    world.write(
        new ClusterEvent.RecoveryEnded(
            recovered, List.copyOf(unrecovered), recovered ? null : "It did not serve again."));
    return recovered;
  }

  private boolean readRound() {
    testbed.producers.sweep();
    awaitFlow();
    testbed.setRate(0);
    world.write(new ClusterEvent.LoadPaused(true));
    testbed.runUntil(testbed.producers::isIdle, RECOVERY_MILLIS);
    boolean agree = inspector.readRound().isEmpty();
    world.write(new ClusterEvent.LoadPaused(false));
    testbed.setRate(SENDS_PER_SECOND);
    return agree;
  }

  /** Waits until a new message of each queue has arrived. A lower rate keeps the history short. */
  private boolean catchUp(long sinceMillis) {
    List<String> stalled = new ArrayList<>(scenario.queues());
    for (int waited = 0; waited < CATCH_UP_MILLIS && !stalled.isEmpty(); waited += 1_000) {
      if (waited % 5_000 == 0) {
        testbed.producers.sweep();
      }
      testbed.setRate(waited < 5_000 ? SENDS_PER_SECOND : 1);
      testbed.runFor(1_000);
      stalled.removeIf(
          queue -> truth.acknowledgedSince(queue, sinceMillis).anyMatch(truth::hasArrived));
    }
    testbed.setRate(SENDS_PER_SECOND);
    if (stalled.isEmpty()) {
      world.write(new ClusterEvent.CaughtUp());
      return true;
    }
    stalled.forEach(
        queue ->
            truth.breachIf(
                truth.acknowledgedSince(queue, sinceMillis).findAny().isEmpty(),
                Breach.UNRECOVERED,
                queue));
    recover();
    stalls.add(
        new InconclusiveReason(
            InconclusiveReason.Kind.NOT_SERVING,
            "With no fault active, the cluster made no progress with %s.".formatted(stalled)));
    return false;
  }

  private void close() {
    settle();
    unrecovered.addAll(inspector.readFinally());
    if (cluster.takesSends()) {
      List<Message> served = inspector.served();
      truth.checkKept(cluster.leader(), served);
      scenario.queues().forEach(queue -> truth.checkDelivered(inspector.served(queue)));
      List<Message> missing =
          truth.acknowledged.stream()
              .filter(one -> !one.rollsBack() && !served.contains(one))
              .toList();
      boolean inLogs = inspector.searchFiles(missing);
      if (missing.stream().anyMatch(one -> !Queues.isHeld(one.queue()))
          && (inLogs || !unrecovered.isEmpty())) {
        confirmLoss();
      }
      if (unrecovered.isEmpty()) {
        restartAndReadAgain(inspector.served());
      }
    }
    truth.breachIf(!unrecovered.isEmpty(), Breach.UNRECOVERED, unrecovered);
  }

  private void settle() {
    testbed.runUntil(testbed.producers::isIdle, RECOVERY_MILLIS);
    if (cluster.takesSends() && !scenario.readsLog()) {
      testbed.runUntil(testbed::isIdle, SETTLE_MILLIS);
      // A real run cannot see that the brokers are idle: it waits for what it misses.
      if (!truth.isComplete(inspector.served())) {
        testbed.runFor(SETTLE_MILLIS);
      }
      world.invoke(world.newProcess(), DeliveryOperations.SETTLE, null, null, null).ok();
    }
  }

  /** Restarts the brokers in an orderly way while the consumers run, and repeats the final read. */
  private void confirmLoss() {
    cluster.running().forEach(Broker::storeProgress);
    restartBrokers();
    settle();
    unrecovered.addAll(inspector.readFinally());
    truth.checkKept(cluster.leader(), inspector.served());
  }

  /** Lets the progress reach the replicas and their disks, and sees whether it survives a kill. */
  private void restartAndReadAgain(List<Message> served) {
    testbed.runFor(QueueConsumer.COMMIT_MILLIS);
    testbed.endReaders();
    cluster.leader().progress.put("ordeal-probe@ordeal-reader/0", 1); // the harness's last commit
    testbed.runFor(scenario.setup().copyMillis() + scenario.setup().storeMillis() + 1_000L);
    Set<Map<String, String>> progress = inspector.readProgress();

    if (restartBrokers()) {
      unrecovered.addAll(inspector.readAgain());
      progress.addAll(inspector.readProgress());
      truth.checkKept(cluster.leader(), inspector.served());
      truth.breachIf(progress.size() > 1, Breach.PROGRESS_LOST, progress);
      truth.breachIf(inspector.served().size() > served.size(), Breach.PROGRESS_LOST, "a replay");
    }
  }

  /** Returns whether the cluster came back. */
  private boolean restartBrokers() {
    world.write(new ClusterEvent.BrokersRestarted(false));
    cluster.brokers.forEach(Broker::kill);
    testbed.runFor(1_000);
    for (Broker broker : cluster.brokers) {
      if (world.has(Bug.CLOSING_RESTART_CUTS_LOG)) {
        cluster.cutLog(broker);
      }
      broker.up = true;
      world.write(new ClusterEvent.NodeStarted(broker.name, null));
    }
    world.write(new ClusterEvent.BrokersRestarted(true));
    return recover();
  }

  private void write(RunDirectory run) throws IOException {
    for (Broker broker : cluster.brokers) {
      Path file = run.durabilityLog(broker.name);
      Files.createDirectories(file.getParent());
      try (var out = new GZIPOutputStream(Files.newOutputStream(file))) {
        out.write(broker.unmount().getBytes(StandardCharsets.UTF_8));
      }
    }
    try (HistoryWriter writer = HistoryWriter.create(run.file("history.jsonl"))) {
      for (Operation operation : world.history) {
        writer.write(operation);
      }
    }
    List<String> reasons =
        unrecovered.stream().map(name -> name + " did not serve again.").toList();
    var nodes =
        new RunEvidence.Nodes(List.copyOf(unrecovered), reasons, List.of(), Map.of(), Map.of());
    run.write(scenario.info());
    run.write(
        new RunEvidence(
            faults,
            nodes,
            truth.acknowledged.size(),
            List.of(),
            stalls,
            List.of(),
            rounds,
            scenario.queues()));
  }
}
