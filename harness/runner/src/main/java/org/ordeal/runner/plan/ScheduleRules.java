package org.ordeal.runner.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.failure.UsageException;

/** Rules that every schedule keeps, whatever the cluster that it is for. */
final class ScheduleRules {

  private ScheduleRules() {}

  /**
   * Refuses a schedule that contradicts itself.
   *
   * @throws UsageException naming the entry
   */
  static void check(Schedule schedule) {
    if (schedule.durationMillis() <= 0) {
      throw new UsageException("The schedule gives no positive durationMillis.");
    }
    for (int i = 0; i < schedule.faults().size(); i++) {
      Schedule.Entry entry = schedule.faults().get(i);
      String name = "fault %d (%s)".formatted(i, entry.fault());
      if (entry.atMillis() < 0
          || entry.durationMillis() < 0
          || entry.atMillis() > schedule.durationMillis()) {
        throw new UsageException(
            "The schedule starts %s at %d ms for %d ms, which lies outside of its own load of %d ms."
                .formatted(
                    name, entry.atMillis(), entry.durationMillis(), schedule.durationMillis()));
      }
      if (!entry.roles().isEmpty() && entry.roles().size() != entry.nodes().size()) {
        throw new UsageException(
            "The schedule gives %s %d nodes and %d roles; give one role for each node, or none."
                .formatted(name, entry.nodes().size(), entry.roles().size()));
      }
      Trigger when = entry.when();
      if (when != null) {
        check(name, i, when, schedule.faults());
      }
    }
  }

  private static void check(String name, int position, Trigger when, List<Schedule.Entry> entries) {
    if (when.delayMillis() < 0 || when.acknowledgements() < 0) {
      throw new UsageException(
          "The schedule starts %s before the event that starts it: delayMillis and acknowledgements must not be negative."
              .formatted(name));
    }
    if (when.event() == Event.LEADER_ELECTED && when.number() < 1) {
      throw new UsageException(
          "The schedule starts %s at election %d; elections under load count from 1."
              .formatted(name, when.number()));
    }
    @Nullable Trigger next = when;
    for (int steps = 0; next != null && next.event().ofEntry(); steps++) {
      if (next.number() < 0 || next.number() >= entries.size()) {
        throw new UsageException(
            "The schedule starts %s after fault %d, and it has only faults 0 to %d."
                .formatted(name, next.number(), entries.size() - 1));
      }
      if (next.number() < position) {
        return; // The rest of the chain was followed from that fault.
      }
      boolean later = next.number() > position;
      next = entries.get(next.number()).when();
      // A fault with an inferred event waits for all faults before it.
      if (steps > entries.size() || (later && next != null && next.inferred())) {
        throw new UsageException(
            "The schedule never starts %s: it waits for a fault that waits for itself."
                .formatted(name));
      }
    }
  }
}
