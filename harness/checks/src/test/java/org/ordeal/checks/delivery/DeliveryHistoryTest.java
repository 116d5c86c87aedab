package org.ordeal.checks.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.Explanation;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.PopOp;
import org.ordeal.history.typed.Sighting;

/** Tests what every check of deliveries does with replicas, short histories and little time. */
class DeliveryHistoryTest {

  private static final String LINES =
      """
      {"process":1,"type":"invoke","f":"send","value":"0ms-a","key":"q"}
      {"process":1,"type":"ok","f":"send","value":[0,"0ms-a"],"key":"q"}
      {"process":2,"type":"invoke","f":"end","value":["0ms-a","commit"],"key":"q"}
      {"process":2,"type":"ok","f":"end","value":["0ms-a","commit"],"key":"q"}
      {"process":2,"type":"invoke","f":"answer","value":["b","rollback"],"key":"q"}
      {"process":2,"type":"ok","f":"answer","value":["b","rollback"],"key":"q"}
      {"process":3,"type":"invoke","f":"consume","value":[0,"0ms-a"],"key":"q"}
      {"process":3,"type":"ok","f":"consume","value":[0,"0ms-a"],"key":"q"}
      {"process":4,"type":"invoke","f":"settle"}
      {"process":4,"type":"ok","f":"settle"}
      """;

  private static final String POLLED =
      """
      {"process":5,"type":"invoke","f":"poll","value":0,"key":"q"}
      {"process":5,"type":"ok","f":"poll","value":[[0,"0ms-a"]],"key":"q"}
      """;

  static List<HistoryCheck> checks() {
    return List.of(new TransactionCheck(), new DelayCheck(), new GroupsCheck.Ordered());
  }

  private static String readToEnd(String node, String pairs, int end) {
    return """
    {"process":9,"type":"invoke","f":"drain","value":0,"key":"q","node":"%1$s","time":99000000000}
    {"process":9,"type":"ok","f":"drain","value":%2$s,"key":"q","node":"%1$s"}
    {"process":9,"type":"invoke","f":"drain-end","key":"q","node":"%1$s"}
    {"process":9,"type":"ok","f":"drain-end","value":[0,%3$d],"key":"q","node":"%1$s"}
    """
        .formatted(node, pairs, end);
  }

  private static CheckResult check(HistoryCheck check, Path directory, String lines)
      throws IOException {
    Path file = directory.resolve("history.jsonl");
    // Delayed and transactional messages are acknowledged without an offset.
    boolean offsets = check instanceof GroupsCheck.Ordered;
    Files.writeString(
        file, offsets ? lines : lines.replaceAll("(\"send\",\"value\":)\\[\\d,([^]]*)]", "$1$2"));
    return check.check(HistorySource.of(file), CheckBudget.standard());
  }

