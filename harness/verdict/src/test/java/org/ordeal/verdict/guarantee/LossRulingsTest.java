package org.ordeal.verdict.guarantee;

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
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.LossCause;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.SampleRuns;
import org.ordeal.verdict.guarantee.Ruling.RulingKind;

/** Tests the limits of waived losses. */
class LossRulingsTest {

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
          List.of(),
          Map.of());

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
            List.of(),
            Map.of());
    CheckResult both =
        check(
            Map.of("end-offset-regression", 3L, "divergence", 1L),
            Map.of("end-offset-regression", 3L));

    RuledCheck ruled = ruled(MAY, both, undeclared);
    assertThat(ruled.fails()).isTrue();
    assertThat(ruled.only(RulingKind.VIOLATED).violations())
        .containsExactly(AnomalyKind.DIVERGENCE);
    assertThat(ruled.undecided()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"false, false, WAIVED", "true, false, UNDECIDED", "true, true, WAIVED"})
  void shouldNotWaiveARetryOnAnAssumption(boolean assumed, boolean audit, RulingKind ruling) {
    var copies = new Explanation.Copies("n1", List.of("n1"), List.of(), assumed);
    var suspect = new Explanation.Suspect(LossCause.UNREPLICATED, "power-loss", 0, copies);
    var why = new Explanation(AnomalyKind.NEVER_DELIVERED, 1, List.of(suspect), List.of());

    assertThat(new LossEvidence(List.of(CUT), (_, _) -> true, 2, 1, audit).rule(why).state())
        .isEqualTo(ruling);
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
    assertThat(ruled(MAY, check(lost, lost)).stored().verdict()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldSayInItsReasonWhatItPermitted() {
    Map<String, Long> lost = Map.of("lost", 3L);
    assertThat(ruled(MAY, check(lost, lost), CUT).facts(RulingKind.WAIVED))
        .containsExactly(
            "After power-loss, the log of n0 lacked what is missing, as read in the files.");
  }

  /** A waiver covers what was found, not what the check had no time to look for. */
  @ParameterizedTest
  @CsvSource(
      nullValues = "none",
      value = {"none, PASS", "The time of 30 s was used up., UNKNOWN"})
  void shouldWaiveNothingThatACheckDidNotJudge(@Nullable String reason, Verdict verdict) {
    CheckResult check = check(Map.of("lost", 3L), Map.of("lost", 3L)).withInconclusive(reason);
    CheckResult judgement = ruled(MAY, check, CUT).stored();
    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(verdict);
    assertThat(ruled(KEEPS, check, CUT).stored().verdict()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldNotCountAPermittedLossAmongTheFailures() {
    Map<String, Long> counts = Map.of("lost", 3L, "divergence", 1L);
    for (Guarantee guarantee : List.of(MAY, KEEPS)) {
      assertThat(
              ruled(guarantee, check(counts, Map.of("lost", 3L)), CUT)
                  .only(RulingKind.VIOLATED)
                  .violations())
          .hasSize(guarantee.keeps() ? 2 : 1);
    }
  }

  private static Verdict verdict(
      Guarantee guarantee, Map<String, Long> counts, Map<String, Long> explained) {
    return ruled(guarantee, check(counts, explained), CUT).stored().verdict();
  }

  private static CheckResult check(Map<String, Long> counts, Map<String, Long> explained) {
    List<Anomaly> anomalies = new ArrayList<>();
    var fault =
        new Explanation.Suspect(
            LossCause.UNSYNCED,
            "power-loss",
            0,
            new Explanation.Copies("n0", List.of("n0"), List.of(), false));
    counts.forEach(
        (name, count) -> {
          AnomalyKind kind = AnomalyKind.named(name).orElseThrow();
          var why = new Explanation(kind, 1, List.of(fault), List.of());
          for (int i = 0; i < count; i++) {
            anomalies.add(
                new Anomaly(
                    kind,
                    "q",
                    name,
                    List.of(),
                    AnomalyDetails.NONE,
                    i < explained.getOrDefault(name, 0L) ? why : null));
          }
        });
    return new CheckResult(
        "durability", Verdict.FAIL, "Found.", 10, 0, counts, anomalies, Map.of());
  }

  @Test
  void shouldWaiveNothingThatWasOnlyCounted() {
    Map<String, Long> one = Map.of("lost", 1L);
    var more =
        new CheckResult(
            "plug-in",
            Verdict.FAIL,
            "",
            1,
            0,
            Map.of("lost", 2L),
            check(one, one).found(),
            Map.of());
    assertThat(ruled(MAY, more, CUT).fails()).isTrue();
  }

  private static RuledCheck ruled(Guarantee guarantee, CheckResult check, FaultRecord... faults) {
    return RuledCheck.of(
        check,
        new Waivers(SampleRuns.audit(guarantee), List.of(faults), new FaultTimeline())::rule);
  }
}
