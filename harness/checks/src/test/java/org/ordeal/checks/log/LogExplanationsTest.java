package org.ordeal.checks.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.LossCause;
import org.ordeal.history.OperationType;

/** Tests which anomalies of a log a fault explains, and which it does not. */
class LogExplanationsTest {

  /** Asserts how often an anomaly occurred, and how many of these occurrences a fault explains. */
  private static void assertExplained(
      CheckResult result, AnomalyKind anomaly, long explained, long count) {
    assertThat(result.count(anomaly)).as("%s in %s", anomaly, result.counts()).isEqualTo(count);
    long sum =
        result.explanations().stream()
            .filter(explanation -> explanation.anomaly() == anomaly)
            .mapToLong(Explanation::count)
            .sum();
    assertThat(sum).as("explained: %s", result.explanations()).isEqualTo(explained);
  }

  private static LogHistory fault(LogHistory history, String fault) {
    return history
        .nemesis(OperationType.INVOKE, fault, "inject")
        .nemesis(OperationType.INFO, fault, "healed");
  }

  private static LogHistory recovered(LogHistory history) {
    return history.nemesis(OperationType.INFO, "recovery", Map.of());
  }

  @ParameterizedTest
  @CsvSource({"bandwidth, latency bandwidth", "kill, kill"})
  void shouldBlameLatencyForAFailOverOnlyIfNoOtherFaultCanEndALeadership(
      String other, String blamed) {
    Map<String, Object> begun = Map.of("stage", "inject", "nodes", List.of("n0"));
    List<Explanation> explanations =
        new LogHistory()
            .nemesis(
                OperationType.INFO, "role", Map.of("node", "n0", "group", "g0", "role", "leader"))
            .sent("a", 0)
            .nemesis(OperationType.INVOKE, "latency", begun)
            .nemesis(OperationType.INVOKE, other, begun)
            .nemesis(
                OperationType.INFO, "role", Map.of("node", "n1", "group", "g0", "role", "leader"))
            .finalRead("n1")
            .durability()
            .explanations();

    assertThat(
            explanations.stream()
                .flatMap(explanation -> explanation.faults().stream())
                .map(Explanation.Suspect::fault)
                .distinct())
        .containsExactly(blamed.split(" "));
  }

  @ParameterizedTest
  @CsvSource({"fails-syncs, true", "reboots-when-healed, true", "stalls-syncs, false"})
  void shouldReadTheCausesFromTheTraitsInTheEvent(String trait, boolean unsynced) {
    List<Explanation> explanations =
        new LogHistory()
            .sent("a", 0)
            .nemesis(
                OperationType.INVOKE,
                "a-plug-in",
                Map.of("stage", "inject", "traits", List.of(trait)))
            .finalRead("n0")
            .durability()
            .explanations();

    assertThat(explanations)
        .anyMatch(explanation -> explanation.anomaly() == AnomalyKind.LOST)
        .allMatch(
            explanation ->
                explanation.faults().stream().anyMatch(fault -> fault.cause() == LossCause.UNSYNCED)
                    == unsynced);
  }

  @Test
  void shouldExplainThatOffsetsWereGivenOutAgain() {
    CheckResult result =
        fault(new LogHistory().sent("a", 0).sent("b", 1), "power-loss")
            .sent("c", 1)
            .maxOffset(2)
            .finalRead("n0", "a", "c")
            .durability();
    assertExplained(result, AnomalyKind.LOST, 1, 1);
    assertThat(result.anomalies()).hasSize(1);
    assertThat(result.details().get("consequences"))
        .isEqualTo(Map.of("inconsistent-offset", 1L, "nonmonotonic-offset", 1L));
  }

  @Test
  void shouldNotExplainTwoValuesAtOneOffsetAfterTheFault() {
    CheckResult result =
        recovered(fault(new LogHistory().sent("a", 0), "power-loss"))
            .sent("b", 1)
            .sent("c", 1)
            .finalRead("n0", "a", "c")
            .durability();
    assertExplained(result, AnomalyKind.LOST, 0, 1);
  }

