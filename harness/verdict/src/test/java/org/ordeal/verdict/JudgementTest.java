package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.LossCause;
import org.ordeal.history.OlderFaults;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.model.run.Promise;
import org.ordeal.model.run.SampleRuns;
import org.ordeal.verdict.promise.Waivers;

/** Tests the limits of permitted losses. */
class JudgementTest {

  private static final FaultRecord CUT =
      new FaultRecord(
          "power-loss",
          OlderFaults.traits("power-loss", Map.of()),
          FaultTarget.ONE,
          List.of("n0"),
          Map.of(),
          0,
          1L,
          true,
          List.of());

  private static final Promise MAY = new Promise(false, "It may lose.");
  private static final Promise KEEPS = new Promise(true, "It keeps.");
  private static final Promise WAIVED = new Promise(false, true, Set.of(), "Waived.");

  @Test
  void shouldPermitALostTailWhereLossesArePermittedOnly() {
    Map<String, Long> lost = Map.of("lost", 3L, "truncated", 1L, "consumed-then-lost", 2L);
    assertThat(verdict(MAY, lost, lost)).isEqualTo(Verdict.PASS);
    assertThat(verdict(WAIVED, lost, lost)).isEqualTo(Verdict.PASS);
    assertThat(verdict(KEEPS, lost, lost)).isEqualTo(Verdict.FAIL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lost", "unreadable", "truncated", "consumed-then-lost"})
  void shouldNotPermitALossThatNoFaultExplainsUnlessAllIsWaived(String anomaly) {
    Map<String, Long> counts = new TreeMap<>(Map.of("lost", 3L));
    counts.put(anomaly, 4L);
    Map<String, Long> explained = new TreeMap<>(Map.of("lost", 3L));
    explained.put(anomaly, 3L);
    assertThat(verdict(MAY, counts, explained)).isEqualTo(Verdict.FAIL);
    assertThat(verdict(KEEPS, counts, explained)).isEqualTo(Verdict.FAIL);
    assertThat(verdict(WAIVED, counts, explained)).isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "inconsistent-offset",
        "nonmonotonic-offset",
        "stale-read",
        "end-offset-regression"
      })
  void shouldPermitWhatContradictsALostTailAcrossTheFaultOnly(String anomaly) {
    Map<String, Long> counts = Map.of("lost", 3L, anomaly, 2L);
    assertThat(verdict(MAY, counts, counts)).isEqualTo(Verdict.PASS);
    assertThat(verdict(KEEPS, counts, counts)).isEqualTo(Verdict.FAIL);
    assertThat(verdict(MAY, counts, Map.of("lost", 3L, anomaly, 1L))).isEqualTo(Verdict.FAIL);
    assertThat(verdict(MAY, counts, Map.of("lost", 3L))).isEqualTo(Verdict.FAIL);
    // The message that a fault took need not have been acknowledged.
    Map<String, Long> alone = Map.of(anomaly, 2L);
    assertThat(verdict(MAY, alone, alone)).isEqualTo(Verdict.PASS);
    assertThat(verdict(MAY, alone, Map.of())).isEqualTo(Verdict.FAIL);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "duplicate",
        "divergence",
        "unexpected",
        "aborted-read",
        "offset-gap",
      })
  void shouldFailInEveryCellOverWhatNoLossExplains(String anomaly) {
    Map<String, Long> counts = Map.of("lost", 3L, anomaly, 1L);
    assertThat(verdict(MAY, counts, counts)).isEqualTo(Verdict.FAIL);
    assertThat(verdict(KEEPS, Map.of(anomaly, 1L), Map.of())).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldExcuseOnlyWhatTheConfigurationMayLoseToThatFault() {
    Map<String, Long> lost = Map.of("lost", 3L);
    Promise toTheFirst = new Promise(false, false, Set.of(0), "To the first fault.");
    Promise toTheSecond = new Promise(false, false, Set.of(1), "To the second fault.");
    assertThat(verdict(toTheFirst, lost, lost)).isEqualTo(Verdict.PASS);
    assertThat(verdict(toTheSecond, lost, lost)).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldExcuseNothingByAFaultOfWhichTheRunHasNoRecord() {
    Map<String, Long> lost = Map.of("lost", 3L);
    assertThat(judgement(MAY, lost, lost, List.of(), List.of()).verdict()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldSayInItsReasonWhatItPermitted() {
    Map<String, Long> lost = Map.of("lost", 3L);
    assertThat(judgement(MAY, lost, lost).reason())
        .isEqualTo(
            "3 acknowledged messages are lost. This is waived: It may lose. After power-loss, the log of n0 lacked what is missing, as read in the files.");
  }

  @Test
  void shouldNotCallLostWhatWasNotRead() {
    Doubt unread = new Doubt(Doubt.Kind.NOT_DRAINED, "The drain broke off.");
    Judgement judgement = judgement(KEEPS, Map.of("lost", 3L), Map.of(), List.of(unread));
    assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(judgement.doubts())
        .extracting(Doubt::kind)
        .containsExactly(Doubt.Kind.NOT_DRAINED, Doubt.Kind.UNDECIDED_CHECK);
    assertThat(judgement(KEEPS, Map.of("duplicate", 3L), Map.of(), List.of(unread)).verdict())
        .isEqualTo(Verdict.FAIL);
  }

  /** An excuse covers what was found, not what the check had no time to look for. */
  @ParameterizedTest
  @CsvSource(
      nullValues = "none",
      value = {"none, PASS", "The time of 30 s was used up., UNKNOWN"})
  void shouldExcuseNothingThatACheckDidNotJudge(@Nullable String doubt, Verdict verdict) {
    CheckResult check = check(Map.of("lost", 3L), Map.of("lost", 3L)).inDoubt(doubt);
    Judgement judgement = judgement(MAY, check, List.of(), List.of(CUT));
    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(verdict);
    assertThat(judgement(KEEPS, check, List.of(), List.of(CUT)).verdict()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldNotCountAPermittedLossAmongTheFailures() {
    Map<String, Long> counts = Map.of("lost", 3L, "divergence", 1L);
    for (Promise promise : List.of(MAY, KEEPS)) {
      assertThat(judgement(promise, counts, Map.of("lost", 3L), List.of(), List.of(CUT)).failures())
          .hasSize(promise.keeps() ? 2 : 1);
    }
  }

  @Test
  void shouldLeaveOutPermittedRepeatsBesideMessagesThatNeverCame() {
    Map<String, Long> repeats = Map.of("redelivered", 9L);
    Map<String, Long> counts = Map.of("redelivered", 9L, "never-delivered", 2L);
    List<Doubt> unread = List.of(new Doubt(Doubt.Kind.NOT_DRAINED, "Not read."));

    assertThat(judgement(MAY, counts, repeats).failures()).hasSize(1);
    assertThat(judgement(MAY, counts, repeats, unread).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  private static Verdict verdict(
      Promise promise, Map<String, Long> counts, Map<String, Long> explained) {
    return judgement(promise, counts, explained).verdict();
  }

  private static Judgement judgement(
      Promise promise, Map<String, Long> counts, Map<String, Long> explained) {
    return judgement(promise, counts, explained, List.of());
  }

  private static Judgement judgement(
      Promise promise, Map<String, Long> counts, Map<String, Long> explained, List<Doubt> doubts) {
    return judgement(promise, counts, explained, doubts, List.of(CUT));
  }

  private static Judgement judgement(
      Promise promise,
      Map<String, Long> counts,
      Map<String, Long> explained,
      List<Doubt> doubts,
      List<FaultRecord> faults) {
    return judgement(promise, check(counts, explained), doubts, faults);
  }

  private static CheckResult check(Map<String, Long> counts, Map<String, Long> explained) {
    List<Anomaly> anomalies = new ArrayList<>();
    new TreeMap<>(counts)
        .keySet().stream()
            .forEach(
                name ->
                    anomalies.add(
                        new Anomaly(
                            AnomalyKind.named(name).orElseThrow(),
                            "q",
                            name,
                            List.of(),
                            AnomalyDetails.NONE)));
    Explanation.Candidate fault =
        new Explanation.Candidate(
            LossCause.UNSYNCED,
            "power-loss",
            0,
            new Explanation.Copies("n0", List.of("n0"), List.of(), false));
    List<Explanation> explanations = new ArrayList<>();
    explained.forEach(
        (name, count) ->
            explanations.add(
                new Explanation(
                    AnomalyKind.named(name).orElseThrow(), count, List.of(fault), List.of())));
    return new CheckResult(
        "durability",
        Verdict.FAIL,
        "Found.",
        10,
        0,
        counts,
        anomalies,
        Map.of(),
        explanations,
        List.of(),
        null,
        Map.of(),
        null);
  }

  private static Judgement judgement(
      Promise promise, CheckResult check, List<Doubt> doubts, List<FaultRecord> faults) {
    return Judgement.of(
        Waivers.of(SampleRuns.audit(promise), faults),
        Map.of("durability", check),
        List.of(),
        List.of(),
        doubts);
  }
}
