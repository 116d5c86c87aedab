package org.ordeal.suite.gate;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.SpecFile;
import org.ordeal.suite.gate.Gate.Status;
import org.ordeal.suite.gate.Work.OfRun;

/**
 * A rule for runs. Its specifications differ only in their seeds, which follow from the build:
 * every machine plans the same specifications, and the stored runs tell which are done.
 */
interface RunRule extends PolicyRule {

  /** Returns the number of runs that meet the rule if each fault is a trial. */
  int planned();

  /** Returns the specification of a run, for whichever system and seed. */
  RunSpec spec();

  /** Returns the specification of the run that follows some runs of this rule. */
  default RunSpec specAfter(List<JudgedRun> earlier) {
    return spec();
  }

  /** Returns the runs that the rule is about. */
  default List<JudgedRun> runs(BuildResults build) {
    return build.runs(scope());
  }

  /** Returns the least number of runs that must be added to some runs in the scope. */
  long missing(List<JudgedRun> runs);

  /** Returns the runs that were made for this rule, also those that ended before its last fault. */
  default Stream<JudgedRun> ownRuns(BuildResults release) {
    RunSpec planned = spec();
    return release.runs().stream()
        .filter(
            run ->
                SpecFile.digest(planned.withSeed(run.info().seed()))
                    .equals(run.stored().job().digest()));
  }

  /** Returns whether the rule needs runs of the baseline even if none fails. */
  default boolean compares() {
    return false;
  }

  /** Returns whether the failure of a run in the scope is what the rule wants to see. */
  default boolean expects(JudgedRun failed) {
    return false;
  }

  /** Returns whether only a failure of the baseline can keep a run from closing the gate. */
  default boolean needsBaseline(JudgedRun run) {
    return run.is(Verdict.FAIL)
        && !expects(run)
        && !run.accepted().equals(Optional.of(Status.KNOWN));
  }

  /**
   * Returns the most harm that a failure may do, as a multiple of the baseline's; empty if a known
   * defect needs no baseline.
   */
  default Optional<Double> regression() {
    return Optional.empty();
  }

  @Override
  default List<Path> evidence(BuildResults release) {
    return runs(release).stream().map(run -> run.stored().path()).toList();
  }

  @Override
  default List<Work> lacking(
      int number, BuildResults release, BuildResults baseline, boolean alreadyFailed) {
    List<JudgedRun> runs = runs(release);
    long missing = missing(runs);
    boolean compared =
        !baseline.equals(BuildResults.NONE)
            && (compares() || runs.stream().anyMatch(this::needsBaseline));
    List<Work> work = new ArrayList<>();

    List<JudgedRun> earlier = new ArrayList<>();
    long first = release.seed(SpecFile.digest(spec()));
    // Even seeds leave some features out, which only mixed runs want.
    int step = scope().faults().stream().anyMatch(RequiredFault::isMixed) ? 1 : 2;
    // Not every fault is a trial, but a rule that no run can meet must come to an end.
    for (int i = 0; i < 2 * planned() + 2; i++) {
      RunSpec spec = specAfter(earlier).withSeed(first + (long) i * step);
      runs.stream().filter(run -> run.info().seed() == spec.seed()).forEach(earlier::add);
      boolean ran = release.ran(spec);
      boolean needed = !ran && missing > 0 && (!alreadyFailed || i < planned());
      List<Work> pair = new ArrayList<>();
      if (needed || release.mustRepeat(spec)) {
        pair.add(release.work(number + i, scope(), new OfRun(spec)));
        missing--;
      }
      if (compared && (ran || needed) && !baseline.ran(spec)) {
        pair.add(baseline.work(number + i, scope(), new OfRun(spec)));
      }
      // In turns, so that neither always has the machine in the state that the other left.
      work.addAll(i % 2 == 1 ? pair.reversed() : pair);
    }
    return work;
  }
}
