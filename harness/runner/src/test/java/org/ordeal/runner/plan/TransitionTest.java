package org.ordeal.runner.plan;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.history.FaultRecord;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.workloads.Workloads;

class TransitionTest {
  private static final String BASELINE = "rocketmq:5.5.0";
  private static final Servers SINGLE = Servers.of(Topology.SINGLE, Flush.SYNC);

  @ParameterizedTest
  @CsvSource({
    "SINGLE,1,6",
    "ASYNC_MASTER,1,7",
    "SYNC_MASTER,1,7",
    "DLEDGER,1,8",
    "CONTROLLER,1,9",
    "CONTROLLER,3,9"
  })
  void shouldPlanOneClusterInWhichEachRoundIsOneTransition(
      Topology topology, int nameServers, int count) {
    Servers cluster = Servers.of(topology, Flush.SYNC).withNameServers(nameServers);
    List<Transition> possible =
        Stream.of(Transition.values()).filter(one -> one.refusal(cluster).isEmpty()).toList();
    RunPlan plan = plan(cluster, possible);

    assertThat(plan.keepsTimes()).isFalse();
    assertThat(plan.needs().upgradeTo()).contains(BASELINE);
    assertThat(plan.timetable().rounds()).hasSize(count).noneMatch(FaultRound::hidesDamage);
    for (int i = 0; i < count; i++) {
      List<FaultRecord> faults = records(plan.timetable().rounds().get(i), true, true);
      assertThat(Transition.values())
          .filteredOn(one -> one.isOf(cluster, faults))
          .containsExactly(possible.get(i));
    }
  }

  @ParameterizedTest
  @CsvSource({"true,true,true", "false,true,false", "true,false,false"})
  void shouldHaveHappenedOnlyWithItsEffectAndItsState(
      boolean effect, boolean met, boolean happened) {
    FaultRound kill = plan(SINGLE, List.of(Transition.KILL)).timetable().rounds().getFirst();
    assertThat(Transition.happened(records(kill, effect, met))).isEqualTo(happened);
  }

  @ParameterizedTest
  @CsvSource({"UPGRADE", "CLOCK_STEP", "POWER_LOSS"})
  void shouldGiveEachTransitionFilesThatRollAndExpire(Transition transition) {
    RunPlan plan = plan(SINGLE, List.of(transition));
    OldStore store = plan.store();
    assertThat(store.pastBytes(plan.configuration())).isPositive();
    assertThat(store.properties())
        .containsKey("mappedFileSizeConsumeQueue")
        .doesNotContainKey("storeType");
  }

  @Test
  void shouldPermitNoLossToAControllerWhoseMasterMayGoOnAlone() {
    Servers cluster =
        Servers.of(Topology.CONTROLLER, Flush.SYNC)
            .withNameServers(1)
            .withProperties(Map.of("allAckInSyncStateSet", "true"));
    RunPlan plan = plan(cluster, List.of(Transition.values()));
    assertThat(plan.guarantee().keeps()).as(plan.guarantee().message()).isTrue();
    assertThat(plan.guarantee().losesTo()).isEmpty();
  }

  @Test
  void shouldPermitNoLossToARaftGroup() {
    var crashes = List.of(Transition.FAIL_OVER, Transition.KILL, Transition.POWER_LOSS);
    RunPlan plan = plan(Servers.of(Topology.DLEDGER, Flush.SYNC), crashes);
    assertThat(plan.guarantee().keeps()).as(plan.guarantee().message()).isTrue();
  }

  @Test
  void shouldRefuseAFaultThatWouldHitTheBaseline() {
    assertThatThrownBy(() -> plan(SINGLE, List.of(Transition.KILL, Transition.UPGRADE)))
        .hasMessageContaining("must be the first fault");
  }

  private static List<FaultRecord> records(FaultRound round, boolean effect, boolean met) {
    return round.steps().stream()
        .map(
            step ->
                new FaultRecord(
                    step.fault(),
                    step.traits(),
                    step.target(),
                    List.of("n0"),
                    step.attributes(),
                    1,
                    2L,
                    effect,
                    List.of(),
                    step.preconditions().stream().collect(toMap(one -> one, _ -> met))))
        .toList();
  }

  @Test
  void shouldChangeTheEpochBeforeMasterAndControllerAreKilled() {
    Servers cluster = Servers.of(Topology.CONTROLLER, Flush.SYNC);
    assertThat(Transition.series(cluster, List.of(Transition.MASTER_AND_CONTROLLER)))
        .containsExactly(Transition.SAME_MASTER, Transition.MASTER_AND_CONTROLLER);
    assertThat(Transition.series(cluster, List.of(Transition.KILL))).hasSize(1);
  }

  @Test
  void shouldRestartCleanlyBetweenAKillAndAPowerLoss() {
    for (Topology topology : Topology.values()) {
      assertThat(Transition.series(Servers.of(topology, Flush.SYNC), List.of(Transition.values())))
          .endsWith(Transition.KILL, Transition.RESTART, Transition.POWER_LOSS);
    }
  }

  private static RunPlan plan(Servers cluster, List<Transition> transitions) {
    var rounds = transitions.stream().map(one -> one.round(cluster, BASELINE)).toList();
    FaultScript script = new FaultScript(null, null, List.of(), rounds);
    RunSpec spec =
        RunSpec.of("application")
            .withSystem("rocketmq:5.5.1")
            .withSeed(1)
            .withCluster(cluster)
            .withFaults(FaultSpec.of(script, Duration.ofSeconds(60), Pace.EAGER));
    Object offersAll =
        Proxy.newProxyInstance(
            ClusterRuntime.class.getClassLoader(),
            new Class<?>[] {ClusterRuntime.class},
            (_, _, _) -> EnumSet.allOf(FaultRequirement.class));
    return RunPlan.of(
        spec, Workloads.all(), FaultCatalogue.ofClassPath(), (ClusterRuntime) offersAll);
  }
}
