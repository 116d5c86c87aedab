package org.ordeal.findings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultProof;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.format.HistoryWriter;
import org.ordeal.history.text.StableJson;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Sighting;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Real runs of known defects, and the same runs with the symptom but not the cause. */
class SameCauseTest {
  private static final Path RUNS = Path.of("../verdict/src/test/findings");

  @TempDir private Path directory;

  private static Results judge(Path run) {
    return LabelledRuns.inParts(new RunDirectory(run));
  }

  /** Judges the run of short-queues with more messages missing after the closing restart. */
  private Results without(BiPredicate<String, Long> gone, String lineage) throws IOException {
    Path real = RUNS.resolve("short-queues.earlier");
    Path run = Files.createTempDirectory(directory, "run");
    Files.writeString(
        run.resolve("run.json"),
        Files.readString(real.resolve("run.json")).replace("APACHE", lineage));
    Files.copy(real.resolve("evidence.json"), run.resolve("evidence.json"));
    History history = History.of(HistorySource.of(real.resolve("history.jsonl.gz")));
    try (HistoryWriter writer = HistoryWriter.create(run.resolve("history.jsonl"))) {
      for (int at : history.positions().toArray()) {
        Op op = history.op(at);
        boolean edited = op.isRoundRead() && at == op.completedAt() && !op.sightings().isEmpty();
        writer.write(
            edited
                ? op.completion()
                    .withValue(
                        op.sightings().stream()
                            .filter(seen -> !gone.test(seen.key(), seen.offset()))
                            .map(Sighting::pair)
                            .toList())
                : history.line(at));
      }
    }
    return judge(run);
  }

  @Test
  void shouldCountHiddenMessagesOnceAndEverywhereAlike() {
    Results results = judge(RUNS.resolve("short-queues.earlier"));

    Failure hidden = results.failures().getFirst();
    assertThat(results.recognition()).singleElement().asString().contains("(short-queues)");
    assertThat(hidden.count()).isEqualTo(results.obligations().count(ObligationState.VIOLATED));
    assertThat(hidden.message())
        .contains("with no fault", hidden.count() + " times", "newest messages");
  }

  @ParameterizedTest
  @CsvSource({
    "ordeal, 0, 5",
    "ordeal, 0, 999",
    "ordeal, 9, 999",
    "ordeal1-g0-3, 70, 71",
    "ordeal1-g0-3, 0, 999"
  })
  void shouldOnlyResembleShortQueuesIfOtherMessagesAreGone(String queues, long from, long to)
      throws IOException {
    Failure gone =
        without((key, offset) -> key.startsWith(queues) && from <= offset && offset < to, "APACHE")
            .failures()
            .getFirst();

    assertThat(gone.isNew()).isTrue();
    assertThat(gone.resembles()).isEqualTo("short-queues");
    assertThat(gone.recognition()).startsWith("New").contains("resembles short-queues");
  }

  @Test
  void shouldKnowACutRecordOnlyIfALeaderTruncatedItsLog() throws IOException {
    Path real = Path.of("../verdict/src/test/signatures/cut-record");
    Files.copy(real.resolve("run.json"), directory.resolve("run.json"));
    Files.copy(real.resolve("history.jsonl.gz"), directory.resolve("history.jsonl.gz"));
    Files.writeString(
        directory.resolve("evidence.json"),
        Files.readString(real.resolve("evidence.json")).replace("on the old leader", ""));

    assertThat(judge(real).failures()).isNotEmpty().allMatch(one -> one.known() != null);
    assertThat(judge(directory).failures()).anyMatch(one -> one.known() == null);
  }

  /** One queue of a real run that killed all brokers under load. */
  @Test
  void shouldKnowWhatFollowsFromCutQueuesOnlyIfABrokerLoggedTheCut() throws IOException {
    Path real = Path.of("../verdict/src/test/signatures/cut-queues");
    Files.copy(real.resolve("run.json"), directory.resolve("run.json"));
    Files.copy(real.resolve("history.jsonl.gz"), directory.resolve("history.jsonl.gz"));
    Files.writeString(
        directory.resolve("evidence.json"),
        Files.readString(real.resolve("evidence.json")).replace("dledger maxPhyOffset", ""));

    assertThat(judge(real).failures()).hasSizeGreaterThan(3).allMatch(one -> one.known() != null);
    assertThat(judge(directory).failures()).anyMatch(one -> one.known() == null);
  }

