package org.ordeal.verdict.judged;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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
  void shouldFindAHalfMessageThatOnlyAGroupSeesBeforeItsEnd() {
    String queue = "t__transaction-b-0";
    Script script = half(new Script().on(queue), "d");
    script.on("group@" + queue).done("consume", List.of(0L, "d"), List.of(0L, "d"));
    told(script.on(queue), "end", "d", "commit");
    assertThat(settled(script).readToEnd("d").check(check).counts())
        .containsEntry("uncommitted-visible", 1L);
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

  @ParameterizedTest
  @CsvSource({"2000, FAIL", "3600000, UNKNOWN"})
  void shouldMissAQuestionOnlyOnceTheClockHasCaughtUp(int aheadMillis, Verdict verdict) {
    Map<String, Object> wrong =
        Map.of("stage", "inject", "attributes", Map.of("offset_ms", aheadMillis));
    Script script = three().nemesis(OperationType.INVOKE, "clock", wrong);
    told(half(script, "d"), "end", "d", "unknown")
        .nemesis(OperationType.INFO, "clock", Map.of("stage", "healed"))
        .at(60_000);

    assertThat(settled(script).readToEnd("a", "c").check(check).verdict()).isEqualTo(verdict);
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
  @CsvSource({"answer, false, 1", "answer, true, 0", "end, false, 0"})
  void shouldMissAnUnansweredHalfThatTheBrokerAskedAbout(String f, boolean fault, long missing) {
    Script script = told(three().invoke(7, "send", "d").info(7, "d", "timeout"), f, "d", "commit");
    CheckResult result =
        settled((fault ? killed(script) : script).at(60_000)).readToEnd("a", "c").check(check);
    assertThat(result.count(AnomalyKind.COMMITTED_MISSING)).isEqualTo(missing);
  }

  @Test
  void shouldNotPassAnUnansweredHalfThatIsMissingUnderAWrongClock() {
    Script script =
        told(three().invoke(7, "send", "d").info(7, "d", "timeout"), "answer", "d", "commit")
            .nemesis(OperationType.INVOKE, "clock", Map.of("stage", "inject"))
            .nemesis(OperationType.INFO, "clock", Map.of("stage", "healed"));

    assertThat(settled(script).readToEnd("a", "c").check(check).verdict())
        .isEqualTo(Verdict.UNKNOWN);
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

    assertThat(script.check(check).count(AnomalyKind.DUPLICATE)).isEqualTo(duplicates);
  }
}
