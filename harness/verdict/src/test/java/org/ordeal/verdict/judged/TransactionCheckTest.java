package org.ordeal.verdict.judged;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.delivery.Script;
import org.ordeal.checks.delivery.TransactionCheck;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;

class TransactionCheckTest {

  private final HistoryCheck check = new WithWaivers(new TransactionCheck());

  private static Script half(Script script, String value) {
    return script.done("send", value, value);
  }

  private static Script told(Script script, String f, String value, String decision) {
    return script.done(f, List.of(value, decision), List.of(value, decision));
  }

  /** One committed, one rolled back, one committed when the broker asked. */
  private static Script three() {
    Script script = new Script();
    told(half(script, "a"), "end", "a", "commit");
    told(half(script, "b"), "end", "b", "rollback");
    told(half(script, "c"), "end", "c", "unknown");
    return told(script, "answer", "c", "commit");
  }

  private static Script settled(Script script) {
    return script.done("settle", "group", "group");
  }

  @Test
  void shouldPassWhereJustTheCommittedAreSeen() {
    CheckResult result = settled(three()).readToEnd("a", "c").check(check);

    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.PASS);
    assertThat(result.reason()).doesNotContain("more than once");
  }

  @Test
  void shouldFindASecondCopyWithoutAFault() {
    assertThat(settled(three()).readToEnd("a", "c", "a").check(check).counts())
        .containsEntry("duplicate", 1L);
  }

  @ParameterizedTest
  @CsvSource({"3, 0", "20, 1"})
  void shouldLetAFaultExplainOnlyCopiesOfRecentDeliveries(int seconds, long duplicates) {
    Script script = three().done("poll", 0L, List.of(List.of(0L, "a"), List.of(1L, "c")));
    List<String> queue = new ArrayList<>(List.of("a", "c"));
    for (long offset = 2; offset < 2 + seconds; offset++) {
      String value = "m" + offset;
      told(half(script.at(offset * 1_000), value), "end", value, "commit")
          .done("poll", offset, List.of(List.of(offset, value)));
      queue.add(value);
    }
    told(killed(script), "answer", "a", "commit")
        .done("poll", 2L + seconds, List.of(List.of(2L + seconds, "a")));
    queue.add("a");

    CheckResult result = settled(script).readToEnd(queue.toArray(String[]::new)).check(check);

    assertThat(result.count(AnomalyKind.DUPLICATE)).isEqualTo(duplicates);
  }

  private static Script killed(Script script) {
    return script
        .nemesis(OperationType.INVOKE, "kill", Map.of("stage", "inject"))
        .nemesis(OperationType.INFO, "kill", Map.of("stage", "healed"));
  }

  @Test
  void shouldTellOfSecondCopies() {
    CheckResult result =
        settled(told(killed(three()), "answer", "a", "commit"))
            .readToEnd("a", "c", "a")
            .check(check);

    assertThat(result.reason()).endsWith("Messages that are stored more than once: 1.");
  }

  @Test
  void shouldFindWhatWasRolledBackAndIsSeen() {
    CheckResult result = settled(three()).readToEnd("a", "b", "c").check(check);

    assertThat(result.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(result.anomalies())
        .singleElement()
        .satisfies(anomaly -> assertThat(anomaly.kind().id()).isEqualTo("rolled-back-visible"));
  }

  @Test
  void shouldFindAHalfMessageThatIsSeenBeforeItsEnd() {
    Script script = half(new Script(), "d");
    script.done("poll", 0L, List.of(List.of(0L, "d")));
    told(script, "end", "d", "commit");
    told(half(script, "b"), "end", "b", "rollback");

    assertThat(settled(script).readToEnd("d").check(check).counts())
        .containsEntry("uncommitted-visible", 1L)
        .doesNotContainKey("committed-missing");
  }

  @Test
  void shouldFindACommittedOneThatIsMissing() {
    CheckResult result = settled(three()).readToEnd("a").check(check);

    assertThat(result.anomalies())
        .singleElement()
        .satisfies(
            anomaly -> {
              assertThat(anomaly.kind().id()).isEqualTo("committed-missing");
              assertThat(anomaly.operations()).hasSize(2);
            });
  }

  @Test
  void shouldNotMissWhatTheBrokerMayStillAskAfter() {
    assertThat(three().readToEnd("a").check(check).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"true, FAIL", "false, UNKNOWN"})
  void shouldFindAnOpenTransactionThatNobodyAskedAbout(boolean waited, Verdict verdict) {
    Script script = told(half(three(), "d"), "end", "d", "unknown");

    CheckResult result = (waited ? settled(script) : script).readToEnd("a", "c").check(check);

    assertThat(result.verdict()).isEqualTo(verdict);
    assertThat(result.count(AnomalyKind.NEVER_ASKED)).isEqualTo(waited ? 1 : 0);
  }

  @Test
  void shouldNotPassABrokerThatNeverHadToAsk() {
    Script script = told(half(new Script(), "a"), "end", "a", "commit");
    told(half(script, "b"), "end", "b", "rollback");

    assertThat(settled(script).readToEnd("a").check(check).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldNotMissWhatWasNeverAcknowledged() {
    Script script = three().invoke(1, "send", "e").info(1, "e", "time-out");

    assertThat(settled(script).readToEnd("a", "c").check(check).verdict()).isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @CsvSource({"t1-b-0, PASS", "t0-b-0, FAIL", "t10-b-0, FAIL", "qa, PASS"})
  void shouldFindWhatIsCommittedToAnotherTopic(String queue, Verdict verdict) {
    Script script = new Script().on("t1");
    told(half(script, "a"), "end", "a", "commit");
    told(half(script, "b"), "answer", "b", "rollback");

    assertThat(settled(script).on(queue).readToEnd("a").check(check).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"answer, 20, 1", "answer, 2, 0", "end, 20, 0"})
  void shouldMissAnUnansweredHalfThatTheBrokerAskedAbout(String f, int killedAt, long missing) {
    Script script = told(three().invoke(7, "send", "d").info(7, "d", "timeout"), f, "d", "commit");
    CheckResult result =
        settled(killed(script.at(killedAt * 1_000L)).at(60_000)).readToEnd("a", "c").check(check);
    assertThat(result.count(AnomalyKind.COMMITTED_MISSING)).isEqualTo(missing);
  }

  @ParameterizedTest
  @CsvSource({"1, 15, false, 1", "1, 2, true, 1", "2, 2, false, 0", "2, 3, true, 1"})
  void shouldLetApacheStoreOneCopyForEachCommit(
      int commits, int copies, boolean fault, long duplicates) throws IOException {
    Script script = fault ? killed(three()) : three();
    if (commits > 1) {
      told(script, "answer", "a", "commit");
    }
    settled(script).readToEnd(("c" + "a".repeat(copies)).split(""));

    assertThat(WithWaivers.ofApache(new TransactionCheck(), script).count(AnomalyKind.DUPLICATE))
        .isEqualTo(duplicates);
  }

  /** The broker asks after each commit, and only then does the message come. */
  @ParameterizedTest
  @CsvSource({
    "3, 3000, false, 3, 1",
    "3, 3000, true, 3, 0",
    "1, 3000, false, 1, 0",
    "3, 10, false, 0, 0"
  })
  void shouldFindCommitsWithoutEffect(
      int commits, int asksAfter, boolean fault, long counted, long failed) {
    Script script = new Script();
    List<String> values = List.of("x", "y", "z").subList(0, commits);
    values.forEach(value -> told(half(script, value), "end", value, "commit"));
    (fault ? killed(script) : script).at(asksAfter);
    for (String value : values) {
      long offset = values.indexOf(value);
      told(script, "answer", value, "commit").done("poll", offset, List.of(List.of(offset, value)));
    }

    CheckResult result = settled(script).readToEnd(values.toArray(String[]::new)).check(check);

    assertThat(result.counts()).containsEntry("commits-without-effect", counted);
    assertThat(result.count(AnomalyKind.LATE_DELIVERY)).isEqualTo(failed);
    assertThat(result.waived().values().stream().mapToLong(n -> n).sum())
        .isEqualTo(counted - failed);
  }

  @ParameterizedTest
  @CsvSource({"10, 0, 0", "120, 0, 1", "120, 110, 0", "120, 20, 1"})
  void shouldWantACommittedMessageSoonAfterTheRecovery(int seen, int recovered, long late) {
    Script script = three();
    if (recovered > 0) {
      killed(script).at(recovered * 1_000L).event(new CaughtUp());
    }
    script.at(seen * 1_000L).done("poll", 0L, List.of(List.of(0L, "a")));
    CheckResult result = settled(script).readToEnd("a", "c").check(check);
    assertThat(result.count(AnomalyKind.LATE_DELIVERY)).isEqualTo(late);
  }
}
