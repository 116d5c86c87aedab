package org.ordeal.runner.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.runner.plan.FaultPattern.Step;

/**
 * Draws the schedule of {@code --faults mixed}: {@link FaultPattern}s, each after the recovery from
 * the one before. The next seed goes on with the next patterns, so that few runs try all. For one
 * use.
 */
final class MixedSchedule {

  /** Planned time of a pattern and its recovery; the load lasts longer where they take longer. */
  private static final long PATTERN_MILLIS = 10_000;

  /** Operations that must succeed after a round before the next one. */
  private static final long OPERATIONS_BETWEEN_FAULTS = 20;

  private final FaultCatalogue catalogue;
  private final long seed;
  private final long durationMillis;
  private final SeededRandom random;
  private final List<Schedule.Entry> entries = new ArrayList<>();
  private long nextMillis;
  private @Nullable Trigger next;

  /** Creates a schedule whose first fault comes {@code firstMillis} into the load. */
  MixedSchedule(FaultCatalogue catalogue, long seed, long firstMillis, long durationMillis) {
    this.catalogue = catalogue;
    this.seed = seed;
    this.durationMillis = durationMillis;
    this.random = new SeededRandom(seed).split("mixed");
    this.nextMillis = firstMillis;
  }

  /** Returns the schedule for groups of the given size, at least 1. */
  Schedule draw(int brokers) {
    List<FaultPattern> patterns =
        Arrays.stream(FaultPattern.values()).filter(pattern -> pattern.fits(brokers)).toList();
    long count = Math.max(1, durationMillis / PATTERN_MILLIS);
    long first = Math.floorMod(seed - 1, patterns.size()) * count;
    for (long i = first; i < first + count; i++) {
      patterns.get(Math.floorMod(i, patterns.size())).rounds(random).forEach(this::add);
    }
    return new Schedule(seed, Math.max(durationMillis, entries.getLast().atMillis()), entries);
  }

  private void add(List<Step> round) {
    int first = entries.size();
    int lastHealed = first;
    boolean cut =
        round.stream()
            .map(Step::request)
            .anyMatch(
                fault ->
                    catalogue
                        .named(fault.fault())
                        .traits(fault.attributes())
                        .has(Trait.DROPS_UNSYNCED));
    long at = cut ? Math.max(nextMillis, Planner.WRITE_BACK) : nextMillis;
    long end = at;
    for (Step step : round) {
      FaultRequest fault = step.request();
      int number = entries.size();
      at += step.delayMillis();
      entries.add(
          new Schedule.Entry(
                  at,
                  step.millis(),
                  fault.fault(),
                  Objects.requireNonNull(fault.target()),
                  List.of(),
                  fault.attributes())
              .when(
                  number == first
                      ? next
                      : new Trigger(Event.IN_FORCE, number - 1, null, 0, step.delayMillis())));
      if (at + step.millis() > end) {
        end = at + step.millis();
        lastHealed = number;
      }
    }
    long pause = random.nextLong(1_000, 2_500);
    next = new Trigger(Event.HEALED, lastHealed, null, OPERATIONS_BETWEEN_FAULTS, pause);
    nextMillis = end + pause;
  }
}
