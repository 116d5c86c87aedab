package org.ordeal.runner.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.history.AnomalyKind.DROPPED;
import static org.ordeal.history.AnomalyKind.LOST;
import static org.ordeal.history.AnomalyKind.OUT_OF_ORDER;
import static org.ordeal.history.AnomalyKind.REPEATED_EFFECT;
import static org.ordeal.history.AnomalyKind.SKIPPED;
import static org.ordeal.history.AnomalyKind.UNACCEPTED;
import static org.ordeal.history.AnomalyKind.UNFINISHED;
import static org.ordeal.history.AnomalyKind.UNPROCESSED;
import static org.ordeal.history.Verdict.FAIL;
import static org.ordeal.history.Verdict.PASS;
import static org.ordeal.history.Verdict.UNKNOWN;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.Operation;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.model.run.ProgramSpec;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.ReportWriter;
import org.ordeal.verdict.Judge;
import org.ordeal.verdict.program.ProgramCheck.FaultSpan;
import org.ordeal.verdict.program.ProgramResult;
import org.ordeal.verdict.program.ProgramResult.Covered;
import org.ordeal.verdict.program.QueueReading;
import org.ordeal.verdict.program.WireEvent.AcceptSeen;
import org.ordeal.verdict.program.WireEvent.CheckRan;
import org.ordeal.verdict.program.WireEvent.DemandsMade;
import org.ordeal.verdict.program.WireEvent.InstanceEnded;
import org.ordeal.verdict.program.WireEvent.OutputSeen;
import org.ordeal.verdict.program.WireHistory;

/** The way of a key from its acceptance to its effect: each bug, and its sound twin. */
class WorkVerdictTest {
  private WireScript wire = new WireScript(true);

  @BeforeEach
  void start() throws Exception {
    wire.demand(true, false);
    wire.join();
    accept("first");
    process(wire.send("first"));
    wire.pass(5);
  }

  private void accept(String key) {
    wire.nanos += 2;
    wire.events.add(new AcceptSeen(wire.nanos, wire.nanos - 1, "c2", key));
  }

  private void process(MessageExt message) throws Exception {
    wire.pull(message.getQueueOffset(), message);
    wire.print(message.getKeys());
    wire.commit(message.getQueueOffset() + 1);
  }

  private void decide(String key, boolean commits) {
    wire.ask(
        RequestCode.END_TRANSACTION,
        "",
        "msgId",
        "id-" + key,
        "commitOrRollback",
        commits ? 8 : 12);
  }

  private void kill() {
    wire.events.add(new InstanceEnded(++wire.nanos, "c2"));
    wire.pass(5);
  }

  @Test
  void shouldCountOnlyCommitsAsConsumption() throws Exception {
    wire = new WireScript(false);
    wire.commits = false;
    wire.join();
    wire.pull(0, wire.send("a"));
    assertThat(wire.expect(UNKNOWN).missing()).isOne();
    wire.pull(1, wire.send("b"), wire.send("c"));
    wire.commit(2);
    wire.expect(FAIL, UNFINISHED);
  }

  @Test
  void shouldTellTheStoryOfASwallowedMessageOnce() throws Exception {
    accept("a");
    wire.pull(1, wire.send("a"));
    wire.events.add(new OutputSeen(++wire.nanos, "c2", "cannot ship a!"));
    wire.events.add(new OutputSeen(++wire.nanos, "c2", "cannot ship a1"));
    wire.commit(2);
    wire.expect(FAIL, UNPROCESSED);
    assertThat(wire.found.getFirst().operations())
        .extracting(Operation::f)
        .containsExactly("program-send", "program-receive", "program-print", "program-commit");
  }

  @Test
  void shouldFindEachWayToDropAnAcceptedKey() throws Exception {
    List.of("unsent", "refused", "undone", "dead").forEach(this::accept);
    wire.stored.remove(wire.send(ResponseCode.SYSTEM_ERROR, wire.store("refused")));
    wire.stored.remove(wire.send("undone", "TRAN_MSG", "true"));
    decide("undone", false);
    MessageExt dead = wire.send("dead");
    wire.pull(1, dead);
    wire.ask(
        RequestCode.CONSUMER_SEND_MSG_BACK,
        "",
        "group",
        "shop",
        "offset",
        dead.getCommitLogOffset(),
        "delayLevel",
        -1);
    wire.expect(FAIL, DROPPED, DROPPED, DROPPED, DROPPED);
  }

  @Test
  void shouldLetAConsumerSkipTheRepeatOfAnAcceptedKey() throws Exception {
    wire.pull(1, wire.send("first", "UNIQ_KEY", "again"));
    wire.commit(2);
    wire.expect(PASS);
  }

