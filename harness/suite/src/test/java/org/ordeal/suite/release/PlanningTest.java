package org.ordeal.suite.release;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.suite.Lines;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.policy.FirstPolicy;
import org.ordeal.suite.policy.Policy;
import org.ordeal.suite.release.GateReport.LackingTry;
import org.ordeal.suite.release.ReleaseGate.Persistence;
import org.ordeal.suite.trial.RequiredFault;

/** The tries that a policy asks for. */
class PlanningTest {
  private static final String APACHE = "rocketmq:5.5.1";
  private static final String SURVIVES =
      "topology: controller, flush: sync, faults: [any-single-failure, 'power-loss:all']";

  @TempDir private Path store;

  private List<RunSpec> runs(GateSetup setup) {
    return setup.testing(APACHE).decide(store).json().lacking().stream()
        .flatMap(one -> Stream.ofNullable(one.run()))
        .toList();
  }

  private static GateSetup simulating(GateSetup setup) {
    setup.simulates = Testbed::canSimulate;
    return setup;
  }

  @Test
  void shouldGiveARuleNoSettingThatItDoesNotName() {
    GateSetup plain = GateSetup.rule("topology: controller, flush: SYNC_FLUSH, faults: [kill]");

    assertThat(runs(plain))
        .singleElement()
        .satisfies(run -> assertThat(run.cluster().properties()).isEmpty());
    assertThat(plain.decide(store).summary(_ -> "").sections().toString())
        .contains("allAckInSyncStateSet=false (default)");
    assertThat(
            runs(GateSetup.rule("topology: controller, hardened: true"))
                .getFirst()
                .cluster()
                .properties())
        .containsEntry("allAckInSyncStateSet", "true");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "flush: sync | true",
        "flush: async | false",
        "rate: 9 | false",
        "flush: sync, allow-untested: synced | false"
      })
  void shouldDemandATestOfSyncFlushWhereARuleStatesIt(String keys, boolean demanded) {
    assertThat(
            runs(GateSetup.of("defaults: {faults: [kill]}\nguarantees: [{" + keys + "}]"))
                .getFirst()
                .mustTest()
                .contains(GuaranteeKind.SYNCED))
        .isEqualTo(demanded);
  }

  @ParameterizedTest
  @CsvSource({"rate: 9, ASYNC", "properties: {flushDiskType: SYNC_FLUSH}, SYNC"})
  void shouldHaveRocketmqsFlushModeUnlessARuleNamesAnother(String keys, Flush flush) {
    GateSetup setup = GateSetup.of("defaults: {faults: [kill]}\nguarantees: [{" + keys + "}]");

    assertThat(runs(setup).getFirst().cluster().flush()).isEqualTo(flush);
  }

  @Test
  void shouldHaveARowForEachRoleThatASingleFailureCanHit() {
    assertThat(GateSetup.rule("name: ours, " + SURVIVES).testing(APACHE).decide(store).rows())
        .extracting(SummaryRow::name)
        .contains(
            "ours: partition",
            "ours: kill:follower",
            "ours: kill:controller-leader",
            "ours: kill:nameserver",
            "ours: power-loss:all",
            "ours: acknowledgements");
  }

  @ParameterizedTest
  @CsvSource({
    "power-loss:all, power-loss:all@setup=durable",
    "power-loss@setup=new, power-loss:leader@setup=new",
    "kill:all, kill:all"
  })
  void shouldHitAClusterInServiceUnlessTheRuleAsksForANewOne(String fault, String step) {
    assertThat(RequiredFault.parse(fault, true).round(RunSpec.of("durability")))
        .extracting(ScriptStep::fault)
        .containsExactly(step);
  }

  @Test
  void shouldSimulateEachFaultAndGiveEachBasicOneARealCluster() {
    List<String> tries =
        simulating(GateSetup.rule(SURVIVES)).testing(APACHE).decide(store).json().lacking().stream()
            .map(LackingTry::description)
            .toList();

    assertThat(tries).filteredOn(one -> one.contains("simulated")).hasSize(32);
    assertThat(tries)
        .filteredOn(one -> one.contains("real cluster"))
        .satisfiesExactly(
            first -> assertThat(first).endsWith("under partition"),
            second -> assertThat(second).endsWith("under kill"),
            third -> assertThat(third).endsWith("under power-loss:all"),
            holds -> assertThat(holds).endsWith("table of acknowledgements"));
  }

  @Test
  void shouldGiveABasicFaultItsRealClusterInWhicheverRuleItStands() {
    String policy =
        "guarantees: [{topology: single, faults: [pause]}, {topology: single, faults: [kill]}]";

    assertThat(simulating(GateSetup.of(policy)).testing(APACHE).decide(store).json().lacking())
        .extracting(LackingTry::description)
        .anyMatch(one -> one.contains("real cluster") && one.endsWith("under kill"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "faults: [any-crash] | 40",
        "faults: [any-crash], rate: 300 | 300",
        "faults: [kill] |",
        "faults: [any-crash], unavailability: 15s |"
      })
  void shouldLightenTheLoadOnlyOfAClassOfFaults(String keys, @Nullable Integer rate) {
    assertThat(runs(GateSetup.rule(keys)).getFirst().load().rate()).isEqualTo(rate);
  }

  @Test
  void shouldMakeAllTrialsRealForABuildThatCannotBeSimulated() {
    assertThat(runs(GateSetup.rule(SURVIVES)))
        .hasSize(2)
        .noneMatch(run -> run.cluster().simulated());
  }

  @ParameterizedTest
  @CsvSource({"unavailability: 15s, false", "runtime: process, false", "exposure: 15s, true"})
  void shouldSimulateNoRuleOnRealTime(String key, boolean simulated) {
    GateSetup setup = simulating(GateSetup.rule("faults: [kill], runs: 2, " + key));

    assertThat(runs(setup).stream().anyMatch(run -> run.cluster().simulated()))
        .isEqualTo(simulated);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "topology: single |",
        "topology: sync-master, hardened: true | same-master",
        "topology: controller, hardened: true, nameservers: 1 | kill-and-back same-master master-and-controller",
        "topology: controller, hardened: true, nameservers: 3 | kill-and-back same-master kill:leaders",
        "topology: dledger | cut-off-and-back same-leader raft-blackout",
        "topology: dledger, nodes: 5 | cut-off-and-back"
      })
  void shouldTakeEachClusterThroughTheTransitionsThatItCanHave(String keys, @Nullable String own) {
    GateSetup setup = simulating(GateSetup.of("transitions: [{name: t, " + keys + "}]"));
    String all = "clock-step clock-back refused-writes clean-restart kill-work-due blackout ";

    assertThat(setup.testing(APACHE).decide(store).rows())
        .extracting(row -> row.name().replace("t: ", ""))
        .containsExactlyInAnyOrder((all + Objects.toString(own, "")).split(" "));
    assertThat(runs(setup))
        .extracting(Testbed::plan)
        .allMatch(plan -> plan.guarantee().keeps(), "permits no loss");
  }

  @ParameterizedTest
  @CsvSource({
    "process, rocketmq:5.5.0, false",
    "simulation, rocketmq:5.5.0, true",
    "process, reference, true"
  })
  void shouldSayIfTransitionsLackTheUpgrade(String runtime, String baseline, boolean lacks) {
    GateSetup setup =
        simulating(
            GateSetup.of(
                "transitions: [{name: t, topology: single, runtime: %s}]".formatted(runtime)));
    setup.baseline = baseline;
    setup.digests = system -> system;

    List<String> lines = setup.testing(APACHE).gate(store).preview(new Lines().testbed());

    assertThat(lines.stream().anyMatch(line -> line.contains("on a store of the baseline")))
        .isEqualTo(lacks);
  }

  @Test
  void shouldDrawOtherSeedsForAnotherBuild() {
    GateSetup other = GateSetup.rule("faults: [kill]");
    other.digests = _ -> "bb22";

    assertThat(runs(other).getFirst().seed())
        .isNotEqualTo(runs(GateSetup.rule("faults: [kill]")).getFirst().seed());
  }

  @Test
  void shouldPreviewClusterSettingsFaultsAndMinutes() {
    List<String> lines =
        GateSetup.rule("topology: controller, faults: [kill]")
            .testing(APACHE)
            .gate(store)
            .preview(new Lines().testbed());

    assertThat(String.join("\n", lines))
        .contains(
            "controller, 3 brokers",
            "minInSyncReplicas=1",
            "the row kill injects partition:leader, then kill:leader",
            "Expect about");
    assertThat(store).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"2026-12-18 | accepted until", "2026-12-17 | EXPIRED, accepted only until"})
  void shouldPreviewWhatThePolicyAccepts(String until, String words) {
    String policy =
        """
        guarantees: [{faults: [kill]}]
        accept: [{fault: kill, anomaly: lost, reason: ticket 12, until: %s}]
        """
            .formatted(until);

    assertThat(GateSetup.of(policy).gate(store).preview(new Lines().testbed()))
        .contains("%s %s: lost under kill (ticket 12)".formatted(words, until));
  }

  @Test
  void shouldSayThatABaselineLetsItsLossesPassAndCostsTime() {
    GateSetup setup = GateSetup.rule("faults: [kill]").testing(APACHE);
    setup.digests = system -> system.equals(APACHE) ? "aa11" : "bb22";
    assertThat(setup.gate(store).preview(new Lines().testbed()))
        .noneMatch(line -> line.contains("gate open") || line.contains("of the baseline"));

    setup.baseline = "rocketmq:5.5.0";

    assertThat(String.join("\n", setup.gate(store).preview(new Lines().testbed())))
        .contains("a loss that it has too leaves the gate open", "a try of the baseline");
  }

  @Test
  void shouldSayWhatABaselineCanBe() {
    GateSetup setup = GateSetup.rule("faults: [kill]").against(Path.of("rocketmq-5.5.1"));

    assertThatThrownBy(() -> setup.gate(store))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("'rocketmq-5.5.1' is neither a folder of results nor a system");
  }

  @ParameterizedTest
  @CsvSource({
    "reference,",
    "rocketmq:5.5.1,",
    "rocketmq:4.9.4,",
    "rocketmq:5.5.1, CONTROLLER",
    "rocketmq:5.5.1, SYNC_MASTER",
    "rocketmq:5.5.1, ASYNC_MASTER"
  })
  void shouldWriteAShortFirstPolicyThatCanBePlanned(String system, @Nullable Topology topology) {
    String policy = FirstPolicy.of(system, topology);

    assertThat(policy.lines()).hasSizeLessThanOrEqualTo(25);
    assertThat(policy).doesNotContain("accept");
    assertThat(simulating(GateSetup.of(policy)).testing(system).decide(store).rows())
        .isNotEmpty()
        .allMatch(row -> row.status() == RowStatus.NOT_RUN);
  }

  @Test
  void shouldReadAPolicyAsPeopleSaveIt() throws IOException {
    String text =
        """
        # 发布门禁策略
        defaults: &all {flush: SYNC_FLUSH, topology: DLedger}
        guarantees:
          - {<<: *all, faults: [kill], unavailability: 1m}
        controls:
        #  - {flush: async}
        """;
    Path file = Files.write(store.resolve("policy.yaml"), text.getBytes(Charset.forName("GBK")));

    assertThat(runs(new GateSetup(Policy.read(file))))
        .isEqualTo(
            runs(
                GateSetup.rule(
                    "flush: sync, topology: dledger, faults: [kill], unavailability: 60s, allow-untested: []")));

    Files.write(file, (text + "name: 门禁").getBytes(Charset.forName("GBK")));
    assertThatThrownBy(() -> Policy.read(file)).hasMessageContaining(":7: This is not UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "inSyncReplica: 2                      | Did you mean inSyncReplicas?",
        "inSyncReplicas=2                      | inSyncReplicas: 2",
        "inSyncReplicas: 2, inSyncReplicas: 1  | is there twice",
        "flushIntervalCommitLog: 100ms         | flushIntervalCommitLog",
        "transientStorePoolEnable: yes         | transientStorePoolEnable"
      })
  void shouldRefuseAPropertyThatTheBuildWouldIgnore(String properties, String cause) {
    for (String list : List.of("guarantees: [{}]\nexplorations:", "name: a\nguarantees:")) {
      String policy = "%s\n  - properties: {\n      %s}".formatted(list, properties);

      assertThatThrownBy(() -> runs(GateSetup.of(policy)))
          .isInstanceOf(UsageException.class)
          .hasMessageStartingWith("policy.yaml:4: ")
          .hasMessageContaining(cause);
    }
  }

  @Test
  void shouldGiveAllTriesOfARowToOneShard() {
    List<MissingTry> missing =
        simulating(GateSetup.rule(SURVIVES))
            .testing(APACHE)
            .gate(store)
            .missing(Persistence.KEEP_GOING);

    for (int number = 1; number <= 4; number++) {
      Shard shard = new Shard(number, 4);
      Map<Boolean, Set<String>> faults =
          missing.stream()
              .collect(
                  partitioningBy(
                      wanted -> wanted.gate().plan.belongsTo(shard, wanted.request().kind()),
                      mapping(wanted -> wanted.describe().replaceFirst(".* under ", ""), toSet())));

      assertThat(faults.get(true)).isNotEmpty().doesNotContainAnyElementsOf(faults.get(false));
    }
  }

  @Test
  void shouldPreviewEachOfSeveralRulesInOneLineWhoseMinutesAddUp() {
    String policy =
        "guarantees: [{name: a, faults: [any-crash]}, {name: b, faults: [pause], acknowledged: 9000}]";

    List<String> lines =
        simulating(GateSetup.of(policy)).testing(APACHE).gate(store).preview(new Lines().testbed());

    List<String> rules = lines.stream().filter(line -> line.contains(" simulated ")).toList();
    assertThat(rules).hasSize(2).last().asString().contains("9,000 messages");
    assertThat(lines).hasSizeLessThan(9);
    double sum =
        rules.stream().mapToDouble(line -> Double.parseDouble(line.split(" +", -1)[1])).sum();
    assertThat(Double.parseDouble(lines.getLast().replaceFirst(".*about (\\d+) min.*", "$1")))
        .isBetween(sum - 0.1, sum + 1.1);
  }

  @Test
  void shouldRefuseWhatAnUnsetVariableOrAMisspeltSpecificationLeaves() {
    for (String empty : List.of("", "''", "[]")) {
      assertThatThrownBy(() -> GateSetup.rule("like: " + empty)).hasMessageContaining("is empty");
    }
    GateSetup setup = GateSetup.rule("");
    setup.baseline = "rocketmq:";
    assertThatThrownBy(() -> runs(setup)).hasMessageContaining("names no build");

    RunSpec run = RunSpec.of("durability");
    RunSpec typo = run.withCluster(run.cluster().withProperties(Map.of("inSyncReplica", "2")));
    Policy policy = Policy.parse("policy.yaml", "scenarios: [{specs: [a.json]}]", _ -> typo);
    assertThatThrownBy(() -> runs(new GateSetup(policy)))
        .hasMessageStartingWith("policy.yaml:1: inSyncReplica");
  }
}
