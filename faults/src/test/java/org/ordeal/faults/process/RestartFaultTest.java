package org.ordeal.faults.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.StandInBroker;
import org.ordeal.faults.TargetNode;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.NodeKind;

class RestartFaultTest {
  private final List<String> steps = new ArrayList<>();

  private void restart(RestartFault fault, int exitCode) throws Exception {
    TargetNode node =
        new StandInBroker("ns0", NodeKind.NAMESERVER) {
          @Override
          public void stop(Duration grace) {
            steps.add("stop " + grace.toSeconds());
          }

          @Override
          public void start() {
            steps.add("start");
          }

          @Override
          public OptionalInt exitCode() {
            return OptionalInt.of(exitCode);
          }
        };
    Object cluster =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {FaultEnvironment.class},
            (_, method, _) -> method.getName().equals("nanos") ? (Object) 0L : node);
    fault.inject(
        (FaultEnvironment) cluster,
        new InjectionRequest("f0", FaultTarget.NAMESERVER, List.of("ns0"), Map.of(), 0));
  }

  @Test
  void shouldRestartCleanlyWithItsOwnGracePeriod() throws Exception {
    restart(RestartFault.clean(Duration.ofSeconds(90)), 143);
    assertThat(steps).containsExactly("stop 90", "start");
  }

  @Test
  void shouldFailOnAKillOnlyIfItMustBeClean() throws Exception {
    restart(new RestartFault(), 137);
    assertThat(steps).containsExactly("stop 30", "start");
    assertThatThrownBy(() -> restart(RestartFault.clean(Duration.ofSeconds(90)), 137))
        .hasMessage("ns0 does not end within 90 s of SIGTERM.");
  }
}
