package org.ordeal.runner.plan;

import static org.ordeal.history.FaultTraits.Trait.LOSES_DISK;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.verdict.guarantee.Guarantees;

/**
 * The rounds of faults that follow one another on one cluster. A round begins when the cluster has
 * recovered from the round before, and has a verdict of its own. Immutable.
 *
 * @param durationMillis planned length of the load
 */
public record Timetable(long seed, long durationMillis, List<FaultRound> rounds) {

  /** Maximum rounds of one cluster: each verdict reads the history from its beginning. */
  public static final int MAX_ROUNDS = 50;

  /** A fault that begins sooner after the end of another is meant to hit the recovery from it. */
  static final long MIN_GAP_MILLIS = 1_000;

  /** Planned time between joined rounds, in which guarantees take no two faults for one. */
  private static final long GAP_MILLIS = 60_000;

  public Timetable {
    rounds = List.copyOf(rounds);
  }

  /**
   * Returns the rounds of a schedule that lists its faults by time.
   *
   * @param starts position of each round's first fault; empty to start a round wherever the later
   *     faults neither overlap earlier ones nor refer to them
   * @throws UsageException if the positions are not those of faults, in ascending order from 0
   */
  public static Timetable of(Schedule schedule, List<Integer> starts) {
    List<Entry> faults = schedule.faults();
    List<FaultRound> rounds = new ArrayList<>();
    int first = 0;
    Set<Integer> begins = starts.isEmpty() ? naturalStarts(faults) : Set.copyOf(starts);
    for (int i = 1; i <= faults.size(); i++) {
      if (i == faults.size() || begins.contains(i)) {
        rounds.add(new FaultRound(faults.subList(first, i)).renumbered(-first));
        first = i;
      }
    }
    Timetable timetable = new Timetable(schedule.seed(), schedule.durationMillis(), rounds);
    if (!starts.isEmpty() && !starts.equals(timetable.starts())) {
      throw new UsageException(
          "The rounds %s must be positions of faults, in ascending order from 0."
              .formatted(starts));
    }
    return timetable;
  }

  /** Returns the positions from which on no fault overlaps an earlier fault, or joins one. */
  private static Set<Integer> naturalStarts(List<Entry> faults) {
    long[] endBefore = new long[faults.size() + 1];
    for (int i = 0; i < faults.size(); i++) {
      endBefore[i + 1] = Math.max(endBefore[i], faults.get(i).endMillis());
    }
    Set<Integer> starts = new HashSet<>();
    long earliestMillis = Long.MAX_VALUE;
    int earliestJoined = Integer.MAX_VALUE;
    for (int i = faults.size() - 1; i > 0; i--) {
      Entry fault = faults.get(i);
      earliestMillis = Math.min(earliestMillis, fault.atMillis());
      if (fault.when() != null && joins(fault.when())) {
        earliestJoined = Math.min(earliestJoined, fault.when().number());
      }
      if (!fault.target().isRelative()
          && earliestJoined >= i
          && earliestMillis >= endBefore[i] + MIN_GAP_MILLIS) {
        starts.add(i);
      }
    }
    return starts;
  }

  /** Returns whether a fault begins under another, or in the recovery from it. */
  private static boolean joins(Trigger when) {
    return when.event() == Event.ACTIVE
        || (when.event() == Event.HEALED
            && when.acknowledgements() == 0
            && when.delayMillis() < MIN_GAP_MILLIS);
  }

  /**
   * Returns each schedule as one round.
   *
   * @param schedules at least one, each with a fault
   */
  public static Timetable join(List<Schedule> schedules) {
    List<FaultRound> rounds = new ArrayList<>();
    for (Schedule schedule : schedules) {
      rounds.add(
          new FaultRound(schedule.faults())
              // Such a step's time says the same, and counts within the round.
              .without(when -> when.event() == Event.LOAD_STARTED && when.acknowledgements() == 0)
              .later(rounds.isEmpty() ? 0 : rounds.getLast().endMillis() + GAP_MILLIS));
    }
    long millis = Math.max(schedules.getFirst().durationMillis(), rounds.getLast().endMillis());
    return new Timetable(schedules.getFirst().seed(), millis, rounds);
  }

