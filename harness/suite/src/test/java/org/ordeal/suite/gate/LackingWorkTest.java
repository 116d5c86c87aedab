package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cluster.Systems;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.InconclusiveReason.Kind;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckTable.Waits;
import org.ordeal.model.configuration.Profile;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.Pruning;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;
import org.ordeal.suite.ConformanceSession;
import org.ordeal.suite.Shard;
import org.ordeal.suite.gate.Gate.GateResult;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Gate.Status;
import org.ordeal.suite.gate.Work.OfConformance;

/** The results that a gate asks for, and what it makes of a baseline. */
class LackingWorkTest {
  private static final String KILLS = "promises: [{topology: dledger, faults: [kill], runs: 2}]\n";
  private static final String OLD = "dist:old";
  private static final String LATER = "2026-12-02T00:00:00Z";

  @TempDir Path store;

  private GateResult decide(String policy, @Nullable String baseline, String... only)
      throws IOException {
    Path file = Files.writeString(store.resolve("policy.yaml"), policy);
    var named = new Gate.Named("reference", baseline, name -> name.equals(OLD) ? "bb22" : "aa11");
    return new Gate(FakeRun.believing(RunDirectory::readResults), FakeRun.TODAY, named)
        .only(List.of(only))
        .decide(file, Gate.hasResults(store) ? List.of(store) : List.of(), List.of());
  }

  private List<Work> lacking(String policy) throws IOException {
    return decide(policy, null).lacking();
  }

