package org.ordeal.live.audit;

import static org.ordeal.history.InconclusiveReason.Kind.NOTHING_AT_STAKE;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.FileTree;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;

/**
 * An audit that goes on for days: one audit after the other, each with a topic, a run directory and
 * a verdict of its own. Only the results and directories of the newest periods stay. For one use,
 * by one thread.
 */
public final class Canary {

  /** The result of a period. */
  public enum PeriodResult {
    /** Something happened to the cluster, and no guarantee was violated. */
    PASS,
    /** Nothing happened to the cluster, and every message was read back. */
    QUIET,
    /** The messages could not be sent, or not be read back. */
    UNKNOWN,
    FAIL;

    static PeriodResult of(Results results) {
      // An audit without a fault always proves nothing; there must be no other reason.
      boolean quiet =
          results.faults().isEmpty()
              && results.inconclusive().size() == 1
              && results.inconclusive().getFirst().kind() == NOTHING_AT_STAKE
              && results.messages().undecided() == 0
              && missing(results) == 0;
      return switch (results.verdict()) {
        case PASS -> PASS;
        case FAIL -> FAIL;
        case UNKNOWN -> quiet ? QUIET : UNKNOWN;
      };
    }

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The cluster, as a canary uses it. */
  interface Periods {
    /**
     * Audits it for one period.
     *
     * @throws EnvironmentException where it does not work
     */
    RunOutcome audit(Progress progress) throws InterruptedException;

    /** Deletes the topic of a period. */
    void release(RunOutcome period) throws IOException, InterruptedException;
  }

  /** The result of all periods. */
  public record Summary(Verdict verdict, String message) {}

  /** Run directories that stay of each outcome, so that quiet days push out no failure. */
  static final int KEPT = 24;

  private static final Duration RETRY = Duration.ofSeconds(10);

  private final Periods periods;
  private final CanaryMetrics metrics;
  private final Progress progress;
  private final Interruption interruption;
  private final RunClock clock;
  private final Map<PeriodResult, Deque<RunOutcome>> kept = new EnumMap<>(PeriodResult.class);

  Canary(
      Periods periods,
      CanaryMetrics metrics,
      Progress progress,
      Interruption interruption,
      RunClock clock) {
    this.periods = periods;
    this.metrics = metrics;
    this.progress = progress;
    this.interruption = interruption;
    this.clock = clock;
  }

  /**
   * Begins periods until the time is over, or the user asks to stop.
   *
   * @throws EnvironmentException where the first period cannot begin; later ones are unknown then
   */
  Summary run(Duration time) {
    long begun = clock.nanos();
    try {
      for (long n = 1; !interruption.asked() && clock.nanos() - begun < time.toNanos(); n++) {
        period(n);
      }
    } catch (InterruptedException asked) {
      // The periods so far have their verdicts.
    }
    long passed = metrics.periods(PeriodResult.PASS);
    long unknown = metrics.periods(PeriodResult.UNKNOWN);
    long failed = metrics.periods(PeriodResult.FAIL);
    return new Summary(
        failed > 0 ? Verdict.FAIL : unknown > 0 || passed == 0 ? Verdict.UNKNOWN : Verdict.PASS,
        "Periods: %d failed, %d unknown, %d passed, and %d in which nothing happened to the cluster. Acknowledged messages found missing: %d. Not watched: faults between periods, and each message after its period."
            .formatted(
                failed, unknown, passed, metrics.periods(PeriodResult.QUIET), metrics.missing()));
  }

  /** Counts the acknowledged messages that consumers do not get, waived or not. */
  private static long missing(Results results) {
    return results.messages().lost() + results.messages().unreadable() + results.followerOnly();
  }

  private void period(long number) throws InterruptedException {
    RunOutcome period;
    try {
      period = periods.audit(metrics.progress());
    } catch (EnvironmentException broken) {
      if (number == 1) {
        throw broken;
      }
      metrics.ended(PeriodResult.UNKNOWN, 0);
      progress.proved("period %d unknown: %s".formatted(number, broken.getMessage()));
      clock.sleep(RETRY);
      return;
    }
    Results results = period.results();
    PeriodResult outcome = PeriodResult.of(results);
    metrics.ended(outcome, missing(results));
    progress.proved(
        "period %d %s: %s (%s)"
            .formatted(
                number,
                outcome.label(),
                outcome == PeriodResult.QUIET
                    ? "All %d messages were read back.".formatted(results.messages().acknowledged())
                    : results.reason(),
                period.directory().path()));
    keep(outcome, period);
  }

  /** The topic of a failed or unknown period stays as long as its directory, to be read again. */
  private void keep(PeriodResult outcome, RunOutcome period) throws InterruptedException {
    boolean settled = outcome == PeriodResult.PASS || outcome == PeriodResult.QUIET;
    Deque<RunOutcome> same = kept.computeIfAbsent(outcome, _ -> new ArrayDeque<>());
    same.add(period);
    RunOutcome oldest = same.size() > KEPT ? same.remove() : null;
    RunOutcome released = settled ? period : oldest;
    try {
      if (released != null) {
        periods.release(released);
      }
    } catch (IOException | EnvironmentException refused) {
      progress.log("A topic of the audit may be left: " + refused.getMessage());
    }
    if (oldest != null) {
      FileTree.discard(oldest.directory().path());
    }
  }
}
