package org.ordeal.findings;

import java.util.List;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.Results;
import org.ordeal.verdict.Judge;

/** The way by which commands get results with the names of known defects. Immutable. */
public record Labeller(Judge judge) {

  /** Returns the labeller of a judge's run. */
  public static Labeller of(Judge judge) {
    return new Labeller(judge);
  }

  /** Returns the results of the whole run with labels, which the judge has given. */
  public Results label(Results whole) {
    return whole;
  }

  /** Judges each round of a series, and returns its results with labels. */
  public List<Results> rounds(CheckBudget budget) {
    return judge.rounds(budget);
  }
}
