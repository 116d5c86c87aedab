package org.ordeal.campaigns.reproduce;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.ordeal.campaigns.Job;
import org.ordeal.campaigns.Output;
import org.ordeal.campaigns.reproduce.Reproducer.Result;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.run.Invocation;

/**
 * The failure that is looked for: the worst anomaly of a run. The others may be missing in a
 * repeat, since how much follows from a failure is chance.
 *
 * @param worst name of the anomaly, {@code unrecovered}, or the name of a check that named none
 */
public record Signature(String worst) {

  /**
   * Returns the signature of a failed run.
   *
   * @throws IllegalArgumentException where the run did not fail
   */
  public static Signature of(Results failed) {
    return new Signature(
        names(failed).stream()
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("The run did not fail.")));
  }

  /** Returns the job that looks for this failure in a run, and prints a line about it. */
  public Job<Reproducer.Attempt> job(RunSpec spec, Invocation invocation, Output output) {
    return Job.ofRun(
        "",
        spec,
        invocation,
        outcome -> {
          Result result = in(outcome.results());
          String text =
              switch (result) {
                case FAILED -> "failed";
                case HELD -> "did not fail with " + worst;
                case INCONCLUSIVE -> "unknown: " + outcome.results().reason();
              };
          output.log(
              "%s (%.0f s): %s"
                  .formatted(text, outcome.seconds(), outcome.run().directory().path()));
          return new Reproducer.Attempt(result, outcome.seconds());
        });
  }

  /** Returns whether a repeat failed in the same way. */
  public Result in(Results repeat) {
    if (repeat.verdict() == Verdict.UNKNOWN) {
      return Result.INCONCLUSIVE;
    }
    if (names(repeat).contains(worst)) {
      return Result.FAILED;
    }
    // It failed in another way, which may have kept the checks from seeing this one.
    return repeat.inconclusive().isEmpty() ? Result.HELD : Result.INCONCLUSIVE;
  }

  private static Set<String> names(Results results) {
    Set<String> names = new LinkedHashSet<>(results.violations());
    results.checks().entrySet().stream()
        .filter(check -> check.getValue().verdict() == Verdict.FAIL)
        .map(Map.Entry::getKey)
        .sorted()
        .forEach(names::add);
    return names;
  }
}
