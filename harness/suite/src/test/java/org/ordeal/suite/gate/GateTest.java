package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.ExplorationResults.ExploredBroker;
import org.ordeal.explore.results.ExplorationSpec;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.explore.results.FailureGroup.Confirmation;
import org.ordeal.explore.results.FailureGroup.Story;
import org.ordeal.explore.results.Timeline;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.LossCause;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.suite.gate.Build.Provenance;
import org.ordeal.suite.gate.Gate.GateResult;
import org.ordeal.suite.gate.Gate.RuleResult;

class GateTest {
  private static final String POLICY =
      """
      name: test
      promises:
        - workload: durability
          topology: dledger
          flush: sync
          faults: [kill]
          runs: 2
          seeds: 2
          acknowledged: 1000
          unavailability: 5s
      controls:
        - topology: single
          flush: async
          faults: [power-loss]
          lost: 1
      """;

  @TempDir Path directory;
  private Path store = Path.of("store");

  @BeforeEach
  void writeAPassingStore() throws IOException {
    store = Files.createDirectory(directory.resolve("store"));
    run().seed(1).writeTo(store);
    run().seed(2).writeTo(store);
    control().seed(3).verdict(Verdict.PASS, 7).takenBy("power-loss", 7).writeTo(store);
  }

  private static FakeRun run() {
    return new FakeRun();
  }

  private static FakeRun control() {
    return new FakeRun()
        .cluster("single", "async")
        .faults("power-loss")
        .require("documented", false);
  }

  @Test
  void shouldOpenWhenEveryDemandIsShown() throws IOException {
    GateResult decision = decide(POLICY);

    assertThat(decision.open()).isTrue();
    assertThat(decision.runs()).isEqualTo(3);
    assertThat(decision.ruleResults()).allMatch(RuleResult::held);
  }

  @Test
  void shouldCloseOnABrokenGuaranteeAndNameTheRunAndTheLine() throws IOException {
    Path broken = run().seed(4).verdict(Verdict.FAIL, 3).writeTo(store);

    assertThat(refusals(POLICY))
        .singleElement()
        .satisfies(
            result -> {
              assertThat(result.line()).isEqualTo(3);
              assertThat(result.run()).isEqualTo(broken.toRealPath().toString());
              assertThat(result.message()).contains("violated");
            });
  }

  private List<InconclusiveReason> inconclusive = List.of();
  private List<String> exploreNotes = List.of();
  private String exploredAt = "";

  private void explored(String digest, Verdict verdict, long images, FailureGroup... groups)
      throws IOException {
    Configuration single = new Configuration(Topology.SINGLE, Flush.SYNC, Map.of());
    var spec =
        new ExplorationSpec(
            "reference",
            single,
            MetadataMode.STRICT,
            Requirement.DOCUMENTED,
            Duration.ofSeconds(images),
            images);
    var subject = new ExploredBroker(spec, digest, exploredAt);
    var effort = new ExplorationResults.Effort(images, 1, 1, List.of(), Obligations.NONE, Map.of());
    Documents.write(
        Files.createTempDirectory(
                Files.createDirectories(store.resolve("ci/jobs/7/store")), "explored")
            .resolve(ExplorationResults.FILE),
        new ExplorationResults(
            verdict, "", subject, effort, List.of(groups), inconclusive, exploreNotes));
  }

  private static FailureGroup group(
      AnomalyKind symptom, Confirmation standing, @Nullable DefectMatch known) {
    var story = new Story("", List.of(), new Timeline(0, 0, 0, List.of()));
    return new FailureGroup(
        new ImageAnomaly(symptom, false, "", -1, AnomalyDetails.NONE),
        standing,
        List.of(),
        1,
        true,
        story,
        "",
        known);
  }

