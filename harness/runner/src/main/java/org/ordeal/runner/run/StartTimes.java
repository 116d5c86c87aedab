package org.ordeal.runner.run;

import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.SeededRandom;

/**
 * The times at which the load and the rounds of faults may begin. In a simulation they lie on a
 * coarse grid, so that a build which starts or recovers a little sooner meets the same faults at
 * the same times, with the same messages under way. A real run repeats nothing, and waits for none.
 */
record StartTimes(RunPlan plan) {

  private static final long LOAD_PERIOD_NANOS = 4_000_000_000L;
  private static final long RESUMPTION_PERIOD_NANOS = 2_000_000_000L;

  /** Short, since further messages before a fault can repair what the last fault has left. */
  private static final long ROUND_PERIOD_NANOS = 250_000_000L;

  /** Returns when the load begins. The seed shifts the grid against the servers' periodic tasks. */
  long ofLoad(long earliestNanos) {
    long phase = new SeededRandom(plan.request().seed()).split("start of the load").nextLong();
    return next(earliestNanos, Math.floorMod(phase, LOAD_PERIOD_NANOS), LOAD_PERIOD_NANOS);
  }

  /** Returns when a load that began at a time goes on between two rounds. */
  long ofResumption(long earliestNanos, long loadNanos) {
    return next(earliestNanos, loadNanos, RESUMPTION_PERIOD_NANOS);
  }

  /** Returns when a round begins that was planned for a time. */
  long ofRound(long earliestNanos, long plannedNanos) {
    return next(earliestNanos, plannedNanos, ROUND_PERIOD_NANOS);
  }

  private long next(long earliestNanos, long anchorNanos, long periodNanos) {
    return plan.request().cluster().simulated()
        ? earliestNanos + Math.floorMod(anchorNanos - earliestNanos, periodNanos)
        : earliestNanos;
  }
}
