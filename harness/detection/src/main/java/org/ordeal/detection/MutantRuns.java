package org.ordeal.detection;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.Run;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.workloads.Workloads;

/**
 * Runs of mutants and controls on real clusters.
 *
 * @param store where run directories go
 */
public record MutantRuns(Path store, ClusterRuntime runtime, Interruption interruption)
    implements Benchmark.Runs {

  private static final Duration BLIND_TIME = Duration.ofSeconds(30);
  private static final Duration RECOVERY = Duration.ofSeconds(60);

  @Override
  public Trial run(Subject subject, Mode mode, long seed, String build)
      throws InterruptedException {
    stopIfAsked();
    long begun = System.nanoTime();
    String name = "mutant:" + subject.id();
    SystemUnderTest system = Systems.resolve(name, _ -> {});
    RunPlan plan =
        RunPlan.of(
            request(subject, mode, seed), Workloads.all(), FaultCatalogue.ofClassPath(), runtime);
    RunOutcome outcome =
        Run.of(plan, runtime, system, Progress.silent(), interruption)
            .execute(new Invocation(List.of("ordeal", "detect", subject.id()), store));
    if (outcome.results().verdict() == Verdict.UNKNOWN) {
      stopIfAsked();
    }
    Set<String> found = outcome.results().broken();
    long reached = reached(outcome);
    return new Trial(
        subject.id(),
        mode,
        seed,
        build,
        Outcome.of(subject, outcome.results(), found, reached),
        List.copyOf(found),
        reached,
        (System.nanoTime() - begun) / 1e9,
        outcome.directory().path().toString());
  }

  private void stopIfAsked() throws InterruptedException {
    if (interruption.asked()) {
      throw new InterruptedException("The user asked to stop.");
    }
  }

  private static long reached(RunOutcome outcome) {
    try {
      return MutantSystem.reached(outcome.directory());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  RunSpec request(Subject subject, Mode mode, long seed) {
    Subject.Scenario scenario = subject.scenario();
    RunSpec blind =
        new RunSpec(
            "mutant:" + subject.id(),
            RunSpec.Cluster.of(scenario.topology(), scenario.flush())
                .withNameServers(scenario.nameServers())
                .withRuntime(runtime.name())
                .withProperties(scenario.properties()),
            new RunSpec.Load(
                scenario.workload(),
                BLIND_TIME,
                scenario.rate(),
                scenario.clients(),
                new LoadShape(null, null, scenario.messageBytes())),
            new RunSpec.Faults(
                mode == Mode.DIRECTED ? List.of() : List.of(FaultRequest.MIXED), null, RECOVERY),
            Requirement.DOCUMENTED,
            seed);
    return mode == Mode.DIRECTED
        ? blind.withSchedule(scenario.schedule(seed)).withRequirement(scenario.require())
        : blind;
  }
}
