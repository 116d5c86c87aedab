package org.ordeal.campaigns.reproduce;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.campaigns.reproduce.Reproducer.Result;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.conformance.Targets;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.Outcome;

/**
 * Compares the answers of a new broker to one conformance case with those of the newest release.
 *
 * @param directory where the files of every run go, each into a directory of its own
 * @param say takes a line for each run
 */
public record AnswerTrials(
    KnownBug.WrongAnswer bug, SystemUnderTest system, Path directory, Consumer<String> say) {

  /** Release whose answers count as right. */
  private static final String RIGHT = "5.5.0";

  /** Runs the case once. */
  public Attempt run() throws InterruptedException {
    long begun = System.nanoTime();
    Result result;
    String reason;
    Path files = directory.resolve(Instant.now().toString().replaceAll("[-:Z]", ""));
    try (RunningCluster cluster = Targets.launch(system, bug.properties(), files, _ -> {})) {
      Case answered =
          ConformanceSuite.ofCases(List.of(bug.id())).run(Targets.of(cluster), _ -> {}).getFirst();
      result = result(answered);
      reason = answered.text();
    } catch (ClusterException unserved) {
      result = Result.INCONCLUSIVE;
      reason = String.valueOf(unserved.getMessage());
    }
    double seconds = (System.nanoTime() - begun) / 1e9;
    say.accept(
        "%s (%.0f s): %s"
            .formatted(
                switch (result) {
                  case FAILED -> "wrong answer";
                  case HELD -> "right answer";
                  case INCONCLUSIVE -> "inconclusive";
                },
                seconds,
                reason));
    return new Attempt(result, seconds);
  }

  /** Returns whether the answers are wrong; those of a case that could not be run prove nothing. */
  static Result result(Case answered) {
    if (answered.comparison().outcome() == Outcome.UNSTEADY) {
      return Result.INCONCLUSIVE;
    }
    if (answered.comparison().like().contains(RIGHT)) {
      return Result.HELD;
    }
    boolean compared =
        answered.comparison().outcome() == Outcome.SAME
            || !answered.comparison().differences().isEmpty();
    return compared ? Result.FAILED : Result.INCONCLUSIVE;
  }
}