  @Test
  void shouldNotLetOneGroupHideTheDeadLetterOfAnother() throws Exception {
    accept("a");
    MessageExt order = wire.send("a");
    process(order);
    wire.group = "billing";
    wire.join();
    process(wire.stored.getFirst());
    wire.pull(1, order);
    wire.ask(
        RequestCode.CONSUMER_SEND_MSG_BACK,
        "",
        "group",
        "billing",
        "offset",
        order.getCommitLogOffset(),
        "delayLevel",
        -1);
    wire.expect(FAIL, DROPPED);
  }

  @Test
  void shouldNotTakeACopyInAnUnreadTopicForTheWork() throws Exception {
    wire.events.set(1, new DemandsMade(0, true, false, List.of("audit", "export")));
    wire.topic = "export";
    accept("exported");
    wire.send("exported");
    wire.expect(PASS);
    wire.topic = "audit";
    accept("b");
    wire.send("b");
    wire.topic = "orders";
    process(wire.send("b"));
    wire.topic = "audit";
    accept("a");
    wire.send("a");
    wire.expect(FAIL, DROPPED);
  }

  @Test
  void shouldNotGuessWhichGroupHasPrintedALine() throws Exception {
    MessageExt order = wire.send("a");
    wire.pull(1, order);
    wire.group = "billing";
    wire.join();
    process(order);
    assertThat(wire.expect(UNKNOWN).unknown()).singleElement().asString().contains("(?<group>");
  }

  @Test
  void shouldNeedFinishedWorkAfterTheFault() {
    wire.events.set(1, new DemandsMade(0, false, false, List.of("orders")));
    wire.join("one", "CLUSTERING", "paid");
    wire.send("a", "TAGS", "other");
    FaultSpan fault = new FaultSpan("kill", wire.nanos, wire.nanos, wire.nanos);
    wire.send("b", "TAGS", "other");
    assertThat(wire.judge(fault).unknown()).anyMatch(one -> one.contains("finished no message"));
  }

  @Test
  void shouldNotTakeTheLogOfARejectedRequestForWork() throws Exception {
    wire.events.set(1, new DemandsMade(0, true, false, List.of("audit")));
    wire.topic = "audit";
    wire.send("b");
    accept("b");
    wire.topic = "orders";
    process(wire.send("b"));
    wire.pass(5);
    wire.topic = "audit";
    wire.send("rejected");
    wire.expect(PASS);
  }

  @Test
  void shouldFindACheckerThatCommitsAfterALostRollback() throws Exception {
    MessageExt half = wire.send("a", "TRAN_MSG", "true");
    decide("a", false);
    decide("a", true);
    process(half);
    wire.expect(FAIL, UNACCEPTED);
  }

  @Test
  void shouldNotBlameTheBrokerForACheckerThatForgetsACommit() {
    wire.stored.remove(wire.send("a", "TRAN_MSG", "true"));
    accept("a");
    decide("a", true);
    decide("a", false);
    wire.expect(FAIL, DROPPED);
  }

  @Test
  void shouldNotExcuseAProducerOfWhichNoKeyIsAccepted() throws Exception {
    WireDecoder consumer = wire.link;
    wire.connect("c3");
    MessageExt order = wire.send("a");
    wire.link = consumer;
    process(order);
    wire.expect(UNKNOWN);
  }

  @Test
  void shouldNeedAnAcceptedKeyAfterTheFault() throws Exception {
    accept("a");
    process(wire.send("a"));
    FaultSpan fault = new FaultSpan("kill", wire.nanos, wire.nanos, wire.nanos);
    kill();
    process(wire.send("b"));
    assertThat(wire.judge(fault).unknown()).hasSize(1);
  }

  @Test
  void shouldFindASecondEffectOfAKeyThatHasFurtherKeys() throws Exception {
    wire.demand(false, false);
    wire.pull(1, wire.send("a try-1"), wire.send("a try-2"));
    wire.print("a", "charged", null);
    wire.print("a", "charged", null);
    wire.expect(FAIL, REPEATED_EFFECT);
  }

  @ParameterizedTest
  @CsvSource({"charged, 1", "'', 2"})
  void shouldNeedARepeatOfAMessageWithAnEffect(String once, int deliveries) throws Exception {
    accept("a");
    MessageExt order = wire.send("a");
    for (int i = 0; i < deliveries; i++) {
      wire.pull(1, order);
      wire.print("a", once, null);
    }
    assertThat(wire.expect(UNKNOWN).covered()).doesNotContain(Covered.UNIQUE_EFFECTS);
  }

