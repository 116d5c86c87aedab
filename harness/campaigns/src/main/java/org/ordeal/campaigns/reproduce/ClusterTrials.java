package org.ordeal.campaigns.reproduce;

import java.util.function.Consumer;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.campaigns.reproduce.Reproducer.Result;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.model.failure.UsageException;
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
 * Runs candidates on clusters.
 *
 * @param request everything that a candidate does not vary
 * @param signature its failure
 * @param say takes a line for each run
 */
public record ClusterTrials(
    RunSpec request,
    Invocation invocation,
    Signature signature,
    SystemUnderTest system,
    ClusterRuntime runtime,
    Interruption interruption,
    Consumer<String> say)
    implements Reproducer.Trial {

  /** A candidate that no cluster can carry out proves nothing. */
  @Override
  public Attempt run(Candidate candidate) throws InterruptedException {
    stopIfAsked();
    long begun = System.nanoTime();
    RunOutcome outcome;
    try {
      RunPlan plan =
          RunPlan.of(candidate.of(request), Workloads.all(), FaultCatalogue.ofClassPath(), runtime);
      outcome = Run.of(plan, runtime, system, Progress.silent(), interruption).execute(invocation);
    } catch (UsageException impossible) {
      say.accept("A variant was left out: " + impossible.getMessage());
      return new Attempt(Result.INCONCLUSIVE, (System.nanoTime() - begun) / 1e9);
    }
    Result result = signature.in(outcome.results());
    if (result == Result.INCONCLUSIVE) {
      stopIfAsked();
    }
    double seconds = (System.nanoTime() - begun) / 1e9;
    say.accept(
        "%s (%.0f s): %s"
            .formatted(
                switch (result) {
                  case FAILED -> "failed";
                  case HELD -> "did not fail with " + signature.worst();
                  case INCONCLUSIVE -> "inconclusive: " + outcome.results().reason();
                },
                seconds,
                outcome.directory().path()));
    return new Attempt(result, seconds);
  }

  private void stopIfAsked() throws InterruptedException {
    if (interruption.asked()) {
      throw new InterruptedException("The user asked to stop.");
    }
  }
}
