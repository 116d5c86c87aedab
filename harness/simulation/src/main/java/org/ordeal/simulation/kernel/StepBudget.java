package org.ordeal.simulation.kernel;

/**
 * The steps that the threads of one pool may take. Code takes no virtual time, so a server that
 * answers in a hot loop would cost minutes of real time. Beyond its budget, a pool goes on only at
 * the budget's rate, as it would on a processor that it has saturated.
 */
final class StepBudget {

  /** Steps that a pool can save up: more than a start, a recovery or a final read takes. */
  static final long RESERVE_STEPS = 100_000;

  private final long stepNanos;

  /** The time until which the steps so far have used the budget up. */
  private long spentUntilNanos = Long.MIN_VALUE;

  private boolean exceeded;

  StepBudget(long stepsPerSecond) {
    stepNanos = Math.max(1, 1_000_000_000 / stepsPerSecond);
  }

  /** Returns true at the first call only. */
  boolean exceedsFirst() {
    boolean first = !exceeded;
    exceeded = true;
    return first;
  }

  /** Counts a step, and returns the time for which it must wait; 0 within the budget. */
  long spend(long nowNanos) {
    spentUntilNanos = Math.max(spentUntilNanos, nowNanos - RESERVE_STEPS * stepNanos) + stepNanos;
    return Math.max(0, spentUntilNanos - nowNanos);
  }
}