  /** One queue of a real run, in which the master's disk was lost 42 s after the harm. */
  @Test
  void shouldBlameNoLaterFaultForAMessageThatGotAUsedOffset() throws IOException {
    Path real = Path.of("../verdict/src/test/signatures/early-master");
    Files.copy(real.resolve("run.json"), directory.resolve("run.json"));
    Files.copy(real.resolve("history.jsonl.gz"), directory.resolve("history.jsonl.gz"));
    Files.writeString(
        directory.resolve("evidence.json"),
        Files.readString(real.resolve("evidence.json")).replace("Role=SYNC_MASTER", "Role=SLAVE"));

    assertThat(judge(real).failures())
        .singleElement()
        .satisfies(one -> assertThat(one.message()).startsWith("The power of n0, n1 and n2"))
        .extracting("known.id")
        .isEqualTo("early-master");
    assertThat(judge(directory).failures()).singleElement().matches(one -> one.known() == null);
  }

  @Test
  void shouldKnowUnsyncedDeliveriesOfRocketmq4AndBlameOnlyThePowerLoss() {
    Results results = judge(RUNS.resolve("delivered-unsynced.single"));

    assertThat(results.recognition()).singleElement().asString().contains("(delivered-unsynced)");
    assertThat(results.proven())
        .filteredOn(proof -> proof.verdict() == Verdict.FAIL)
        .extracting(FaultProof::fault)
        .containsExactly("power-loss");
  }

  /**
   * A real run. A message was popped at 165.1 s for 3 s, so its checkpoint was a timer for 167.1 s.
   * The master refused writes from then on, dropped three other timers, and logged no failed retry.
   */
  @Test
  void shouldKnowTheCheckpointOfAPopAsADroppedTimer() {
    assertThat(judge(Path.of("../verdict/src/test/signatures/dropped-checkpoint")).failures())
        .filteredOn(one -> one.known() != null && one.known().id().equals("dropped-timers"))
        .flatMap(one -> one.evidence().incidents())
        .extracting(one -> one.anomaly().details().message())
        .contains("412#29", "5444ms-25#2");
  }

  /** A real run, in which the power of all brokers failed 12 s after their start from a kill. */
  @ParameterizedTest
  @CsvSource({"main - [BUG], true", "ReputMessageService - [BUG], false"})
  void shouldKnowUnsyncedQueuesWithDledgerOnlyIfTheRecoveryMetTheGap(String line, boolean known)
      throws IOException {
    FileTree.copy(Path.of("../verdict/src/test/signatures/unsynced-dledger-queues"), directory);
    Path evidence = directory.resolve("evidence.json");
    Files.writeString(evidence, Files.readString(evidence).replace("main - [BUG]", line));

    assertThat(judge(directory).failures())
        .filteredOn(one -> one.anomalies().containsKey(AnomalyKind.UNREADABLE))
        .extracting(one -> one.known() == null ? "new" : one.known().id())
        .containsExactly(known ? "unsynced-queues" : "new");
  }

  /** Judges a real run of {@code src/test/signatures} with other lines in its history. */
  private Results edited(String name, UnaryOperator<String> line) throws IOException {
    FileTree.copy(Path.of("../verdict/src/test/signatures", name), directory);
    Path packed = directory.resolve("history.jsonl.gz");
    try (var in = new GZIPInputStream(Files.newInputStream(packed))) {
      var lines = new String(in.readAllBytes(), UTF_8).lines().map(line).toList();
      Files.write(directory.resolve("history.jsonl"), lines);
    }
    Files.delete(packed);
    return judge(directory);
  }

  private static List<String> newMessages(Results results) {
    return results.failures().stream()
        .filter(Failure::isNew)
        .flatMap(one -> one.evidence().incidents().stream())
        .map(one -> String.valueOf(one.anomaly().details().message()))
        .distinct()
        .toList();
  }

  /** In the real run, this timer was sent just after the clock had gone back by 3 s. */
  @ParameterizedTest
  @CsvSource({"1979ms-30#3, false", "6979ms-30#3, true"})
  void shouldLetAStepOfTheClockSkipOnlyAShortTimer(String timer, boolean isNew) throws IOException {
    Results results = edited("rocksdb-timers", line -> line.replace("1979ms-30#3", timer));

    assertThat(newMessages(results).contains(timer)).isEqualTo(isNew);
  }

  /**
   * In the real run, the master was killed at 87 s, another took over at 88 s, and the kill was
   * healed at 99 s. The first topic was created at 86 s, and the second at 95 s.
   */
  @ParameterizedTest
  @CsvSource({"topic/ordeal-churn-43-25, false", "topic/ordeal-churn-43-28, true"})
  void shouldLetAKilledMasterTakeNoTopicOfItsSuccessor(String topic, boolean isNew)
      throws IOException {
    Results results =
        edited(
            "skipped-retries",
            line ->
                line.contains("\"f\":\"list\"")
                    ? line.replace('"' + topic + '"', "\"topic/other\"")
                    : line);

    assertThat(results.failures())
        .filteredOn(
            one ->
                one.evidence().incidents().stream()
                    .anyMatch(gone -> topic.equals(gone.anomaly().details().message())))
        .map(Failure::isNew)
        .containsOnly(isNew);
  }

