package org.ordeal.suite.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.RunPlan;

@Tag("generated")
class MatrixSpecsTest {

  private static final MatrixCell KILL = new MatrixCell(Topology.SINGLE, Flush.SYNC, "kill:all");

  private static final int SEEDS = Boolean.getBoolean("ordeal.exhaustive") ? 5 : 1;

  @Test
  void shouldKeepTheSizeOfTheUsersCluster() {
    MatrixCell cell = new MatrixCell(Topology.DLEDGER, Flush.SYNC, "kill:leader");

    RunSpec usual = RunSpec.of("durability");

    MatrixSpecs five =
        new MatrixSpecs(usual.withCluster(usual.cluster().withNodes(5)), false, true);

    assertThat(five.plan(cell, 1).spec().nodes()).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({"SYNC, SYNC", "SYNC, ASYNC", "ASYNC, SYNC"})
  void shouldLayTheFlushModeOfACellOverTheUsersFiles(Flush stated, Flush wanted) {
    NodeFile file =
        new NodeFile(
            "a.conf", "a", Map.of("flushDiskType", stated.property()), Map.of(), List.of());
    Servers own = Servers.of(Topology.SINGLE, stated).withFiles(Map.of("n0", file), true);
    RunSpec common = RunSpec.of("durability").withSystem("rocketmq:5.1.0").withCluster(own);

    RunPlan plan =
        new MatrixSpecs(common, false, true)
            .plan(new MatrixCell(Topology.SINGLE, wanted, "kill"), 1);

    assertThat(plan.configuration().flush()).isEqualTo(wanted);
    assertThat(plan.spec().properties(plan.spec().members(NodeKind.BROKER).getFirst()))
        .containsEntry("flushDiskType", wanted.property());
  }

  @ParameterizedTest
  @CsvSource({
    "SYNC_MASTER, ASYNC, true,  power-loss:one,      true",
    "SYNC_MASTER, ASYNC, false, power-loss:one,      false",
    "SYNC_MASTER, ASYNC, true,  power-loss:all,      false",
    "SYNC_MASTER, ASYNC, true,  disk-error,          true",
    "CONTROLLER,  SYNC,  true,  kill:leader,         true",
    "CONTROLLER,  SYNC,  false, kill:leader,         false",
    "DLEDGER,     SYNC,  false, power-loss:one,      true",
    "DLEDGER,     ASYNC, false, power-loss:one,      false",
    "ASYNC_MASTER, SYNC, false, power-loss:majority, true",
  })
  void shouldJudgeACellByItsOwnGuaranteeHoweverLongTheLoad(
      Topology topology, Flush flush, boolean hardened, String fault, boolean keeps) {
    MatrixCell cell = new MatrixCell(topology, flush, fault);
    for (long seconds = 12; seconds <= 240; seconds *= 2) {
      for (long seed = 1; seed <= SEEDS; seed++) {
        RunPlan plan = trials(Duration.ofSeconds(seconds), hardened).plan(cell, seed);
        assertThat(plan.guarantee().keeps())
            .as("%d s, seed %d: %s", seconds, seed, plan.schedule())
            .isEqualTo(keeps);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "rocketmq:5.5.0, CONTROLLER,  partition:leader-site, 24000",
    "dist:/opt/fork, CONTROLLER,  pause:leader,          24000",
    "rocketmq:5.5.0, DLEDGER,     blackhole:leader,      10000",
    "rocketmq:5.5.0, CONTROLLER,  kill:leader,           5205",
    "rocketmq:5.5.0, SYNC_MASTER, partition:leader,      5205",
    "reference,      DLEDGER,     partition:leader,      5205",
  })
  void shouldKeepABrokerSilentUntilItsGroupCanReact(
      String system, Topology topology, String fault, long millis) {
    MatrixCell cell = new MatrixCell(topology, Flush.SYNC, fault);
    assertThat(trials(system, Duration.ofSeconds(15), false).plan(cell, 1).schedule().faults())
        .extracting(Schedule.Entry::durationMillis)
        .containsExactly(millis);
  }

  @Test
  void shouldGuaranteeNoMoreBecauseAPartitionIsLonger() {
    MatrixCell cell =
        new MatrixCell(
            Topology.CONTROLLER, Flush.ASYNC, "disk-loss:one+partition:one+power-loss:one");
    Duration time = Duration.ofSeconds(25);
    for (long seed = 1; seed <= 12; seed++) {
      assertThat(trials("rocketmq:5.5.0", time, true).plan(cell, seed).guarantee().keeps())
          .as("seed %d", seed)
          .isEqualTo(trials("image:as-drawn", time, true).plan(cell, seed).guarantee().keeps());
    }
  }

  /** A fault disk cannot refuse a store to a map as a full local disk does. */
  @Test
  void shouldLeaveOutAFullDiskUnderALogThatIsMapped() {
    MatrixCell full = new MatrixCell(Topology.SINGLE, Flush.SYNC, "disk-full:one@free_bytes=4096");
    MatrixSpecs apache = trials("rocketmq:5.5.0", Duration.ofSeconds(30), false);
    assertThatThrownBy(() -> apache.plan(full, 1))
        .isInstanceOf(ImpossibleException.class)
        .hasMessageContaining("disk-full is left out for rocketmq:5.5.0");
    assertThat(apache.plan(KILL, 1).schedule().faults()).isNotEmpty();
    assertThat(trials("reference", Duration.ofSeconds(30), false).plan(full, 1).schedule().faults())
        .isNotEmpty();
  }

  @Test
  void shouldHoldTheOthersOfAGroupBackAndOfNoOtherTopology() {
    assertThat(faults(Topology.DLEDGER, "power-loss:one"))
        .contains("partition", "pause", "power-loss");
    assertThat(faults(Topology.DLEDGER, "power-loss:all")).containsOnly("power-loss");
    assertThat(faults(Topology.SYNC_MASTER, "power-loss:one")).containsOnly("power-loss");
  }

  @Test
  void shouldKeepTheStepsOfACompoundFault() {
    assertThat(faults(Topology.DLEDGER, "slave-ahead")).containsExactly("disk-stall", "power-loss");
  }

  private List<String> faults(Topology topology, String fault) {
    MatrixCell cell = new MatrixCell(topology, Flush.SYNC, fault);
    return trials().plan(cell, 1).schedule().faults().stream().map(Schedule.Entry::fault).toList();
  }

  @Test
  void shouldHitControllersOnlyWhereThereAreSome() {
    assertThat(
            trials()
                .plan(new MatrixCell(Topology.CONTROLLER, Flush.SYNC, "kill:leaders"), 1)
                .spec()
                .controllers())
        .hasSize(3);
    assertThatThrownBy(() -> faults(Topology.DLEDGER, "kill:leaders"))
        .isInstanceOf(ImpossibleException.class)
        .hasMessageContaining("needs controllers");
  }

  private MatrixSpecs trials() {
    return trials(Duration.ofSeconds(30), false);
  }

  private MatrixSpecs trials(Duration time, boolean hardened) {
    return trials("rocketmq:5.5.0", time, hardened);
  }

  private MatrixSpecs trials(String system, Duration time, boolean hardened) {
    return new MatrixSpecs(
        RunSpec.of("durability").withSystem(system).withTime(time), hardened, false);
  }
}
