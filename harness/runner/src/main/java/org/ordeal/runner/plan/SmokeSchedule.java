package org.ordeal.runner.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;

/**
 * The schedule of {@code ordeal smoke}: one fault of each kind, one after the other on the same
 * cluster. Each waits until operations succeed again after the one before, so that a cluster that
 * did not come back is seen at once.
 */
public final class SmokeSchedule {

  /** Least length of the load, in milliseconds; it goes on until the last fault is healed. */
  static final long LOAD_MILLIS = 25_000;

  /** Time without a fault at the beginning, in milliseconds. */
  private static final long QUIET_MILLIS = 3_000;

  /** Operations that must succeed after a fault before the next one. */
  private static final long OPERATIONS_BETWEEN_FAULTS = 20;

  private static final long PAUSE_MILLIS = 1_000;

  private record Step(String fault, FaultTarget target, long millis) {}

  private SmokeSchedule() {}

  /**
   * Returns the schedule.
   *
   * @param replicated whether a group has several brokers; a single one is cut off from its clients
   * @param disks whether disks can be made to fail on this machine
   */
  public static Schedule of(long seed, boolean replicated, boolean disks) {
    List<Step> steps = new ArrayList<>();
    if (disks) {
      // First, since it restarts every broker: that would repair a broker that an earlier fault
      // left stuck.
      steps.add(new Step("power-loss", FaultTarget.ALL, 1_500));
    }
    steps.add(new Step("kill", FaultTarget.LEADER, 2_000));
    steps.add(new Step(replicated ? "partition" : "blackhole", FaultTarget.LEADER, 5_000));
    if (disks) {
      steps.add(new Step("disk-stall", FaultTarget.LEADER, 3_000));
    }
    List<Schedule.Entry> entries = new ArrayList<>();
    long at = disks ? Planner.WRITE_BACK : QUIET_MILLIS;
    for (Step step : steps) {
      Schedule.Entry entry =
          new Schedule.Entry(at, step.millis, step.fault, step.target, List.of(), Map.of());
      entries.add(
          entries.isEmpty()
              ? entry
              : entry.when(
                  new Schedule.Trigger(
                      Schedule.Event.HEALED,
                      entries.size() - 1,
                      null,
                      OPERATIONS_BETWEEN_FAULTS,
                      PAUSE_MILLIS)));
      at += step.millis + 2 * PAUSE_MILLIS;
    }
    return new Schedule(seed, LOAD_MILLIS, entries);
  }
}
