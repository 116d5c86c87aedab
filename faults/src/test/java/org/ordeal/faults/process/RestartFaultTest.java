package org.ordeal.faults.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.StandInBroker;
import org.ordeal.faults.TargetNode;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.NodeKind;

class RestartFaultTest {
  private final List<String> steps = new CopyOnWriteArrayList<>();

  private final List<String> stopped = new CopyOnWriteArrayList<>();

  private long downUntilNanos;
  private volatile long startedNanos;

  private TargetNode node(String name, int exitCode) {
    return new StandInBroker(name, NodeKind.NAMESERVER) {
      @Override
      public void stop(Duration grace) {
        steps.add("stop " + grace.toSeconds());
        stopped.add(name);
      }

      @Override
      public String changeSystem(boolean other) {
        steps.add(other ? "other" : "own");
        return "new";
      }

      @Override
      public void start() {
        steps.add("start");
        startedNanos = System.nanoTime();
      }

      @Override
      public OptionalInt exitCode() {
        return OptionalInt.of(exitCode);
      }
    };
  }

  private void restart(Map<String, Object> given, int exitCode) throws Exception {
    restart(given, exitCode, List.of("ns0"));
  }

  private void restart(Map<String, Object> given, int exitCode, List<String> names)
      throws Exception {
    Object cluster =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {FaultEnvironment.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "nanos" -> 0L;
                  case "isSlave" -> ((PlannedNode) arguments[0]).name().equals("slave");
                  default -> node((String) arguments[0], exitCode);
                });
    new RestartFault()
        .inject(
            (FaultEnvironment) cluster,
            new InjectionRequest(
                "f0", FaultTarget.NAMESERVER, names, given, 0, List.of(), downUntilNanos));
  }

  @Test
  void shouldChangeToItsOwnSystemWhileTheNodeIsDown() throws Exception {
    restart(Map.of(RestartFault.FROM, "old"), 143);
    assertThat(steps).containsExactly("stop 30", "own", "start");
  }

  @Test
  void shouldRestartCleanlyWithItsOwnGracePeriod() throws Exception {
    restart(Map.of(RestartFault.CLEAN, 90_000), 143);
    assertThat(steps).containsExactly("stop 90", "start");
  }

  @Test
  void shouldStopAFixedMasterBeforeItsSlaveAndStartBothAfterwards() throws Exception {
    restart(Map.of(RestartFault.CLEAN, 90_000), 143, List.of("slave", "master"));
    assertThat(stopped).containsExactly("master", "slave");
    assertThat(steps).containsExactly("stop 90", "stop 90", "start", "start");
  }

  @Test
  void shouldStayDownUntilTheGivenTime() throws Exception {
    downUntilNanos = Duration.ofMillis(300).toNanos(); // The clock of the cluster stands at 0.
    long before = System.nanoTime();
    restart(Map.of(RestartFault.CLEAN, 90_000), 143);
    assertThat(startedNanos - before).isGreaterThanOrEqualTo(downUntilNanos);
  }

  @Test
  void shouldFailOnAKillOnlyIfItMustBeClean() throws Exception {
    restart(Map.of(), 137);
    assertThat(steps).containsExactly("stop 30", "start");
    assertThatThrownBy(() -> restart(Map.of(RestartFault.CLEAN, 90_000), 137))
        .hasMessage("ns0 does not end within 90 s of SIGTERM.");
  }
}
