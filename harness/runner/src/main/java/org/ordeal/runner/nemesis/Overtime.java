package org.ordeal.runner.nemesis;

import java.time.Duration;
import java.util.List;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Schedule;

/**
 * Time by which a load outlasts its plan while faults wait for the cluster to recover from earlier
 * ones. Without it such a schedule would be inconclusive on every slow machine.
 */
public final class Overtime {

  static final long LEAST_MILLIS = 120_000;
  private static final int TIMES_THE_LOAD = 3;

  private Overtime() {}

  /** Returns the longest overtime; 0 if no fault waits for a recovery or for a refusal. */
  public static long mostMillis(Schedule schedule) {
    return schedule.faults().stream()
            .anyMatch(
                entry ->
                    entry.traits().has(Trait.STOPS_WRITES)
                        || (entry.when() != null && entry.when().followsRecovery()))
        ? Math.max(LEAST_MILLIS, TIMES_THE_LOAD * schedule.durationMillis())
        : 0;
  }

  /**
   * Returns whether a fault is under way, or one is left and the cluster still has time to recover.
   */
  static boolean needed(List<FaultAction> actions, long nowNanos, Duration recovery) {
    long delayMillis =
        actions.stream()
            .map(action -> action.entry.when())
            .mapToLong(when -> when == null ? 0 : when.delayMillis())
            .max()
            .orElse(0);
    long patienceNanos = recovery.plusMillis(delayMillis).toNanos();
    return actions.stream().anyMatch(action -> action.stage != null && !action.finished)
        || (actions.stream().anyMatch(action -> !action.finished)
            && actions.stream()
                .map(action -> action.endNanos)
                .anyMatch(end -> end != null && nowNanos - end < patienceNanos));
  }
}