  /**
   * In the real run, the routes were right at 149 s, the topic was changed at 153 s, and all
   * brokers restarted from 159 s on. The routes were read at 261 s, at 333 s just after a power
   * loss, and at 460 s after no further fault.
   */
  @ParameterizedTest
  @CsvSource({"32900, false", "43785, false", "62902, true"})
  void shouldLetAStaleRouteFollowOnlyAFaultSinceItWasRight(int index, boolean isNew)
      throws IOException {
    String topic = "ordeal-churn-42-15";
    String wrong = "\"value\":[\"" + topic + "\"]";
    Results results =
        edited(
            "stale-route",
            line ->
                line.startsWith("{\"index\":" + index + ",")
                    ? line.replace("\"value\":null", wrong)
                    : line);

    assertThat(newMessages(results).contains(topic)).isEqualTo(isNew);
  }

  /**
   * In the real run, n0 took over from n2 at 251 s. The NameServer still named n2, which
   * acknowledged a change of this group at 257 s.
   */
  @ParameterizedTest
  @CsvSource({"n2, false", "n0, true", "n1, true"})
  void shouldLetOnlyADeposedLeaderLoseALateChange(String node, boolean isNew) throws IOException {
    Results results =
        edited(
            "deposed-leader",
            line ->
                line.matches("\\{\"index\":378(01|37),.*")
                    ? line.replace("\"node\":\"n2\"", "\"node\":\"" + node + "\"")
                    : line);

    assertThat(newMessages(results).contains("group/ordeal-churn-373-23")).isEqualTo(isNew);
  }

  /**
   * In the real run, a consumer got this message during a power loss, 14 ms after its commit. Later
   * the message had another offset. The edit makes the fault a kill, which keeps the page cache.
   */
  @Test
  void shouldLetOnlyAPowerLossMoveACommitThatWasJustDelivered() throws IOException {
    assertThat(newMessages(edited("rewritten-commit", line -> line))).isEmpty();

    Path evidence = directory.resolve("evidence.json");
    Files.writeString(
        evidence, Files.readString(evidence).replace("drops-unsynced", "ends-process"));
    assertThat(newMessages(judge(directory))).contains("later.commit-2214#35");
  }

  /** The edit makes it a message that was first read at 109 s, and read again during the fault. */
  @Test
  void shouldLetAPowerLossMoveNoOldCommit() throws IOException {
    Results results =
        edited(
            "rewritten-commit",
            line ->
                line.matches("\\{\"index\":5232[45],.*")
                    ? line.replace("later.commit-2214#35", "later.commit-285#8")
                    : line);

    assertThat(results.failures())
        .filteredOn(one -> one.anomalies().containsKey(AnomalyKind.INCONSISTENT_OFFSET))
        .isNotEmpty()
        .noneMatch(one -> one.known() != null && one.known().id().equals("delivered-unsynced"));
  }

  /** The edit lets the power loss begin 74 ms after that delivery. */
  @Test
  void shouldLetAPowerLossMoveNoCommitThatWasDeliveredBeforeIt() throws IOException {
    edited("rewritten-commit", line -> line);
    Path evidence = directory.resolve("evidence.json");
    Files.writeString(evidence, Files.readString(evidence).replace("279226605029", "279400000000"));

    assertThat(newMessages(judge(directory))).contains("later.commit-2214#35");
  }

  /** In the real run, one of two missing retries was sent back 7 s before the clean restart. */
  @Test
  void shouldLetASkippedEntryTakeRetriesOnlyAtACleanStop() throws IOException {
    assertThat(newMessages(edited("skipped-retries", line -> line))).isEmpty();

    Path evidence = directory.resolve("evidence.json");
    Files.writeString(
        evidence, Files.readString(evidence).replace("stops-cleanly", "ends-process"));
    assertThat(newMessages(judge(directory))).hasSize(2);
  }

