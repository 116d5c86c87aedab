package org.ordeal.runner.nemesis;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.faults.Injection;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.runner.plan.FaultRound;

/**
 * Records what a run's faults did, as a schedule that repeats it.
 *
 * @param loadStartNanos start of the load, in nanoseconds since the start of the run
 * @param nowNanos the present, in the same way: the end of faults that are still active
 */
record ExecutedSchedule(RunEvents events, long loadStartNanos, long nowNanos) {

  /** Load after the last round of a series, in which a replay recovers. */
  private static final long TAIL_MILLIS = 10_000;

  /**
   * Returns the entries that acted on the system, in the order in which they did.
   *
   * @param inRounds whether they were a series, whose planned length is an estimate
   */
  Schedule of(Schedule planned, List<FaultAction> actions, boolean inRounds) {
    List<FaultAction> done =
        actions.stream()
            .filter(action -> action.actedNanos().isPresent())
            .sorted(Comparator.comparingLong(action -> action.actedNanos().orElseThrow()))
            .toList();
    Map<Integer, Integer> positions = new HashMap<>();
    done.forEach(action -> positions.put(action.number, positions.size()));
    List<Schedule.Entry> entries = done.stream().map(action -> entry(action, positions)).toList();
    long last = new FaultRound(entries).endMillis();
    return new Schedule(
        planned.seed(),
        inRounds ? last + TAIL_MILLIS : Math.max(planned.durationMillis(), last),
        entries);
  }

  private Schedule.Entry entry(FaultAction action, Map<Integer, Integer> positions) {
    long start = action.actedNanos().orElseThrow();
    long atMillis = Math.max(0, start - loadStartNanos) / 1_000_000;
    Trigger planned = action.entry.when();
    // A requested trigger is kept; a start by the clock is replaced by the last event before it.
    Trigger when = planned == null ? events.before(start).orElse(null) : planned;
    if (planned == null && when != null && when.event() == Schedule.Event.LEADER_ELECTED) {
      when = when.asInferred();
    }
    if (when != null && when.event().ofEntry()) {
      when = when.ofEntry(positions.getOrDefault(when.number(), 0));
    }
    Injection injection = action.injection;
    if (injection == null) {
      return action.entry.at(atMillis).when(when);
    }
    Long endNanos = action.endNanos;
    long end = endNanos == null ? nowNanos : endNanos;
    long healed = action.healBegunNanos == 0 ? end : action.healBegunNanos;
    return new Schedule.Entry(
        atMillis,
        action.entry.durationMillis() == 0
            ? 0
            : Math.max(1_000_000, healed - injection.completeNanos()) / 1_000_000,
        action.entry.fault(),
        action.entry.target(),
        injection.nodes(),
        injection.attributes(),
        when,
        action.roles,
        action.entry.traits(),
        action.entry.preconditions());
  }
}
