package org.ordeal.runner.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Order;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.OlderFaults;
import org.ordeal.history.Schedule;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.plan.FakeFault;

class FaultActionTest {

  @ParameterizedTest
  @CsvSource({"kill, 1, false", "kill, 2, true", "power-loss, 2, false", "pause, 1, true"})
  void shouldBelieveOnlyWhatProcessesAndDisksShow(String name, long pid, boolean took)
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
                OlderFaults.traits(name, Map.of())),
            1);

    brokers.pid = OptionalLong.of(1);
    action.witness(brokers);
    action.injected(
        fault.inject(brokers, new Order("f0", FaultTarget.ONE, nodes, Map.of(), 1, List.of())));
    brokers.pid = OptionalLong.of(pid);
    action.heal(brokers);

    assertThat(action.record().took()).isEqualTo(took);
  }
}