  /**
   * In the real run, this message was sent at 60 s, and the master refused its retry at 136 s with
   * a full disk. The edits date all refusals to 120 s, between two faults, take their dates away as
   * earlier versions did, or make that fault one that stops no write.
   */
  @ParameterizedTest
  @CsvSource({
    "'', '', false",
    "' 10:5\\d:\\d\\d', ' 10:50:52', true",
    "'\"2027[^\"]*?, revive', '\"revive', true",
    "stops-writes, shifts-clock, true"
  })
  void shouldKnowAnOldPopOnlyIfItsRetryWasRefusedInAnOutage(String from, String to, boolean isNew)
      throws IOException {
    FileTree.copy(Path.of("../verdict/src/test/signatures/late-retries"), directory);
    Path evidence = directory.resolve("evidence.json");
    Files.writeString(evidence, Files.readString(evidence).replaceAll(from, to));

    assertThat(newMessages(judge(directory)).contains("11#0~many-keys")).isEqualTo(isNew);
  }

  /** The same real run. The edit moves the lines of the leader n0 into the log of a follower. */
  @Test
  void shouldLetNoFollowerDropARetry() throws IOException {
    FileTree.copy(Path.of("../verdict/src/test/signatures/late-retries"), directory);
    Path file = directory.resolve("evidence.json");
    JsonNode evidence = StableJson.mapper().build().readTree(file.toFile());
    ObjectNode traces = (ObjectNode) evidence.findValue("traces");
    traces.set("n1", traces.remove("n0"));
    Files.writeString(file, evidence.toString());

    assertThat(newMessages(judge(directory))).contains("11#0~many-keys");
  }

  /**
   * In the real run, the retry of this message was refused at 140 s, and came at 145 s
   * nevertheless. The edit lets the consumer give it back again, so the retry that is missing was
   * never refused.
   */
  @Test
  void shouldLetARefusedRetryExplainNoLaterRetry() throws IOException {
    Results results =
        edited(
            "late-retries",
            line ->
                line.startsWith("{\"index\":9107,")
                    ? line.replace("\"ok\"", "\"fail\"").replace("}", ",\"error\":\"given back\"}")
                    : line);

    assertThat(newMessages(results)).containsExactly("10#5");
  }

  /** A real run, with three changes: an old timer, a delay level, and a log without the drop. */
  @Test
  void shouldCallNewWhatTheTimerStoreInRocksDbDoesNotExplain() throws IOException {
    Path real = Path.of("../verdict/src/test/signatures/rocksdb-timers");
    Files.copy(real.resolve("run.json"), directory.resolve("run.json"));
    Files.writeString(
        directory.resolve("evidence.json"),
        Files.readString(real.resolve("evidence.json")).replace("failed after 3 retries", ""));
    try (var in = new GZIPInputStream(Files.newInputStream(real.resolve("history.jsonl.gz")))) {
      Files.writeString(
          directory.resolve("history.jsonl"),
          new String(in.readAllBytes(), UTF_8)
              .replace("[97,\"1972ms-514#20", "[97,\"9697ms-29#1")
              .replace("[98,\"6398ms-514#21", "[98,\"10000ms-996#22"));
    }

    assertThat(judge(directory).failures())
        .filteredOn(Failure::isNew)
        .flatMap(one -> one.evidence().incidents())
        .extracting(one -> one.anomaly().details().message())
        .containsOnly("9697ms-29#1", "10000ms-996#22", "6926ms-30#11");
  }

  /**
   * A real run, with three changes. One missing timer was due during the first restart, before
   * which the master had no backlog. One is a delay level. No broker was elected at its start.
   */
  @Test
  void shouldCallNewWhatNoBacklogAndNoEarlyElectionExplains() throws IOException {
    Path real = Path.of("../verdict/src/test/signatures/dledger-restarts");
    Files.copy(real.resolve("run.json"), directory.resolve("run.json"));
    Files.writeString(
        directory.resolve("evidence.json"),
        Files.readString(real.resolve("evidence.json")).replace("Role=ASYNC_MASTER", "Role=SLAVE"));
    String send = "\"f\":\"send\",\"value\":\"";
    try (var in = new GZIPInputStream(Files.newInputStream(real.resolve("history.jsonl.gz")))) {
      Files.writeString(
          directory.resolve("history.jsonl"),
          new String(in.readAllBytes(), UTF_8)
              .replace(send + "8408ms-815#15", "SWAPPED")
              .replace(send + "6552ms-32#2", send + "8408ms-815#15")
              .replace("SWAPPED", send + "6552ms-32#2")
              .replace("1217ms-815#16", "1000ms-815#16"));
    }

    assertThat(judge(directory).failures())
        .filteredOn(Failure::isNew)
        .flatMap(one -> one.evidence().incidents())
        .extracting(one -> one.anomaly().details().message())
        .contains("8408ms-815#15", "1000ms-815#16", "562#15-0of9", "562#15")
        .doesNotContain("1523ms-393#19", "3822ms-542#23");
  }
}