  @ParameterizedTest
  @CsvSource({"a, false, b", "a, true,", "ab, false,"})
  void shouldTieARetryOnlyToALostMessageOfTheSameMaster(String kept, boolean elected, String lost)
      throws IOException {
    Script script = new Script().sent("a", 0).sent("b", 1);
    if (elected) {
      script.event(new RoleChanged("n1", "g0", BrokerRole.LEADER, OptionalLong.empty()));
    }
    script.done("pop", 3_000L, List.of(List.of(0L, "a"))).readToEnd(kept.split(""));
    History history = History.of(script.source());
    PopOp pop = history.ok(PopOp.class).findFirst().orElseThrow();

    var retry = new DeliveryHistory(history, new AnomalyCollector(history)).retryOf(pop, pop.key());

    assertThat(retry.message()).isEqualTo(lost);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldTellADelayThatExpiredFromOneThatWasLost(boolean expires) {
    Script script = new Script().done("send", "0ms-a", "0ms-a").at(5_000);
    script.done("send", "0ms-b", "0ms-b").done("poll", 1L, List.of(List.of(1L, "0ms-b")));
    if (expires) {
      script.event(new MessagesExpired(2_000_000_000L, ""));
    }
    script.at(99_000).done("settle", null, null).done("drain", 1L, List.of(List.of(1L, "0ms-b")));

    CheckResult result = script.done("drain-end", null, List.of(1L, 2L)).check(new DelayCheck());

    assertThat(result.count(AnomalyKind.NEVER_DELIVERED)).isEqualTo(expires ? 0 : 1);
    assertThat(result.counts().getOrDefault("expired-message", 0L)).isEqualTo(expires ? 1 : 0);
    if (expires) {
      assertThat(result.reason())
          .contains("1 delayed messages came", "expired before they were delivered: 1.");
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "2, 1"})
  void shouldLetAMessageExpireOnlyAtTheBeginningOfItsQueue(long offset, long lost) {
    Script script = new Script().done("send", "0ms-a", "0ms-a");
    script.done("poll", offset, List.of(List.of(offset, "0ms-a"))).at(5_000);
    script.event(new MessagesExpired(2_000_000_000L, "")).at(99_000).done("settle", null, null);
    script.done("drain", 1L, List.of());

    CheckResult result = script.done("drain-end", null, List.of(1L, 1L)).check(new DelayCheck());

    assertThat(result.count(AnomalyKind.CONSUMED_THEN_LOST)).isEqualTo(lost);
  }

  @ParameterizedTest
  @CsvSource({"t-g0-0, 0", "t-g1-1, 0", "t-g0-1, 1", "u-g1-0, 1"})
  void shouldLetADelayedMessageEscapeOnlyToItsTopicInAnotherGroup(String queue, long unexpected) {
    Script script = new Script();
    script.event(new RoleChanged("n0", "g0", BrokerRole.LEADER, OptionalLong.empty()));
    script.event(new RoleChanged("n1", "g1", BrokerRole.LEADER, OptionalLong.empty()));
    script.on("t-g0-0").done("send", "0ms-a", "0ms-a").at(99_000).done("settle", null, null);

    CheckResult result = script.on(queue).readToEnd("0ms-a").check(new DelayCheck());

    assertThat(result.count(AnomalyKind.UNEXPECTED)).isEqualTo(unexpected);
  }

  @ParameterizedTest
  @MethodSource("checks")
  void shouldCompareReplicas(HistoryCheck check, @TempDir Path directory) throws IOException {
    String one = POLLED + readToEnd("n0", "[[0,\"0ms-a\"]]", 1);
    CheckResult same = check(check, directory, LINES + one + readToEnd("n1", "[[0,\"0ms-a\"]]", 1));
    assertThat(same.verdict()).as(same.reason()).isEqualTo(Verdict.PASS);

    CheckResult other = check(check, directory, LINES + one + readToEnd("n1", "[]", 0));
    assertThat(other.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(other.counts()).containsEntry("divergence", 1L);
  }

  @ParameterizedTest
  @MethodSource("checks")
  void shouldMissNothingInAHistoryThatWasCutShort(HistoryCheck check, @TempDir Path directory)
      throws IOException {
    String later =
        """
        {"process":1,"type":"invoke","f":"send","value":"0ms-c","key":"q"}
        {"process":1,"type":"ok","f":"send","value":[1,"0ms-c"],"key":"q"}
        {"process":2,"type":"invoke","f":"end","value":["0ms-c","commit"],"key":"q"}
        {"process":2,"type":"ok","f":"end","value":["0ms-c","commit"],"key":"q"}
        """;
    // A group misses only what is in its queue; durability finds what is not.
    String missing =
        LINES
            + later
            + (check instanceof GroupsCheck
                ? readToEnd("n0", "[[0,\"0ms-a\"],[1,\"0ms-c\"]]", 2)
                : readToEnd("n0", "[[0,\"0ms-a\"]]", 1));
    assertThat(check(check, directory, missing).verdict()).isEqualTo(Verdict.FAIL);

    CheckResult cut = check(check, directory, missing + "{\"process\":9,\"type\":\"inv");
    assertThat(cut.verdict()).as(cut.reason()).isEqualTo(Verdict.UNKNOWN);
    assertThat(cut.reason()).contains("cut short");
  }

  @ParameterizedTest
  @MethodSource("checks")
  void shouldMissWhatAConsumerHadReceived(HistoryCheck check, @TempDir Path directory)
      throws IOException {
    CheckResult kept =
        check(check, directory, LINES + POLLED + readToEnd("n0", "[[0,\"0ms-a\"]]", 1));
    assertThat(kept.verdict()).as(kept.reason()).isEqualTo(Verdict.PASS);

    CheckResult gone = check(check, directory, LINES + POLLED + readToEnd("n0", "[]", 0));
    assertThat(gone.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(gone.counts()).containsEntry("consumed-then-lost", 1L);
  }

  @ParameterizedTest
  @MethodSource("checks")
  void shouldNotMissWhatHasExpired(HistoryCheck check, @TempDir Path directory) throws IOException {
    String expiry =
        "{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"expiry\",\"value\":{\"beforeNanos\":0}}\n";
    String deleted = readToEnd("n0", "[]", 1).replace("[0,1]", "[1,1]");
    assertThat(check(check, directory, LINES + POLLED + deleted).verdict()).isEqualTo(Verdict.FAIL);
    assertThat(
            check(check, directory, LINES + POLLED + expiry + readToEnd("n0", "[]", 0)).verdict())
        .isEqualTo(Verdict.FAIL);

    CheckResult old = check(check, directory, LINES + POLLED + expiry + deleted);
    assertThat(old.verdict()).as(old.reason()).isNotEqualTo(Verdict.FAIL);
  }

  @ParameterizedTest
  @MethodSource("checks")
  void shouldIgnoreTheTimeOfItsBudget(HistoryCheck check) throws IOException {
    Script script = new Script();
    for (int i = 0; i < 10_000; i++) {
      script.sent("0ms-" + i, i);
    }
    CheckResult result = check.check(script.source(), CheckBudget.ofTime(Duration.ofNanos(1)));

    assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.reason())
        .isEqualTo(check.check(script.source(), CheckBudget.standard()).reason());
  }

  @Test
  void shouldExplainACommittedMessageThatAFaultTook(@TempDir Path directory) throws IOException {
    String fault =
        """
        {"process":"nemesis","type":"invoke","f":"power-loss","value":{"traits":["ends-process","drops-unsynced"],"stage":"inject"}}
        {"process":"nemesis","type":"info","f":"power-loss","value":{"traits":["ends-process","drops-unsynced"],"stage":"healed"}}
        """;
    String readToEnd = readToEnd("n0", "[]", 0);
    TransactionCheck check = new TransactionCheck();
    String unconsumed = LINES.replaceAll(".*consume.*\n", "");
    assertThat(check(check, directory, unconsumed + fault + readToEnd).explanations())
        .extracting(Explanation::anomaly)
        .contains(AnomalyKind.COMMITTED_MISSING);
    String latency =
        fault
            .replace("power-loss", "latency")
            .replaceAll("ends-process|drops-unsynced", "slows-network");
    assertThat(check(check, directory, latency + LINES + readToEnd))
        .satisfies(result -> assertThat(result.verdict()).isEqualTo(Verdict.FAIL))
        .satisfies(result -> assertThat(result.explanations()).isEmpty());
  }

  @Test
  void shouldCountUnconsumedMessagesThatAreStillInTheirQueue(@TempDir Path directory)
      throws IOException {
    String unconsumed = LINES.replaceAll(".*consume.*\n", "");
    HistoryCheck check = new GroupsCheck.Ordered();
    assertThat(check(check, directory, unconsumed + readToEnd("n0", "[[0,\"0ms-a\"]]", 1)).counts())
        .containsEntry("never-delivered", 1L);
    assertThat(check(check, directory, unconsumed + readToEnd("n0", "[]", 0)).counts())
        .doesNotContainKey("never-delivered");
  }

  /** The broker may yet deliver it again, so it is not unreadable; the doubt prevents a pass. */
  @Test
  void shouldDoubtAMessageInTheLogOfABrokerThatNeverSettled(@TempDir Path directory)
      throws IOException {
    String search =
        """
        {"process":8,"type":"invoke","f":"found-in-files","key":"q","node":"n0"}
        {"process":8,"type":"ok","f":"found-in-files","value":["0ms-a"],"key":"q","node":"n0"}
        """;
    String unsettled = LINES.replaceAll(".*settle.*\n", "");
    CheckResult result =
        check(new TransactionCheck(), directory, unsettled + readToEnd("n0", "[]", 0) + search);
    assertThat(result.counts()).containsEntry("consumed-then-lost", 1L);
    assertThat(result.found()).allMatch(one -> one.details().observed() == null);
    assertThat(result.inconclusive()).contains("open transactions");
  }

  @ParameterizedTest
  @CsvSource({"0ms-a, 1", "another, 0"})
  void shouldNotExplainAnUndeliveredMessageThatALogStillHolds(
      String found, long inLog, @TempDir Path directory) throws IOException {
    String fault =
        """
        {"process":"nemesis","type":"invoke","f":"power-loss","value":{"traits":["ends-process","drops-unsynced"],"stage":"inject"}}
        {"process":"nemesis","type":"info","f":"power-loss","value":{"traits":["ends-process","drops-unsynced"],"stage":"healed"}}
        {"process":"nemesis","type":"info","f":"caught-up"}
        """;
    String search =
        """
        {"process":8,"type":"invoke","f":"found-in-files","key":"q","node":"n0"}
        {"process":8,"type":"ok","f":"found-in-files","value":["%s"],"key":"q","node":"n0"}
        """
            .formatted(found);
    String unconsumed = LINES.replaceAll(".*consume.*\n", "");
    for (HistoryCheck check : List.of(new TransactionCheck(), new DelayCheck())) {
      for (String polls : List.of("", POLLED)) {
        CheckResult result =
            check(check, directory, unconsumed + polls + fault + readToEnd("n0", "[]", 0) + search);
        assertThat(result.anomalies()).hasSize(1);
        assertThat(result.anomalies().get(0).details().observed())
            .isEqualTo(inLog == 0 ? null : ObservedState.ONLY_IN_LOG);
        assertThat(result.explanations()).hasSize(inLog == 0 ? 1 : 0);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"corrupt:b differs in flag, 0", "corrupt:c differs in TAGS, 1", "b, 1"})
  void shouldFindADamagedMessageWhateverPartsItsReaderSaw(
      String stored, long gone, @TempDir Path directory) throws IOException {
    String polled = POLLED.replace("0,\"0ms-a", "1,\"corrupt:b differs in TAGS");
    String finalRead = readToEnd("n0", "[[0,\"0ms-a\"],[1,\"%s\"]]".formatted(stored), 2);

    CheckResult result = check(new DelayCheck(), directory, LINES + polled + finalRead);

    assertThat(result.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(result.counts().getOrDefault("consumed-then-lost", 0L)).isEqualTo(gone);
  }

  @ParameterizedTest
  @CsvSource({"t-g0-0, a", "t__fifo-g0-0, a", "t__delay-g0-0,", "t__transaction-g0-0,"})
  void shouldAskTheLogsOnlyForAMessageThatTheyHaveOnce(String queue, String sought)
      throws IOException {
    Script script = new Script().on(queue);
    List.of("a", "b").forEach(value -> script.done("poll", 0L, List.of(List.of(0L, value))));
    List<Sighting> seen = History.of(script.source()).sightings().toList();
    assertThat(DeliveryHistory.replaced(seen.get(0), seen.get(1)).message()).isEqualTo(sought);
  }
}
