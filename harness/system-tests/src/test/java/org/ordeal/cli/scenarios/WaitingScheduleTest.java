package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;

class WaitingScheduleTest {

  @Test
  void shouldWaitForRecoveryBetweenFaultsAndKeepOverlaps() {
    Schedule drawn =
        new Schedule(
            1, 20_000, List.of(fault(3_000, 5_000), fault(4_000, 1_000), fault(9_000, 1_000)));

    assertThat(WaitingSchedule.of(drawn).faults())
        .extracting(Schedule.Entry::when)
        .containsExactly(
            new Trigger(Event.LOAD_STARTED, 0, null, 40, 3_000),
            new Trigger(Event.ACTIVE, 0, null, 0, 1_000),
            new Trigger(Event.HEALED, 0, null, 40, 1_000));
  }

  private static Schedule.Entry fault(long atMillis, long millis) {
    return new Schedule.Entry(atMillis, millis, "kill", FaultTarget.ONE, List.of(), Map.of());
  }
}
