package org.ordeal.faults.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.StandInBroker;
import org.ordeal.faults.TargetNode;
import org.ordeal.history.FaultTarget;

class UpgradeFaultTest {
  private final List<String> steps = new ArrayList<>();
  private final TargetNode master = broker("n0");
  private final TargetNode slave = broker("n1");
  private long seconds;

  private TargetNode broker(String name) {
    return new StandInBroker(name) {
      @Override
      public void stop(Duration grace) {}

      @Override
      public void start() {}

      @Override
      public String changeSystem(boolean upgraded) {
        steps.add(name + " at " + seconds);
        return "other";
      }
    };
  }

  /** Upgrades a group whose slave needs some seconds to catch up. */
  private Injection upgrade(boolean swaps, long lagSeconds) throws Exception {
    FaultEnvironment cluster =
        (FaultEnvironment)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {FaultEnvironment.class},
                (_, method, given) ->
                    switch (method.getName()) {
                      case "targets" -> List.of(master, slave);
                      case "target" -> given[0].equals("n0") ? master : slave;
                      case "leader" -> Optional.of("n0");
                      case "upgradeChangesRole" -> swaps;
                      case "forbidWrites" -> steps.add("read-only");
                      case "logEnd" ->
                          OptionalLong.of(given[0].equals("n0") ? lagSeconds : seconds);
                      case "recoveryTimeout" -> Duration.ofSeconds(15);
                      case "sleep" -> seconds++;
                      default -> Duration.ofSeconds(seconds).toNanos();
                    });
    return new UpgradeFault()
        .inject(
            cluster,
            new InjectionRequest(
                "f0",
                FaultTarget.ALL,
                List.of("n1", "n0"),
                Map.of("to", "other"),
                0,
                List.of(),
                0));
  }

  @Test
  void shouldWaitForTheSlaveBeforeItStopsTheMaster() throws Exception {
    upgrade(false, 7);
    assertThat(steps).containsExactly("n1 at 0", "n0 at 7");
  }

  @Test
  void shouldNotStopAMasterWhoseSlaveCopiesNothing() {
    assertThatThrownBy(() -> upgrade(false, 1_000)).isInstanceOf(FaultException.class);
    assertThat(steps).hasSize(2).allMatch(step -> step.startsWith("n1"));
  }

  @Test
  void shouldDrainBrokersBeforeTheySwapRolesAndBeforeTheySwapBack() throws Exception {
    upgrade(true, 7).heal();
    assertThat(List.of(steps.subList(0, 4), steps.subList(4, steps.size())))
        .containsOnly(List.of("read-only", "read-only", "n0 at 7", "n1 at 7"));
  }
}
