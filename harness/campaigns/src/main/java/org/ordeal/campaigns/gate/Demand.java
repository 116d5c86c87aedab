package org.ordeal.campaigns.gate;

import java.util.List;
import org.ordeal.campaigns.gate.Gate.Finding;

/**
 * Evidence that a policy asks for. A demand only counts: {@link Admission} decides whether a single
 * run or exploration closes the gate. Immutable.
 */
interface Demand {

  /** Returns the results that the demand is about. */
  Scope scope();

  /** Returns a finding for each thing that the demand asks for. */
  List<Finding> review(Tested release, Tested baseline);

  /**
   * Returns the results that the release or its baseline lacks.
   *
   * @param number of the first of them
   * @param hopeless whether a failure closes the gate, so that further tries are in vain
   */
  List<Work> lacking(int number, Tested release, Tested baseline, boolean hopeless);
}
