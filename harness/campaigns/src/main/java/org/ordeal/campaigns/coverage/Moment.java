package org.ordeal.campaigns.coverage;

import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;

/** States of a cluster when a fault begins. */
enum Moment {
  /** Nothing had happened for a while. */
  STEADY,
  /** Another fault was in force. */
  UNDER_FAULT,
  /** Another fault had just been healed. */
  RECOVERING,
  /** A leader had just been elected. */
  NEW_LEADER;

  /** Time for which an event counts, in milliseconds. */
  private static final long RECENT_MILLIS = 5_000;

  /**
   * Returns the moment of a fault.
   *
   * @param executed schedule as it was executed
   * @param number position of the fault
   */
  static Moment of(Schedule executed, int number) {
    Schedule.Entry entry = executed.faults().get(number);
    boolean under =
        executed.faults().subList(0, number).stream()
            .anyMatch(other -> other.atMillis() + other.durationMillis() > entry.atMillis());
    Trigger when = entry.when();
    Event recent = when == null || when.delayMillis() > RECENT_MILLIS ? null : when.event();
    if (recent == Event.LEADER_ELECTED) {
      return NEW_LEADER; // Most elections have a fault as their cause, which is still in force.
    }
    if (under) {
      return UNDER_FAULT;
    }
    return recent == Event.HEALED ? RECOVERING : STEADY;
  }
}
