package org.ordeal.checks.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.OperationType;

/** Tests when a fault of a follower explains a loss. {@code n0} leads at first. */
class FollowerFaultsTest {

  private final LogHistory history = new LogHistory();
  private long faults;

  @ParameterizedTest
  @ValueSource(strings = {"power-loss", "disk-error", "kill", "partition", "disk-loss"})
  void shouldExplainNoLossWhileTheLeaderStays(String fault) {
    acknowledge();
    fault(fault, "n1");
    assertThat(explaining()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"n0", "n0 n1", "a-pod-that-nobody-knows", "''"})
  void shouldExplainALossWhereTheLeaderMayHaveBeenHit(String nodes) {
    acknowledge();
    fault("power-loss", nodes);
    assertThat(explaining()).containsExactly("power-loss");
  }

  @ParameterizedTest
  @CsvSource({"partition, n0 n1 n2", "partition, n1 ns0 c0", "pause, n0", "kill, ctl0"})
  void shouldExplainALossByAFailOverOnlyIfThereWasOne(String fault, String nodes) {
    acknowledge();
    fault(fault, nodes);
    assertThat(explaining()).isEmpty();
    roles("n0 follower, n1 leader");
    assertThat(explaining(history.durability())).containsExactly(fault);
  }

  @Test
  void shouldExplainNoLossByAFollowerThatHadRecoveredBeforeTheLeaderWasHit() {
    acknowledge();
    fault("disk-error", "n1");
    history
        .nemesis(OperationType.INFO, "disk-error", Map.of("stage", "healed", "number", 0L))
        .nemesis(OperationType.INFO, "recovery", Map.of());
    fault("power-loss", "n0");
    assertThat(explaining()).containsExactly("power-loss");
  }

  @Test
  void shouldExplainNoLossWhereAMasterWasKilledAndCameBack() {
    acknowledge();
    fault("power-loss", "n1");
    fault("kill", "n0");
    roles("n0 down, n0 leader");
    assertThat(explaining()).containsExactly("kill");
  }

  @ParameterizedTest
  @CsvSource({"disk-loss, n0", "power-loss, n0"})
  void shouldExplainALossWhereAnotherFaultTookTheLeadersCopy(String other, String nodes) {
    acknowledge();
    fault("disk-error", "n1");
    fault(other, nodes);
    assertThat(explaining()).contains("disk-error");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "n1 leader",
        "n0 down, n1 leader, n1 down, n0 leader",
        "n0 follower, n0 leader",
        "n0 leader 2",
        "n0 follower",
        "n0 down"
      })
  void shouldExplainALossWhereAnotherNodeMayHaveLedSince(String roles) {
    acknowledge();
    fault("power-loss", "n1");
    roles(roles);
    assertThat(explaining()).containsExactly("power-loss");
  }

  @Test
  void shouldExplainALossWhereNobodyWatchedTheRoles() {
    acknowledge();
    history.nemesis(OperationType.FAIL, "role", Map.of());
    fault("power-loss", "n1");
    assertThat(explaining()).containsExactly("power-loss");
  }

  @Test
  void shouldCountAFailOverThatIsReportedAfterTheLossShowed() {
    acknowledge();
    fault("power-loss", "n1");
    history.sent("b", 0);
    roles("n0 down, n1 leader");
    assertThat(explaining(history.finalRead("n1", "b").durability())).containsExactly("power-loss");
  }

  private void acknowledge() {
    roles("n0 leader, n1 follower, n2 follower");
    history.sent("a", 0);
  }

  /** Reports roles, each written as node, role and perhaps a term. */
  private void roles(String roles) {
    for (String report : roles.split(", ", -1)) {
      String[] words = report.split(" ", -1);
      Map<String, Object> value =
          new HashMap<>(Map.of("group", "g", "node", words[0], "role", words[1]));
      if (words.length > 2) {
        value.put("term", Long.valueOf(words[2]));
      }
      history.nemesis(OperationType.INFO, "role", value);
    }
  }

  private void fault(String fault, String nodes) {
    List<String> hit = nodes.isEmpty() ? List.of() : List.of(nodes.split(" ", -1));
    history.nemesis(
        OperationType.INVOKE, fault, Map.of("stage", "inject", "number", faults++, "nodes", hit));
  }

  private List<String> explaining() {
    return explaining(history.finalRead("n0").durability());
  }

  private static List<String> explaining(CheckResult result) {
    assertThat(result.count(AnomalyKind.LOST)).isEqualTo(1);
    return result.explanations().stream()
        .filter(explanation -> explanation.anomaly() == AnomalyKind.LOST)
        .flatMap(explanation -> explanation.faults().stream())
        .map(Explanation.Suspect::fault)
        .distinct()
        .toList();
  }
}
