package org.ordeal.runner.plan;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;

/** Runs the scheduler for a made-up cluster. */
record Planner(
    FaultCatalogue catalogue,
    List<PlannedNode> members,
    Set<FaultRequirement> offers,
    long warmUpMillis) {

  static final RunSpec RUN = RunSpec.of("durability");
  static final Configuration SAFE = new Configuration(Topology.DLEDGER, Flush.SYNC, Map.of());

  Planner(FaultCatalogue catalogue, List<PlannedNode> members, Set<FaultRequirement> offers) {
    this(catalogue, members, offers, 0);
  }

  /** Returns the planner of one group that can take every real fault. */
  static Planner of(int brokers) {
    return new Planner(
        FaultCatalogue.ofClassPath(),
        FakeFault.members(brokers),
        Set.of(FaultRequirement.values()));
  }

  static RunSpec run(long seed, long millis, String faults) {
    return RUN.withSeed(seed)
        .withFaults(FaultRequest.parse(List.of(faults.split(","))), Duration.ofMillis(millis));
  }

  Timetable plan(RunSpec run, Configuration configuration) {
    return new Scheduler(
            run, new FaultValidator(catalogue, members, offers), configuration, warmUpMillis)
        .plan();
  }

  Schedule plan(long seed, long millis, List<FaultRequest> requests) {
    return plan(RUN.withSeed(seed).withFaults(requests, Duration.ofMillis(millis)), SAFE)
        .schedule();
  }

  Schedule mixed(long seed, long millis, Configuration configuration) {
    return plan(run(seed, millis, "mixed"), configuration).schedule();
  }

  Schedule declare(Schedule schedule) {
    return plan(RUN.withSchedule(schedule), SAFE).schedule();
  }
}
