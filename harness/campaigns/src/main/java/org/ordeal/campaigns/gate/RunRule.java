package org.ordeal.campaigns.gate;

import java.util.ArrayList;
import java.util.List;
import org.ordeal.campaigns.gate.Work.OfRun;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunSpec;

/**
 * A rule for runs. Its specifications differ only in their seeds, 1, 2 and so on: every machine
 * plans the same specifications, and the stored runs tell which are done.
 */
interface RunRule extends PolicyRule {

  /** Returns the number of runs that meet the rule if each fault is a trial. */
  int planned();

  /** Returns the specification of a run, for whichever system and seed. */
  RunSpec spec();

  /** Returns the least number of runs that must be added to some runs in the scope. */
  long missing(List<JudgedRun> runs);

  /** Returns whether the rule needs runs of the baseline even if none fails. */
  default boolean compares() {
    return false;
  }

  /** Returns whether the failure of a run in the scope is what the rule wants to see. */
  default boolean expects(JudgedRun failed) {
    return false;
  }

  @Override
  default List<Work> lacking(
      int number, BuildResults release, BuildResults baseline, boolean alreadyFailed) {
    List<JudgedRun> runs = release.runs(scope());
    long missing = missing(runs);
    boolean compared =
        !baseline.equals(BuildResults.NONE)
            && (compares()
                || (alreadyFailed && runs.stream().anyMatch(run -> run.is(Verdict.FAIL))));
    List<Work> work = new ArrayList<>();
    // Not every fault is a trial, but a rule that no run can meet must come to an end.
    for (int seed = 1; seed <= 2 * planned() + 2; seed++) {
      RunSpec spec = spec().withSeed(seed);
      boolean ran = release.ran(spec);
      boolean needed = !ran && missing > 0 && (!alreadyFailed || seed <= planned());
      List<Work> pair = new ArrayList<>();
      if (needed || release.mustRepeat(spec)) {
        pair.add(release.work(number + seed - 1, new OfRun(spec)));
        missing--;
      }
      if (compared && (ran || needed) && !baseline.ran(spec)) {
        pair.add(baseline.work(number + seed - 1, new OfRun(spec)));
      }
      // In turns, so that neither always has the machine in the state that the other left.
      work.addAll(seed % 2 == 0 ? pair.reversed() : pair);
    }
    return work;
  }
}