  @Test
  void shouldCompareWithWhatAnOffsetHeldSinceTheFault() {
    CheckResult result =
        recovered(fault(new LogHistory().sent("a", 0), "power-loss"))
            .sent("b", 0)
            .read(0, "b")
            .read(0, "d")
            .finalRead("n0", "b")
            .durability();
    assertExplained(result, AnomalyKind.LOST, 1, 1);
    assertExplained(result, AnomalyKind.INCONSISTENT_OFFSET, 0, 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"latency", "bandwidth", "disk-full", "slow-fsync"})
  void shouldExplainNothingByFaultsThatTakeNothing(String fault) {
    CheckResult result =
        fault(new LogHistory().sent("a", 0), fault)
            .sent("b", 0)
            .maxOffset(0)
            .finalRead("n0", "b")
            .durability();
    assertThat(result.anomalies()).isNotEmpty();
    assertThat(result.explanations()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "power-loss, UNSYNCED, true",
    "disk-error, UNSYNCED, true",
    "kill, UNREPLICATED, true",
    "partition, UNREPLICATED, true",
    "pause, UNREPLICATED, true",
    "partition, UNSYNCED, false",
    "power-loss, DAMAGED, false",
    "bit-flip, DAMAGED, true",
    "disk-loss, DAMAGED, true"
  })
  void shouldNameTheCausesOfEachFault(String fault, LossCause cause, boolean named) {
    List<Explanation> explanations =
        fault(new LogHistory().sent("a", 0), fault).finalRead("n0").durability().explanations();
    assertThat(explanations)
        .filteredOn(explanation -> explanation.anomaly() == AnomalyKind.LOST)
        .singleElement()
        .satisfies(
            explanation ->
                assertThat(
                        explanation.faults().stream()
                            .filter(candidate -> candidate.fault().equals(fault))
                            .anyMatch(candidate -> candidate.cause() == cause))
                    .isEqualTo(named));
  }

  @Test
  void shouldNotExplainTheLossOfWhatWasSentAfterTheRecovery() {
    LogHistory history =
        new LogHistory()
            .sent("a", 0)
            .nemesis(OperationType.INVOKE, "power-loss", "inject")
            .sent("b", 1)
            .nemesis(OperationType.INFO, "power-loss", "healed")
            .sent("c", 2);
    CheckResult result =
        recovered(history)
            .sent("d", 3)
            .sent("e", 4)
            .finalRead("n0", "", "", "", "", "e")
            .durability();
    assertExplained(result, AnomalyKind.LOST, 3, 4);
    assertExplained(result, AnomalyKind.TRUNCATED, 0, 1);
  }

  @Test
  void shouldGiveAGroupTenSecondsWhereNobodyAskedForItsRecovery() {
    CheckResult result =
        fault(new LogHistory().at(0), "power-loss")
            .at(9_000)
            .sent("a", 0)
            .at(10_500)
            .sent("b", 1)
            .finalRead("n0")
            .durability();
    assertExplained(result, AnomalyKind.LOST, 1, 2);
  }

  @ParameterizedTest
  @CsvSource({"power-loss, 1", "kill, 1", "stale-restore, 1", "truncate, 2"})
  void shouldExplainLossesOfOldMessagesByDamageOnly(String fault, long explained) {
    CheckResult result =
        fault(new LogHistory().sent("a", 0).at(30_000).sent("b", 1).at(60_000), fault)
            .finalRead("n0")
            .durability();
    assertExplained(result, AnomalyKind.LOST, explained, 2);
  }

  @ParameterizedTest
  @CsvSource({"disk-stall, 3", "disk-error, 3", "partition, 2"})
  void shouldReachBackFurtherWhereSyncsWereHeldUp(String before, long explained) {
    LogHistory history =
        new LogHistory()
            .sent("a", 0)
            .at(100_000)
            .sent("b", 1)
            .nemesis(OperationType.INVOKE, before, "inject")
            .at(110_000)
            .nemesis(OperationType.INFO, before, "healed")
            .at(125_000)
            .sent("c", 2)
            .at(145_000)
            .sent("d", 3);
    List<Explanation> explanations =
        fault(history, "power-loss").finalRead("n0").durability().explanations();
    long byPowerLoss =
        explanations.stream()
            .filter(explanation -> explanation.anomaly() == AnomalyKind.LOST)
            .filter(
                explanation ->
                    explanation.faults().stream()
                        .anyMatch(
                            candidate ->
                                candidate.cause() == LossCause.UNSYNCED
                                    && candidate.fault().equals("power-loss")))
            .mapToLong(Explanation::count)
            .sum();
    assertThat(byPowerLoss).isEqualTo(explained);
  }

