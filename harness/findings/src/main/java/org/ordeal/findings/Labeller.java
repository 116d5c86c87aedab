package org.ordeal.findings;

import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.List;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.typed.History;
import org.ordeal.verdict.Judge;

/**
 * Adds the names of known defects to the results of a judge. The verdict, the failures and the
 * faults that they blame stay as they are. Immutable.
 *
 * @param catalogue the defects to look for, in any release
 */
public record Labeller(Judge judge, List<KnownDefect> catalogue) {

  /** Returns the labeller of a judge's run, with all known defects. */
  public static Labeller of(Judge judge) {
    return new Labeller(judge, KnownDefects.all());
  }

  /**
   * Returns the results of the whole run with labels.
   *
   * @param whole as the judge has returned them; stored results lack the occurrences
   */
  public Results label(Results whole) {
    Recognizer recognizer = recognizer(whole);
    return withLogged(recognizer.label(whole), recognizer);
  }

  /** Judges each round of a series, and returns its results with the labels of the whole run. */
  public List<Results> rounds(CheckBudget budget) {
    if (judge.evidence().rounds().isEmpty()) {
      return List.of();
    }
    List<Results> all = judge.wholeAndRounds(budget);
    Results whole = all.getFirst();
    Recognizer recognizer = recognizer(whole);
    List<Failure> labelled = recognizer.label(whole).failures();
    // A round has some of the run's own failures.
    IdentityHashMap<Failure, Failure> labels = new IdentityHashMap<>();
    for (int i = 0; i < labelled.size(); i++) {
      labels.put(whole.failures().get(i), labelled.get(i));
    }
    return all.stream()
        .skip(1)
        .map(
            round ->
                round.withFailures(
                    round.failures().stream()
                        .map(failure -> labels.getOrDefault(failure, failure))
                        .toList()))
        .map(round -> withLogged(round, recognizer))
        .toList();
  }

  private static Results withLogged(Results results, Recognizer recognizer) {
    return results.withLoggedDefects(recognizer.logged(results.verdict() == Verdict.FAIL));
  }

  Recognizer recognizer(Results whole) {
    return Recognizer.of(
        catalogue,
        judge.info(),
        whole.faults(),
        whole.proven(),
        judge.evidence().nodes(),
        whole.failures().isEmpty() ? new FaultTimeline() : timeline());
  }

  private FaultTimeline timeline() {
    try {
      return FaultTimeline.of(History.of(judge.source()));
    } catch (IOException | HistoryFormatException unreadable) {
      return new FaultTimeline(); // The judge has reported it.
    }
  }
}
