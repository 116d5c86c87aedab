package org.ordeal.checks.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.OperationType;

/** Tests offsets that two leaders give out at the same time, of which one loses its messages. */
class TwoLeadersTest {

  private static LogHistory partitioned() {
    return new LogHistory()
        .sentTo("n0", "before", 0)
        .nemesis(OperationType.INVOKE, "partition", "inject");
  }

  private static LogHistory healed(LogHistory history) {
    return history
        .nemesis(OperationType.INFO, "partition", "healed")
        .nemesis(OperationType.INFO, "recovery", Map.of());
  }

  private static List<AnomalyKind> explained(CheckResult result) {
    return result.explanations().stream().map(Explanation::anomaly).toList();
  }

  @ParameterizedTest
  @CsvSource({"n0, old, n1, new", "n1, new, n0, old"})
  void shouldReportOnlyTheLossWhicheverLeaderCameFirst(
      String firstNode, String first, String secondNode, String second) {
    CheckResult result =
        healed(partitioned().sentTo(firstNode, first, 1).sentTo(secondNode, second, 1))
            .finalRead("n0", "before", "new")
            .durability();
    assertThat(result.anomalies()).hasSize(1);
    assertThat(explained(result)).containsExactly(AnomalyKind.LOST);
    assertThat(result.details().get("consequences"))
        .isEqualTo(Map.of("inconsistent-offset", 1L, "nonmonotonic-offset", 1L));
  }

  @Test
  void shouldReportOnlyTheLossOfWhatTheDeposedLeaderDeliveredUnacknowledged() {
    CheckResult result =
        healed(partitioned().sentTo("n1", "new", 1).sendUnknown("old").pollOf("n0", 1, "old"))
            .finalRead("n0", "before", "new")
            .durability();
    assertThat(result.anomalies()).hasSize(1);
    assertThat(explained(result)).containsExactly(AnomalyKind.CONSUMED_THEN_LOST);
  }

  @ParameterizedTest
  @CsvSource({"n1, n1", ", n0", "n1,", ","})
  void shouldNotExplainAnOffsetUnlessAnotherNodeGaveItOutAgain(
      @Nullable String first, @Nullable String second) {
    CheckResult result =
        healed(partitioned().sentTo(first, "kept", 1).sentTo(second, "dropped", 1))
            .finalRead("n0", "before", "kept")
            .durability();
    assertThat(result.count(AnomalyKind.INCONSISTENT_OFFSET)).isOne();
    assertThat(explained(result)).containsExactly(AnomalyKind.LOST);
  }

  @Test
  void shouldKnowAMessageByTheNodeThatAcknowledgedItAndNotByAFollowerThatServedIt() {
    CheckResult result =
        healed(
                partitioned()
                    .sentTo("n1", "kept", 1)
                    .sentTo("n1", "dropped", 1)
                    .pollOf("n2", 1, "dropped"))
            .finalRead("n0", "before", "kept")
            .durability();
    assertThat(result.count(AnomalyKind.INCONSISTENT_OFFSET)).isOne();
    assertThat(explained(result)).doesNotContain(AnomalyKind.INCONSISTENT_OFFSET);
  }

  @Test
  void shouldNotExplainAnOffsetThatTheSecondLeaderHadServed() {
    CheckResult result =
        healed(
                partitioned()
                    .sentTo("n0", "kept", 1)
                    .pollOf("n1", 1, "kept")
                    .sentTo("n1", "dropped", 1))
            .finalRead("n0", "before", "kept")
            .durability();
    assertThat(result.count(AnomalyKind.INCONSISTENT_OFFSET)).isOne();
    assertThat(explained(result)).containsExactly(AnomalyKind.LOST);
  }

  @Test
  void shouldLetTheDeposedLeaderServeTheOtherMessageLater() {
    CheckResult result =
        healed(partitioned().sentTo("n1", "new", 1).sentTo("n0", "old", 1))
            .pollOf("n0", 1, "new")
            .finalRead("n0", "before", "new")
            .durability();
    assertThat(result.anomalies()).hasSize(1);
  }

  @Test
  void shouldCountBothLossesWhereNeitherLeaderStoredAnything() {
    CheckResult result =
        healed(partitioned().sentTo("n1", "new", 1).sentTo("n0", "old", 1))
            .finalRead("n0", "before")
            .durability();
    assertThat(result.count(AnomalyKind.LOST)).isEqualTo(2);
  }

  @Test
  void shouldNotExplainAMessageOfTheSecondLeaderThatIsStoredAndNotServed() {
    CheckResult result =
        healed(partitioned().sentTo("n1", "new", 1).sentTo("n0", "old", 1))
            .finalRead("n0", "before", "new")
            .foundInFiles("n0", "old")
            .durability();
    assertThat(result.count(AnomalyKind.UNREADABLE)).isOne();
    assertThat(explained(result)).isEmpty();
  }

  @Test
  void shouldNotExplainAMessageThatTheSecondLeaderWroteElsewhere() {
    CheckResult result =
        healed(partitioned().sentTo("n1", "new", 1).sentTo("n0", "old", 1))
            .finalRead("n0", "before", "new", "old")
            .durability();
    assertThat(result.count(AnomalyKind.INCONSISTENT_OFFSET)).isPositive();
    assertThat(explained(result)).isEmpty();
  }

  @Test
  void shouldNotExplainTwoLeadersBeforeTheOnlyFault() {
    CheckResult result =
        healed(
                new LogHistory()
                    .sentTo("n1", "new", 0)
                    .sentTo("n0", "old", 0)
                    .nemesis(OperationType.INVOKE, "partition", "inject"))
            .finalRead("n0", "new")
            .durability();
    assertThat(result.count(AnomalyKind.INCONSISTENT_OFFSET)).isOne();
    assertThat(explained(result)).doesNotContain(AnomalyKind.INCONSISTENT_OFFSET);
  }

  @Test
  void shouldNotExplainTwoLeadersAfterTheRecovery() {
    CheckResult result =
        healed(partitioned())
            .sentTo("n1", "new", 1)
            .sentTo("n0", "old", 1)
            .finalRead("n0", "before", "new")
            .durability();
    assertThat(result.count(AnomalyKind.LOST)).isOne();
    assertThat(explained(result)).isEmpty();
  }

  @Test
  void shouldNotBlameALaterPowerLossForTheDeposedLeadersMessage() {
    CheckResult result =
        healed(partitioned().sentTo("n1", "new", 1).sentTo("n0", "old", 1).pollOf("n0", 1, "old"))
            .nemesis(OperationType.INVOKE, "power-loss", "inject")
            .finalRead("n0", "before", "new")
            .durability();
    assertThat(result.anomalies()).hasSize(1);
    assertThat(result.explanations())
        .flatExtracting(Explanation::faults)
        .extracting(Explanation.Suspect::fault)
        .containsExactly("partition");
  }

  @Test
  void shouldNotExplainOffsetsOfTwoLeadersThatBothKeepTheirMessages() {
    CheckResult result =
        healed(partitioned().sentTo("n1", "new", 1).sentTo("n0", "old", 1))
            .finalRead("n0", "before", "old")
            .finalRead("n1", "before", "new")
            .durability();
    assertThat(result.count(AnomalyKind.DIVERGENCE)).isPositive();
    assertThat(explained(result)).doesNotContain(AnomalyKind.DIVERGENCE);
  }
}