  @Test
  void shouldNeverExplainAMessageThatIsStoredButNotServed() {
    CheckResult result =
        recovered(fault(new LogHistory().sent("a", 0), "bit-flip"))
            .finalRead("n0")
            .foundInFiles("n0", "a")
            .durability();
    assertExplained(result, AnomalyKind.UNREADABLE, 0, 1);
  }

  @Test
  void shouldNotExplainTheLossOfWhatWasStillReadAfterTheRecovery() {
    CheckResult result =
        recovered(fault(new LogHistory().sent("a", 0), "power-loss"))
            .sent("b", 1)
            .finalRead("n0", "a", "b")
            .finalRead("n0")
            .durability();
    assertExplained(result, AnomalyKind.LOST, 0, 2);
  }

  @Test
  void shouldNotExplainAnEndThatWentBackAfterTheLastFault() {
    LogHistory history =
        recovered(fault(new LogHistory().sent("a", 0).sent("b", 1).sent("c", 2), "power-loss"));
    // The end of before the fault may be lost, but not that of after it.
    CheckResult result = history.maxOffset(1).maxOffset(2).maxOffset(1).log();
    assertExplained(result, AnomalyKind.END_OFFSET_REGRESSION, 2, 3);
  }

  /** The offset of a lost message is used again, during a question about it or before. */
  @ParameterizedTest
  @CsvSource({"read, true", "read, false", "max-offset, true", "max-offset, false"})
  void shouldNotMissAMessageThatWasSentDuringTheRead(String question, boolean during) {
    boolean read = question.equals("read");
    LogHistory history = fault(new LogHistory().sent("a", 0).sent("b", 1), "power-loss");
    Object empty = Arrays.asList(1L, null);
    if (!during) {
      history.sent("c", 1);
    }
    history.invoke(900, question, read ? empty : null, "n0");
    if (during) {
      history.sent("c", 1);
    }

    CheckResult result = history.ok(900, read ? empty : 1L).finalRead("n0", "a", "c").log();

    AnomalyKind kind = read ? AnomalyKind.STALE_READ : AnomalyKind.END_OFFSET_REGRESSION;
    assertExplained(result, kind, 0, during ? 0 : 1);
  }

  @Test
  void shouldNotExplainAStaleReadBeforeTheOnlyFault() {
    CheckResult result =
        fault(new LogHistory().sent("a", 0).read(0, null).at(5_000), "power-loss")
            .read(0, null)
            .log();
    assertExplained(result, AnomalyKind.STALE_READ, 1, 2);
  }

  @ParameterizedTest
  @CsvSource({"a, 0, 1", "'', 0, 0"}) // where the message is lost, that is all there is to tell
  void shouldNotExplainAStaleReadOfAMessageThatIsThereInTheEnd(
      String inTheEnd, long explained, long count) {
    CheckResult result =
        fault(new LogHistory().sent("a", 0), "power-loss")
            .read(0, null)
            .finalRead("n0", inTheEnd)
            .log();
    assertExplained(result, AnomalyKind.STALE_READ, explained, count);
  }

  @Test
  void shouldNotExplainAStaleReadOfAnOldMessageByTheLossOfANewOne() {
    CheckResult result =
        fault(new LogHistory().sent("a", 0).at(3_600_000).sent("b", 1), "power-loss")
            .read(0, null)
            .read(1, null)
            .log();
    assertExplained(result, AnomalyKind.STALE_READ, 1, 2);
  }

