package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.gate.Gate.GateResult;

class FirstPolicyTest {
  private static final String APACHE = "rocketmq:5.5.1";

  @TempDir Path scratch;

  private GateResult decide(String policy, String system, String digest, String... only)
      throws IOException {
    return new Gate(new Gate.Named(system, null, _ -> digest))
        .only(List.of(only))
        .decide(Files.writeString(scratch.resolve("policy.yaml"), policy), List.of(), List.of());
  }

  private static List<RunSpec> runs(GateResult decision) {
    return decision.lacking().stream().flatMap(work -> Stream.ofNullable(work.run())).toList();
  }

  /** Only a machine with fault disks can plan every run. */
  private static void assertPossible(GateResult decision) {
    if (FuseSupport.probe().available()) {
      assertThat(runs(decision))
          .allSatisfy(run -> assertThat(Testbed.plan(run).schedule().faults()).isNotEmpty());
    }
  }

  @ParameterizedTest
  @CsvSource({"reference, 1, 1", "rocketmq:5.5.1, 4, 2", "rocketmq:4.9.7, 3, 1"})
  void shouldAskForEveryPartThatASystemCanHave(String system, int tables, int controls)
      throws IOException {
    String policy = FirstPolicy.of(system);
    GateResult all = decide(policy, system, "aa11", "*");

    assertPossible(all);
    assertThat(all.lacking())
        .filteredOn(
            work ->
                work.run() != null
                    && !work.rule().startsWith("loss-by")
                    && FuseSupport.probe().available())
        .filteredOn(
            work -> {
              var plan = Testbed.plan(Objects.requireNonNull(work.run()));
              return !plan.guarantee(plan.schedule()).keeps();
            })
        .extracting(Work::rule)
        .as("rules that no run could meet")
        .isEmpty();
    assertThat(decide(policy, system, "aa11", "acks-*").lacking()).hasSize(tables);
    assertThat(decide(policy, system, "aa11", "stale-*").lacking()).isNotEmpty();
    assertThat(decide(policy, system, "aa11", "loss-by-*").lacking()).hasSize(controls);
    assertThat(all.untested())
        .filteredOn(what -> what.contains("loss-by-replication"))
        .hasSize(2 - controls);
    assertThat(runs(all))
        .filteredOn(run -> run.load().workload().equals("log"))
        .extracting(run -> run.cluster().flush())
        .containsExactly(Flush.SYNC, Flush.ASYNC);
    assertThat(policy).contains("exposure: 15s");
    assertThat(runs(decide(policy, system, "aa11", "recovery-point")))
        .singleElement()
        .matches(
            run ->
                run.load().time().toSeconds() > 15 && Integer.valueOf(1).equals(run.load().rate()));
    assertThat(policy.contains("separated-master")).isEqualTo(system.equals(APACHE));
    assertThat(Policy.parse("p", policy).known().isEmpty()).isEqualTo(system.equals("reference"));
  }

  @Test
  void shouldUseARemedyOnlyWithTheProfileThatHasTheDefect() {
    String policy = FirstPolicy.of(APACHE);

    assertThat(policy.lines().filter(line -> line.contains("commitIntervalCommitLog")))
        .isNotEmpty()
        .allMatch(line -> line.contains("profile: buffers"));
    assertThat(policy).doesNotContain("finding: pooled-commits");
  }

  @Test
  void shouldRunAPartAndNameTheRest() throws IOException {
    String policy = FirstPolicy.of(APACHE);
    GateResult part = decide(policy, APACHE, "aa11", "stage-1");

    assertThat(part.lacking())
        .extracting(Work::rule)
        .containsExactly("conformance", "acks-sync-master-sync", "crash-images");
    assertThat(decide(policy, APACHE, "aa11").lacking()).containsSequence(part.lacking());
    assertThat(part.policy()).endsWith("(only stage-1)");
    assertThat(part.untested().getFirst())
        .contains("single-rocksdb")
        .doesNotContain("acks-sync-master-sync");
    assertThatThrownBy(() -> decide(policy, APACHE, "aa11", "dleger"))
        .hasMessageContaining("Did you mean dledger?");
  }

  @ParameterizedTest
  @CsvSource({"rocketmq:5.5.1, nightly", "rocketmq:4.9.7, stage-2"})
  void shouldTestAFixedMasterDailyIfABuildHasNoControllers(String system, String stage)
      throws IOException {
    assertThat(decide(FirstPolicy.of(system), system, "aa11", stage).lacking())
        .anyMatch(work -> work.rule().startsWith("sync-master"));
  }

