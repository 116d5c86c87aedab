package org.ordeal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;

class ScheduleTest {

  private final Entry first = entry(1_000, "kill", null);
  private final Entry second = entry(2_000, "pause", null);
  private final Entry afterSecond =
      entry(3_000, "partition", new Trigger(Event.HEALED, 1, null, 0, 50));
  private final Entry afterElection =
      entry(4_000, "latency", new Trigger(Event.LEADER_ELECTED, 1, null, 0, 50));
  private final Schedule schedule =
      new Schedule(1, 10_000, List.of(first, second, afterSecond, afterElection));

  @Test
  void shouldFollowTheFaultThatAnEntryIsBoundTo() {
    assertThat(schedule.only(List.of(second, afterSecond)).faults())
        .containsExactly(second, afterSecond.when(new Trigger(Event.HEALED, 0, null, 0, 50)));
  }

  @Test
  void shouldStartByTheClockWhatWasBoundToAnEventThatMayNotComeAnyMore() {
    assertThat(schedule.only(List.of(first, afterSecond, afterElection)).faults())
        .containsExactly(first, afterSecond.when(null), afterElection.when(null));
  }

  @Test
  void shouldLeaveElectionsWhereAllEarlierFaultsStay() {
    assertThat(schedule.only(schedule.faults())).isEqualTo(schedule);
  }

  @Test
  void shouldRefuseEntriesOfAnotherSchedule() {
    assertThatThrownBy(() -> schedule.only(List.of(second, first)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static Entry entry(long at, String fault, @Nullable Trigger when) {
    return new Entry(at, 500, fault, FaultTarget.ONE, List.of("n0"), Map.of())
        .declaring(SampleFaults.traits(fault, Map.of()))
        .when(when);
  }
}