  @Test
  void shouldAcceptOfAnExplorationNoMoreThanIsKnown() throws IOException {
    String known = POLICY + "known: [{finding: dledger-unsynced, messages: 1}]";
    var defect = new DefectMatch("dledger-unsynced", "", "", Map.of());
    FailureGroup loss = group(AnomalyKind.LOST, Confirmation.CONFIRMED, defect);
    explored(
        "aa11",
        Verdict.FAIL,
        500,
        loss,
        group(AnomalyKind.HANGS, Confirmation.NOT_CONFIRMED, null));
    assertThat(refusals(known)).isEmpty();
    assertThat(decide(known).ruleResults())
        .anyMatch(
            one -> one.message().endsWith("only accepted failures. Known: dledger-unsynced."));
    assertThat(refusals(known.replace(", messages: 1", "")))
        .singleElement()
        .matches(one -> one.message().contains("an acknowledged message is lost"));

    var three =
        new ImageAnomaly(AnomalyKind.LOST, false, "", -1, AnomalyDetails.NONE.with("count", 3));
    explored(
        "aa11",
        Verdict.FAIL,
        500,
        new FailureGroup(three, loss.standing(), List.of(), 1, true, loss.story(), "", defect));
    assertThat(refusals(known))
        .singleElement()
        .matches(f -> f.message().contains("1 missing messages, not 3"));
    assertThat(refusals(known.replace("messages: 1", "messages: 3"))).isEmpty();

    explored(
        "aa11", Verdict.FAIL, 500, loss, group(AnomalyKind.HANGS, Confirmation.PROPOSED, null));
    assertThat(refusals(known)).anyMatch(f -> f.message().contains("hangs"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{finding: torn-message, anomalies: 9}]",
        "[{finding: torn-message, anomalies: 9}, {finding: empty-first-entry, messages: 1}]"
      })
  void shouldTellOnlyTheImagesThatThePolicyDoesNotAccept(String known) throws IOException {
    var accepted = new DefectMatch("torn-message", "", "", Map.of());
    var refused = new DefectMatch("empty-first-entry", "", "", Map.of());
    FailureGroup torn = group(AnomalyKind.UNEXPECTED, Confirmation.CONFIRMED, accepted);
    FailureGroup hangs = group(AnomalyKind.HANGS, Confirmation.CONFIRMED, refused);
    explored("aa11", Verdict.FAIL, 500, torn, hangs);

    assertThat(refusals(POLICY + "known: " + known))
        .singleElement()
        .extracting(RuleResult::message, STRING)
        .contains(hangs.message())
        .doesNotContain(torn.message());
  }

  @Test
  void shouldCloseForAStoredExplorationThatDroppedABrokenFeature() throws IOException {
    exploreNotes =
        List.of(
            "Not tested, since it is so even without a crash: an acknowledged message is not found by its key.");
    var defect = new DefectMatch("torn-message", "", "", Map.of());
    explored(
        "aa11", Verdict.FAIL, 500, group(AnomalyKind.UNEXPECTED, Confirmation.CONFIRMED, defect));

    assertThat(refusals(POLICY + "known: [{finding: torn-message, anomalies: 100}]"))
        .anyMatch(
            result ->
                result.message().contains("Even without a crash")
                    && result.message().contains("no known"));
  }

  @Test
  void shouldNotAcceptAKnownFailureOfAnExplorationInDoubt() throws IOException {
    var defect = new DefectMatch("torn-message", "", "", Map.of());
    inconclusive =
        List.of(
            new InconclusiveReason(
                InconclusiveReason.Kind.HARNESS, "The exploration was interrupted."));
    explored("aa11", Verdict.FAIL, 500, group(AnomalyKind.HANGS, Confirmation.CONFIRMED, defect));
    assertThat(refusals(POLICY + "known: [{finding: torn-message, anomalies: 1}]"))
        .singleElement()
        .matches(f -> f.message().contains("interrupted"));
  }

  @Test
  void shouldDemandAnExplorationOfTheBuildAndCloseOnAFailedOne() throws IOException {
    String demanding = POLICY + "explorations: [{flush: sync, images: 500}]\n";
    explored("aa11", Verdict.PASS, 499);
    explored("other", Verdict.PASS, 500);
    explored("other", Verdict.FAIL, 500);
    assertThat(refusals(demanding)).hasSize(1);

    explored("aa11", Verdict.PASS, 500);
    assertThat(refusals(demanding)).isEmpty();

    explored("aa11", Verdict.FAIL, 500);
    assertThat(refusals(POLICY)).hasSize(1);
  }

