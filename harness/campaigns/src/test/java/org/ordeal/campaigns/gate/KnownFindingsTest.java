package org.ordeal.campaigns.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.Explanation;
import org.ordeal.history.LossCause;
import org.ordeal.history.Verdict;

class KnownFindingsTest {
  private static final LocalDate TODAY = LocalDate.parse("2026-12-18");
  private static final Policy POLICY =
      PolicyReader.parse(
          "policy.yaml",
          """
          promises:
            - system: rocketmq:5.5.0
          known:
            - anomaly: lost
              system: rocketmq:5.5.0
              fault: power-loss
              reason: nobody syncs before the acknowledgement
              expires: 2027-01-31
            - anomaly: [divergence, committed-missing, unrecovered]
              system: rocketmq:5.5.0
              fault: kill
              reason: repaired in the next release
              expires: 2027-01-31
          """);

  @TempDir Path directory;

  @Test
  void shouldShowAKnownFailureAndOpen() throws IOException {
    run().faults("power-loss").failed(lost(3, "power-loss", 3)).writeTo(directory);

    Gate.Decision decision = decide(TODAY);
    assertThat(decision.open()).isTrue();
    assertThat(decision.findings())
        .anySatisfy(
            finding -> {
              assertThat(finding.sentence()).contains("a promise was broken");
              assertThat(finding.known())
                  .isEqualTo(
                      "lost under power-loss (line 4, until 2027-01-31): nobody syncs before the"
                          + " acknowledgement");
            });
  }

  @Test
  void shouldCloseOnAKnownLossBesideMessagesOfWhichNothingIsKnown() throws IOException {
    run().faults("power-loss").failed(lost(3, "power-loss", 3)).undecided(7).writeTo(directory);
    assertThat(refusal(TODAY)).contains("cannot tell whether 7 acknowledged messages are lost");
  }

  /** Without the known failure the run would be inconclusive, and close the gate. */
  @Test
  void shouldCloseOnAKnownFailureOfARunThatProvesNothingElse() throws IOException {
    run()
        .faults("power-loss")
        .failed(lost(3, "power-loss", 3))
        .doubt("It was saturated.")
        .writeTo(directory);
    assertThat(refusal(TODAY)).contains("Not among the known findings: It was saturated.");
  }

  @Test
  void shouldCloseOnAKnownFailureOfACheckThatDidNotJudgeAll() throws IOException {
    run()
        .faults("power-loss")
        .failed(lost(3, "power-loss", 3).inDoubt("Its time was used up."))
        .writeTo(directory);
    assertThat(refusal(TODAY)).contains("durability: Its time was used up.");
  }

  @Test
  void shouldOpenWhereANodeThatIsKnownNotToComeBackHasTheRest() throws IOException {
    run()
        .faults("kill")
        .unrecovered("n1")
        .undecided(7)
        .doubt(Doubt.Kind.NOTHING_AT_STAKE, "Nothing was sent after the faults.")
        .writeTo(directory);
    assertThat(decide(TODAY).open()).isTrue();
  }

  /** No share of runs that lose messages may be told as if these had not lost any. */
  @Test
  void shouldSayThatAConclusionLeavesOutKnownFailures() throws IOException {
    run().seed(1).faults("power-loss").writeTo(directory);
    assertThat(decide(TODAY).findings())
        .noneMatch(finding -> finding.sentence().contains("This leaves out"));

    run().seed(2).faults("power-loss").failed(lost(3, "power-loss", 3)).writeTo(directory);
    assertThat(decide(TODAY).findings())
        .filteredOn(finding -> finding.sentence().contains("of such runs lose messages"))
        .isNotEmpty()
        .allMatch(
            finding -> finding.sentence().endsWith("This leaves out 1 run with known failures."));
  }

  @Test
  void shouldCloseOnceTheFindingHasExpired() throws IOException {
    run().faults("power-loss").failed(lost(3, "power-loss", 3)).writeTo(directory);

    assertThat(decide(LocalDate.parse("2027-01-31")).open()).isTrue();
    assertThat(refusal(LocalDate.parse("2027-02-01")))
        .contains("lost, whose known finding in line 4 expired on 2027-01-31");
  }

  @Test
  void shouldCloseOnALossThatTheFaultDoesNotExplain() throws IOException {
    run().faults("power-loss").failed(lost(3, "power-loss", 2)).writeTo(directory);

    assertThat(refusal(TODAY)).contains("Not among the known findings: lost.");
  }

  @Test
  void shouldCloseOnALossByAnotherFault() throws IOException {
    run().faults("kill", "power-loss").failed(lost(3, "kill", 3)).writeTo(directory);

    assertThat(refusal(TODAY)).contains("Not among the known findings: lost.");
  }

  @Test
  void shouldCloseOnAnythingBesideTheKnownFailure() throws IOException {
    run()
        .faults("power-loss")
        .failed(lost(3, "power-loss", 3), check("log", Map.of("unreadable", 1L), List.of()))
        .writeTo(directory);

    assertThat(refusal(TODAY)).contains("Not among the known findings: unreadable.");
  }

  @Test
  void shouldCloseOnTheSameFailureOfAnotherSystem() throws IOException {
    new FakeRun()
        .system("rocketmq:5.6.0", "bb", "2026-12-02T00:00:00Z")
        .faults("power-loss")
        .failed(lost(3, "power-loss", 3))
        .writeTo(directory);

    assertThat(decide(TODAY).open()).isFalse();
  }

  @Test
  void shouldTakeWhatNothingExplainsOnlyFromRunsWithoutOtherFaults() throws IOException {
    CheckResult divergence = check("log", Map.of("divergence", 2L), List.of());
    run().seed(1).faults("kill").failed(divergence).unrecovered("n1").writeTo(directory);
    assertThat(decide(TODAY).open()).isTrue();

    run().seed(2).faults("kill", "bit-flip").failed(divergence).writeTo(directory);
    assertThat(refusal(TODAY)).contains("Not among the known findings: divergence.");
  }

