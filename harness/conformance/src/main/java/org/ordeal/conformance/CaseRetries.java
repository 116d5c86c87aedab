package org.ordeal.conformance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;
import org.ordeal.reports.ConformanceReport.Comparison;
import org.ordeal.reports.ConformanceReport.Difference;

/**
 * Runs cases until each has a result. A case that differs is run again, since a broker may have
 * been too slow for it once. It is run until {@value #ENOUGH} tries differ or {@value #ENOUGH} do
 * not: a case that was only late now and then is {@link CaseStatus#FLAKY}. One wrong answer that
 * came in time makes it different, whatever the other tries show. A generated sequence has one try:
 * its model allows for slowness. Not thread-safe.
 */
final class CaseRetries {

  /** Number of tries with the same result that decide a case which has differed. */
  static final int ENOUGH = 3;

  /** A quarter of the shortest delay that a case races. */
  private static final double SLOWER_SECONDS = 0.25;

  private final AnswerComparison judge;
  private final CasePass pass;
  private final Consumer<Case> provisional;
  private final Map<String, List<Try>> tries = new HashMap<>();

  /** Runs cases once. */
  interface CasePass {
    /**
     * Runs cases under names that no earlier pass has used.
     *
     * @param again whether these cases have differed before
     * @param progress takes what came back, one transcript per case
     */
    void run(List<ConformanceCase> cases, boolean again, Consumer<Transcript> progress)
        throws InterruptedException;
  }

  /**
   * One try of a case.
   *
   * @param transcript everything that came back
   * @param result its comparison, or that of all tries in the last one
   * @param number of the try, from 0
   */
  record Try(Transcript transcript, Case result, int number) {

    private boolean differs() {
      return result.comparison().outcome() == CaseStatus.DIFFERENT;
    }

    /** Returns whether all differences are in answers that have their step's {@code raceCode}. */
    private boolean differsOnlyByRace() {
      List<Step> steps = transcript.conformanceCase().steps();
      var differences = result.comparison().differences();
      List<Integer> raced =
          differences.stream()
              .filter(each -> each.value().equals("code") && each.answer() <= steps.size())
              .filter(
                  each -> each.actual().equals(steps.get(each.answer() - 1).options().raceCode()))
              .map(each -> each.answer())
              .toList();
      return !raced.isEmpty()
          && differences.stream().allMatch(each -> raced.contains(each.answer()));
    }
  }

  /**
   * Creates the retries of one comparison.
   *
   * @param provisional takes the first try of each case that has to be run again
   */
  CaseRetries(AnswerComparison judge, Consumer<Case> provisional, CasePass pass) {
    this.provisional = provisional;
    this.judge = judge;
    this.pass = pass;
  }

  /**
   * Runs cases until all have a result.
   *
   * @param progress takes the deciding try of each case as soon as it is known
   */
  void run(List<ConformanceCase> cases, Consumer<Try> progress) throws InterruptedException {
    List<ConformanceCase> undecided = new ArrayList<>();
    pass.run(
        cases,
        !tries.isEmpty(),
        transcript ->
            take(transcript)
                .ifPresentOrElse(progress, () -> undecided.add(transcript.conformanceCase())));
    if (!undecided.isEmpty()) {
      run(undecided, progress);
    }
  }

  private Optional<Try> take(Transcript transcript) {
    List<Try> all =
        tries.computeIfAbsent(transcript.conformanceCase().id(), _ -> new ArrayList<>());
    all.add(new Try(transcript, judge.judge(transcript), all.size()));
    Optional<Try> decided = decided(all);
    if (decided.isEmpty() && all.size() == 1) {
      Case first = all.getFirst().result();
      provisional.accept(
          first.as(CaseStatus.PROVISIONAL, ("Tried once. " + first.comparison().note()).strip()));
    }
    return decided;
  }

  private static Optional<Try> decided(List<Try> tries) {
    List<Try> different = tries.stream().filter(Try::differs).toList();
    List<Try> others = tries.stream().filter(each -> !each.differs()).toList();
    if (different.isEmpty()) {
      return Optional.of(others.getFirst());
    }
    if (different.getFirst().transcript().conformanceCase().generated()) {
      return Optional.of(different.getFirst());
    }
    if (different.size() == ENOUGH) {
      return Optional.of(summary(different.getLast(), different, tries.size()));
    }
    return others.size() == ENOUGH
        ? Optional.of(summary(others.getLast(), different, tries.size()))
        : Optional.empty();
  }

  /** Returns the deciding try with the differences of another one, and how often it differed. */
  private static Try summary(Try deciding, List<Try> differing, int all) {
    Try different =
        differing.stream()
            .filter(
                each -> !each.differsOnlyByRace() && Comparison.isWrong(evidence(each, deciding)))
            .reduce((_, later) -> later)
            .or(() -> differing.stream().filter(each -> !each.differsOnlyByRace()).findAny())
            .orElse(differing.getLast());

    int differed = differing.size();
    Case result = deciding.result();
    Comparison comparison = result.comparison();
    boolean racy = differing.stream().allMatch(Try::differsOnlyByRace);
    CaseStatus outcome = result.passed() && !racy ? CaseStatus.FLAKY : comparison.outcome();
    String note = different.result().comparison().note();
    String counted = "Differed in %d of %d tries. %s".formatted(differed, all, note).strip();
    List<Difference> evidence = evidence(different, deciding);
    var summed = new Comparison(outcome, comparison.like(), evidence, counted, all, differed);
    return new Try(deciding.transcript(), result.with(summed), deciding.number);
  }

  /**
   * Returns the differences of a try. If its case races a clock, the try counts as late from that
   * step on when it ran beside all other cases, or took longer than one that passed.
   */
  private static List<Difference> evidence(Try one, Try deciding) {
    List<Difference> differences = new ArrayList<>(one.result.comparison().differences());
    boolean slow =
        one.number == 0 || one.result.seconds() > deciding.result.seconds() + SLOWER_SECONDS;
    int race = one.transcript.conformanceCase().firstRaceWithAClock();
    if (slow && !deciding.differs() && race > 0) {
      differences.add(new Difference(race, "awaited", "in time", "perhaps too late"));
    }
    return differences;
  }
}