  @Test
  void shouldNotClaimWhatHadNothingToCompare() throws Exception {
    wire.demand(true, true);
    wire.judge();
    wire.pull(1, wire.send("a"));
    wire.print("a", null, "alone");
    assertThat(wire.expect(UNKNOWN).covered())
        .containsExactly(Covered.CONSUMPTION, Covered.PROCESSING);
  }

  @ParameterizedTest
  @CsvSource({"c2, 1", "c3, 0"})
  void shouldKnowNoOrderOfOverlappingSendsOfTwoInstances(String other, int late) throws Exception {
    wire.demand(false, false);
    WireDecoder own = wire.link;
    wire.stored.remove(wire.send(ResponseCode.SYSTEM_ERROR, wire.store("a")));
    wire.connect(other);
    MessageExt second = wire.send("b");
    wire.link = own;
    wire.pull(1, second, wire.send("a"));
    wire.print("b", null, "x");
    wire.print("a", null, "x");
    assertThat(wire.judge().covered()).contains(Covered.ORDER);
    assertThat(wire.found).hasSize(late);
  }

  @Test
  void shouldNotWarnOfAFailedSendThatWasNotAccepted() {
    wire.stored.remove(wire.send(ResponseCode.SYSTEM_ERROR, wire.store("a")));
    wire.pass(5);
    assertThat(wire.expect(PASS).warnings()).isEmpty();
  }

  @Test
  void shouldNotWarnOfASendThatAKillCutOff() {
    wire = new WireScript(false);
    wire.send("first");
    wire.stored.remove(wire.send(ResponseCode.SYSTEM_ERROR, wire.store("a")));
    kill();
    assertThat(wire.expect(PASS).warnings()).isEmpty();
  }

  @Test
  void shouldWaitForAnOutbox() {
    accept("a");
    wire.settled = false;
    assertThat(wire.expect(UNKNOWN).missing()).isOne();
  }

  @Test
  void shouldNotBlameTheProgramForALoss() {
    wire.demand(true, true);
    accept("a");
    wire.stored.remove(wire.send("a"));
    wire.events.add(new CheckRan(wire.nanos + 2, 1, "a is missing"));
    assertThat(wire.expect(FAIL, LOST).unknown()).hasSize(1);
  }

  @Test
  void shouldNotBlameTheProgramForUnseenRetries() throws Exception {
    MessageExt failed = wire.send("a", "RETRY_TOPIC", "orders");
    wire.pull(1, failed, wire.send("b"));
    wire.commit(3);
    failed.setReconsumeTimes(1);
    wire.fetch(RequestCode.PULL_MESSAGE, "%RETRY%shop", 0, failed);
    assertThat(wire.expect(UNKNOWN).flows()).isEmpty();
  }

  @Test
  void shouldFindAKeyThatNobodyAccepted() throws Exception {
    process(wire.send("a"));
    wire.expect(FAIL, UNACCEPTED);
  }

  @Test
  void shouldOnlyWarnWhereASoundProgramMayLackTheLine() throws Exception {
    process(wire.send(ResponseCode.SYSTEM_ERROR, wire.store("unanswered")));
    wire.pass(5);
    process(wire.send("last before the kill"));
    kill();
    process(wire.send("from the outbox"));
    ProgramResult result = wire.expect(PASS);
    assertThat(result.warnings()).anyMatch(one -> one.contains("3 keys"));
    assertThat(result.covered()).contains(Covered.FAILED_SEND).doesNotContain(Covered.REDELIVERY);
  }

