package org.ordeal.runner.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Schedule;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.plan.FakeFault;

class FaultActionTest {

  @ParameterizedTest
  @CsvSource({"kill, 1, false", "kill, 2, true", "power-loss, 2, false", "pause, 1, true"})
  void shouldBelieveOnlyWhatProcessesAndDisksShow(String name, long pid, boolean tookEffect)
      throws Exception {
    Brokers brokers = new Brokers(RunClock.startingNow(), "n0");
    FakeFault fault = FakeFault.of(name, FaultRequirement.PROCESS, "one");
    List<String> nodes = List.of("n0");
    FaultAction action =
        new FaultAction(
            0,
            new Schedule.Entry(
                0,
                0,
                name,
                FaultTarget.ONE,
                nodes,
                Map.of(),
                null,
                List.of(),
                SampleFaults.traits(name, Map.of()),
                List.of()),
            1);

    brokers.pid = OptionalLong.of(1);
    action.witness(brokers);
    action.injected(
        fault.inject(
            brokers,
            new InjectionRequest("f0", FaultTarget.ONE, nodes, Map.of(), 1, List.of(), 0)));
    brokers.pid = OptionalLong.of(pid);
    action.heal(brokers);

    assertThat(action.record().tookEffect()).isEqualTo(tookEffect);
  }

  @ParameterizedTest
  @CsvSource({"clock, 96, true", "clock, -96, true", "clock, 71, false", "pause, 96, false"})
  void shouldLetMessagesExpireOnlyByAClockThatIsWrongByTheRetentionTime(
      String name, long hours, boolean expires) {
    List<String> nodes = List.of("n0");
    Map<String, Object> offset = Map.of("offset_ms", Long.toString(hours * 3_600_000));
    var traits = SampleFaults.traits(name, offset);
    var entry =
        new Schedule.Entry(
            0, 0, name, FaultTarget.ONE, nodes, offset, null, List.of(), traits, List.of());
    FaultAction action = new FaultAction(0, entry, 1);
    action.endNanos = 5_000_000_000L;

    assertThat(action.expiry(Duration.ofDays(3)).map(MessagesExpired::beforeNanos))
        .isEqualTo(expires ? Optional.of(5_000_000_000L) : Optional.empty());
  }
}