  /** Consumers that stopped are another failure than the message that a fault took. */
  @Test
  void shouldCloseOnMoreMissingDeliveriesThanLostMessages() throws IOException {
    CheckResult deliveries = check("ordered-delivery", Map.of("never-delivered", 3L), List.of());
    run()
        .seed(1)
        .faults("power-loss")
        .failed(lost(3, "power-loss", 3), deliveries)
        .writeTo(directory);
    assertThat(decide(TODAY).open()).isTrue();

    CheckResult more = check("ordered-delivery", Map.of("never-delivered", 4L), List.of());
    run().seed(2).faults("power-loss").failed(lost(3, "power-loss", 3), more).writeTo(directory);
    assertThat(refusal(TODAY)).contains("Not among the known findings: never-delivered.");
  }

  @ParameterizedTest
  @CsvSource({"slow-fsync, true", "kill, false"})
  void shouldTakeAnUnexplainedDetailOnlyWhereNoOtherFaultCanTakeMessages(String other, boolean open)
      throws IOException {
    CheckResult deliveries = check("ordered-delivery", Map.of("never-delivered", 3L), List.of());
    run()
        .faults("power-loss", other)
        .failed(lost(3, "power-loss", 3), deliveries)
        .writeTo(directory);
    assertThat(decide(TODAY).open()).isEqualTo(open);
  }

  @Test
  void shouldCloseOnACheckThatBrokeBesideNodesThatDidNotComeBack() throws IOException {
    run()
        .faults("kill")
        .failed(check("log", Map.of(), List.of()))
        .unrecovered("n1")
        .writeTo(directory);

    assertThat(refusal(TODAY)).contains("Not among the known findings: log: because.");
  }

  @Test
  void shouldCloseOnAFailureWithoutAnAnomaly() throws IOException {
    run().faults("kill").failed(check("log", Map.of(), List.of())).writeTo(directory);

    assertThat(refusal(TODAY)).contains("Not among the known findings: log: because.");
  }

  @Test
  void shouldCloseOnADoubtThatNoDeadNodeExplains() throws IOException {
    run()
        .faults("kill")
        .unrecovered("n1")
        .doubt(Doubt.Kind.INCOMPLETE_HISTORY, "It was cut short.")
        .writeTo(directory);
    assertThat(refusal(TODAY)).contains("It was cut short.");
  }

  @Test
  void shouldCloseOnALossWhereTheKnownFaultHitNoBroker() throws IOException {
    run().faults("power-loss").hitting("ns0").failed(lost(3, "power-loss", 3)).writeTo(directory);
    assertThat(refusal(TODAY)).contains("Not among the known findings: lost.");
  }

  @Test
  void shouldCloseOnMissingDeliveriesOfMessagesThatWereNotLost() throws IOException {
    CheckResult pops =
        check("pops", Map.of("never-delivered", 2L, "never-delivered-in-queue", 2L), List.of());
    run().faults("power-loss").failed(lost(3, "power-loss", 3), pops).writeTo(directory);
    assertThat(refusal(TODAY)).contains("Not among the known findings: never-delivered.");
  }

  @Test
  void shouldTakeWhatALogStillHoldsOnlyFromRunsWithoutOtherFaults() throws IOException {
    CheckResult stuck =
        check(
            "transactions",
            Map.of("committed-missing", 2L, "committed-missing-in-log", 2L),
            List.of());
    run().seed(1).faults("kill").failed(stuck).writeTo(directory);
    assertThat(decide(TODAY).open()).isTrue();
    run().seed(2).faults("kill", "bit-flip").failed(stuck).writeTo(directory);
    assertThat(refusal(TODAY)).contains("Not among the known findings: committed-missing.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"committed-missing", "divergence"})
  void shouldCloseOnWhatNothingExplainsWhereTheKnownFaultHitNoBroker(String anomaly)
      throws IOException {
    CheckResult found =
        check("transactions", Map.of(anomaly, 2L, anomaly + "-in-log", 2L), List.of());
    run().faults("kill").hitting("c0").failed(found).writeTo(directory);
    assertThat(refusal(TODAY)).contains("Not among the known findings: " + anomaly);
  }

  private static FakeRun run() {
    return new FakeRun().system("rocketmq:5.5.0", "aa", "2026-12-01T00:00:00Z");
  }

  static CheckResult lost(long count, String fault, long explained) {
    return check(
        "durability",
        Map.of("lost", count),
        List.of(
            new Explanation(
                AnomalyKind.LOST,
                explained,
                List.of(
                    new Explanation.Candidate(LossCause.UNSYNCED, fault, 0, 0, 1_000_000_000)))));
  }

  private static CheckResult check(
      String name, Map<String, Long> counts, List<Explanation> explanations) {
    List<Anomaly> anomalies =
        counts.keySet().stream()
            .flatMap(kind -> AnomalyKind.named(kind).stream())
            .map(kind -> new Anomaly(kind, "t-0", kind.meaning(), List.of(), Map.of()))
            .toList();
    return new CheckResult(
        name, Verdict.FAIL, "because", 10, 0.1, counts, anomalies, Map.of(), explanations);
  }

  private Gate.Decision decide(LocalDate today) {
    return new Gate()
        .decide(POLICY, StoredRun.below(List.of(directory)), List.of(), List.of(), today);
  }

  private String refusal(LocalDate today) {
    return decide(today).findings().stream()
        .filter(finding -> !finding.held() && finding.run() != null)
        .findFirst()
        .orElseThrow()
        .sentence();
  }
}