  @ParameterizedTest
  @CsvSource({"10000, 0", "19000, 0", "60000, 1"})
  void shouldExplainNoLossOlderThanTheBrokersOwnFlushInterval(long interval, long explained) {
    CheckResult result =
        new LogHistory()
            .sent("a", 0)
            .at(50_000)
            .nemesis(
                OperationType.INVOKE,
                "power-loss",
                Map.of("stage", "inject", "flush_interval_ms", interval))
            .finalRead("n0")
            .durability();
    assertExplained(result, AnomalyKind.LOST, explained, 1);
  }

  @ParameterizedTest
  @CsvSource({"n0, 1", "n1, 0", "ns0, 1"})
  void shouldExplainNoLossByAFaultOfAnotherGroup(String hit, long explained) {
    CheckResult result =
        new LogHistory()
            .nemesis(
                OperationType.INFO, "role", Map.of("group", "g0", "node", "n0", "role", "follower"))
            .nemesis(
                OperationType.INFO, "role", Map.of("group", "g1", "node", "n1", "role", "follower"))
            .on("t0-g0-0")
            .sent("a", 0)
            .nemesis(OperationType.INVOKE, "kill", Map.of("stage", "inject", "nodes", List.of(hit)))
            .finalRead("n0")
            .durability();
    assertExplained(result, AnomalyKind.LOST, explained, 1);
  }

  @ParameterizedTest
  @CsvSource({"t-a-2-0, 0", "t-a-0, 1", "t-a-2, 1", "t-a-x-a-2-0, 0"})
  void shouldTellGroupsWhoseNamesContainOneAnother(String queue, long explained) {
    CheckResult result =
        new LogHistory()
            .nemesis(
                OperationType.INFO, "role", Map.of("group", "a", "node", "n0", "role", "follower"))
            .nemesis(
                OperationType.INFO,
                "role",
                Map.of("group", "a-2", "node", "n1", "role", "follower"))
            .on(queue)
            .sent("a", 0)
            .nemesis(
                OperationType.INVOKE, "kill", Map.of("stage", "inject", "nodes", List.of("n0")))
            .finalRead("n0")
            .durability();
    assertExplained(result, AnomalyKind.LOST, explained, 1);
  }

  @ParameterizedTest
  @CsvSource({"5000, 0", "30000, 1"})
  void shouldExplainNoLossOlderThanTheDisksOwnWriteBackAge(long age, long explained) {
    CheckResult result =
        new LogHistory()
            .sent("a", 0)
            .at(20_000)
            .nemesis(
                OperationType.INVOKE,
                "power-loss",
                Map.of("stage", "inject", "attributes", Map.of("data_age_ms", age)))
            .finalRead("n0")
            .durability();
    assertExplained(result, AnomalyKind.LOST, explained, 1);
  }

  @ParameterizedTest
  @CsvSource({"leader, 2000, 1", "follower, 2000, 0", "leader, 11000, 1"})
  void shouldNotTakeAGroupForRecoveredWhileADeposedLeaderGoesOn(
      String role, long millis, long explained) {
    LogHistory history =
        role(new LogHistory().at(0), "n0", "leader")
            .nemesis(OperationType.INVOKE, "partition", "inject");
    role(history, "n1", "leader").nemesis(OperationType.INFO, "partition", "healed");

    CheckResult result =
        role(recovered(history), "n0", role)
            .at(millis)
            .sentTo("n0", "a", 0)
            .finalRead("n1")
            .durability();

    assertExplained(result, AnomalyKind.LOST, explained, 1);
  }

  @ParameterizedTest
  @CsvSource({"n0, 1", "n1, 0"})
  void shouldKnowTheLeaderOfAnUnansweredSendByItsReader(String servedBy, long explained) {
    LogHistory history =
        role(new LogHistory().at(0), "n0", "leader")
            .nemesis(OperationType.INVOKE, "partition", "inject");

    CheckResult result =
        role(history, "n1", "leader")
            .sendUnknown("a")
            .pollOf(servedBy, 0, "a")
            .nemesis(OperationType.INFO, "partition", "healed")
            .finalRead("n1")
            .durability();

    assertExplained(result, AnomalyKind.CONSUMED_THEN_LOST, explained, 1);
  }

  private static LogHistory role(LogHistory history, String node, String role) {
    return history.nemesis(
        OperationType.INFO, "role", Map.of("node", node, "group", "g0", "role", role));
  }
}
