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

/**
 * Runs of mutants and controls on real clusters.
 *
 * @param store where run directories go
 */
public record MutantRuns(Path store, Trials trials) implements Benchmark.Runs {

  private static final Duration BLIND_TIME = Duration.ofSeconds(30);

  @Override
  public Trial run(Subject subject, Mode mode, long seed, String build)
      throws InterruptedException {
    RunSpec spec = request(subject, mode, seed);
    long begun = System.nanoTime();
    Invocation invocation = new Invocation(List.of("ordeal", "detect", subject.id()), store);
    RunOutcome outcome = trials.run(Trials.plan(spec), invocation);
    Set<String> found = outcome.results().broken();
    long reached = MutantSystem.reached(outcome.directory());
    return new Trial(
        subject.id(),
        mode,
        seed,
        build,
        DetectionOutcome.of(subject, outcome.results(), found, reached),
        List.copyOf(found),
        reached,
        (System.nanoTime() - begun) / 1e9,
        outcome.directory().path().toString());
  }

  static RunSpec request(Subject subject, Mode mode, long seed) {
    Subject.Scenario scenario = subject.scenario();
    LoadShape shape = new LoadShape(null, null, scenario.messageBytes());
    RunSpec common =
        RunSpec.of(scenario.workload())
            .withSystem("mutant:" + subject.id())
            .withCluster(
                RunSpec.Cluster.of(scenario.topology(), scenario.flush())
                    .withNameServers(scenario.nameServers())
                    .withProperties(scenario.properties()))
            .withLoad(
                new RunSpec.Load(
                    scenario.workload(),
                    BLIND_TIME,
                    scenario.rate(),
                    scenario.clients(),
                    shape,
                    true))
            .withSeed(seed);
    return switch (mode) {
      case DIRECTED ->
          common.withSchedule(scenario.schedule(seed)).withRequirement(scenario.require());
      case BLIND -> common.withFaults(List.of(FaultRequest.MIXED), BLIND_TIME);
    };
  }
}
