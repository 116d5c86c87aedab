package org.ordeal.runner.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Schedule;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Pace;

/**
 * Faults that follow one another on one cluster, in rounds. A round is a fault, or several that
 * belong together; it begins when the cluster has recovered from the one before, and has a verdict
 * of its own.
 *
 * @param schedule the faults of all rounds
 * @param starts position of each round's first fault; empty for a schedule that is run by its times
 */
public record Series(Schedule schedule, List<Integer> starts) {

  /** Most rounds of one cluster: each verdict reads the history from its beginning. */
  public static final int MOST_ROUNDS = 50;

  private static final int MOST_DRAWN = 1_000;

  /** A fault that begins sooner after the end of another is meant to hit the recovery from it. */
  private static final long LEAST_GAP_MILLIS = 1_000;

  /** Planned time between joined rounds, in which promises take no two faults for one. */
  private static final long GAP_MILLIS = 60_000;

  public Series {
    starts = List.copyOf(starts);
  }

  /** Returns the rounds of a run. */
  static Series of(RunSpec.Faults faults, Schedule schedule) {
    if (faults.pace() == Pace.EXACT || !faults.rounds().isEmpty()) {
      return new Series(schedule, faults.rounds());
    }
    // A recorded run is to be repeated as it was, and a soak test on one cluster.
    boolean exact =
        schedule.faults().stream().anyMatch(Series::needsItsTime)
            || (faults.pace() == Pace.PLANNED
                && (schedule.faults().size() > MOST_ROUNDS || hidesDamage(schedule.faults())));
    List<Integer> starts = exact ? List.of() : starts(schedule);
    return new Series(schedule, starts.size() < 2 ? List.of() : starts);
  }

  private static boolean needsItsTime(Schedule.Entry entry) {
    Schedule.Trigger when = entry.when();
    return !entry.roles().isEmpty() || (when != null && !joins(when) && !when.followsRecovery());
  }

  /** Returns whether a fault begins under another, or in the recovery from it. */
  private static boolean joins(Schedule.Trigger when) {
    return when.event() == Schedule.Event.IN_FORCE
        || (when.event() == Schedule.Event.HEALED
            && when.acknowledgements() == 0
            && when.delayMillis() < LEAST_GAP_MILLIS);
  }

  /** Returns whether faults may leave damage that no read shows, and a later fault brings out. */
  public static boolean hidesDamage(List<Schedule.Entry> faults) {
    return faults.stream()
        .anyMatch(f -> f.traits().has(Trait.DAMAGES_FILES, Trait.ROLLS_BACK_FILES, Trait.UNKNOWN));
  }

  /** Cuts a schedule wherever the later faults neither overlap earlier ones nor refer to them. */
  private static List<Integer> starts(Schedule schedule) {
    List<Schedule.Entry> faults = schedule.faults();
    return IntStream.range(0, faults.size())
        .filter(
            start -> {
              long free =
                  faults.subList(0, start).stream()
                      .mapToLong(f -> f.atMillis() + f.durationMillis() + LEAST_GAP_MILLIS)
                      .max()
                      .orElse(0);
              return (start == 0 || !faults.get(start).target().isRelative())
                  && faults.subList(start, faults.size()).stream()
                      .allMatch(f -> f.atMillis() >= free && !beginsUnder(f, start));
            })
        .boxed()
        .toList();
  }

  private static boolean beginsUnder(Schedule.Entry entry, int start) {
    Schedule.Trigger when = entry.when();
    return when != null && joins(when) && when.number() < start;
  }

  /** Returns the number of rounds. */
  public int size() {
    return starts.size();
  }

  /** Returns the position behind the last fault of a round. */
  public int end(int round) {
    return round + 1 < size() ? starts.get(round + 1) : schedule.faults().size();
  }

  /** Returns a round as the schedule of a run of its own. */
  public Schedule round(int round) {
    return round(round, Math.max(firstMillis(schedule.faults()), Planner.WRITE_BACK));
  }

