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
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.LossCause;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.SampleRuns;
import org.ordeal.verdict.evidence.Causes;
import org.ordeal.verdict.guarantee.Waivers;

/** Tests the limits of waived losses. */
class JudgementTest {

  private static final FaultRecord CUT =
      new FaultRecord(
          "power-loss",
          SampleFaults.traits("power-loss", Map.of()),
          FaultTarget.ONE,
          List.of("n0"),
          Map.of(),
          0,
          1L,
          true,
          List.of());

  private static final Guarantee MAY = new Guarantee(false, "It may lose.");
  private static final Guarantee KEEPS = new Guarantee(true, "It keeps.");
  private static final Guarantee WAIVED = new Guarantee(false, true, Set.of(), "Waived.");

  @Test
  void shouldListAnUndecidedAnomalyBesideAFailureAsInconclusive() {
    FaultRecord undeclared =
        new FaultRecord(
            "power-loss",
            FaultTraits.UNKNOWN,
            FaultTarget.ONE,
            List.of("n0"),
            Map.of(),
            0,
            1L,
            true,
            List.of());
    CheckResult both =
        check(
            Map.of("end-offset-regression", 3L, "divergence", 1L),
            Map.of("end-offset-regression", 3L));

    Judgement judged = judgement(MAY, both, List.of(), List.of(undeclared));

    assertThat(judged.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(judged.failures().stream().flatMap(one -> one.anomalies().keySet().stream()))
        .containsExactly(AnomalyKind.DIVERGENCE);
    assertThat(judged.inconclusive()).hasSize(1);
  }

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
  void shouldWaiveOnlyWhatTheConfigurationMayLoseToThatFault() {
    Map<String, Long> lost = Map.of("lost", 3L);
    Guarantee toTheFirst = new Guarantee(false, false, Set.of(0), "To the first fault.");
    Guarantee toTheSecond = new Guarantee(false, false, Set.of(1), "To the second fault.");
    assertThat(verdict(toTheFirst, lost, lost)).isEqualTo(Verdict.PASS);
    assertThat(verdict(toTheSecond, lost, lost)).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldWaiveNothingByAFaultOfWhichTheRunHasNoRecord() {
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
    InconclusiveReason unread =
        new InconclusiveReason(InconclusiveReason.Kind.INCOMPLETE_READ, "The drain broke off.");
    Judgement judgement = judgement(KEEPS, Map.of("lost", 3L), Map.of(), List.of(unread));
    assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(judgement.inconclusive())
        .extracting(InconclusiveReason::kind)
        .containsExactly(
            InconclusiveReason.Kind.INCOMPLETE_READ, InconclusiveReason.Kind.UNDECIDED_CHECK);
    assertThat(judgement(KEEPS, Map.of("duplicate", 3L), Map.of(), List.of(unread)).verdict())
        .isEqualTo(Verdict.FAIL);
  }

  /** A waiver covers what was found, not what the check had no time to look for. */
  @ParameterizedTest
  @CsvSource(
      nullValues = "none",
      value = {"none, PASS", "The time of 30 s was used up., UNKNOWN"})
  void shouldWaiveNothingThatACheckDidNotJudge(@Nullable String reason, Verdict verdict) {
    CheckResult check = check(Map.of("lost", 3L), Map.of("lost", 3L)).withInconclusive(reason);
    Judgement judgement = judgement(MAY, check, List.of(), List.of(CUT));
    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(verdict);
    assertThat(judgement(KEEPS, check, List.of(), List.of(CUT)).verdict()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldNotCountAPermittedLossAmongTheFailures() {
    Map<String, Long> counts = Map.of("lost", 3L, "divergence", 1L);
    for (Guarantee guarantee : List.of(MAY, KEEPS)) {
      assertThat(
              judgement(guarantee, counts, Map.of("lost", 3L), List.of(), List.of(CUT)).failures())
          .hasSize(guarantee.keeps() ? 2 : 1);
    }
  }

  @Test
  void shouldLeaveOutPermittedRepeatsBesideMessagesThatNeverCame() {
    Map<String, Long> repeats = Map.of("redelivered", 9L);
    Map<String, Long> counts = Map.of("redelivered", 9L, "never-delivered", 2L);
    List<InconclusiveReason> unread =
        List.of(new InconclusiveReason(InconclusiveReason.Kind.INCOMPLETE_READ, "Not read."));

    assertThat(judgement(MAY, counts, repeats).failures()).hasSize(1);
    assertThat(judgement(MAY, counts, repeats, unread).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  private static Verdict verdict(
      Guarantee guarantee, Map<String, Long> counts, Map<String, Long> explained) {
    return judgement(guarantee, counts, explained).verdict();
  }

  private static Judgement judgement(
      Guarantee guarantee, Map<String, Long> counts, Map<String, Long> explained) {
    return judgement(guarantee, counts, explained, List.of());
  }

  private static Judgement judgement(
      Guarantee guarantee,
      Map<String, Long> counts,
      Map<String, Long> explained,
      List<InconclusiveReason> inconclusive) {
    return judgement(guarantee, counts, explained, inconclusive, List.of(CUT));
  }

  private static Judgement judgement(
      Guarantee guarantee,
      Map<String, Long> counts,
      Map<String, Long> explained,
      List<InconclusiveReason> inconclusive,
      List<FaultRecord> faults) {
    return judgement(guarantee, check(counts, explained), inconclusive, faults);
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
    Explanation.Suspect fault =
        new Explanation.Suspect(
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
        null,
        anomalies);
  }

  private static Judgement judgement(
      Guarantee guarantee,
      CheckResult check,
      List<InconclusiveReason> inconclusive,
      List<FaultRecord> faults) {
    return Judgement.of(
        Waivers.of(SampleRuns.audit(guarantee), faults),
        Map.of("durability", check),
        List.of(),
        Causes.withoutHistory(SampleRuns.audit(guarantee)),
        inconclusive);
  }
}
