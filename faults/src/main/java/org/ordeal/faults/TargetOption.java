package org.ordeal.faults;

import org.ordeal.history.FaultTarget;

/**
 * A target that a fault offers.
 *
 * @param description one clause
 * @param onRequest whether only somebody who names it gets it: a plan never chooses it by itself
 */
public record TargetOption(FaultTarget target, String description, boolean onRequest) {

  /** Makes one that a plan may choose where nobody names a target. */
  public TargetOption(FaultTarget target, String description) {
    this(target, description, false);
  }
}
