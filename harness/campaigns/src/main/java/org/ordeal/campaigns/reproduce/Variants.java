package org.ordeal.campaigns.reproduce;

import static org.ordeal.history.FaultTraits.Trait.DROPS_UNSYNCED;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ordeal.campaigns.Testbed;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.plan.Timetable;

/**
 * Changes of a run with which a failure may occur more often: more load, another moment or a longer
 * time for the last fault, slower disks, replicas that lag, and slower brokers.
 *
 * @param run the run whose candidates are varied
 */
public record Variants(RunSpec run) implements Function<Candidate, List<Candidate>> {

  private static final String SLOW_SYNCS = "slow-fsync";
  private static final String THROTTLE = "throttle";

  /** Time for acknowledgements to pile up that no disk has, in milliseconds. */
  private static final long SLOW_BEFORE_MILLIS = 2_000;

  /** Delays after an event, in milliseconds. */
  private static final long[] DELAYS = {0, 50, 200, 500};

  @Override
  public List<Candidate> apply(Candidate candidate) {
    List<Candidate> variants = new ArrayList<>();
    variants.add(candidate.withRate(candidate.rate() * 2));
    Schedule schedule = candidate.schedule();
    if (schedule.faults().isEmpty()) {
      return variants;
    }
    List<Schedule> schedules = new ArrayList<>();
    Schedule.Entry last = schedule.faults().getLast();
    Trigger when = last.when();
    if (when != null && when.event() != Event.LOAD_STARTED) {
      // The cluster must have acknowledged something under a new leader that it can lose.
      long acknowledgements = when.event() == Event.LEADER_ELECTED ? 1 : when.acknowledgements();
      LongStream.of(DELAYS)
          .mapToObj(delay -> last.when(when.after(acknowledgements, delay)))
          .forEach(entry -> schedules.add(withLast(schedule, entry)));
    }
    if (last.durationMillis() > 0) {
      schedules.add(withLast(schedule, last.lasting(last.durationMillis() * 2)));
    }
    if (last.traits().has(DROPS_UNSYNCED)
        && schedule.faults().stream().noneMatch(f -> f.fault().equals(SLOW_SYNCS))) {
      schedules.add(slowSyncs(schedule, last));
    }
    if (run.cluster().groups() == 1
        && !schedule.preconditions(
            Schedule.Precondition.REPLICA_BEHIND, Schedule.Precondition.REPLICA_CATCHING_UP)) {
      List<String> brokers =
          IntStream.range(0, candidate.nodes()).mapToObj(NodeKind.BROKER::node).toList();
      ScheduleFile.withReplicasBehind(Timetable.of(schedule, List.of(0)), brokers)
          .ifPresent(script -> schedules.add(Testbed.schedule(candidate.of(run), script)));
    }
    if (schedule.faults().stream().noneMatch(f -> f.fault().equals(THROTTLE))) {
      schedules.add(slowBrokers(schedule));
    }
    schedules.stream().map(candidate::with).forEach(variants::add);
    return List.copyOf(variants);
  }

  private static Schedule withLast(Schedule schedule, Schedule.Entry last) {
    List<Schedule.Entry> faults = new ArrayList<>(schedule.faults());
    faults.set(faults.size() - 1, last);
    return schedule.with(faults);
  }

  /** Delays the syncs of the nodes that lose power, until they do. */
  private static Schedule slowSyncs(Schedule schedule, Schedule.Entry cut) {
    long from = Math.max(0, cut.atMillis() - SLOW_BEFORE_MILLIS);
    List<Schedule.Entry> faults =
        new ArrayList<>(schedule.faults().stream().map(entry -> entry.when(null)).toList());
    faults.add(
        faults.size() - 1,
        new Schedule.Entry(
            from,
            cut.atMillis() - from + cut.durationMillis() / 2,
            SLOW_SYNCS,
            cut.target(),
            cut.nodes(),
            Map.of(),
            null,
            cut.roles(),
            FaultTraits.UNKNOWN,
            List.of()));
    return schedule.with(faults);
  }

  /** Takes processor time from every broker, as on a busy machine. */
  private static Schedule slowBrokers(Schedule schedule) {
    List<Schedule.Entry> faults = new ArrayList<>(schedule.faults());
    faults.add(
        new Schedule.Entry(
            0,
            schedule.durationMillis(),
            THROTTLE,
            FaultTarget.ALL,
            List.of(),
            Map.of("share", 0.5)));
    return schedule.with(faults);
  }
}
