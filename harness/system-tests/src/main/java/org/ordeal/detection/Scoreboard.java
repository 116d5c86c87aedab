package org.ordeal.detection;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ordeal.campaigns.Campaign;
import org.ordeal.campaigns.Job;
import org.ordeal.campaigns.ResultJournal;
import org.ordeal.campaigns.Testbed;
import org.ordeal.campaigns.gate.Gate.RuleResult;
import org.ordeal.campaigns.gate.Gate.Status;
import org.ordeal.cli.console.Version;
import org.ordeal.detection.ForkSet.Fork;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.store.Documents;

/**
 * The gate's decisions on forks, on disk. An interrupted set continues where it stopped. The first
 * try at each fork is kept for good, whatever later builds of the harness find. For one thread.
 *
 * @param build identifies the harness; decisions of another build are made again
 */
record Scoreboard(Path directory, String build, Testbed testbed) {

  /** Meanings of a decision. */
  enum ForkOutcome implements Labeled {
    /** A failure closed the gate. */
    CAUGHT(ExitCode.PASS),
    /** The gate opened for a bug. */
    MISSED(ExitCode.VIOLATED),
    /** The gate closed only for lack of results, which is no catch. */
    UNDECIDED(ExitCode.INCONCLUSIVE),
    /** The gate opened for an unchanged release. */
    QUIET(ExitCode.PASS),
    /** A failure closed the gate for an unchanged release. */
    FALSE_ALARM(ExitCode.VIOLATED);

    final ExitCode exitCode;

    ForkOutcome(ExitCode exitCode) {
      this.exitCode = exitCode;
    }

    static ForkOutcome of(Fork fork, List<RuleResult> results) {
      if (results.stream().anyMatch(result -> result.status() == Status.FAIL)) {
        return fork.rules().isEmpty() ? FALSE_ALARM : CAUGHT;
      }
      if (results.isEmpty() || !results.stream().allMatch(RuleResult::held)) {
        return UNDECIDED;
      }
      return fork.rules().isEmpty() ? QUIET : MISSED;
    }
  }

  /**
   * One decision.
   *
   * @param seconds since the last start of the command; earlier runs of the fork are not counted
   * @param ordeal the version that decided
   * @param reasons the results that closed the gate
   */
  record ForkTry(
      String fork, ForkOutcome outcome, long seconds, String ordeal, List<RuleResult> reasons) {}

  /** Runs the gate on a fork. */
  @FunctionalInterface
  interface ForkGate {
    /** Returns the results of the rules; the name of the directory says nothing of the fork. */
    List<RuleResult> decide(Fork fork, Path work) throws InterruptedException;
  }

  /**
   * Returns a decision for each fork, in any order.
   *
   * @throws InterruptedException where the user asked to stop
   */
  List<ForkTry> score(String release, List<Fork> forks, ForkGate gate) throws InterruptedException {
    Path trials = directory.resolve("trials");
    // By this folder, a gate on the whole store knows that these builds are broken on purpose.
    Documents.saveText(trials.resolve("README"), "Decisions of 'ordeal dev detect'.\n");
    return new Campaign<ForkTry>(testbed, done -> done.outcome() != ForkOutcome.UNDECIDED)
        .resuming(new ResultJournal<>(trials, ForkTry.class, build))
        .run(
            forks.stream()
                .map(
                    fork ->
                        Job.of(
                            "fork " + fork.name(),
                            List.of(release, fork),
                            () -> attempt(release, fork, gate)))
                .toList());
  }

  private ForkTry attempt(String release, Fork fork, ForkGate gate) throws InterruptedException {
    long begun = System.nanoTime();
    String name = Documents.digest(List.of(build, release, fork.rules())).substring(0, 12);
    List<RuleResult> results = gate.decide(fork, directory.resolve("builds").resolve(name));
    ForkOutcome outcome = ForkOutcome.of(fork, results);
    Status decisive = outcome == ForkOutcome.UNDECIDED ? Status.UNMET : Status.FAIL;
    ForkTry done =
        new ForkTry(
            fork.name(),
            outcome,
            Duration.ofNanos(System.nanoTime() - begun).toSeconds(),
            Version.build(),
            results.stream().filter(result -> result.status() == decisive).toList());
    if (!Files.exists(firstTryFile(release, fork))) {
      Documents.save(firstTryFile(release, fork), done);
    }
    testbed.output().log("fork %s: %s".formatted(fork.name(), outcome.label()));
    return done;
  }

  /** Returns the first decision on a fork that was scored. A new name gives no new first try. */
  ForkTry firstTry(String release, Fork fork) {
    return Documents.read(firstTryFile(release, fork), ForkTry.class);
  }

  private Path firstTryFile(String release, Fork fork) {
    return directory.resolve(
        "first-try/%.24s.json".formatted(Documents.digest(List.of(release, fork.rules()))));
  }
}
