package org.ordeal.findings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.Results;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.Judge;

/** Judges and labels stored runs for the tests of signatures. */
final class LabelledRuns {

  private LabelledRuns() {}

  /** Returns a judge whose history is decoded once, for the verdict and the labels. */
  static Judge judge(RunDirectory run) {
    try {
      return Judge.of(run, History.of(HistorySource.of(run.history())));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns results with a failure for each part that has a label of its own. */
  static Results inParts(RunDirectory run) {
    Judge judge = judge(run);
    Results whole = judge.judge(CheckBudget.standard());
    Labeller labeller = Labeller.of(judge);
    return whole.withFailures(
        labeller.recognizer(whole, labeller.historyOf(whole)).labelledParts(whole).stream()
            .flatMap(List::stream)
            .toList());
  }
}