  @ParameterizedTest
  @CsvSource({"100, FAIL", "301, UNKNOWN", "3000, FAIL"})
  void shouldNotPassACheckerThatCommitsWhatWasNotAccepted(long killMillis, Verdict verdict)
      throws Exception {
    MessageExt sound = wire.send("a", "TRAN_MSG", "true");
    wire.nanos += 300_000_000;
    accept("a");
    decide("a", true);
    process(sound);
    MessageExt open = wire.send("b", "TRAN_MSG", "true");
    wire.nanos += killMillis * 1_000_000;
    kill();
    decide("b", true);
    process(open);
    assertThat(wire.judge().with(wire.found).verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldAllowARepeatButNoSecondEffect() throws Exception {
    wire.demand(false, false);
    MessageExt order = wire.send("a");
    wire.pull(1, order, order, order);
    wire.print("a", "charged", null);
    wire.print("a");
    assertThat(wire.expect(PASS).covered()).contains(Covered.REDELIVERY, Covered.UNIQUE_EFFECTS);
    wire.print("a", "charged", null);
    wire.expect(FAIL, REPEATED_EFFECT);
  }

  @ParameterizedTest
  @CsvSource({"a b a, x, x, 0", "b a, x, x, 1", "b a, x, y, 0", "b a, , , 0"})
  void shouldDemandTheOrderOfFirstEffectsInASequence(
      String keys, @Nullable String ofA, @Nullable String ofB, int late) throws Exception {
    wire.demand(false, false);
    MessageExt first = wire.send("a");
    wire.pull(1, first, wire.send("b"), first);
    List.of(keys.split(" ")).forEach(key -> wire.print(key, null, key.equals("a") ? ofA : ofB));
    assertThat(wire.judge().unknown()).isEmpty();
    assertThat(wire.found).hasSize(late).allMatch(one -> one.kind() == OUT_OF_ORDER);
  }

  @ParameterizedTest
  @CsvSource({"0, 2, PASS", "1, 2, FAIL", "127, 2, UNKNOWN", "-1, 2, UNKNOWN", "0, -9, UNKNOWN"})
  void shouldNeedTheCheckAfterTheWork(int exitCode, long afterNanos, Verdict verdict) {
    wire.demand(true, true);
    wire.events.add(new CheckRan(wire.nanos + afterNanos, exitCode, ""));
    assertThat(wire.judge().with(wire.found).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"1 0, 1", "0, 0"})
  void shouldWarnOfACheckThatFailedAtFirst(String exitCodes, int warnings) {
    wire.demand(true, true);
    for (String code : exitCodes.split(" ")) {
      wire.events.add(new CheckRan(wire.nanos + 2, Integer.parseInt(code), ""));
    }
    assertThat(wire.expect(PASS).warnings()).hasSize(warnings);
  }

  @Test
  void shouldNotFailACheckBeforeTheWorkHasDrained() {
    wire.demand(true, true);
    accept("a");
    wire.settled = false;
    wire.events.add(new CheckRan(wire.nanos + 2, 1, "a is missing"));
    wire.expect(UNKNOWN);
  }

  @Test
  void shouldOweAHalfMessageThatIsSentAgainAfterItsRollback() {
    MessageExt half = wire.send(ResponseCode.SYSTEM_ERROR, wire.store("a", "TRAN_MSG", "true"));
    decide("a", false);
    wire.stored.remove(wire.send(0, half));
    decide("a", true);
    wire.expect(FAIL, LOST);
  }

  /** The program runs beside a stored run, whose settings permit a loss to its power loss. */
  @Test
  void shouldWaiveALossWithItsSkipAndReportTheProgramsOwnMiss(@TempDir Path root) throws Exception {
    RunDirectory stored = new RunDirectory(Path.of("../verdict/src/test/runs/waived-power-loss"));
    RunEvidence evidence = stored.evidence().orElseThrow();
    wire.demand(false, false);
    wire.nanos = evidence.faults().getFirst().startNanos() - 100_000_000;
    process(wire.send("lost"));
    wire.stored.removeLast();
    wire.pass(300);
    wire.send("skipped");
    wire.pull(2, wire.send("swallowed"));
    wire.events.add(new OutputSeen(++wire.nanos, "c2", "<oops> swallowed"));
    process(wire.send("last"));
    wire.expect(FAIL, LOST, SKIPPED, UNPROCESSED);
    RunDirectory run = new RunDirectory(root);
    Path directory = run.file(QueueReading.DIRECTORY);
    try (WireLog log = new WireLog(directory)) {
      wire.events.forEach(log::add);
    }
    Documents.write(QueueReading.file(directory, 0), wire.previous);
    var shop = Documents.strict("app.json", "{\"command\": [\"shop\"]}", ProgramSpec.class);
    var spec = stored.info().spec().withProgram(shop);
    run.write(stored.info().with(spec, stored.info().criteria()));
    run.write(evidence);
    Files.copy(stored.history(), root.resolve(stored.history().getFileName()));

    Results results = Judge.of(run).judge(CheckBudget.standard());
    Documents.write(run.results(), results);

    assertThat(results.violations()).containsExactly("unprocessed");
    assertThat(results.inconclusive()).isEmpty();
    assertThat(ReportWriter.write(root, null))
        .content()
        .contains(
            "its client library", "<b>orders -&gt; group shop:", "<code>&lt;oops&gt; swallowed")
        .doesNotContain("broker's developers");
  }

  @Test
  void shouldWriteAWellFormedHistory(@TempDir Path directory) throws Exception {
    wire.send(ResponseCode.SYSTEM_ERROR, wire.store("a"));
    try (WireLog log = new WireLog(directory)) {
      wire.events.forEach(log::add);
    }
    List<Operation> lines = new ArrayList<>();
    WireHistory.merged(List.of(), directory).forEach(lines::add);
    assertThat(History.of(HistorySource.of("program", lines)).ok(Op.class)).hasSize(4);
    assertThat(lines).hasSize(10).allMatch(WireHistory::has);
  }
}