  /** Returns a run with exactly these rounds, each as soon as the cluster is ready for it. */
  public RunSpec in(RunSpec run) {
    FaultSpec faults = run.faults();
    return run.withFaults(
        new FaultSpec(faults.requests(), schedule(), faults.recovery(), Pace.EAGER, starts()));
  }

  /** Returns the steps of all rounds in one list, as {@code schedule.json} has them. */
  public Schedule schedule() {
    List<Entry> faults = new ArrayList<>();
    rounds.forEach(round -> faults.addAll(round.renumbered(faults.size()).steps()));
    return new Schedule(seed, durationMillis, faults);
  }

  /** Returns the position of each round's first step in {@link #schedule}. */
  public List<Integer> starts() {
    List<Integer> starts = new ArrayList<>();
    int position = 0;
    for (FaultRound round : rounds) {
      starts.add(position);
      position += round.steps().size();
    }
    return List.copyOf(starts);
  }

  /** Returns whether a run keeps all times, and so has no verdict before its end. */
  boolean keepsTimes(FaultSpec faults) {
    if (faults.pace() == Pace.EXACT || faults.namesRounds()) {
      return faults.pace() == Pace.EXACT;
    }
    // A recorded run is to be repeated as it was, and a soak test on one cluster.
    List<Entry> steps = schedule().faults();
    return rounds.size() < 2
        || steps.stream().anyMatch(Timetable::needsItsTime)
        || (faults.pace() == Pace.PLANNED
            && (steps.size() > MAX_ROUNDS || rounds.stream().anyMatch(FaultRound::hidesDamage)));
  }

  private static boolean needsItsTime(Entry step) {
    Trigger when = step.when();
    return !step.roles().isEmpty() || (when != null && !joins(when) && !when.followsRecovery());
  }

  /** Returns a round, counted from 0, as the schedule of a run of its own. */
  public Schedule alone(int round) {
    return alone(round, Math.max(rounds.getFirst().startMillis(), Scheduler.WRITE_BACK_MILLIS));
  }

  /** Returns a round alone, with at most this time before it and exactly this time after it. */
  Schedule alone(int round, long quietMillis) {
    FaultRound own = rounds.get(round);
    FaultRound moved =
        own.without(
                w -> w.event().ofEntry() && (w.number() < 0 || w.number() >= own.steps().size()))
            // Elections are counted from the start of the load.
            .without(when -> when.event() == Event.LEADER_ELECTED && round > 0)
            .later(Math.min(0, quietMillis - own.startMillis()));
    return new Schedule(seed + round, moved.endMillis() + quietMillis, moved.steps());
  }

  /** Returns the rounds from one on, each {@link #alone}. */
  public List<Schedule> from(int round) {
    return IntStream.range(round, rounds.size()).mapToObj(this::alone).toList();
  }

  /**
   * Leaves out the rounds whose disk faults would make the run more severe than requested: faults
   * so close to another that both count as one, and faults whose target differs from that of the
   * first.
   *
   * <p>A long load has room for several faults, and each gets a random member. If two members lose
   * data within a few seconds, a group may lose messages that survive the loss of one member: the
   * cell of a matrix would be judged by the guarantee of its neighbour, and by another one for each
   * length of the load.
   */
  public Timetable withDiskFaultsApart() {
    List<FaultRound> kept = new ArrayList<>();
    for (FaultRound round : rounds) {
      if (kept.stream()
          .flatMap(earlier -> earlier.steps().stream())
          .noneMatch(before -> round.steps().stream().anyMatch(step -> worsens(before, step)))) {
        kept.add(round);
      }
    }
    return new Timetable(seed, durationMillis, kept);
  }

  private static boolean worsens(Entry before, Entry step) {
    boolean same = !step.nodes().isEmpty() && step.nodes().equals(before.nodes());
    return Stream.of(before.traits(), step.traits())
            .allMatch(traits -> traits.dropsUnsynced() || traits.has(LOSES_DISK))
        && before.fault().equals(step.fault())
        && (before.target() != step.target() || (!same && Guarantees.together(before, step)));
  }
}
