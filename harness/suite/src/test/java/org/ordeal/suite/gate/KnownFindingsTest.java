package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Results.Failure;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.suite.gate.Gate.GateResult;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Gate.Status;

class KnownFindingsTest {
  private static final String POLICY =
      """
      promises:
        - workload: durability
      known:
        - {finding: dledger-unsynced, messages: 50, expires: 2027-01-31}
        - finding: epoch-file
      """;

  @TempDir Path directory;

  private static FakeRun powerLoss(long lost) {
    return new FakeRun()
        .faults("power-loss")
        .lost(lost, 100)
        .takenBy("power-loss", lost)
        .known("dledger-unsynced");
  }

  private static FakeRun down() {
    return new FakeRun().unrecovered("n1").known("epoch-file");
  }

  static Stream<FakeRun> known() {
    return Stream.of(
        powerLoss(50), down().inconclusive(InconclusiveReason.Kind.INCOMPLETE_READ, "n1 is down."));
  }

  @ParameterizedTest
  @MethodSource("known")
  void shouldAcceptAKnownFailureButNotCountItAsATrial(FakeRun run) throws IOException {
    run.writeTo(directory);
    assertThat(decide(POLICY, FakeRun.TODAY).ruleResults())
        .extracting(RuleResult::status)
        .containsExactly(Status.KNOWN, Status.UNMET);

    new FakeRun().seed(2).writeTo(directory);
    assertThat(decide(POLICY, FakeRun.TODAY).open()).isTrue();
  }

  static Stream<Arguments> unknown() {

    return Stream.of(
        arguments(powerLoss(51), "line 4 (dledger-unsynced) accepts 50 missing messages, not 51"),
        arguments(down().undecided(600), "line 5 (epoch-file) accepts 0 missing messages, not 600"),
        arguments(powerLoss(3).known("last-copy"), "lacks 'known: [{finding: last-copy}]'"),
        arguments(powerLoss(3).failed(AnomalyKind.NEVER_DELIVERED, 1), "no known finding"),
        arguments(powerLoss(3).failed(AnomalyKind.NEVER_DELIVERED, 1), "violated: Wrong. Not"),
        arguments(down().failedWithoutAnAnomaly(), "no known finding"),
        arguments(powerLoss(3).undecided(7), "7 acknowledged messages have an unknown outcome"),
        arguments(powerLoss(3).inconclusive("It was saturated."), "It was saturated."),
        arguments(
            powerLoss(3)
                .inconclusive(
                    InconclusiveReason.Kind.UNDECIDED_CHECK, "log: Its time was used up."),
            "log: Its time was used up."),
        arguments(down().inconclusive(InconclusiveReason.Kind.INCOMPLETE_HISTORY, "Cut."), "Cut."));
  }

  @ParameterizedTest
  @MethodSource("unknown")
  void shouldCloseOnMoreThanIsKnown(FakeRun run, String why) throws IOException {
    run.writeTo(directory);

    RuleResult result = decide(POLICY, FakeRun.TODAY).ruleResults().getFirst();
    assertThat(result.held()).isFalse();
    assertThat(result.message()).contains(why);
  }

  @ParameterizedTest
  @CsvSource({"epoch-file, true", "last-copy, false", ", false"})
  void shouldListOnlyTheDefectsUnderKnown(@Nullable String id, boolean listed) {
    Failure failure = new Failure("Wrong.", Map.of());

    assertThat(
            Policy.parse("policy.yaml", POLICY)
                .lists(id == null ? failure : failure.as(new DefectMatch(id, "", "", Map.of()))))
        .isEqualTo(listed);
  }

  @Test
  void shouldAcceptNoMoreAnomaliesThanThePolicySays() throws IOException {
    new FakeRun()
        .failed(AnomalyKind.NEVER_DELIVERED, 26)
        .known("dropped-timers")
        .writeTo(directory);
    String policy = POLICY + "  - {finding: dropped-timers, anomalies: %d}";

    assertThat(decide(policy.formatted(26), FakeRun.TODAY).ruleResults().getFirst().held())
        .isTrue();
    assertThat(decide(policy.formatted(25), FakeRun.TODAY).ruleResults().getFirst().message())
        .contains("accepts 25 anomalies, not 26");
  }

  @Test
  void shouldCountKnownFailuresAgainstTheBound() throws IOException {
    String policy = POLICY.replace("workload: durability", "bound: 0.96");
    new FakeRun().faults("power-loss").seed(2).writeTo(directory);
    assertThat(decide(policy, FakeRun.TODAY).open()).isTrue();

    powerLoss(3).writeTo(directory);
    assertThat(decide(policy, FakeRun.TODAY).ruleResults())
        .anyMatch(result -> !result.held() && result.message().contains("1 of 2 trials failed"));
  }

  @Test
  void shouldCloseOnceTheFindingHasExpired() throws IOException {
    powerLoss(3).writeTo(directory);

    assertThat(decide(POLICY, LocalDate.parse("2027-01-31")).ruleResults().getFirst().held())
        .isTrue();
    assertThat(decide(POLICY, LocalDate.parse("2027-02-01")).ruleResults().getFirst().message())
        .contains("line 4 (dledger-unsynced) expired on 2027-01-31");
  }

  private GateResult decide(String policy, LocalDate today) throws IOException {
    Path file = Files.writeString(directory.resolve("policy.yaml"), policy);
    return new Gate(
            FakeRun.believing(RunDirectory::readResults),
            today,
            new Gate.Named(null, null, _ -> ""))
        .decide(file, List.of(directory), List.of());
  }

  @ParameterizedTest
  @CsvSource({"50, 4, true", "51, 4, false", "3, 5, false"})
  void shouldHoldEachDefectOfARunToItsOwnBound(long lost, long torn, boolean accepted)
      throws IOException {
    powerLoss(lost).failed(AnomalyKind.UNEXPECTED, torn).known("torn-message").writeTo(directory);

    assertThat(
            decide(POLICY + "  - {finding: torn-message, anomalies: 4}", FakeRun.TODAY)
                .ruleResults()
                .getFirst()
                .held())
        .isEqualTo(accepted);
  }

  @Test
  void shouldLetAnInterruptedRunWithAKnownFailureBeRepeated() throws IOException {
    powerLoss(3)
        .undecided(600)
        .inconclusive(InconclusiveReason.Kind.HARNESS, "Interrupted.")
        .writeTo(directory);
    new FakeRun().seed(2).writeTo(directory);
    assertThat(decide(POLICY, FakeRun.TODAY).open()).isFalse();

    powerLoss(3).system("reference", "aa11", "2026-12-02T00:00:00Z").writeTo(directory);
    assertThat(decide(POLICY, FakeRun.TODAY).open()).isTrue();
  }
}
