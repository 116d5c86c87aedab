package org.ordeal.runner.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Schedule;

/**
 * Lengthens faults that close no connection until the cluster has had the time to notice them.
 *
 * <p>Peers learn of a killed process at once, but of a frozen or separated one by a time-out. A
 * partition that ends sooner tests no fail-over, which is where messages are lost.
 */
public final class SilentFaults {

  private SilentFaults() {}

  /**
   * Returns a schedule in which the first of each silent fault and target lasts at least the given
   * time. The load and the faults around it grow by as much, and later faults start as much later.
   * Repetitions stay short, since short faults test other code.
   *
   * @param schedule its faults must be started by the clock
   */
  public static Schedule outlasting(Schedule schedule, Duration least) {
    Schedule result = schedule;
    Set<List<Object>> seen = new HashSet<>();
    for (int i = 0; i < schedule.faults().size(); i++) {
      Schedule.Entry entry = result.faults().get(i);
      long lacking = least.toMillis() - entry.durationMillis();
      boolean silent =
          entry.traits().has(Trait.SILENCES) && !entry.target().kind().isClientOfBrokers();
      if (silent && seen.add(List.of(entry.fault(), entry.target())) && lacking > 0) {
        result = insert(result, entry.atMillis() + entry.durationMillis() / 2, lacking);
      }
    }
    return result;
  }

  /** Inserts time just before a moment. */
  private static Schedule insert(Schedule schedule, long momentMillis, long millis) {
    List<Schedule.Entry> entries = new ArrayList<>();
    for (Schedule.Entry entry : schedule.faults()) {
      if (entry.atMillis() >= momentMillis) {
        entries.add(entry.at(entry.atMillis() + millis));
      } else if (entry.atMillis() + entry.durationMillis() >= momentMillis) {
        entries.add(entry.lasting(entry.durationMillis() + millis));
      } else {
        entries.add(entry);
      }
    }
    return new Schedule(schedule.seed(), schedule.durationMillis() + millis, entries);
  }
}
