package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.Runtimes;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.workloads.Workloads;

class TimetableTest {

  private static final Entry[] APART = {at(5_000), at(50_000), at(95_000)};

  @Test
  void shouldMakeARoundOfEachFaultThatFollowsAnother() {
    assertThat(starts(Pace.EAGER, APART)).containsExactly(0, 1, 2);
    assertThat(starts(Pace.EXACT, APART)).isEmpty();
  }

  @Test
  void shouldKeepTogetherWhatOverlapsOrRefersToTheFaultBefore() {
    Entry others = new Entry(60_000, 1_000, "pause", FaultTarget.OTHERS, List.of(), Map.of());
    Entry under = at(95_000).when(new Trigger(Event.ACTIVE, 4, null, 0, 100));

    assertThat(starts(Pace.EAGER, at(5_000), at(6_000), at(50_000), others, at(80_000), under))
        .containsExactly(0, 2, 4);
  }

  @Test
  void shouldKeepTheTimesOfARecordedRunAndOfASoakTest() {
    Entry recorded = at(50_000).when(new Trigger(Event.HEALED, 0, null, 0, 40_000));
    Entry[] many = IntStream.range(1, 100).mapToObj(i -> at(i * 13_000L)).toArray(Entry[]::new);

    assertThat(starts(Pace.EAGER, at(5_000), recorded)).isEmpty();
    assertThat(starts(Pace.PLANNED, many)).isEmpty();
  }

  @Test
  void shouldJoinRoundsSoThatEachKeepsItsOwnEventsAndDistances() {
    Entry second = at(8_000).when(new Trigger(Event.ACTIVE, 0, null, 0, 1_000));
    Schedule round = new Schedule(1, 20_000, List.of(at(7_000), second));
    FaultSpec joined = Timetable.join(List.of(round, round)).in(RunSpec.of("durability")).faults();
    Timetable series = Timetable.of(Objects.requireNonNull(joined.schedule()), joined.rounds());

    assertThat(series.schedule().faults().getLast().when())
        .extracting(Trigger::number)
        .isEqualTo(2);
    assertThat(series.from(1))
        .singleElement()
        .extracting(Schedule::faults)
        .isEqualTo(round.faults());
  }

  @Test
  void shouldBeginDrawnRoundsAtOnceHoweverManyTheyAre() {
    RunSpec run =
        RunSpec.of("durability")
            .withFaults(FaultRequest.parse(List.of("kill:leader")), Duration.ofSeconds(30));
    Function<RunSpec, RunPlan> planner =
        spec ->
            RunPlan.of(
                spec, Workloads.all(), FaultCatalogue.ofClassPath(), Runtimes.named("process"));

    RunPlan plan = planner.apply(counted(run, 20));

    assertThat(plan.timetable().rounds()).hasSize(20);
    assertThat(plan.timetable().rounds().getFirst().startMillis()).isEqualTo(1_000);
  }

  @Test
  void shouldDrawRoundsForAWorkloadThatNeedsCalmFirst() {
    RunSpec run =
        RunSpec.of("application")
            .withFaults(
                FaultRequest.parse(List.of("power-loss@setup=durable")), Duration.ofSeconds(30));
    Function<RunSpec, RunPlan> planner =
        spec ->
            RunPlan.of(
                spec, Workloads.all(), FaultCatalogue.ofClassPath(), Runtimes.named("process"));
    assertThat(planner.apply(counted(run, 3)).timetable().rounds()).hasSize(3);
  }

  @Test
  void shouldRefuseRoundsThatAreNoPositionsOfFaults() {
    Schedule schedule = new Schedule(1, 100_000, List.of(APART));
    for (List<Integer> starts : List.of(List.of(1), List.of(0, 3), List.of(0, 2, 1))) {
      assertThatThrownBy(() -> Timetable.of(schedule, starts)).isInstanceOf(UsageException.class);
    }
  }

  private static RunSpec counted(RunSpec run, int count) {
    return run.withFaults(
        new FaultSpec(
            run.faults().requests(),
            null,
            run.faults().recovery(),
            Pace.PLANNED,
            List.of(),
            null,
            count));
  }

  private static Entry at(long millis) {
    return new Entry(millis, 4_000, "kill", FaultTarget.LEADER, List.of(), Map.of())
        .declaring(FaultTraits.of(Trait.ENDS_PROCESS));
  }

  private static List<Integer> starts(Pace pace, Entry... entries) {
    Schedule schedule = new Schedule(1, 2_000_000, List.of(entries));
    Timetable timetable = Timetable.of(schedule, List.of());
    return timetable.keepsTimes(
            new FaultSpec(List.of(), schedule, Duration.ofMinutes(1), pace, List.of()))
        ? List.of()
        : timetable.starts();
  }
}
