package org.ordeal.verdict.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.FaultTarget;

/** Injects and heals faults, and records their evidence. */
record Nemesis(Testbed testbed, World world, Cluster cluster) {
  /** More than twice the time that any simulated system declares for a fail-over. */
  private static final int FAIL_OVER_MILLIS = 50_000;

  FaultRecord inject(Fault fault, int number) {
    List<Broker> victims = victims(fault);
    List<String> names = victims.stream().map(broker -> broker.name).toList();
    var info =
        new ClusterEvent.FaultInfo(
            fault.label, number, fault.traits(), fault.target, names, Map.of(), null);
    Consumer<Stage> reach = stage -> world.write(new ClusterEvent.FaultChanged(info, stage, null));
    List<Evidence> evidence = new ArrayList<>();
    Map<Broker, List<LogEntry>> dropped = new LinkedHashMap<>();

    reach.accept(Stage.BEGINNING);
    long startNanos = world.nanos();
    testbed.truth.faultBegins(fault);
    for (Broker broker : victims) {
      if (fault.endsProcess()) {
        broker.kill();
        evidence.add(new Evidence(world.nanos(), broker.name, "is gone", Fact.ENDED));
      } else {
        broker.isolated = true;
        evidence.add(
            new Evidence(world.nanos(), broker.name, "separated " + broker.name, Fact.CUT));
      }
      if (fault.cutsPower()) {
        dropped.put(broker, broker.losePower());
        testbed.truth.droppedByPowerLoss(dropped.get(broker));
        Fact fact = dropped.get(broker).isEmpty() ? Fact.DROPPED_NOTHING : Fact.DROPPED_UNSYNCED;
        evidence.add(new Evidence(world.nanos(), broker.name, "its disk lost power", fact));
      }
    }
    reach.accept(Stage.ACTIVE);
    hold(fault);

    reach.accept(Stage.HEALING);
    dropped.forEach((broker, entries) -> broker.reportLog(true, entries));
    testbed.runFor(world.random.nextInt(500, 2_000));
    for (Broker broker : victims) {
      broker.isolated = false;
      broker.up = !world.has(Bug.BROKER_STAYS_DOWN) || broker != victims.getFirst();
    }
    long endNanos = world.nanos();
    reach.accept(Stage.HEALED);
    cluster.reportLogs();
    return new FaultRecord(
        fault.label,
        fault.traits(),
        fault.target,
        names,
        Map.of(),
        startNanos,
        endNanos,
        true,
        evidence,
        Map.of());
  }

  private List<Broker> victims(Fault fault) {
    return switch (fault) {
      case KILL_ALL, POWER_ALL -> cluster.brokers;
      case KILL_LEADER, POWER_LEADER, ISOLATE_LEADER -> List.of(cluster.leader());
      case KILL_FOLLOWER ->
          cluster.brokers.stream().filter(broker -> broker != cluster.leader()).limit(1).toList();
    };
  }

  private void hold(Fault fault) {
    if (fault.target == FaultTarget.LEADER && world.scenario.setup().topology().elects()) {
      boolean replaced = testbed.runUntil(cluster::isLed, FAIL_OVER_MILLIS);
      testbed.truth.breachIf(!replaced, Breach.NO_FAIL_OVER, fault);
    }
    testbed.runFor(world.random.nextInt(1_000, 3_000));
  }
}
