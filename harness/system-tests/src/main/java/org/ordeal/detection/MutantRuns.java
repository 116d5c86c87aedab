package org.ordeal.detection;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.ordeal.campaigns.Trials;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.workloads.ApplicationWorkload;

/**
 * Runs of mutants and controls on real clusters, each with the scenario that was written for it.
 *
 * @param store where run directories go
 */
public record MutantRuns(Path store, Trials trials) implements Benchmark.Runs {

  @Override
  public Trial run(Subject subject, long seed, String build) throws InterruptedException {
    RunSpec spec = request(subject, seed);
    long begun = System.nanoTime();
    Invocation invocation = new Invocation(List.of("ordeal", "dev", "detect", subject.id()), store);
    RunOutcome outcome = trials.run(Trials.plan(spec), invocation);
    Set<String> found = outcome.results().broken();
    long reached = MutantSystem.reached(outcome.directory().path());
    boolean named = subject.anomalies().stream().anyMatch(found::contains);
    return new Trial(
        subject.id(),
        Mode.DIRECTED,
        seed,
        build,
        DetectionOutcome.of(subject, outcome.results().verdict(), named, reached),
        List.copyOf(found),
        reached,
        (System.nanoTime() - begun) / 1e9,
        outcome.directory().path().toString());
  }

  static RunSpec request(Subject subject, long seed) {
    Subject.Scenario scenario = subject.scenario();
    if (scenario == null) {
      return RunSpec.of(ApplicationWorkload.NAME)
          .withSystem("mutant:" + subject.id())
          .withSeed(seed)
          .withFaults(List.of(FaultRequest.MIXED), Duration.ofMinutes(1));
    }
    LoadShape shape = new LoadShape(null, null, scenario.messageBytes());
    return RunSpec.of(scenario.workload())
        .withSystem("mutant:" + subject.id())
        .withCluster(
            RunSpec.Cluster.of(scenario.topology(), scenario.flush())
                .withNameServers(scenario.nameServers())
                .withProperties(scenario.properties()))
        .withLoad(
            new RunSpec.Load(
                scenario.workload(),
                Duration.ofSeconds(scenario.seconds()),
                scenario.rate(),
                scenario.clients(),
                shape,
                true))
        .withSeed(seed)
        .withSchedule(scenario.schedule(seed))
        .withRequirement(scenario.require());
  }
}
