package org.ordeal.findings;

import java.io.IOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Incident;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.FailureEvidence;
import org.ordeal.history.Verdict;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.Judge;
import org.ordeal.verdict.guarantee.Guarantees;

/**
 * Adds the names of known defects, hints from the logs and remedies to the results of a judge. The
 * verdict, the failures and the faults that they blame stay as they are. Immutable.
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
    History history = historyOf(whole);
    Recognizer recognizer = recognizer(whole, history);
    Results labelled = whole.withFailures(failures(whole, recognizer, history));
    return withRemedy(withLogged(labelled, recognizer), history);
  }

  /** Judges each round of a series, and returns its results with the labels of the whole run. */
  public List<Results> rounds(CheckBudget budget) {
    if (judge.evidence().rounds().isEmpty()) {
      return List.of();
    }
    List<Results> all = judge.wholeAndRounds(budget);
    Results whole = all.getFirst();
    History history = historyOf(whole);
    Recognizer recognizer = recognizer(whole, history);
    List<Failure> labelled = failures(whole, recognizer, history);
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

  private List<Failure> failures(Results whole, Recognizer recognizer, History history) {
    List<Failure> labelled = recognizer.label(whole).failures();
    RunDirectory run = judge.run();
    if (run == null || labelled.stream().noneMatch(Failure::isNew)) {
      return labelled;
    }
    ServerWarnings logged = ServerWarnings.read(run.file("nodes"), judge.info().logOrigin());
    long loadNanos = history.all(SendOp.class).mapToLong(Op::startNanos).findFirst().orElse(0);
    return labelled.stream()
        .map(failure -> failure.isNew() ? withWarnings(failure, logged, loadNanos) : failure)
        .toList();
  }

  /** A failure that only the final read shows has all lines of the run before it. */
  private static Failure withWarnings(Failure failure, ServerWarnings logged, long loadNanos) {
    FailureEvidence evidence = failure.evidence();
    long shownNanos =
        evidence.incidents().stream()
            .mapToLong(Incident::toNanos)
            .filter(nanos -> nanos > 0)
            .max()
            .orElse(Long.MAX_VALUE);
    // With no fault to blame, the latest kinds are the nearest.
    long faultNanos = evidence.faultNanos().stream().findFirst().orElse(shownNanos);
    return failure.withWarnings(logged.before(loadNanos, faultNanos, shownNanos));
  }

  /** Adds the change that would prevent a loss which the settings permit. */
  private Results withRemedy(Results results, History history) {
    RunInfo info = judge.info();
    if (!results.hasPermittedLoss() || info.audit() != null) {
      return results;
    }
    Advice advice =
        Advice.of(
            new LossForecast(info.traits(), info.configuration()),
            info.spec().cluster().groupSize(),
            Guarantees.costlyImpacts(info, results.faults(), FaultTimeline.of(history)));
    String remedy = String.join(" ", advice.sentences());
    return remedy.isEmpty() ? results : results.with(new Note(NoteKind.REMEDY, remedy));
  }

  Recognizer recognizer(Results whole, History history) {
    return Recognizer.of(
        catalogue,
        judge.info(),
        whole.faults(),
        whole.proven(),
        judge.evidence().nodes(),
        FaultTimeline.of(history));
  }

  /** Returns the history; an empty one if the results have nothing to explain. */
  History historyOf(Results whole) {
    History none = History.of(Collections.emptyIterator());
    try {
      boolean needed = !whole.failures().isEmpty() || whole.hasPermittedLoss();
      return needed ? History.of(judge.source()) : none;
    } catch (IOException | HistoryFormatException unreadable) {
      return none; // The judge has reported it.
    }
  }
}
