package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.Systems;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.Criteria;
import org.ordeal.model.run.RunInfo.Origin;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.workloads.Workloads;

class OldStoreTest {

  private static final String FILES = "mappedFileSizeCommitLog";
  private static final RunSpec APACHE =
      RunSpec.of("durability")
          .withSystem("rocketmq")
          .withCluster(Servers.of(Topology.SINGLE, Flush.SYNC));

  private static RunPlan plan(RunSpec spec) {
    return RunPlan.of(
        spec, Workloads.all(), FaultCatalogue.ofClassPath(), Runtimes.named("process"));
  }

  private static List<Map<String, String>> drawn(RunSpec spec) {
    return LongStream.rangeClosed(1, 8)
        .mapToObj(seed -> plan(spec.withSeed(seed)).store().properties())
        .toList();
  }

  @Test
  void shouldDrawByTheSeedAndLeaveTheSpecificationAlone() {
    assertThat(drawn(APACHE))
        .isEqualTo(drawn(APACHE.withRate(RunPlan.MODEST_RATE)))
        .anyMatch(store -> store.containsKey("storeType"))
        .anyMatch(store -> !store.containsKey("storeType"))
        .anyMatch(store -> store.containsKey("transRocksDBEnable"))
        .anyMatch(store -> !store.containsKey("transRocksDBEnable"))
        .extracting(store -> store.get(FILES))
        .contains("1048576", "67108864");
    RunPlan plan = plan(APACHE);
    assertThat(plan.spec().brokerProperties()).containsAllEntriesOf(plan.store().properties());
    assertThat(plan.request()).isEqualTo(APACHE);
  }

  @Test
  void shouldRepeatARunWithTheStoreThatItHad() {
    RunPlan plan = plan(APACHE);
    Schedule brief = new Schedule(1, 5_000, List.of());
    RunInfo run = ran(plan.store().properties());
    assertThat(OldStore.asIn(run, APACHE, plan.schedule())).isEqualTo(APACHE);
    assertThat(OldStore.asIn(run, APACHE, brief).cluster().properties())
        .isEqualTo(plan.store().properties());

    RunInfo usual = ran(Map.of(FILES, "67108864"));
    assertThat(OldStore.asIn(usual, APACHE, brief)).isEqualTo(APACHE);
    assertThat(plan(OldStore.asIn(usual, APACHE, plan.schedule())).store().properties()).isEmpty();
  }

  private static RunInfo ran(Map<String, String> settings) {
    RunPlan plan = plan(APACHE);
    return new RunInfo(
        Origin.here(List.of(), Instant.EPOCH),
        APACHE,
        "",
        plan.traits(),
        RunInfo.Setup.of(settings),
        Criteria.of(plan.guarantee(), List.of()),
        null);
  }

  @Test
  void shouldDrawOnlyWhatTheSystemDeclares() {
    assertThat(drawn(APACHE.withSystem("rocketmq:5.1.0")))
        .allMatch(store -> store.containsKey(FILES) && !store.containsKey("storeType"));
    assertThat(drawn(APACHE.withSystem("exec:./broker"))).allMatch(Map::isEmpty);
  }

  @Test
  void shouldDrawNothingForTheUsersStoreAHeavyLoadOrDamagedFiles() {
    for (RunSpec spec :
        List.of(
            APACHE.withCluster(APACHE.cluster().withProperties(Map.of("storeType", "default"))),
            APACHE.withCluster(APACHE.cluster().withProperties(Map.of("fileReservedTime", "9"))),
            APACHE.withRate(1000),
            APACHE.withTime(Duration.ofSeconds(12)),
            APACHE.withFullLoad(true),
            APACHE.withFaults(FaultRequest.parse(List.of("truncate")), Duration.ofMinutes(1)))) {
      assertThat(plan(spec).store().properties()).isEmpty();
      assertThat(plan(spec).store().pastBytes(plan(spec).configuration())).isZero();
    }
  }

