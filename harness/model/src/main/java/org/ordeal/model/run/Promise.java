package org.ordeal.model.run;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * Promise of a configuration under the faults of a run.
 *
 * @param keeps whether one lost acknowledged message is a failure
 * @param waived whether any loss is permitted, also one that no fault explains; never true if
 *     {@code keeps} is
 * @param losesTo positions in the schedule, from 0, of the faults under which messages may be lost;
 *     a loss that only other faults explain is a failure. Empty where all may cost messages. If
 *     {@code keeps} is true: the faults under which the configuration may lose messages, and was
 *     asked to keep them all the same.
 * @param sentence the promise and its reason
 */
public record Promise(boolean keeps, boolean waived, Set<Integer> losesTo, String sentence) {

  public Promise {
    losesTo = Collections.unmodifiableSet(new TreeSet<>(losesTo));
  }

  /** Creates a promise that is not waived, and that treats all faults alike. */
  public Promise(boolean keeps, String sentence) {
    this(keeps, false, Set.of(), sentence);
  }

  /** Returns whether messages may be lost to the fault at a position of the schedule. */
  public boolean mayLoseTo(int fault) {
    return !keeps && (losesTo.isEmpty() || losesTo.contains(fault));
  }
}
