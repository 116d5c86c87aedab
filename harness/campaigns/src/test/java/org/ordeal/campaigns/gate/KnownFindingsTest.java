package org.ordeal.campaigns.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.RunDirectory;

class KnownFindingsTest {
  private static final String POLICY =
      """
      promises:
        - system: rocketmq
      known:
        - anomaly: lost
          system: rocketmq:5.5.0
          fault: power-loss
          messages: 50
          window: 2s
          reason: nobody syncs before the acknowledgement
          expires: 2027-01-31
        - anomaly: [divergence, unrecovered]
          fault: kill
          messages: 10
          reason: repaired in the next release
          expires: 2027-01-31
        - {anomaly: duplicate, fault: none, messages: 1, reason: once, expires: 2027-01-31}
        - {anomaly: unreadable, fault: kill, window: 1s, reason: rare, expires: 2027-01-31}
      """;

  @TempDir Path directory;

  private static FakeRun run(String... faults) {
    return new FakeRun().system("rocketmq:5.5.0", "aa", "2026-12-01T00:00:00Z").faults(faults);
  }

  private static FakeRun powerLoss(long lost, long sinceMillis) {
    return run("power-loss").lost(lost, sinceMillis).takenBy("power-loss", lost);
  }

  static Stream<FakeRun> known() {
    return Stream.of(
        powerLoss(50, 2_000),
        powerLoss(3, 100).faults("slow-fsync", "pause", "power-loss"),
        run("kill").failed(AnomalyKind.DIVERGENCE, 10),
        run("kill", "slow-fsync").failed(AnomalyKind.DIVERGENCE, 2).unrecovered("n1"),
        run("kill").unrecovered("n1").undecided(7).doubt(Doubt.Kind.NOT_DRAINED, "n1 is down."),
        run().failed(AnomalyKind.DUPLICATE, 1));
  }

  @ParameterizedTest
  @MethodSource("known")
  void shouldShowAKnownFailureAndOpen(FakeRun run) throws IOException {
    run.writeTo(directory);
    run("kill").seed(2).writeTo(directory);

    Gate.Decision decision = decide(POLICY, FakeRun.TODAY);
    assertThat(decision.open()).isTrue();
    assertThat(decision.findings().getFirst().known()).contains("until 2027-01-31");
  }

  static Stream<Arguments> unknown() {
    String fault = "does not name every fault";
    CheckResult cutShort =
        new CheckResult("log", Verdict.FAIL, "", 1, 0, Map.of(), List.of(), Map.of())
            .inDoubt("Its time was used up.");
    return Stream.of(
        arguments(powerLoss(51, 100), "lost (line 4 accepts 50 messages, not 51)"),
        arguments(powerLoss(3, 2_001), "only messages of the last 2000 ms"),
        arguments(run("kill").failed(AnomalyKind.DIVERGENCE, 11), "accepts 10 messages, not 11"),
        arguments(run("kill").unrecovered("n0").undecided(600), "accepts 10 messages, not 600"),
        arguments(run("kill").failed(AnomalyKind.UNREADABLE, 1), "only messages of the last"),
        arguments(powerLoss(3, 100).takenBy("power-loss", 2), fault),
        arguments(powerLoss(3, 100).faults("kill", "power-loss").takenBy("kill", 3), fault),
        arguments(powerLoss(3, 100).faults("power-loss", "kill").lostInARound("kill", 9), fault),
        arguments(run("kill", "bit-flip").failed(AnomalyKind.DIVERGENCE, 2), fault),
        arguments(run("kill").failed(AnomalyKind.DUPLICATE, 1), fault),
        arguments(
            run("kill").hitting(FaultTarget.NAMESERVER, FakeRun.NAMESERVER).unrecovered("n1"),
            fault),
        arguments(powerLoss(3, 100).failed(AnomalyKind.NEVER_DELIVERED, 1), ": never-delivered"),
        arguments(
            powerLoss(3, 100).system("rocketmq:5.6.0", "bb", "2026-12-02T00:00:00Z"), ": lost"),
        arguments(run("kill").failedWithoutAnAnomaly().unrecovered("n1"), "log: because."),
        arguments(powerLoss(3, 100).undecided(7), "7 acknowledged messages are undecided"),
        arguments(powerLoss(3, 100).doubt("It was saturated."), "It was saturated."),
        arguments(powerLoss(3, 100).checked(cutShort), "log: Its time was used up."),
        arguments(
            run("kill").unrecovered("n1").doubt(Doubt.Kind.INCOMPLETE_HISTORY, "Cut."), "Cut."));
  }

  @ParameterizedTest
  @MethodSource("unknown")
  void shouldCloseOnMoreThanIsKnown(FakeRun run, String why) throws IOException {
    run.writeTo(directory);

    Gate.Finding finding = decide(POLICY, FakeRun.TODAY).findings().getFirst();
    assertThat(finding.held()).isFalse();
    assertThat(finding.sentence()).contains("Not among the known findings").contains(why);
  }

  @Test
  void shouldNotCountAFailedRunAsKeepingItsPromise() throws IOException {
    powerLoss(3, 100).faults("power-loss", "power-loss", "power-loss").writeTo(directory);

    Gate.Decision decision = decide(POLICY, FakeRun.TODAY);
    assertThat(decision.findings().getFirst().held()).isTrue();
    assertThat(decision.open()).isFalse();
    assertThat(decision.findings().get(1).sentence()).contains("0 of at least 1 trials");
  }

  @Test
  void shouldCountKnownFailuresAgainstTheBound() throws IOException {
    String policy = POLICY.replace("- system: rocketmq\n", "- {bound: 0.96}\n");
    run("power-loss").seed(2).writeTo(directory);
    assertThat(decide(policy, FakeRun.TODAY).open()).isTrue();

    powerLoss(3, 100).writeTo(directory);
    assertThat(decide(policy, FakeRun.TODAY).findings())
        .anyMatch(
            finding -> !finding.held() && finding.sentence().contains("1 of 2 trials failed"));
  }

  @Test
  void shouldCloseOnceTheFindingHasExpired() throws IOException {
    powerLoss(3, 100).writeTo(directory);

    assertThat(decide(POLICY, LocalDate.parse("2027-01-31")).findings().getFirst().held()).isTrue();
    assertThat(decide(POLICY, LocalDate.parse("2027-02-01")).findings().getFirst().sentence())
        .contains("lost (line 4 expired on 2027-01-31)");
  }

  private Gate.Decision decide(String policy, LocalDate today) throws IOException {
    Path file = Files.writeString(directory.resolve("policy.yaml"), policy);
    return new Gate(RunDirectory::readResults, today)
        .decide(file, List.of(directory), List.of(), List.of());
  }
}
