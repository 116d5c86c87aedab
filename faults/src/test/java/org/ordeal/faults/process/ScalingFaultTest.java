package org.ordeal.faults.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.StandInBroker;
import org.ordeal.faults.TargetNode;
import org.ordeal.history.FaultTarget;

class ScalingFaultTest {
  private static final InjectionRequest REQUEST =
      new InjectionRequest("f0", FaultTarget.LAST_GROUP, List.of(), Map.of(), 0, List.of(), 0);

  private final List<String> steps = new ArrayList<>();
  private final TargetNode broker =
      new StandInBroker("n0") {
        @Override
        public void stop(Duration grace) {
          steps.add("stop");
        }

        @Override
        public void start() {
          steps.add("start");
        }

        @Override
        public NodeState state() {
          return !steps.isEmpty() && steps.getLast().equals("stop")
              ? NodeState.GONE
              : NodeState.RUNNING;
        }
      };

  /** Returns a cluster that reports these backlogs, and then none. */
  private FaultEnvironment cluster(long... backlogs) {
    var left = Arrays.stream(backlogs).iterator();
    return (FaultEnvironment)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {FaultEnvironment.class},
            (_, method, _) ->
                switch (method.getName()) {
                  case "targets" -> List.of(broker);
                  case "target" -> broker;
                  case "leader" -> Optional.of("n0");
                  case "forbidWrites" -> steps.add("read-only");
                  case "backlog" ->
                      left.hasNext() ? OptionalLong.of(left.nextLong()) : OptionalLong.empty();
                  case "recoveryTimeout" -> Duration.ofSeconds(15);
                  default -> 0L;
                });
  }

  @Test
  void shouldAddOnlyAGroupThatWasAbsent() throws Exception {
    Fault add = new ScalingFault.AddGroup();
    assertThatThrownBy(() -> add.inject(cluster(), REQUEST)).hasMessageContaining("runs already");

    add.prepare(cluster());

    assertThat(add.inject(cluster(), REQUEST).tookEffect()).isTrue();
    assertThat(steps).containsExactly("stop", "start");
  }

  @Test
  void shouldStopADrainedGroupUntilItIsHealed() throws Exception {
    Injection removal = new ScalingFault.RemoveGroup().inject(cluster(7, 0, 0, 0), REQUEST);
    assertThat(steps).containsExactly("read-only", "stop");
    removal.heal();
    assertThat(broker.state()).isEqualTo(NodeState.RUNNING);
  }

  @Test
  void shouldNotTakeAPauseOrAnUnknownBacklogForADrain() {
    assertThatThrownBy(() -> new ScalingFault.RemoveGroup().inject(cluster(0, 0, 3, 0), REQUEST))
        .hasMessage("ordeal-push did not drain g0 within 60 s.");
    assertThat(broker.state()).isEqualTo(NodeState.RUNNING);
  }

  @Test
  void shouldRefuseTheOnlyGroup() {
    assertThat(
            new ScalingFault.RemoveGroup()
                .refusal(List.of(broker.member()), FaultTarget.LAST_GROUP))
        .isPresent();
  }
}