  private void inBaseline(FakeRun run) throws IOException {
    run.system(OLD, "bb22", "2026-11-01T00:00:00Z").writeTo(store.resolve(ResultStore.BASELINE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "topology: controller, faults: kill, trials: 3 | 1 | durability on reference, controller, sync, {allAckInSyncStateSet=true, minInSyncReplicas=2}, faults by a schedule, 30 s",
        "faults: kill:all, bound: 0.05                 | 6 | durability on reference, dledger, sync, faults [kill:all], rounds 10",
        "faults: mixed, seeds: 3, nodes: 5             | 3 | application on reference, dledger, sync, faults [mixed], 120 s",
        "properties: {a: b}, rate: 7, trials: 2        | 2 | durability on reference, dledger, sync, {a=b}, faults [mixed], 30 s"
      })
  void shouldPlanTheRunsOfADemand(String rule, int runs, String text) throws IOException {
    List<Work> work = lacking("promises: [{" + rule + "}]");

    assertThat(work).hasSize(runs);
    assertThat(work.getFirst().describe()).startsWith("run of " + text + ", seed ");
  }

  @Test
  void shouldAskOnlyForWhatIsNotDoneAndKeepItsShard() throws IOException {
    List<Work> work = lacking(KILLS);
    assertThat(work).filteredOn(each -> Shard.parse("1/2").has(each.number())).hasSize(1);

    new FakeRun().of(work.getFirst()).writeTo(store);
    assertThat(lacking(KILLS)).containsExactly(work.getLast());

    new FakeRun().seed(77).writeTo(store);
    assertThat(lacking(KILLS)).isEmpty();
    assertThat(decide(KILLS, null).open()).isTrue();
  }

  @Test
  void shouldGiveUpADemandThatNoRunMeets() throws IOException {
    for (int run = 0; run < 6; run++) {
      new FakeRun().of(lacking(KILLS).getFirst()).replacingNobody().writeTo(store);
    }
    assertThat(lacking(KILLS)).isEmpty();
    assertThat(decide(KILLS, null).open()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"UNKNOWN, true", "FAIL, false"})
  void shouldLetARepetitionReplaceOnlyAnInconclusiveRun(Verdict first, boolean open)
      throws IOException {
    Work work = lacking(KILLS).getFirst();
    new FakeRun().of(work).spoiled().verdict(first, 0).writeTo(store);
    new FakeRun().seed(8).writeTo(store);
    new FakeRun().seed(9).writeTo(store);
    assertThat(decide(KILLS, null).open()).isFalse();
    assertThat(decide(KILLS, null).useful().contains(work)).isEqualTo(open);

    new FakeRun().of(work).system("reference", "aa11", LATER).writeTo(store);
    assertThat(decide(KILLS, null).open()).isEqualTo(open);
  }

  @Test
  void shouldNotTakeAnotherRunOfTheSameCampaignForARepetition() throws IOException {
    new FakeRun().faults("pause").spoiled().writeTo(store);
    new FakeRun().system("reference", "aa11", LATER).writeTo(store);

    assertThat(decide("promises: [{}]", null).open()).isFalse();
  }

  @Test
  void shouldNotJudgeAnotherBuildOrSystemInPlaceOfTheNamedOne() throws IOException {
    new FakeRun().system("reference", "cc33", LATER).writeTo(store);
    assertThat(decide("promises: [{}]", null).open()).isFalse();
    assertThatThrownBy(() -> lacking("promises: [{system: rocketmq}]"))
        .hasMessageContaining("No guarantee");
  }

  @Test
  void shouldRunTheBaselineOnlyForAFailureOrAComparison() throws IOException {
    List<Work> work = decide(KILLS, OLD).lacking();
    assertThat(work).noneMatch(Work::baseline);
    assertThat(decide("promises: [{slowdown: 2}]", OLD).lacking())
        .hasSize(11)
        .filteredOn(one -> Objects.requireNonNull(one.run()).load().measuresSpeed())
        .extracting(Work::baseline)
        .hasSize(10)
        .startsWith(false, true, true, false);

    new FakeRun().of(work.getFirst()).lost(3, 1).writeTo(store);
    assertThat(decide(KILLS, OLD).lacking()).filteredOn(Work::baseline).hasSize(2);
  }

  static Stream<Arguments> failures() {
    return Stream.of(
        arguments(new FakeRun().lost(5, 1), Status.OLD, "fails in the same way"),
        arguments(new FakeRun().lost(6, 1), Status.FAIL, "lost 6, not 5"),
        arguments(
            new FakeRun().failed(AnomalyKind.DIVERGENCE, 1), Status.FAIL, "divergence 1, not 0"),
        arguments(new FakeRun().lost(1, 1).unrecovered("n1"), Status.FAIL, "unrecovered 1, not 0"),
        arguments(new FakeRun().lost(1, 1).known("last-copy"), Status.FAIL, "lost by last-copy"),
        arguments(new FakeRun().lost(1, 1).faults("pause"), Status.FAIL, "no such run"),
        arguments(new FakeRun().lost(1, 1).cluster("dledger", "async"), Status.FAIL, "no such run"),
        arguments(new FakeRun().lost(5, 1).seconds(6), Status.FAIL, "no such run"),
        arguments(new FakeRun().lost(1, 1).inconclusive("Cut."), Status.UNMET, "Cut."),
        arguments(
            new FakeRun().lost(1, 1).inconclusive(Kind.NOT_SERVING, "Stalled."),
            Status.FAIL,
            "Stalled."),
        arguments(new FakeRun().failedWithoutAnAnomaly(), Status.FAIL, "names no anomaly"));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void shouldAcceptOnlyAFailureThatTheBaselineHasNoLess(FakeRun run, Status status, String why)
      throws IOException {
    inBaseline(new FakeRun().lost(5, 1));
    run.writeTo(store);

    RuleResult result = decide(KILLS, OLD).ruleResults().getFirst();
    assertThat(result.status()).isEqualTo(status);
    assertThat(result.message()).contains(why);
  }

  @Test
  void shouldCloseForAnOldFailureThatComesMoreOften() throws IOException {
    inBaseline(new FakeRun().lost(5, 1));
    inBaseline(new FakeRun().seed(2));
    new FakeRun().lost(5, 1).writeTo(store);

    assertThat(decide(KILLS, OLD).ruleResults().getFirst().message())
        .contains("1 of 1 such runs fail, in the baseline 1 of 2");
  }

  @Test
  void shouldCountWhatABuildHasFailedAsABaseline() throws IOException {
    new FakeRun().writeTo(store);
    inBaseline(new FakeRun().lost(5, 1));
    new FakeRun().seed(2).writeTo(store.resolve(ResultStore.BASELINE));
    assertThat(decide("promises: [{}]", null).open()).isTrue();

    new FakeRun().seed(3).lost(5, 1).writeTo(store.resolve(ResultStore.BASELINE));

    assertThat(decide("promises: [{}]", null).summary(Verdict::label).verdict())
        .isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldCountAWrongAnswerThatABuildGaveAsABaseline() throws IOException {
    String policy = "promises: [{}]\nconformance: [{areas: [reply]}]";
    new FakeRun().writeTo(store);
    answers(store, "aa11", "");
    assertThat(decide(policy, null).open()).isTrue();

    answers(store.resolve(ResultStore.BASELINE), "aa11", "7");

    assertThat(decide(policy, null).open()).isFalse();
  }

  @Test
  void shouldNotLetPassesAsABaselineLowerAnOutageAtNight() throws IOException {
    String policy = "promises: [{}, {stage: nightly, unavailability: 500ms}]";
    new FakeRun().outage(900).writeTo(store);
    new FakeRun().seed(2).outage(100).writeTo(store.resolve(ResultStore.BASELINE));
    new FakeRun().seed(3).outage(100).writeTo(store.resolve(ResultStore.BASELINE));

    assertThat(decide(policy, null).ruleResults())
        .filteredOn(result -> result.status() == Status.FAIL)
        .singleElement()
        .matches(result -> result.message().contains("900.0 ms"));
  }

  @Test
  void shouldNotCountWhatABuildHasPassedAsABaseline() throws IOException {
    new FakeRun().system(OLD, "bb22", "2026-11-01T00:00:00Z").writeTo(store);
    new FakeRun().writeTo(store.resolve(ResultStore.BASELINE));

    assertThat(decide("promises: [{}]", null).open()).isFalse();
  }

  @Test
  void shouldNotLetABuildWaiveItself() throws IOException {
    new FakeRun().seed(2).lost(5, 1).writeTo(store.resolve(ResultStore.BASELINE));
    new FakeRun().lost(5, 1).writeTo(store);

    assertThat(decide(KILLS, "reference").ruleResults().getFirst().status()).isEqualTo(Status.FAIL);
  }

  @ParameterizedTest
  @CsvSource({"'', 7, true", "7, 7, true", "8, 7, false", "7, '', false"})
  void shouldAcceptOnlyTheDifferencesOfTheBaseline(String now, String before, boolean open)
      throws IOException {
    String policy = "promises: [{}]\nconformance: [{areas: [reply]}]";
    new FakeRun().writeTo(store);
    assertThat(decide(policy, OLD).open()).isFalse();
    assertThat(lacking(policy))
        .extracting(Work::spec)
        .containsExactly(new OfConformance(List.of("reply"), List.of(), Map.of()));

    ConformanceReport release = answers(store, "aa11", now);
    assertThat(decide(policy, OLD).lacking())
        .hasSize(now.isEmpty() ? 0 : 1)
        .allMatch(Work::baseline);
    ConformanceReport baseline = answers(store.resolve(ResultStore.BASELINE), "bb22", before);

    assertThat(decide(policy, OLD).open()).isEqualTo(open);
    assertThat(release.map(one -> one.since(baseline)).verdict())
        .isEqualTo(open ? Verdict.PASS : Verdict.FAIL);
  }

  @ParameterizedTest
  @CsvSource({
    "rocksdb, rocksdb, '', true",
    "rocksdb, rocksdb, 17, false",
    "default, default, 1, false",
    "rocksdb, default, '', false",
    "default, rocksdb, '', false"
  })
  void shouldKeepTheAnswersOfProfilesApart(String asked, String had, String code, boolean open)
      throws IOException {
    String system = "rocketmq:5.5.1";
    new FakeRun().system(system, "aa11", LATER).writeTo(store);
    var same =
        new ConformanceReport.Comparison(CaseStatus.SAME, List.of("5.5.1"), List.of(), "", 1, 0);
    var other = code.isEmpty() ? same : answers(store, "", code).cases().getFirst().comparison();
    List<Case> cases =
        ConformanceSuite.of(List.of("pulling")).cases().stream()
            .map(
                one ->
                    new Case(
                        one.area(),
                        one.name(),
                        "",
                        one.name().equals("at-most-0") ? other : same,
                        0))
            .toList();
    var switches =
        UsageException.parse("profile", Profile.class, had)
            .properties(Systems.traits(system), Topology.SINGLE);
    Documents.save(
        store.resolve("conformance").resolve(ConformanceReport.FILE),
        new ConformanceReport(
            system, ConformanceSession.build("aa11", switches), "", 0, cases, List.of()));
    Path policy =
        Files.writeString(
            store.resolve("policy.yaml"),
            "guarantees: [{}]\nconformance: [{areas: [pulling], profile: %s}]".formatted(asked));

    assertThat(FakeRun.gate().decide(policy, List.of(store), List.of()).open()).isEqualTo(open);
  }

  /** Stores results whose cases all answer with a wrong code; with the right one if it is empty. */
  private static ConformanceReport answers(
      Path below, String build, String code, String... untested) {
    var comparison =
        new ConformanceReport.Comparison(
            code.isEmpty() ? CaseStatus.SAME : CaseStatus.DIFFERENT,
            List.of(),
            code.isEmpty()
                ? List.of()
                : List.of(new ConformanceReport.Difference(1, "code", "0", code)),
            "",
            1,
            1);
    List<Case> cases =
        ConformanceSuite.of(List.of("reply")).cases().stream()
            .map(each -> new Case(each.area(), each.name(), "", comparison, 0))
            .toList();
    ConformanceReport report = new ConformanceReport("s", build, "", 0, cases, List.of(untested));
    Documents.save(below.resolve("conformance").resolve(ConformanceReport.FILE), report);
    return report;
  }

  @Test
  void shouldNotGuessWhichOfSeveralBuildsIsTheBaseline(@TempDir Path kept) throws IOException {
    new FakeRun().lost(5, 1).writeTo(store);
    new FakeRun().system(OLD, "bb22", "2026-11-01T00:00:00Z").writeTo(kept);
    new FakeRun().seed(2).system("dist:rejected", "cc33", LATER).lost(5, 1).writeTo(kept);
    Path policy = Files.writeString(store.resolve("policy.yaml"), KILLS);
    Gate gate =
        new Gate(
            FakeRun.believing(RunDirectory::readResults),
            FakeRun.TODAY,
            new Gate.Named(null, null, _ -> ""));

    assertThatThrownBy(() -> gate.decide(policy, List.of(store), List.of(kept)))
        .hasMessageContaining("must be one build");
  }

  @Test
  void shouldStoreTheVerdictByWhichAComparisonIsPruned() throws IOException {
    answers(store, "aa11", "");
    Files.move(store.resolve("conformance"), store.resolve("20261201T000000"));

    assertThat(Pruning.plan(store, 0)).extracting(Pruning::verdict).containsExactly(Verdict.PASS);
  }

  @ParameterizedTest
  @CsvSource({"reply, code, false", "races, awaited, true", "races, code, false"})
  void shouldNotForgiveALostRaceBecauseTheNextTryPassed(String area, String value, boolean open)
      throws IOException {
    new FakeRun().writeTo(store);
    for (var outcome : List.of(CaseStatus.FLAKY, CaseStatus.SAME)) {
      var comparison =
          new ConformanceReport.Comparison(
              outcome,
              List.of(),
              List.of(new ConformanceReport.Difference(1, value, "0", "1")),
              "",
              4,
              1);
      List<Case> cases =
          ConformanceSuite.of(List.of(area)).cases().stream()
              .map(each -> new Case(area, each.name(), "", comparison, 0))
              .toList();
      Documents.save(
          store.resolve(outcome.word()).resolve(ConformanceReport.FILE),
          new ConformanceReport("s", "aa11", "", 0, cases, List.of()));
    }

    assertThat(decide("promises: [{}]\nconformance: [{areas: [%s]}]".formatted(area), OLD).open())
        .isEqualTo(open);
  }

  @ParameterizedTest
  @CsvSource({"5.5.1, true", "5.1.0, false"})
  void shouldHoldStoredAnswersToTheBuildsOwnRelease(String like, boolean open) throws IOException {
    new FakeRun().system("rocketmq:5.5.1", "aa11", LATER).writeTo(store);
    var same =
        new ConformanceReport.Comparison(CaseStatus.SAME, List.of(like), List.of(), "", 1, 0);
    Documents.save(
        store.resolve("conformance").resolve(ConformanceReport.FILE),
        answers(store, "aa11", "").map(each -> new Case(each.area(), each.name(), "", same, 0)));
    Path policy =
        Files.writeString(
            store.resolve("policy.yaml"), "promises: [{}]\nconformance: [{areas: [reply]}]");
    Gate gate =
        new Gate(
            FakeRun.believing(RunDirectory::readResults),
            FakeRun.TODAY,
            new Gate.Named(null, null, _ -> ""));

    assertThat(gate.decide(policy, List.of(store), List.of()).open()).isEqualTo(open);
  }

  @Test
  void shouldRepeatWhatAComparisonLeftOut() throws IOException {
    new FakeRun().writeTo(store);
    answers(store, "aa11", "", "Faults of disks were not tested.");

    assertThat(decide("promises: [{}]\nconformance: [{areas: [reply]}]", OLD).toString())
        .contains("cases pass. Faults of disks were not tested.");
  }

  @Test
  void shouldPrintTheSpecificationOfALackingRunWithoutSecrets() throws IOException {
    JsonNode json =
        Documents.tree(
            decide("promises: [{nodes: 5, rate: 7, properties: {storePassword: hunter2}}]", null));

    assertThat(json.toString()).doesNotContain("hunter2");
    assertThat(json.at("/lacking/0/run/cluster/nodes").asInt()).isEqualTo(5);
    assertThat(json.at("/lacking/0/run/load/rate").asInt()).isEqualTo(7);
  }

  @Test
  void shouldNotTakeTheClusterOfTheLastRoundsForARepetition() throws IOException {
    Work work = lacking(KILLS).getFirst();
    new FakeRun().of(work).spoiled().writeTo(store);
    new FakeRun().of(work, true).system("reference", "aa11", LATER).writeTo(store);

    assertThat(lacking(KILLS)).contains(work);
    assertThat(decide("promises: [{}]", null).open()).isFalse();
  }

  @Test
  void shouldLetAJobRepeatAnInconclusiveRunThatNamesNoJob() throws IOException {
    Work work = lacking(KILLS).getFirst();
    new FakeRun().seed(Objects.requireNonNull(work.run()).seed()).spoiled().writeTo(store);
    new FakeRun().of(work).seed(2).system("reference", "aa11", LATER).writeTo(store);
    assertThat(decide("promises: [{}]", null).open()).isFalse();

    new FakeRun().of(work).system("reference", "aa11", LATER).writeTo(store);
    assertThat(decide("promises: [{}]", null).open()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "STARVED NOT_SERVING, true",
    "MISTIMED_FAULT, true",
    "TOO_SHORT, true",
    "TOO_SHORT NOT_SERVING, false",
    "INCOMPLETE_HISTORY UNDECIDED_CHECK, true",
    "INCOMPLETE_READ UNDECIDED_CHECK, false",
    "NOT_SERVING, false",
    "NOT_SERVING FAULT_WITHOUT_EVIDENCE, false",
    "UNDECIDED_CHECK, false",
    "NOTHING_AT_STAKE, false",
    "NOT_HEALED INCOMPLETE_READ, false"
  })
  void shouldRepeatOnlyWhatTheHarnessSpoiledAndNameEveryTry(String kinds, boolean repeated)
      throws IOException {
    String policy = "promises: [{}]";
    Work work = lacking(policy).getFirst();
    FakeRun first = new FakeRun().of(work).verdict(Verdict.UNKNOWN, 0);
    Stream.of(kinds.split(" ")).forEach(kind -> first.inconclusive(Kind.valueOf(kind), "Why."));
    String path = first.writeTo(store).toRealPath().toString();
    assertThat(lacking(policy).contains(work)).isEqualTo(repeated);

    new FakeRun().of(work).system("reference", "aa11", LATER).writeTo(store);
    assertThat(decide(policy, null).open()).isEqualTo(repeated);
    assertThat(decide(policy, null).ruleResults()).anyMatch(one -> path.equals(one.run()));
  }

  @Test
  void shouldStopAtAFailureUnlessTheBaselineMayHaveItToo() throws IOException {
    String policy = "promises: [{name: b, stage: 2, topology: single}, {name: a, faults: kill}]";
    List<Work> work = decide(policy, null).useful();
    assertThat(work).extracting(Work::rule).containsExactly("a", "b");

    new FakeRun().of(work.getFirst()).lost(3, 1).writeTo(store);

    assertThat(decide(policy, null).useful()).isEmpty();
    assertThat(lacking(policy)).containsExactly(work.getLast());
    assertThat(decide(policy, OLD).useful())
        .singleElement()
        .matches(one -> one.baseline() && one.spec().equals(work.getFirst().spec()));
  }

  @ParameterizedTest
  @CsvSource({
    "regression: 2, 10, true",
    "regression: 2, 11, false",
    "tolerate: known, 11, true",
    "tolerate: old, 5, false",
    "trials: 1, 5, false"
  })
  void shouldHoldABuildToABaselineThatAlwaysFails(String rule, long lost, boolean open)
      throws IOException {
    String policy =
        "promises: [{faults: kill, %s}]\nknown: [{finding: last-copy, messages: 99}]"
            .formatted(rule);
    new FakeRun().lost(lost, 1).known("last-copy").writeTo(store);
    assertThat(decide(policy, null).open()).isEqualTo(rule.endsWith("known"));
    inBaseline(new FakeRun().lost(5, 1).known("last-copy"));

    assertThat(decide(policy, OLD).open()).isEqualTo(open);
  }

  @ParameterizedTest
  @CsvSource({
    "YES, YES, OK",
    "YES, NO, FAIL",
    "YES, NOT_TESTED, UNMET",
    "NO, NO, OK",
    "NOT_TESTED, NO, OK"
  })
  void shouldKeepEveryYesOfTheBaseline(Waits before, Waits now, Status worst) throws IOException {
    String policy = "promises: [{workload: acknowledgements}]";
    assertThat(decide(policy, OLD).lacking())
        .extracting(Work::baseline)
        .containsExactly(false, true);
    new FakeRun().waits(now, false).writeTo(store);
    assertThat(decide(policy, null).open()).isTrue();
    assertThat(decide(policy, OLD).open()).as("without the baseline's table").isFalse();

    inBaseline(new FakeRun().waits(before, false));

    assertThat(
            decide(policy, OLD).ruleResults().stream()
                .map(RuleResult::status)
                .max(Status::compareTo))
        .contains(worst);
  }

  @Test
  void shouldNotCountATableWhoseRequiredCellWasNotTested() throws IOException {
    new FakeRun().waits(Waits.NOT_TESTED, true).writeTo(store);

    assertThat(decide("promises: [{}]", null).ruleResults())
        .anyMatch(one -> !one.held() && one.message().contains("no FUSE"));
  }

  @ParameterizedTest
  @CsvSource({
    "exposure: 1s, 0, true",
    "exposure: 400ms, 0, false",
    "exposure: 31s, 0, false", // longer than the load
    "quorum-exposure: 1s, 0, false",
    "quorum-exposure: 3s, 0, true",
    "exposure: 1s, 1, false"
  })
  void shouldBoundTheExposure(String limit, long never, boolean open) throws IOException {
    String policy = "promises: [{%s}]".formatted(limit);
    new FakeRun().exposed(500, 2000, never).writeTo(store);
    assertThat(decide(policy, null).open()).isEqualTo(open);

    new FakeRun().seed(2).writeTo(store);
    assertThat(decide(policy, null).open()).as("with a run that did not measure it").isFalse();
  }

  @Test
  void shouldNotTakeAGivenScheduleForMixedFaults() throws IOException {
    RunDirectory run = new RunDirectory(new FakeRun().mixed().writeTo(store));
    assertThat(decide("promises: [{faults: mixed}]", null).open()).isTrue();

    RunSpec given = run.info().spec().withSchedule(Documents.read(run.executed(), Schedule.class));
    run.write(run.info().with(given, run.info().criteria()));

    assertThat(decide("promises: [{faults: mixed}]", null).open()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "TOO_SHORT, 2, true",
    "TOO_SHORT, 3, false",
    "INCOMPLETE_READ, 3, false",
    "STARVED, 3, true"
  })
  void shouldNotBeWornDownByRepetitions(Kind kind, int tries, boolean open) throws IOException {
    Work work = lacking("promises: [{}]").getFirst();
    for (int i = 0; i < tries; i++) {
      new FakeRun()
          .of(work)
          .verdict(Verdict.UNKNOWN, 0)
          .inconclusive(kind, "Try " + i)
          .writeTo(store);
    }
    new FakeRun().of(work).system("reference", "aa11", LATER).writeTo(store);

    assertThat(decide("promises: [{}]", null).open()).isEqualTo(open);
  }

  @ParameterizedTest
  @CsvSource({"4s, true", "2s, false"})
  void shouldCountTheAgeOfALostMessageAsItsExposure(String limit, boolean open) throws IOException {
    new FakeRun().verdict(Verdict.PASS, 3).exposed(500, 500, 3).writeTo(store);

    assertThat(decide("promises: [{tolerate: waived, exposure: %s}]".formatted(limit), null).open())
        .isEqualTo(open);
  }

  @ParameterizedTest
  @CsvSource({"'', true", "1, false"})
  void shouldCloseForAWrongAnswerToARuleThatWasNotAskedFor(String code, boolean open)
      throws IOException {
    String policy = "guarantees: [{name: asked}]\nconformance: [{areas: [reply]}]";
    new FakeRun().writeTo(store);
    answers(store, "aa11", code);

    assertThat(decide(policy, null, "asked").open()).isEqualTo(open);
  }

  /** The run has an exposure of 500 ms, and an outage of 900 ms. */
  @ParameterizedTest
  @CsvSource({
    "exposure: 1s, true",
    "exposure: 100ms, false",
    "unavailability: 100ms, false",
    "trials: 99, true",
    "'system: rocketmq, exposure: 100ms', true"
  })
  void shouldCloseForALimitThatARunHasExceededAtNight(String keys, boolean open)
      throws IOException {
    new FakeRun().exposed(500, 500, 0).writeTo(store);

    assertThat(decide("guarantees: [{}, {stage: nightly, %s}]".formatted(keys), null).open())
        .isEqualTo(open);
  }

  @Test
  void shouldRefuseAPartOfThePolicyThatIsNotAboutTheNamedBuild() throws IOException {
    String policy = "guarantees: [{name: own}, {name: other, system: rocketmq}]";
    new FakeRun().writeTo(store);

    assertThat(decide(policy, null, "own").open()).isTrue();
    assertThatThrownBy(() -> decide(policy, null, "other"))
        .hasMessageContaining("that was asked for is about reference");
  }

  /** The store is kept, and the author has taken a safer setting out of the rule. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "hardened: false, properties: {safe: 'true'} | true",
        "hardened: false                             | false",
        "hardened: true                              | true"
      })
  void shouldNotCountARunWithFurtherSettingsForARuleThatDeclinesThem(String keys, boolean open)
      throws IOException {
    new FakeRun().with(Map.of("safe", "true")).writeTo(store);
    GateResult decision = decide("guarantees: [{%s}]".formatted(keys), null);

    assertThat(decision.open()).isEqualTo(open);
    assertThat(decision.lacking()).hasSize(open ? 0 : 1);
  }

  /** A rejected candidate is neither a baseline, nor a second build beside the baseline. */
  @ParameterizedTest
  @CsvSource({"true", "false"})
  void shouldKnowAStoredBaselineOnlyByItsRuns(boolean hasRun, @TempDir Path kept)
      throws IOException {
    new FakeRun().writeTo(store);
    answers(store, "aa11", "1");
    answers(kept, "cc33", "1");
    if (hasRun) {
      new FakeRun().system(OLD, "bb22", "2026-11-01T00:00:00Z").writeTo(kept);
    }
    Path policy =
        Files.writeString(
            store.resolve("policy.yaml"), "guarantees: [{}]\nconformance: [{areas: [reply]}]");

    GateResult decision = FakeRun.gate().decide(policy, List.of(store), List.of(kept));

    assertThat(decision.open()).isFalse();
    assertThat(decision.comparedWith()).hasSize(hasRun ? 1 : 0);
  }

  @Test
  void shouldCloseForAStoredFailureOfANightlyRule() throws IOException {
    String policy = KILLS + "conformance: [{stage: nightly, areas: [reply]}]";
    new FakeRun().writeTo(store);
    new FakeRun().seed(3).writeTo(store);
    assertThat(decide(policy, null).open()).isTrue();

    answers(store, "aa11", "1");
    assertThat(decide(policy, null).open()).isFalse();
    assertThat(decide(policy, null).summary(String::valueOf).verdict()).isEqualTo(Verdict.FAIL);
  }
}
