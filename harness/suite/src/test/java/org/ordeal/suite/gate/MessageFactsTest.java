package org.ordeal.suite.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.suite.gate.Gate.GateResult;
import org.ordeal.verdict.evidence.MissingMessages;
import org.ordeal.verdict.findings.KnownDefects;

/** A label opens no gate: real runs of Apache RocketMQ, with and without the measured fact. */
class MessageFactsTest {
  private static final Path CASES = Path.of("src/test/resources/org/ordeal/suite/gate");
  private static final Path FINDINGS =
      Path.of(System.getProperty("ordeal.home"), "harness/verdict/src/test/findings");

  @TempDir private Path run;

  @ParameterizedTest
  @ValueSource(strings = {"separated-master", "failed-sync", "dledger-unsynced"})
  void shouldFindTheFactOfEachMessageThatTheRealDefectTook(String id) {
    JudgedRun judged = judge(FINDINGS.resolve(id));

    assertThat(labels(judged)).contains(id);
    assertThat(judged.results().messages().lost()).isPositive();
    assertThat(judged.withoutFact()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          evidence.json | n2->n1 | n2->n0
          run.json | ("brokerSettings"\\W+) | $1haHousekeepingInterval":"60000","
          """)
  void shouldNotAcceptALossOfAMasterThatHadASlaveOrTime(String file, String from, String to)
      throws IOException {
    copy(FINDINGS.resolve("separated-master"));
    edit(file, text -> text.replaceAll(from, to));

    assertThat(judge(run).withoutFact()).isEqualTo(Map.of("separated-master", 25L));
  }

  /** In the real run, the master dropped its last slave at 21:18:25, as it acknowledged 18#10. */
  @ParameterizedTest
  @CsvSource({"21:18:25, separated-master", "21:18:35, ''"})
  void shouldAcceptALossAtATransferOnlyIfTheMasterWasAloneThen(String time, String label)
      throws IOException {
    copy(FINDINGS.resolveSibling("signatures/planned-transfer"));
    edit("evidence.json", text -> text.replace("21:18:25", time));
    JudgedRun judged = judge(run);
    Failure loss = judged.results().failures().getFirst();

    assertThat(AcceptedDefect.id(loss)).isEqualTo(label);
    assertThat(loss.anomalies()).as("without the topics that the transfer took").hasSize(1);
    assertThat(judged.withoutFact()).isEmpty();
  }

  @Test
  void shouldNotAcceptTheOneLostMessageThatADiskHad() throws IOException {
    copy(FINDINGS.resolve("failed-sync"));
    String lost = MissingMessages.in(history()).values().iterator().next();
    edit("durable/n0.log.gz", log -> "linked 1 x\nstored 1 x 0 9 %s\n".formatted(lost) + log);

    assertThat(judge(run).withoutFact()).isEqualTo(Map.of("failed-sync", 1L));
  }

  /** In the real run, only the disk of n2 had the message 20#1. */
  @Test
  void shouldNotAcceptALossOfDledgerThatMostDisksHad() throws IOException {
    copy(FINDINGS.resolve("dledger-unsynced"));
    edit("durable/n0.log.gz", log -> "linked 1 x\nstored 1 x 0 9 20#1\n" + log);

    assertThat(judge(run).withoutFact()).isEqualTo(Map.of("dledger-unsynced", 1L));
  }

  /** In the real run, only the master n2 had synced the message 2208#75. */
  @ParameterizedTest
  @CsvSource({"n0, 0", "n0 n1, 1"})
  void shouldAcceptATruncationOnlyIfADiskLackedTheMessage(String slaves, int withoutFact)
      throws IOException {
    copy(FINDINGS.resolveSibling("signatures/controller-restarts"));
    for (String node : List.of(slaves.split(" "))) {
      edit("durable/" + node + ".log.gz", log -> "linked 1 x\nstored 1 x 0 9 2208#75\n" + log);
    }

    assertThat(judge(run).withoutFact()).hasSize(withoutFact);
  }

  @Test
  void shouldCountTheDisksOfAMessageWhoseSendNamesNoBroker() throws IOException {
    copy(FINDINGS.resolveSibling("signatures/controller-restarts"));
    edit("history.jsonl.gz", text -> text.replaceAll("(\"2208#75\".*),\"node\":\"n2\"", "$1"));
    JudgedRun judged = judge(run);

    assertThat(labels(judged)).contains("truncated-synced");
    assertThat(judged.withoutFact()).isEmpty();
  }

  @Test
  void shouldNotTakeAMissingRecordForAnEmptyDisk() throws IOException {
    copy(FINDINGS.resolve("failed-sync"));
    Files.delete(run.resolve("durable/n0.log.gz"));
    JudgedRun judged = judge(run);

    assertThat(judged.withoutFact())
        .containsEntry("failed-sync", judged.results().messages().lost());
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 90", "3, 90, 0", "3, 89, 1", "2, 90, 90"})
  void shouldAcceptHiddenMessagesOnlyIfEachLogStillHoldsThem(int logs, int found, long withoutFact)
      throws IOException {
    copy(CASES.resolve("recovery-cuts-log"));
    findInLogs(logs, found);

    assertThat(judge(run).withoutFact().getOrDefault("short-queues", 0L)).isEqualTo(withoutFact);
    assertThat(decide().open()).isEqualTo(withoutFact == 0);
  }

  /** The policy accepts 200 messages of short-queues. Clients have missed 90 messages. */
  @ParameterizedTest
  @CsvSource({"90, true", "200, true", "201, false"})
  void shouldLimitTheHiddenMessagesOfOneQueue(long hidden, boolean open) throws IOException {
    copy(CASES.resolve("recovery-cuts-log"));
    findInLogs(3, 90);
    hide(1, hidden);

    assertThat(decide().open()).isEqualTo(open);
    assertThat(AcceptedDefect.messages("short-queues", judge(run))).isEqualTo(hidden);
  }

  /** A send without an answer can be hidden too, and no client misses it. */
  @Test
  void shouldNotChargeTheHiddenMessagesOfALossAsFurtherAnomalies() throws IOException {
    copy(CASES.resolve("recovery-cuts-log"));
    long without = AcceptedDefect.anomalies("short-queues", judge(run));
    hide(1, 91);

    assertThat(AcceptedDefect.anomalies("short-queues", judge(run))).isEqualTo(without);
  }

  @ParameterizedTest
  @CsvSource({"1, 200, false", "1, 201, true", "2, 100, true"})
  void shouldNotCallMoreDamageThanThatOfTheBaselineOld(int queues, long hidden, boolean worse)
      throws IOException {
    copy(CASES.resolve("recovery-cuts-log"));
    hide(1, 200);
    JudgedRun before = judge(run);
    hide(queues, hidden);
    JudgedRun now = judge(run);

    assertThat(Regression.of(now, List.of(now), List.of(before), 1).isPresent()).isEqualTo(worse);
  }

  /** Writes a check of the stores in which some queues of n0 each lack some messages. */
  private void hide(int queues, long messages) throws IOException {
    var details =
        AnomalyDetails.NONE
            .node("n0")
            .with("damage", DamageKind.HIDDEN_MESSAGE)
            .with("messages", messages);
    var anomaly = new Anomaly(AnomalyKind.DAMAGED_STORE, null, "Damaged.", List.of(), details);
    List<Anomaly> all = Collections.nCopies(queues, anomaly);
    Documents.write(
        new RunDirectory(run).stores(),
        new CheckResult("stores", Verdict.FAIL, "", 1, 0, Map.of(), all, Map.of()));
  }

  @Test
  void shouldNotCallACutLogOldBecauseTheBaselineHasTheSameLabel() throws IOException {
    copy(CASES.resolve("recovery-cuts-log"));
    JudgedRun cut = judge(run);
    findInLogs(3, 90);
    JudgedRun hidden = judge(run);

    assertThat(Regression.of(cut, List.of(cut), List.of(hidden), 1)).isPresent();
    assertThat(Regression.of(hidden, List.of(hidden), List.of(hidden), 1)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "false, 000ms-, ''",
    "true, 000ms-, ''",
    "false, 001ms-, ''",
    "true, 001ms-, dropped-timers"
  })
  void shouldBlameTheTimerStoreOnlyIfItRunsAndHadTheMessages(
      boolean wheel, String delay, String label) throws IOException {
    copy(CASES.resolve("delays-called-timers"));
    edit("run.json", text -> text.replaceAll("(timerWheelEnable\\W+)false", "$1" + wheel));
    edit("history.jsonl.gz", text -> text.replace("000ms-", delay));

    assertThat(labels(judge(run))).containsOnly(label);
    assertThat(decide().open()).isEqualTo(!label.isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"workload: acknowledgements", "hardened: false"})
  void shouldMeasureExposureInAnotherRunThanThatOfTheHolds(String key) throws IOException {
    copy(CASES.resolve("dledger-never-syncs"));
    edit("policy.yaml", text -> text.replace("workload: acknowledgements", key));
    GateResult decision = decide();

    assertThat(decision.open()).isFalse();
    assertThat(decision.lacking().stream().flatMap(work -> Stream.ofNullable(work.run())))
        .singleElement()
        .matches(
            spec ->
                spec.load().workload().equals("durability") && spec.load().time().toSeconds() > 10);
  }

  @ParameterizedTest
  @CsvSource({"true, KEEPS", "false, DOCUMENTED"})
  void shouldPlanRunsThatRequireWhatTheRuleSays(boolean keeps, Requirement required)
      throws IOException {
    copy(CASES.resolve("dledger-never-syncs"));
    edit("policy.yaml", text -> text.replace("workload: acknowledgements", "keeps: " + keeps));

    assertThat(decide().lacking().stream().flatMap(work -> Stream.ofNullable(work.run())))
        .singleElement()
        .matches(spec -> spec.requirement() == required);
  }

  /** Appends what the runner records when it has searched the logs of the first brokers. */
  private void findInLogs(int brokers, int messages) throws IOException {
    History history = history();
    String values =
        MissingMessages.afterRestart(history).values().stream()
            .limit(messages)
            .collect(joining("\",\"", "[\"", "\"]"));
    var last = history.line(history.positions().max().orElseThrow());
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < 2 * brokers; i++) {
      lines.append(
          """
          {"index":%d,"time":%d,"process":2000000000,"type":"%s","f":"found-in-files",\
          "value":%s,"key":"ordeal0-g0-0","node":"n%d"}
          """
              .formatted(
                  last.index() + 1 + i,
                  last.time() + 1 + i,
                  i % 2 == 0 ? "invoke" : "ok",
                  i % 2 == 0 ? "null" : values,
                  i / 2));
    }
    edit("history.jsonl.gz", text -> text + lines);
  }

  private History history() throws IOException {
    return History.of(HistorySource.of(new RunDirectory(run).history()));
  }

  private static JudgedRun judge(Path path) {
    return JudgedRun.of(new StoredRun(path, new RunDirectory(path).info()));
  }

  private static Failure resembling(JudgedRun run) {
    return run.results().failures().stream()
        .filter(one -> one.resembles() != null)
        .findFirst()
        .orElseThrow();
  }

  private static List<String> labels(JudgedRun judged) {
    return judged.results().failures().stream().map(AcceptedDefect::id).toList();
  }

  private GateResult decide() {
    return new Gate(new Gate.Named(null, null, _ -> ""))
        .decide(run.resolve("policy.yaml"), List.of(run), List.of());
  }

  private void copy(Path from) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, run.resolve(from.relativize(file)));
      }
    }
  }

  private void edit(String name, UnaryOperator<String> change) throws IOException {
    Path file = run.resolve(name);
    if (!name.endsWith(".gz")) {
      Files.writeString(file, change.apply(Files.readString(file)));
      return;
    }
    String text;
    try (var in = new GZIPInputStream(Files.newInputStream(file))) {
      text = new String(in.readAllBytes(), UTF_8);
    }
    try (var out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(change.apply(text).getBytes(UTF_8));
    }
  }

  @Test
  void shouldLetAnInterruptedRunBeRepeatedBesideAKnownFailureButNoNewOne() {
    Path path = CASES.resolve("interrupted");
    JudgedRun run = JudgedRun.of(new StoredRun(path, new RunDirectory(path).info()));
    Failure effect = resembling(run);
    Failure known =
        new Failure("Early.", Map.of(AnomalyKind.EARLY_DELIVERY, 1L))
            .as(KnownDefects.named("early-timers").orElseThrow().known());

    assertThat(List.of(known, effect.unrecognised(null, null)))
        .map(
            other -> run.during(run.results().withFailures(List.of(effect, other))).lacksItsCause())
        .containsExactly(true, false);
  }

  @ParameterizedTest
  @EnumSource(names = {"LOST", "VANISHED", "NEVER_DELIVERED"})
  void shouldNotReplaceAnInterruptedRunThatHasSeenALossItself(AnomalyKind kind) {
    JudgedRun run = judge(CASES.resolve("interrupted"));
    Failure effect = resembling(run);
    var loss =
        new Failure("Gone.", Map.of(kind, 1L), List.of(), null, null, null, null, effect.evidence())
            .unrecognised(effect.resembles(), null);

    assertThat(run.during(run.results().withFailures(List.of(loss))).lacksItsCause()).isFalse();
  }

  /**
   * In the real run, the power loss met two of the six recalls. Only one was as new as its loss.
   */
  @Test
  void shouldChargeRecallsOutsideALostPartOfTheLogToTheirOwnDefect() {
    JudgedRun judged = judge(FINDINGS.resolveSibling("signatures/controller-restarts"));

    assertThat(AcceptedDefect.anomalies("ignored-recall", judged)).isEqualTo(5);
  }

  @Test
  void shouldBlameTheStartOfABrokerOnlyIfItFailedToRecordAPop() throws IOException {
    copy(FINDINGS.resolveSibling("signatures/early-pops"));
    assertThat(labels(judge(run))).containsExactly("early-pops");
    edit("evidence.json", text -> text.replace("writeRecords", "deleteRecords"));

    assertThat(labels(judge(run))).containsExactly("");
  }

  @Test
  void shouldNotBlameAFailOverForATopicThatWasListedAfterIt() throws IOException {
    copy(FINDINGS.resolveSibling("signatures/controller-restarts"));
    String inLastListing = "(\"time\":258742358716,.*)\"topic/ordeal-churn-2153-46\",";
    edit("history.jsonl.gz", text -> text.replaceAll(inLastListing, "$1"));

    assertThat(judge(run).results().failures())
        .filteredOn(one -> one.known() == null)
        .singleElement()
        .matches(one -> one.anomalies().equals(Map.of(AnomalyKind.VANISHED, 1L)));
  }

  @Test
  void shouldChargeAMissingTimerOnlyToItsOwnDefect() {
    Path path = Path.of("../verdict/src/test/signatures/rocksdb-timers");
    JudgedRun run = JudgedRun.of(new StoredRun(path, new RunDirectory(path).info()));

    assertThat(List.of("refused-timers", "skipped-timers", "early-timers"))
        .map(id -> AcceptedDefect.messages(id, run))
        .containsExactly(1L, 1L, 0L);
  }

  /** A power loss took a timer and a half message, and a used offset hid another half message. */
  @Test
  void shouldChargeAndMeasureHeldMessagesLikePlainOnes() {
    JudgedRun run = judge(FINDINGS.resolveSibling("signatures/held-messages"));

    assertThat(run.withoutFact()).isEmpty();
    assertThat(List.of("dledger-unsynced", "early-master", "ignored-recall"))
        .map(id -> AcceptedDefect.messages(id, run))
        .containsExactly(2L, 1L, 0L);
  }
}
