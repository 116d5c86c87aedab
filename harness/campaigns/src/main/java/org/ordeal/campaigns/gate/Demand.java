package org.ordeal.campaigns.gate;

import java.util.List;
import org.ordeal.campaigns.gate.Gate.Finding;

/**
 * Evidence that a policy asks for. A demand only counts: {@link Admission} decides whether a single
 * run closes the gate. Immutable.
 */
interface Demand {

  /** Returns the runs that the demand is about. */
  Scope scope();

  /**
   * Returns a finding for each thing that the demand asks for.
   *
   * @param build the build that is judged
   * @param runs of that build and in the scope, with any verdict; no two are copies of one run
   * @param baseline runs of an earlier release in the scope
   */
  List<Finding> review(Build build, List<JudgedRun> runs, List<StoredRun> baseline);

  /** Returns whether the failure of a run in the scope is what the demand wants to see. */
  default boolean expects(JudgedRun failed) {
    return false;
  }
}