  /** The store is kept, and has the passed runs of the build aa11 from 1 December. */
  @ParameterizedTest
  @CsvSource({"2026-12-02T00:00:00Z, bb22, false", "2026-11-30T00:00:00Z, aa11, true"})
  void shouldJudgeANewerBuildThatHasOnlyAnExploration(String at, String judged, boolean open)
      throws IOException {
    exploredAt = at;
    explored("bb22", Verdict.FAIL, 500);

    assertJudges(judged, open);
  }

  /** A build is empty for a running cluster, and has a plus for other settings. */
  @ParameterizedTest
  @CsvSource({
    "2026-12-02T00:00:00Z, bb22, bb22, false",
    "2026-12-02T00:00:00Z, bb22+ff, bb22, false",
    "2026-12-02T00:00:00Z, aa11+ff, aa11, true",
    "2026-12-02T00:00:00Z, '', aa11, true",
    "2026-11-30T00:00:00Z, bb22, aa11, true"
  })
  void shouldJudgeANewerBuildThatHasOnlyConformance(
      String at, String build, String judged, boolean open) throws IOException {
    Documents.save(
        store.resolve("conformance").resolve(ConformanceReport.FILE),
        new ConformanceReport("reference", build, at, 0, List.of(), List.of()));

    assertJudges(judged, open);
  }

  @ParameterizedTest
  @CsvSource({"bb22, false", "aa11, true"})
  void shouldJudgeACandidateThatHasLeftNoResult(String digest, boolean open) throws IOException {
    Documents.save(
        store.resolve(Provenance.FILE),
        new Provenance("reference", digest, "2026-12-02T00:00:00Z", 0));

    assertJudges(digest, open);
  }

  @Test
  void shouldNotJudgeTheAnswersOfABuildWhoseFilesAreNotKnown() throws IOException {
    Documents.save(
        store.resolve("conformance").resolve(ConformanceReport.FILE),
        new ConformanceReport(
            "reference", "unknown-1234", "2026-12-02T00:00:00Z", 0, List.of(), List.of()));

    assertThat(refusals(POLICY)).anyMatch(one -> one.message().contains("exec:build=DIR"));
  }

  private void assertJudges(String digest, boolean open) throws IOException {
    Path policy = Files.writeString(store.resolve("policy.yaml"), POLICY);
    GateResult decision = FakeRun.gate().decide(policy, List.of(store), List.of());

    assertThat(decision.judged()).extracting(Build::digest).containsExactly(digest);
    assertThat(decision.open()).isEqualTo(open);
  }

  @Test
  void shouldCloseOnAnInconclusiveRun() throws IOException {
    run().seed(4).spoiled().writeTo(store);

    assertThat(refusals(POLICY))
        .singleElement()
        .satisfies(f -> assertThat(f.message()).contains("is unknown"));
  }

  @ParameterizedTest
  @EnumSource
  void shouldCloseOnANoteUnlessThePolicyAcceptsItsKind(NoteKind kind) throws IOException {
    run().seed(4).faults("pause").note(kind).writeTo(store);
    NoteKind other = kind == NoteKind.SATURATED ? NoteKind.NODE_ENDED : NoteKind.SATURATED;

    assertThat(refusals(POLICY + "notes: [" + other + "]"))
        .singleElement()
        .satisfies(f -> assertThat(f.message()).contains("'notes: [" + kind + "]'"));
    assertThat(refusals(POLICY + "notes: [" + kind + "]")).isEmpty();
  }

  @Test
  void shouldCloseOnARunWithoutAHistoryAndNotCountIt() throws IOException {
    Files.delete(store.resolve("run0000/history.jsonl"));

    assertThat(refusals(POLICY))
        .anyMatch(result -> result.message().contains("has no history"))
        .anyMatch(result -> result.message().contains("such a trial: 1 (2 required)"));
  }

