package org.ordeal.campaigns.reproduce;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;

/** Ways to make a run smaller that leave its faults in place. */
final class Simplifications {

  /** Time before the first fault, in milliseconds: disks have written their metadata by then. */
  static final long QUIET_MILLIS = 7_000;

  /** Time after the last fault, in milliseconds, in which the cluster recovers. */
  static final long TAIL_MILLIS = 5_000;

  private static final long MIN_FAULT_MILLIS = 250;
  private static final int MIN_RATE = 50;
  private static final int MIN_REPLICATED = 3;

  private Simplifications() {}

  /** Returns the run without the time before the first fault and after the last; empty if none. */
  static Optional<Candidate> withoutWaiting(Candidate candidate) {
    Schedule schedule = candidate.schedule();
    List<Schedule.Entry> faults = schedule.faults();
    long first = faults.stream().mapToLong(Schedule.Entry::atMillis).min().orElse(QUIET_MILLIS);
    long earlier = Math.max(0, first - QUIET_MILLIS);
    long end =
        faults.stream().mapToLong(Schedule.Entry::endMillis).max().orElse(first)
            - earlier
            + TAIL_MILLIS;
    if (end >= schedule.durationMillis()) {
      return Optional.empty();
    }
    return Optional.of(
        candidate.with(
            new Schedule(
                schedule.seed(), end, faults.stream().map(f -> earlier(f, earlier)).toList())));
  }

  private static Schedule.Entry earlier(Schedule.Entry entry, long millis) {
    Schedule.Entry moved = entry.at(entry.atMillis() - millis);
    Trigger when = entry.when();
    return when == null || when.event() != Event.LOAD_STARTED
        ? moved
        : moved.when(when.after(when.acknowledgements(), Math.max(0, when.delayMillis() - millis)));
  }

  /** Returns the other simplifications, in order; each is repeated while it has a result. */
  static List<Function<Candidate, Optional<Candidate>>> of(Candidate candidate) {
    List<Function<Candidate, Optional<Candidate>>> ways = new ArrayList<>();
    ways.add(c -> Optional.of(c.nodes() - 2).filter(n -> n >= MIN_REPLICATED).map(c::withNodes));
    ways.add(c -> Optional.of(c.clients() / 2).filter(n -> n > 0).map(c::withClients));
    IntStream.range(0, candidate.schedule().faults().size())
        .forEach(fault -> ways.add(c -> shorter(c, fault)));
    ways.add(c -> Optional.of(c.rate() / 2).filter(n -> n >= MIN_RATE).map(c::withRate));
    return ways;
  }

  private static Optional<Candidate> shorter(Candidate candidate, int fault) {
    Schedule schedule = candidate.schedule();
    List<Schedule.Entry> faults = new ArrayList<>(schedule.faults());
    long half = faults.get(fault).durationMillis() / 2;
    if (half < MIN_FAULT_MILLIS) {
      return Optional.empty();
    }
    faults.set(fault, faults.get(fault).lasting(half));
    return Optional.of(candidate.with(schedule.with(faults)));
  }
}
