package org.ordeal.campaigns.reproduce;

import java.util.function.Predicate;
import org.ordeal.campaigns.Campaign;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.campaigns.reproduce.Reproducer.CandidateRunner;
import org.ordeal.campaigns.reproduce.Reproducer.Result;

/** The runs of a search, with their number and duration. For one thread. */
final class CountedRuns {

  private final CandidateRunner trial;
  private double seconds;
  private int runs;
  private int inconclusive;
  private boolean alone;

  CountedRuns(CandidateRunner trial) {
    this.trial = trial;
  }

  /** Runs a candidate; the result is inconclusive only if that of several runs was. */
  Result run(Candidate candidate) throws InterruptedException {
    Result result = Result.INCONCLUSIVE;
    for (int tries = 0; tries < Campaign.MAX_TRIES && result == Result.INCONCLUSIVE; tries++) {
      Attempt attempt = alone ? trial.alone(candidate) : trial.run(candidate);
      runs++;
      seconds += attempt.seconds();
      inconclusive += attempt.proves() ? 0 : 1;
      result = attempt.result();
    }
    return result;
  }

  /** Gives every later run a cluster of its own. */
  void shareNoMore() {
    alone = true;
  }

  /**
   * Runs a candidate several times.
   *
   * @return the results; of fewer runs where these prove nothing
   * @throws InterruptedException where the user asked to stop
   */
  Frequency repeat(Candidate candidate, int times) throws InterruptedException {
    return repeat(candidate, frequency -> frequency.runs() < times);
  }

  /**
   * Runs a candidate as long as more results are wanted.
   *
   * @param wanted whether another run is wanted after these
   */
  Frequency repeat(Candidate candidate, Predicate<Frequency> wanted) throws InterruptedException {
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
  double seconds() {
    return seconds;
  }

  /** Returns the mean duration of a run; 0 before the first. */
  double secondsPerRun() {
    return runs == 0 ? 0 : seconds / runs;
  }

  int runs() {
    return runs;
  }

  int inconclusive() {
    return inconclusive;
  }
}