  @Test
  void shouldNotTakeLossesOfAnotherFaultForAControl() throws IOException {
    Path other = directory.resolve("other");
    control()
        .faults("power-loss", "truncate")
        .verdict(Verdict.PASS, 7)
        .takenBy("truncate", 7)
        .writeTo(other);

    assertThat(refusals(POLICY, other))
        .anyMatch(f -> f.message().contains("permitted: 0 (1 required)"));
  }

  /**
   * Apache's group offsets may go back at any time, so a run that only reads them shows nothing.
   */
  @Test
  void shouldNotCountRunsWhoseChecksCannotFailOverALoss() throws IOException {
    Path registers = directory.resolve("registers");
    for (String system : List.of("reference", "rocketmq:5.5.0")) {
      run()
          .system(system, "aa" + system.length(), "2026-12-01T00:00:00Z")
          .passed("linearizable-register")
          .writeTo(registers);
    }
    String policy = "promises:\n  - system: %s\n";
    assertThat(decide(policy.formatted("reference"), registers).open()).isTrue();
    assertThat(refusals(policy.formatted("rocketmq"), registers))
        .anySatisfy(
            result -> assertThat(result.message()).contains("rocketmq:5.5.0 never guaranteed"));
  }

  @Test
  void shouldNotCountRunsThatGuaranteedNothing() throws IOException {
    Path free = directory.resolve("free");
    for (int seed = 0; seed < 10; seed++) {
      run().seed(seed).require("none", false).writeTo(free);
    }

    assertThat(refusals(POLICY, free))
        .anySatisfy(
            result ->
                assertThat(result.message())
                    .contains(": 0 (1 required)")
                    .contains("Not counted, 10 times")
                    .contains("--require none"));
  }

  /** A run that is left out in silence may be the one that failed. */
  @Test
  void shouldFindRunsHoweverDeepTheyAre() throws IOException {
    run().seed(4).verdict(Verdict.FAIL, 3).writeTo(store.resolve("a/b/c/d/e/f/g"));

    assertThat(decide(POLICY).open()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"detection, detection/trials"})
  void shouldLeaveOutWhatIsBrokenOnPurpose(String folder, String mark) throws IOException {
    run().seed(4).verdict(Verdict.FAIL, 3).writeTo(store.resolve(folder));
    assertThat(decide(POLICY).open()).as("somebody's own directory of that name").isFalse();

    Files.createDirectory(store.resolve(mark));
    assertThat(decide(POLICY).open()).isTrue();
    store = store.resolve(folder);
    assertThat(decide(POLICY).open()).as("asked for by name").isFalse();
  }

  @Test
  void shouldCloseOnABrokenGuaranteeThatNoLineAsksFor() throws IOException {
    run().cluster("sync-master", "sync").faults("pause").verdict(Verdict.FAIL, 3).writeTo(store);

    assertThat(refusals(POLICY)).singleElement().satisfies(f -> assertThat(f.line()).isZero());
  }

  @Test
  void shouldCloseOnAControlThatBrokeWhatIsGuaranteedOfIt() throws IOException {
    Path broken = control().seed(4).verdict(Verdict.FAIL, 3).writeTo(store);

    assertThat(refusals(POLICY))
        .singleElement()
        .satisfies(
            result -> {
              assertThat(result.run()).isEqualTo(broken.toRealPath().toString());
              assertThat(result.message()).contains("violated");
            });
  }

  @Test
  void shouldTakeAControlThatFailsOnlyBecauseMoreWasAskedThanIsGuaranteed() throws IOException {
    CheckResult lost = lost(3, 3);
    control()
        .seed(4)
        .require("keeps", true)
        .mayLoseTo(0)
        .lost(3, 1)
        .allowed()
        .checked(lost)
        .writeTo(store);
    assertThat(decide(POLICY).open()).isTrue();
  }

  @Test
  void shouldCloseOnAControlThatLostMoreThanTheFaultExplains() throws IOException {
    CheckResult lost = lost(3, 2);
    control().seed(4).require("keeps", true).mayLoseTo(0).lost(3, 1).checked(lost).writeTo(store);

    assertThat(refusals(POLICY))
        .singleElement()
        .satisfies(f -> assertThat(f.message()).contains("violated"));
  }

