package org.ordeal.gate;

import org.ordeal.history.text.Labeled;

/** The outcome of a row of the gate, or of one symptom in it; the worst first. */
public enum Standing implements Labeled {
  /** A failure closes the gate, whatever further trials show. */
  BROKEN,
  /** The trials do not suffice for a decision. */
  UNDECIDED,
  NOT_RUN,
  /** A failure that is too rare to attribute. */
  RARE,
  INHERITED,
  ACCEPTED,
  /** An optional check that this machine could not make. */
  SKIPPED,
  KEPT;

  public boolean leavesOpen() {
    return compareTo(NOT_RUN) > 0;
  }
}