  @Test
  void shouldFillTheFilesThatTheBrokersReallyHave() {
    RunSpec rolling =
        RunSpec.of("application")
            .withSystem("rocketmq")
            .withFaults(FaultRequest.parse(List.of("kill-work-due")), Duration.ofMinutes(1));
    Servers single = APACHE.cluster();
    NodeFile usual = new NodeFile("a", "", Map.of(), Map.of(), List.of());

    assertThat(pastBytes(rolling.withCluster(single))).isBetween(2L << 20, 3L << 20);
    assertThat(pastBytes(rolling.withCluster(single.withProperties(Map.of(FILES, "4194304")))))
        .isGreaterThan(8L << 20);
    assertThat(pastBytes(rolling.withCluster(single.withProperties(Map.of(FILES, "67108864")))))
        .isZero();
    assertThat(pastBytes(rolling.withCluster(single.withFiles(Map.of("n0", usual), true))))
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"clock-step", "blackout", "clean-restart"})
  void shouldGiveEachTransitionFilesThatRollAndExpire(String fault) {
    RunPlan plan = plan(under(List.of(fault)));

    assertThat(plan.store().pastBytes(plan.configuration())).isPositive();
    assertThat(plan.store().properties())
        .containsKey("mappedFileSizeConsumeQueue")
        .doesNotContainKey("storeType");
  }

  @Test
  void shouldRefuseAFaultThatWouldHitTheSystemBeforeAnUpgrade() {
    RunSpec late = under(List.of("kill-work-due", "restart:all@from=rocketmq:5.5.0"));

    assertThatThrownBy(() -> plan(late)).hasMessageContaining("must be the first fault");
  }

  /** Returns a run with a round for each fault. */
  private static RunSpec under(List<String> faults) {
    List<List<ScriptStep>> rounds =
        FaultRequest.parse(faults).stream()
            .map(fault -> FaultCatalogue.ofClassPath().trial(fault, false))
            .toList();
    FaultScript script = new FaultScript(null, null, List.of(), rounds);
    return RunSpec.of("application")
        .withSystem("rocketmq:5.5.1")
        .withCluster(APACHE.cluster())
        .withFaults(FaultSpec.of(script, Duration.ofSeconds(60), Pace.EAGER));
  }

  private static long pastBytes(RunSpec spec) {
    RunPlan plan = plan(spec);
    return plan.store().pastBytes(plan.configuration());
  }

  private static RunSpec rehearsal(String firstSize, String secondSize) {
    Map<String, NodeFile> files =
        Map.of(
            "n0",
                new NodeFile(
                    "a", "", Map.of(FILES, firstSize, "deleteWhen", "04"), Map.of(), List.of()),
            "n1",
                new NodeFile(
                    "b", "", Map.of(FILES, secondSize, "deleteWhen", "04"), Map.of(), List.of()));
    return RunSpec.of("rehearsal")
        .withSystem("rocketmq:5.5.1")
        .withCluster(Servers.of(Topology.ASYNC_MASTER, Flush.ASYNC).withFiles(files, true));
  }

  @Test
  void shouldAgeTheStoreOfATestAndNameEachChange() {
    RunPlan plan = plan(rehearsal("1073741824", "1073741824"));

    assertThat(plan.store().required()).isTrue();
    assertThat(plan.store().pastBytes(plan.configuration())).isPositive();
    assertThat(plan.store().properties())
        .containsOnlyKeys(FILES, "deleteWhen", "cleanFileForciblyEnable");
    assertThat(plan.spec().brokerProperties()).containsAllEntriesOf(plan.store().properties());
    assertThat(String.join(" ", plan.changes(Systems.outline("rocketmq:5.5.1").orElseThrow())))
        .contains("(was 04)", "5242880 (was 1073741824)", "cleanFileForciblyEnable=false");
  }

  @Test
  void shouldKeepADifferenceBetweenReplicasAndAGivenProperty() {
    RunSpec alike = rehearsal("1048576", "1048576");
    RunSpec given = alike.withCluster(alike.cluster().withProperties(Map.of("deleteWhen", "04")));

    assertThat(plan(alike).store().properties()).containsEntry(FILES, "1048576");
    assertThat(plan(given).store().properties()).isEmpty();
    assertThat(plan(rehearsal("1048576", "2097152")).store().properties()).isEmpty();
  }
}