  private Schedule round(int round, long lead) {
    List<Schedule.Entry> entries = schedule.faults().subList(starts.get(round), end(round));
    long earlier = Math.max(0, firstMillis(entries) - lead);
    List<Schedule.Entry> moved =
        schedule.only(entries).faults().stream().map(f -> f.at(f.atMillis() - earlier)).toList();
    return new Schedule(schedule.seed() + round, endMillis(moved) + lead, moved);
  }

  /** Returns the rounds from one on. */
  public List<Schedule> from(int round) {
    return IntStream.range(round, size()).mapToObj(this::round).toList();
  }

  /** Returns the start of the earliest of some faults, in milliseconds. */
  public static long firstMillis(List<Schedule.Entry> faults) {
    return faults.stream().mapToLong(Schedule.Entry::atMillis).min().orElse(0);
  }

  private static long endMillis(List<Schedule.Entry> faults) {
    return faults.stream().mapToLong(f -> f.atMillis() + f.durationMillis()).max().orElse(0);
  }

  /**
   * Returns a run with each schedule as one round, as soon as the cluster is ready for it.
   *
   * @param rounds at least one, each with a fault
   */
  public static RunSpec join(RunSpec run, List<Schedule> rounds) {
    List<Schedule.Entry> entries = new ArrayList<>();
    List<Integer> starts = new ArrayList<>();
    for (Schedule round : rounds) {
      int first = entries.size();
      long later = first == 0 ? 0 : endMillis(entries) + GAP_MILLIS;
      starts.add(first);
      for (Schedule.Entry entry : round.faults()) {
        Schedule.Trigger when = entry.when();
        if (when != null && when.event().ofEntry()) {
          when = when.ofEntry(first + when.number());
        } else if (when != null
            && when.event() == Schedule.Event.LOAD_STARTED
            && when.acknowledgements() == 0) {
          when = null; // its time says the same, and counts within the round
        }
        entries.add(entry.at(entry.atMillis() + later).when(when));
      }
    }
    long millis = Math.max(rounds.getFirst().durationMillis(), endMillis(entries));
    Schedule all = new Schedule(rounds.getFirst().seed(), millis, entries);
    RunSpec.Faults faults = run.faults();
    return run.withFaults(
        new RunSpec.Faults(faults.requests(), all, faults.recovery(), Pace.EAGER, starts));
  }

  /**
   * Returns a run with a number of rounds, drawn from its faults and its seed.
   *
   * @param planner plans a run
   * @throws UsageException where the faults do not give so many rounds
   */
  public static RunSpec drawn(RunSpec run, int count, Function<RunSpec, RunPlan> planner) {
    if (count < 1 || count > MOST_DRAWN) {
      throw new UsageException("--rounds must be 1 to %d.".formatted(MOST_DRAWN));
    }
    List<FaultRequest> requests = run.faults().requests();
    // Room for a slot of each request in each round, since a round may take them all.
    Duration time = Duration.ofSeconds(25).plusMillis(Planner.SLOT * count * requests.size());
    RunPlan plan = planner.apply(run.withFaults(requests, time));
    if (plan.workload().beforeFaults().isPositive()) {
      plan = planner.apply(run.withFaults(requests, time.plus(plan.workload().beforeFaults())));
    }
    Series all = new Series(plan.schedule(), starts(plan.schedule()));
    if (all.size() < count) {
      throw new UsageException(
          "--rounds %d needs faults that can be repeated, and these give %d. See 'ordeal help faults'."
              .formatted(count, all.size()));
    }
    Duration reaction = plan.traits().reactionToSilence(plan.configuration()).orElse(Duration.ZERO);
    long lead =
        Math.max(
            plan.workload().beforeFaults().toMillis(),
            plan.needs().disks() == null ? LEAST_GAP_MILLIS : Planner.WRITE_BACK);
    return join(
        run,
        IntStream.range(0, count)
            .mapToObj(round -> all.round(round, lead))
            // The steps of mixed faults wait for events, not for the clock.
            .map(r -> r.faults().size() > 1 ? r : SilentFaults.outlasting(r, reaction))
            .toList());
  }
}
