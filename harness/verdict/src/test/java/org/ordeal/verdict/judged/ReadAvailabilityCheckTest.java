package org.ordeal.verdict.judged;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.delivery.ReadAvailabilityCheck;
import org.ordeal.checks.delivery.Script;
import org.ordeal.history.CheckResult;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;

class ReadAvailabilityCheckTest {

  private static final String QUEUE = "t0-g0-0";

  private final HistoryCheck check = new WithWaivers(new ReadAvailabilityCheck());

  private static Script role(Script script, String node, String role) {
    return script.nemesis(
        OperationType.INFO, "role", Map.of("node", node, "group", "g0", "role", role));
  }

  /** A group whose master goes down after 5 s. */
  private static Script masterDown() {
    Script script = role(role(new Script().on(QUEUE), "n0", "leader"), "n1", "follower");
    return role(read(script.at(4_900)).at(5_000), "n0", "down").by("n1");
  }

  private static Script read(Script script) {
    return script.done("poll", 0L, List.of(List.of(0L, "a")));
  }

  private CheckResult masterBack(Script script) {
    return read(role(script.at(35_000), "n0", "leader")).check(check);
  }

  @Test
  void shouldPassWhereAnotherReplicaServes() {
    Script script = masterDown();
    for (long millis = 8_000; millis < 35_000; millis += 5_000) {
      read(script.at(millis));
    }
    CheckResult result = masterBack(script);
    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.PASS);
    assertThat(result.counts()).containsEntry("reads-without-master", 6L);
  }

  @Test
  void shouldFindConsumersThatNobodyServes() {
    CheckResult result = masterBack(masterDown());
    assertThat(result.counts()).containsEntry("unserved-reads", 1L);
    assertThat(result.reason()).contains("for 30.0 s");
  }

  @Test
  void shouldNotTakeEmptyAnswersForService() {
    Script script = masterDown();
    for (long millis = 8_000; millis < 35_000; millis += 5_000) {
      script.at(millis).done("poll", 1L, List.of());
    }
    assertThat(masterBack(script).counts()).containsEntry("unserved-reads", 1L);
    Script silent = role(role(new Script().on(QUEUE), "n0", "leader"), "n1", "follower");
    assertThat(silent.done("poll", 0L, List.of()).check(check).verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldFindAGapThatEndsBeforeTheMasterIsBack() {
    assertThat(masterBack(read(masterDown().at(34_000))).counts())
        .containsEntry("unserved-reads", 1L);
  }

  @Test
  void shouldAskNothingOfAGroupThatIsDownAltogether() {
    assertThat(masterBack(role(masterDown(), "n1", "down")).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldNotBlameTheBrokersForTheNetwork() {
    Script script =
        masterDown()
            .nemesis(OperationType.INVOKE, "partition", Map.of("stage", "inject", "number", 1L));
    assertThat(masterBack(script).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({
    "pause, c0, UNKNOWN",
    "kill, ns0, UNKNOWN",
    "disk-stall, n1, UNKNOWN",
    "kill, n0, FAIL"
  })
  void shouldBlameAReplicaOnlyIfNoFaultKeepsConsumersFromIt(
      String fault, String node, Verdict verdict) {
    assertThat(masterBack(fault(masterDown(), fault, "in force", node)).verdict())
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "partition, 20000, FAIL",
    "partition, 30000, UNKNOWN",
    "disk-stall, 20000, FAIL",
    "disk-loss, 20000, UNKNOWN"
  })
  void shouldCountFromTheEndOfAFaultThatTookNoData(String fault, long healed, Verdict verdict) {
    Script script = fault(masterDown(), fault, "in force", "n1").at(healed);
    assertThat(masterBack(fault(script, fault, "healed", "n1")).verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldNotWaiveTheTimeBeforeAFault() {
    Script script = fault(masterDown().at(20_000), "partition", "in force", "n1");
    assertThat(masterBack(script).counts()).containsEntry("unserved-reads", 1L);
  }

  @Test
  void shouldBlameTheReplicaThatNoFaultHit() {
    Script script = role(role(new Script().on(QUEUE), "n0", "leader"), "n1", "follower");
    role(read(role(script, "n2", "follower")).at(5_000), "n0", "down");
    assertThat(masterBack(fault(script, "pause", "in force", "n1")).verdict())
        .isEqualTo(Verdict.FAIL);
  }

  /**
   * The last reads before a new master is seen may be its own, and the old one may be slow only.
   */
  @ParameterizedTest
  @CsvSource({"5500, n1, PASS", "5500, n0, UNKNOWN", "7500, n1, UNKNOWN", "9000, n1, UNKNOWN"})
  void shouldPassAShortOutageOnlyIfAFollowerServedInIt(
      long readMillis, String node, Verdict verdict) {
    Script script = fault(masterDown(), "kill", "in force", "n0");
    if (readMillis < 8_000) {
      read(script.at(readMillis).by(node));
    }
    assertThat(read(role(script.at(8_000), "n1", "leader")).check(check).verdict())
        .isEqualTo(verdict);
  }

  private static Script fault(Script script, String fault, String stage, String node) {
    if (stage.equals("in force")) {
      script.nemesis(OperationType.INVOKE, fault, Map.of("stage", "inject", "number", 0L));
    }
    return script.nemesis(
        OperationType.INFO, fault, Map.of("stage", stage, "number", 0L, "nodes", List.of(node)));
  }

  @Test
  void shouldProveNothingWithoutReads() {
    assertThat(role(new Script(), "n0", "leader").check(check).verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }
}