  private static CheckResult lost(long count, long explained) {
    var fault =
        new Explanation.Suspect(
            LossCause.UNSYNCED,
            "power-loss",
            0,
            new Explanation.Copies("n0", List.of("n0"), List.of(), false));
    var why = new Explanation(AnomalyKind.LOST, explained, List.of(fault), List.of());
    var gone = new Anomaly(AnomalyKind.LOST, "t-0", "Gone.", List.of(), AnomalyDetails.NONE);
    var all =
        LongStream.range(0, count)
            .mapToObj(i -> gone.explainedBy(i < explained ? why : null))
            .toList();
    return new CheckResult(
        "durability", Verdict.FAIL, "because", 10, 0.1, Map.of("lost", count), all, Map.of());
  }

  @Test
  void shouldCloseOnACopyThatFails() throws IOException {
    run().seed(1).verdict(Verdict.FAIL, 3).writeTo(store);

    assertThat(decide(POLICY).open()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "runs: 2,            runs: 3,            7, 'such a trial: 2 (3 required)'",
    "seeds: 2,           seeds: 9,           8, 'seeds: 2 (9 required)'",
    "acknowledged: 1000, acknowledged: 9000, 9, 'messages: 1200 (9000 required)'",
    "unavailability: 5s, unavailability: 800ms, 10, '900.0 ms (median of 2 runs, 900.0 ms at most), the limit 800.0 ms'",
    "lost: 1,            lost: 8,           15, 'permitted: 7 (8 required)'",
    "faults: [kill],     faults: [pause],    7, 'such a trial: 0 (2 required)'",
    "unavailability: 5s, bound: 0.05,       10, '0 of 2 trials failed. With 95 % confidence, fewer than 77.7 % of such trials fail. The limit is 5.0 %.'",
  })
  void shouldNameTheLineThatIsNotMet(String from, String to, int line, String message)
      throws IOException {
    assertThat(refusals(POLICY.replace(from, to)))
        .anySatisfy(
            result -> {
              assertThat(result.line()).isEqualTo(line);
              assertThat(result.message()).contains(message);
            });
  }

  @Test
  void shouldCountACopyOfARunOnce() throws IOException {
    Path copies = directory.resolve("copies");
    for (int i = 0; i < 3; i++) {
      run().seed(1).writeTo(copies);
    }

    assertThat(refusals(POLICY, copies))
        .anySatisfy(f -> assertThat(f.message()).contains("such a trial: 1 (2 required)"));
  }

  @Test
  void shouldRefuseAStoreWithoutRuns() throws IOException {
    Path empty = Files.createDirectory(directory.resolve("empty"));

    assertThatThrownBy(() -> refusals(POLICY, empty))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("no run");
  }

  private GateResult decide(String policy) throws IOException {
    return decide(policy, store);
  }

  private GateResult decide(String policy, Path runs) throws IOException {
    Path file = Files.writeString(directory.resolve("policy.yaml"), policy);
    return FakeRun.gate().decide(file, List.of(runs), List.of());
  }

  private List<RuleResult> refusals(String policy) throws IOException {
    return refusals(policy, store);
  }

  private List<RuleResult> refusals(String policy, Path runs) throws IOException {
    return decide(policy, runs).ruleResults().stream().filter(result -> !result.held()).toList();
  }

  @ParameterizedTest
  @CsvSource({"HARNESS, true", "TOO_SHORT, true", "UNDECIDED_CHECK, false"})
  void shouldRepeatOnlyAnExplorationThatTheHarnessSpoiled(
      InconclusiveReason.Kind kind, boolean open) throws IOException {
    inconclusive = List.of(new InconclusiveReason(kind, "Why."));
    explored("aa11", Verdict.UNKNOWN, 5);
    assertThat(decide(POLICY).open()).isFalse();

    inconclusive = List.of();
    explored("aa11", Verdict.PASS, 500);
    assertThat(decide(POLICY).open()).isEqualTo(open);
  }

  @Test
  void shouldNameTheFaultsThatOnlyAnotherTopologyMet() throws IOException {
    assertThat(decide(POLICY).untested())
        .contains("the topology dledger under power-loss", "the topology single under kill");
  }
}
