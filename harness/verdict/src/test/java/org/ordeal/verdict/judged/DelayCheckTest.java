package org.ordeal.verdict.judged;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.delivery.DelayCheck;
import org.ordeal.checks.delivery.DeliveryMeter;
import org.ordeal.checks.delivery.Script;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.typed.History;

class DelayCheckTest {

  private static final String VALUE = "1000ms-1.0";
  private static final long LATE = 15_000;

  private final HistoryCheck check = new WithWaivers(new DelayCheck());

  private static Script sent() {
    return new Script().at(0).done("send", VALUE, VALUE);
  }

  private static Script seen(Script script, long millis) {
    return script.at(millis).done("poll", 0L, List.of(List.of(0L, VALUE)));
  }

  private CheckResult readToEnd(Script script, String... values) {
    return script.at(100_000).done("settle", null, null).readToEnd(values).check(check);
  }

  private static Script recalled(long millis) {
    List<String> told = List.of(VALUE, "rollback");
    return sent().at(millis).done("recall", told, told);
  }

  @Test
  void shouldFindARecalledMessageThatComesUnlessTheRecallWasLate() {
    CheckResult inTime = readToEnd(seen(recalled(100), 1_100), VALUE);

    assertThat(inTime.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(inTime.counts()).containsEntry("recalled-visible", 1L);
    assertThat(readToEnd(seen(recalled(900), 1_100), VALUE).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldNotMissARecalledMessageButItsNeighbour() {
    assertThat(readToEnd(recalled(100)).counts()).containsOnlyKeys("recalls");
    assertThat(readToEnd(recalled(100).done("send", "900ms-b", "900ms-b")).counts())
        .containsEntry("never-delivered", 1L);
  }

  @Test
  void shouldGiveTheFieldsThatKnownDefectsMatch() {
    AnomalyDetails timer = AnomalyDetails.of(VALUE).stage(DeliveryStage.TIMER);
    Script inLog =
        sent()
            .at(100_000)
            .done("settle", null, null)
            .readToEnd()
            .done("found-in-files", null, List.of(VALUE));

    assertThat(readToEnd(seen(sent(), 900), VALUE).anomalies())
        .map(Anomaly::details)
        .containsExactly(timer.earlyMillis(99));

    assertThat(readToEnd(sent()).anomalies()).map(Anomaly::details).containsExactly(timer);
    assertThat(inLog.check(check).anomalies())
        .map(Anomaly::details)
        .containsExactly(timer.observed(ObservedState.ONLY_IN_LOG));
  }

  @Test
  void shouldPassWhatComesInTime() {
    CheckResult result = readToEnd(seen(sent(), 1_100), VALUE);

    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldFindWhatNobodySent() {
    assertThat(readToEnd(seen(sent(), 1_100), VALUE, "1000ms-9.9").counts())
        .containsOnlyKeys("unexpected", "delay-levels");
  }

  @Test
  void shouldFindWhatComesEarly() {
    assertThat(readToEnd(seen(sent(), 900), VALUE).counts()).containsOnlyKeys("early-delivery");
  }

  @Test
  void shouldOnlyMeasureWhatComesLateOrTwice() throws IOException {
    Script script = seen(sent(), 1_000 + LATE);
    assertThat(readToEnd(script, VALUE, VALUE).verdict()).isEqualTo(Verdict.PASS);
    var figures = DeliveryMeter.measure(History.of(script.source()), List.of()).all();
    assertThat(figures.repeats()).isOne();
    assertThat(Math.round(figures.waits().getMaxValue() / 1e9)).isEqualTo(15);
  }

  private static Script nothingAt(Script script, long millis, long offset) {
    return script.at(millis).done("poll", offset, List.of());
  }

  @Test
  void shouldNotPassWhereNoConsumerReceivedAnything() {
    assertThat(readToEnd(nothingAt(sent(), 2_000, 0), VALUE).verdict()).isEqualTo(Verdict.UNKNOWN);
    // One that had read on would not have seen it.
    assertThat(readToEnd(nothingAt(sent(), 1_100 + LATE, 1), VALUE).verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }

  /** A broker whose clock is set right lets messages come too early, or a minute too late. */
  @ParameterizedTest
  @ValueSource(longs = {500, 40_000, -1})
  void shouldConcludeNothingFromAWrongClock(long seenMillis) {
    Script wrong =
        new Script()
            .nemesis(OperationType.INVOKE, "clock", Map.of("stage", "inject"))
            .done("send", VALUE, VALUE)
            .at(300)
            .nemesis(OperationType.INFO, "clock", Map.of("stage", "healed"));
    CheckResult result =
        seenMillis < 0
            ? wrong.at(60_000).done("settle", null, null).readToEnd().check(check)
            : readToEnd(seen(wrong, seenMillis), VALUE);
    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.UNKNOWN);
  }

  /** The second message comes at once, which a wrong clock may have caused: the pass says so. */
  @Test
  void shouldTellOfAPassWhatItDidNotJudge() {
    String other = "1000ms-2.0";
    Script wrong =
        seen(sent(), 1_100)
            .at(5_000)
            .nemesis(OperationType.INVOKE, "clock", Map.of("stage", "inject"))
            .done("send", other, other)
            .done("poll", 1L, List.of(List.of(1L, other)))
            .nemesis(OperationType.INFO, "clock", Map.of("stage", "healed"));
    CheckResult result = readToEnd(wrong, VALUE, other);
    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.PASS);
    assertThat(result.reason()).contains("1 early-delivery", "Waived: ", "wall clock");
  }

  /** A clock that was two seconds ahead comes to where it had been two seconds later. */
  @ParameterizedTest
  @CsvSource({"1000, false", "2100, true"})
  void shouldJudgeWhatWasSentAfterTheClockHadCaughtUp(long sentMillis, boolean judged) {
    Map<String, Object> wrong = Map.of("stage", "inject", "attributes", Map.of("offset_ms", 2_000));
    Script later =
        new Script()
            .nemesis(OperationType.INVOKE, "clock", wrong)
            .nemesis(OperationType.FAIL, "clock", Map.of("stage", "heal"))
            .nemesis(OperationType.INFO, "clock", Map.of("stage", "healed"))
            .at(sentMillis)
            .done("send", VALUE, VALUE);
    CheckResult result = readToEnd(seen(later, sentMillis + 500), VALUE);
    assertThat(result.counts().containsKey("early-delivery")).isEqualTo(judged);
    assertThat(result.verdict()).isEqualTo(judged ? Verdict.FAIL : Verdict.UNKNOWN);
  }

  @Test
  void shouldFindWhatNeverComes() {
    assertThat(readToEnd(sent()).counts()).containsOnlyKeys("never-delivered");
  }

  @Test
  void shouldLetTheClosingRestartExplainNoMissingMessage() {

    Script after =
        sent()
            .at(100_000)
            .done("settle", null, null)
            .readToEnd()
            .nemesis(OperationType.INFO, "restart-brokers", Map.of());
    assertThat(after.check(check).counts()).containsOnlyKeys("never-delivered");
  }

  @Test
  void shouldNotMissWhatIsNotDueForLong() {
    assertThat(sent().at(2_000).readToEnd().check(check).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldReadTheDelayOfAValue() {
    assertThat(DeliveryOperations.delayMillis(VALUE)).isEqualTo(1_000);
    assertThat(DeliveryOperations.delayMillis("12.5")).isEqualTo(-1);
  }

  @Test
  void shouldFindAnotherMessageAtAnOffsetThatAConsumerHasPassed() {
    String other = "1000ms-2.0";
    assertThat(readToEnd(seen(sent().done("send", other, other), 1_100), other, VALUE).counts())
        .containsOnlyKeys("inconsistent-offset", "delay-levels");
    assertThat(readToEnd(seen(sent().done("send", other, other), 1_100), VALUE, other).counts())
        .containsOnlyKeys("delay-levels");
  }

  @Test
  void shouldFindTwoConsumersThatReceivedDifferentMessagesAtOneOffset() {
    String other = "1000ms-2.0";
    Script script =
        seen(sent().done("send", other, other), 1_100)
            .done("poll", 0L, List.of(List.of(0L, other)));
    assertThat(readToEnd(script, other, VALUE).counts()).containsEntry("inconsistent-offset", 1L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldFindWhatComesInAnotherQueue(boolean alsoInItsOwn) {
    Script script = alsoInItsOwn ? seen(sent(), 1_100) : sent();

    assertThat(seen(script.on("t0-b-1"), 1_200).check(check).counts())
        .containsOnlyKeys("unexpected", "delay-levels");
  }

  @ParameterizedTest
  @CsvSource({"5000, FAIL", "120000, UNKNOWN"})
  void shouldMissAMessageOnceTheClockHasCaughtUp(long offsetMillis, Verdict verdict) {
    Script script =
        sent()
            .nemesis(
                OperationType.INVOKE,
                "clock",
                Map.of("stage", "inject", "attributes", Map.of("offset_ms", offsetMillis)))
            .nemesis(OperationType.INFO, "clock", Map.of("stage", "healed"))
            .nemesis(OperationType.INFO, "caught-up");
    assertThat(readToEnd(script).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"2000, PASS", "200, FAIL"})
  void shouldTimeAMessageByItsFirstSightingByAnyone(long consumedMillis, Verdict verdict) {
    String queue = "t0__delay-b-0";
    List<Object> held = List.of(0L, VALUE);
    Script script = new Script().on(queue).done("send", VALUE, VALUE);
    script.at(consumedMillis).on("push@" + queue).done("consume", held, held).on(queue);
    assertThat(readToEnd(seen(script, 30_000), VALUE).verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldNotTakeAnIgnoredRecallForAnEarlyTimer() {
    assertThat(readToEnd(seen(recalled(100), 800), VALUE).counts())
        .containsEntry("recalled-visible", 1L);
    assertThat(readToEnd(seen(recalled(400), 410), VALUE).counts())
        .containsEntry("early-delivery", 1L)
        .doesNotContainKey("recalled-visible");
  }

  @ParameterizedTest
  @CsvSource({"FAIL, 1", "INFO, 0"})
  void shouldWantATimerWhoseRecallWasRefused(OperationType outcome, long missing) {
    List<String> told = List.of(VALUE, "rollback");
    Script script = sent().invoke(7, "recall", told).end(7, outcome, told, "no");

    assertThat(readToEnd(script).count(AnomalyKind.NEVER_DELIVERED)).isEqualTo(missing);
  }

  @Test
  void shouldMissAMessageThatIsPolledAgainOnlyIfAFinalReadFollows() {
    Script script = seen(sent(), 1_100).at(50_000).done("settle", null, null).readToEnd(VALUE);
    seen(script, 60_000);

    assertThat(script.check(check).count(AnomalyKind.CONSUMED_THEN_LOST)).isZero();
    assertThat(readToEnd(script).count(AnomalyKind.CONSUMED_THEN_LOST)).isOne();
  }
}
