package org.ordeal.campaigns.reproduce;

import static java.util.stream.Collectors.joining;

import java.util.List;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;

/** Describes a short schedule in a sentence. */
final class ScheduleText {

  private ScheduleText() {}

  /** Returns each fault with its moment, such as {@code `kill:leader` 8.0 s into the load}. */
  static String of(Schedule schedule) {
    return schedule.faults().isEmpty()
        ? "No fault"
        : schedule.faults().stream()
            .map(entry -> name(entry) + " " + moment(entry, schedule.faults()))
            .collect(joining(", "));
  }

  private static String name(Schedule.Entry entry) {
    return "`%s:%s`".formatted(entry.fault(), entry.target());
  }

  private static String moment(Schedule.Entry entry, List<Schedule.Entry> faults) {
    Trigger when = entry.when();
    if (when == null || (when.event() == Event.LOAD_STARTED && when.acknowledgements() == 0)) {
      return time(when == null ? entry.atMillis() : when.delayMillis()) + " into the load";
    }
    String event =
        switch (when.event()) {
          case LOAD_STARTED -> "the start of the load";
          case ACTIVE -> "the start of " + name(faults.get(when.number()));
          case HEALED -> "the end of " + name(faults.get(when.number()));
          case LEADER_ELECTED ->
              when.number() == 1 ? "the first election" : "election " + when.number();
        };
    return "%s after %s%s"
        .formatted(
            time(when.delayMillis()),
            when.acknowledgements() == 0
                ? ""
                : when.acknowledgements() == 1
                    ? "the first acknowledgement since "
                    : "%d acknowledgements since ".formatted(when.acknowledgements()),
            event);
  }

  private static String time(long millis) {
    return millis < 1_000 ? millis + " ms" : "%.1f s".formatted(millis / 1e3);
  }
}
