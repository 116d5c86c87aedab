package org.ordeal.detection;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.ordeal.campaigns.Job;
import org.ordeal.campaigns.JobOutcome;
import org.ordeal.history.Schedule;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.run.Invocation;
import org.ordeal.workloads.ApplicationWorkload;

/**
 * Runs of mutants and controls on real clusters, each with the scenario that was written for it.
 *
 * @param invocation its store is where run directories go
 */
public record MutantRuns(Invocation invocation) implements Benchmark.Runs {

  @Override
  public Job<Trial> job(Subject subject, long seed, String build, UnaryOperator<Trial> ended) {
    return Job.ofRun(
        "",
        request(subject, seed),
        invocation,
        outcome -> ended.apply(trial(subject, seed, build, outcome)));
  }

  private static Trial trial(Subject subject, long seed, String build, JobOutcome outcome) {
    Set<String> found = outcome.results().violations();
    long reached = MutantSystem.reached(outcome.run().directory().path());
    boolean named = subject.anomalies().stream().anyMatch(found::contains);
    return new Trial(
        subject.id(),
        Mode.DIRECTED,
        seed,
        build,
        DetectionOutcome.of(subject, outcome.results().verdict(), named, reached),
        List.copyOf(found),
        reached,
        outcome.seconds(),
        outcome.run().directory().path().toString());
  }

  static RunSpec request(Subject subject, long seed) {
    RunSpec run =
        Objects.requireNonNullElse(
            subject.run(),
            RunSpec.of(ApplicationWorkload.NAME)
                .withFaults(List.of(FaultRequest.MIXED), Duration.ofMinutes(1)));
    Schedule timed = run.faults().schedule();
    if (timed != null) {
      run = run.withSchedule(new Schedule(seed, timed.durationMillis(), timed.faults()));
    }
    return run.withSystem("mutant:" + subject.id()).withSeed(seed);
  }
}
