package org.ordeal.history;

import org.ordeal.history.text.Labeled;

/** Verdict of a check or of a whole run. Ordered from best to worst. */
public enum Verdict implements Labeled {
  /** Every guarantee that was tested held, and the run was strong enough to say so. */
  PASS(0),
  /** The run proves nothing: no evidence of a fault, too few operations, or a budget exceeded. */
  UNKNOWN(2),
  /** A guarantee was violated. */
  FAIL(1);

  private final int exitCode;

  Verdict(int exitCode) {
    this.exitCode = exitCode;
  }

  /** Returns the verdict on a run, a round, a fault or a check: a violation outweighs a gap. */
  public static Verdict of(boolean violated, boolean hasGap) {
    return violated ? FAIL : hasGap ? UNKNOWN : PASS;
  }

  /** The exit code of a command whose verdict this is. */
  public int exitCode() {
    return exitCode;
  }

  /** The worse of two verdicts: a failure outweighs an unknown, which outweighs a pass. */
  public Verdict and(Verdict other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
