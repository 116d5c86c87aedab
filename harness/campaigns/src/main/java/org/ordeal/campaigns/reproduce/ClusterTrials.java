package org.ordeal.campaigns.reproduce;

import org.ordeal.campaigns.Trials;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.campaigns.reproduce.Reproducer.Result;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.RunOutcome;

/**
 * Runs candidates on clusters.
 *
 * @param request everything that a candidate does not vary
 * @param signature its failure
 */
public record ClusterTrials(
    Trials trials, RunSpec request, Invocation invocation, Signature signature)
    implements Reproducer.Trial {

  /** Runs a candidate; the result is inconclusive if no cluster can execute it. */
  @Override
  public Attempt run(Candidate candidate) throws InterruptedException {
    long begun = System.nanoTime();
    RunOutcome outcome;
    try {
      outcome = trials.run(Trials.plan(candidate.of(request)), invocation);
    } catch (UsageException impossible) {
      trials.output().say("A variant was left out: " + impossible.getMessage());
      return new Attempt(Result.INCONCLUSIVE, (System.nanoTime() - begun) / 1e9);
    }
    Result result = signature.in(outcome.results());

    double seconds = (System.nanoTime() - begun) / 1e9;
    trials
        .output()
        .say(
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
}
