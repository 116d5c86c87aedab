package org.ordeal.campaigns.reproduce;

import java.util.function.Predicate;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.campaigns.reproduce.Reproducer.Result;
import org.ordeal.campaigns.reproduce.Reproducer.Trial;

/** Trials that are repeated while they prove nothing, and their number. For one thread. */
public final class CountedRuns {

  /** Runs in a row that may prove nothing before a candidate is given up. */
  private static final int TRIES = 3;

  private final Trial trial;
  private double seconds;
  private int runs;
  private int inconclusive;

  /** Makes the first none. */
  public CountedRuns(Trial trial) {
    this.trial = trial;
  }

  /** Runs a candidate; the result is inconclusive only if that of several runs was. */
  public Result run(Candidate candidate) throws InterruptedException {
    for (int tries = 0; tries < TRIES; tries++) {
      Attempt attempt = trial.run(candidate);
      runs++;
      seconds += attempt.seconds();
      if (attempt.result() != Result.INCONCLUSIVE) {
        return attempt.result();
      }
      inconclusive++;
    }
    return Result.INCONCLUSIVE;
  }

  /**
   * Runs a candidate several times.
   *
   * @return the results; of fewer runs where these prove nothing
   * @throws InterruptedException where the user asked to stop
   */
  public Frequency repeat(Candidate candidate, int times) throws InterruptedException {
    return repeat(candidate, frequency -> frequency.runs() < times);
  }

  /**
   * Runs a candidate as long as more results are wanted.
   *
   * @param wanted whether another run is wanted after these
   */
  public Frequency repeat(Candidate candidate, Predicate<Frequency> wanted)
      throws InterruptedException {
    Frequency frequency = Frequency.NONE;
    while (wanted.test(frequency)) {
      Result result = run(candidate);
      if (result == Result.INCONCLUSIVE) {
        break;
      }
      frequency = frequency.plus(result == Result.FAILED);
    }
    return frequency;
  }

  /** Returns the duration of all runs. */
  public double seconds() {
    return seconds;
  }

  /** Returns the mean duration of a run; 0 before the first. */
  public double secondsPerRun() {
    return runs == 0 ? 0 : seconds / runs;
  }

  public int runs() {
    return runs;
  }

  public int inconclusive() {
    return inconclusive;
  }
}
