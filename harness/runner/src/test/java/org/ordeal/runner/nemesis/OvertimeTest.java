package org.ordeal.runner.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.OlderFaults;
import org.ordeal.history.Schedule;

class OvertimeTest {

  private final Schedule.Entry kill =
      new Schedule.Entry(0, 1, "kill", FaultTarget.ONE, List.of(), Map.of())
          .declaring(OlderFaults.traits("kill", Map.of()));

  @Test
  void shouldGiveNoneToFaultsThatTheClockStarts() {
    assertThat(Overtime.mostMillis(new Schedule(1, 10_000, List.of(kill)))).isZero();
  }

  @Test
  void shouldEndWhereTheClusterDoesNotRecoverOrNoFaultIsLeft() {
    Duration recovery = Duration.ofSeconds(60);
    FaultAction healed = new FaultAction(0, kill, 1);
    healed.endNanos = 0L;
    healed.finished = true;
    List<FaultAction> both = List.of(healed, new FaultAction(1, kill, 1));

    assertThat(Overtime.needed(both, 1, recovery)).isTrue();
    assertThat(Overtime.needed(both, recovery.toNanos(), recovery)).isFalse();
    assertThat(Overtime.needed(List.of(healed), 1, recovery)).isFalse();
  }
}