  @Test
  void shouldRunNightlyRulesOnlyOnRequestAndNameThemOtherwise() throws IOException {
    String policy = FirstPolicy.of(APACHE);
    GateResult daily = decide(policy, APACHE, "aa11");
    List<String> nightly =
        decide(policy, APACHE, "aa11", "nightly").lacking().stream().map(Work::rule).toList();

    assertThat(daily.lacking()).extracting(Work::rule).doesNotContainAnyElementsOf(nightly);
    assertThat(daily.untested().getFirst()).contains(nightly);
    assertThatThrownBy(() -> decide("guarantees: [{stage: nightly}]", APACHE, "aa11"))
        .isInstanceOf(UsageException.class);
  }

  @ParameterizedTest
  @EnumSource
  void shouldWriteOrChooseTheRulesOfOneTopology(Topology topology) throws IOException {
    GateResult own = decide(FirstPolicy.of(APACHE, topology), APACHE, "aa11", "stage-1", "stage-2");

    assertPossible(own);
    assertThat(runs(own)).extracting(run -> run.cluster().topology()).containsOnly(topology);
    assertThat(Policy.parse("p", FirstPolicy.of(APACHE)).only(List.of("*"), topology))
        .anyMatch(ConformanceRule.class::isInstance)
        .filteredOn(PolicyRule::isGuarantee)
        .extracting(rule -> rule.scope().topology().orElseThrow())
        .containsOnly(topology);
  }

  @ParameterizedTest
  @CsvSource({"5.5.1, 5", "5.3.3, 3", "5.2.0, 1"})
  void shouldSetTheSwitchesThatTheBuildHas(String release, int switches) throws IOException {
    String policy = "transitions: [{topology: single, profile: rocksdb}]";

    assertThat(
            runs(decide(policy, "rocketmq:" + release, "aa11")).getFirst().cluster().properties())
        .hasSize(switches);
    assertThatThrownBy(() -> decide(policy, "rocketmq:5.1.0", "aa11"))
        .isInstanceOf(UsageException.class);
  }

  @Test
  void shouldGiveEachBuildItsOwnSeeds() throws IOException {
    String policy = FirstPolicy.of("reference");
    List<RunSpec> runs = runs(decide(policy, "reference", "aa11"));

    assertThat(runs)
        .isEqualTo(runs(decide(policy, "reference", "aa11")))
        .doesNotContainAnyElementsOf(runs(decide(policy, "reference", "bb22")))
        .allMatch(run -> run.seed() % 2 == 1, "has all features");
  }

  @ParameterizedTest
  @EnumSource
  void shouldTestTheUsersClusterAsItIs(Topology topology) throws IOException {
    Map<String, String> properties = Map.of("slaveTimeout", "2500", "odd", "a: [b, '$1' #\\");
    String caveat = "Yours: differs, #1.\nknown: GENERATED";
    String policy =
        FirstPolicy.like(
            APACHE, Servers.of(topology, Flush.ASYNC).withProperties(properties), List.of(caveat));

    GateResult decision = decide(policy, APACHE, "aa11", "stage-1", "stage-2");

    assertPossible(decision);
    assertThat(decision.untested()).contains(caveat);
    assertThat(runs(decision))
        .extracting(RunSpec::cluster)
        .allSatisfy(
            cluster -> {
              assertThat(cluster.topology()).isEqualTo(topology);
              assertThat(cluster.properties())
                  .containsAllEntriesOf(properties)
                  .doesNotContainKeys("inSyncReplicas", "allAckInSyncStateSet");
            });
  }

  @ParameterizedTest
  @CsvSource({
    "5.5.1, short-queues, recheckReputOffsetFromCq, linearizable-async, true",
    "5.5.1, short-queues, recheckReputOffsetFromCq, acks-dledger-sync, true",
    "5.5.1, early-pops, popCkStayBufferTime, single-rocksdb, true",
    "5.5.1, stays-full, fileReservedTime, single-rocksdb, true",
    "5.5.1, timer-loop, timerWheelSnapshotFlush, controller, true",
    "5.3.3, timer-loop, timerWheelSnapshotFlush, controller, false"
  })
  void shouldAvoidADefectIfTheReleaseHasItsRemedy(
      String release, String id, String remedy, String rule, boolean avoided) throws IOException {
    String system = "rocketmq:" + release;
    String policy = FirstPolicy.of(system);

    assertThat(runs(decide(policy, system, "aa11", rule)))
        .extracting(run -> run.cluster().properties().containsKey(remedy))
        .containsOnly(avoided);
    boolean inImages = id.equals("timer-loop"); // Explorations get no remedy.
    assertThat(policy.contains("finding: " + id)).isEqualTo(!avoided || inImages);
  }

  @Test
  void shouldAddNoRemedyToTheUsersFiles() {
    assertThat(FirstPolicy.like(APACHE, Servers.of(Topology.DLEDGER, Flush.SYNC), List.of()))
        .contains("finding: short-queues")
        .doesNotContain("recheckReputOffsetFromCq");
  }
}
