package org.ordeal.model.run;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * Guarantee of a configuration under the faults of a run.
 *
 * @param keeps whether one lost acknowledged message is a failure
 * @param waived whether any loss is waived, also one that no fault explains; never true if {@code
 *     keeps} is
 * @param losesTo positions in the schedule, from 0, of the faults under which messages may be lost;
 *     a loss that only other faults explain is a failure. Empty where all may cost messages. If
 *     {@code keeps} is true: the faults under which the configuration may lose messages, and was
 *     asked to keep them all the same.
 * @param message the guarantee and its reason
 */
public record Guarantee(
    boolean keeps, boolean waived, Set<Integer> losesTo, @JsonProperty("sentence") String message) {

  public Guarantee {
    losesTo = Collections.unmodifiableSet(new TreeSet<>(losesTo));
  }

  /** Creates a guarantee that is not waived, and that treats all faults alike. */
  public Guarantee(boolean keeps, String message) {
    this(keeps, false, Set.of(), message);
  }

  /** Returns whether messages may be lost to the fault at a position of the schedule. */
  public boolean mayLoseTo(int fault) {
    return !keeps && (losesTo.isEmpty() || losesTo.contains(fault));
  }
}
