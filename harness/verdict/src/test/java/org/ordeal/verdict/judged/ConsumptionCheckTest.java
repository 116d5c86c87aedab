package org.ordeal.verdict.judged;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.log.ConsumptionCheck;
import org.ordeal.checks.log.LogHistory;
import org.ordeal.history.CheckResult;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.typed.History;

class ConsumptionCheckTest {

  private static LogHistory commit(LogHistory history, long offset) {
    return history.invoke(9, "commit", offset, "n0").ok(9, offset);
  }

  private static CheckResult check(LogHistory history) {
    return history.check(new WithWaivers(new ConsumptionCheck(), WithWaivers.APACHE));
  }

  @Test
  void shouldPassWhenOffsetsComeInOrderAndTheGroupsOffsetWasCommitted() {
    LogHistory history = new LogHistory().poll(0, "1.0", "1.1").poll(2);
    commit(history, 1);
    commit(history, 2);
    history.invoke(9, "committed", null, "n0").ok(9, 2L);

    assertThat(check(history).verdict()).isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @CsvSource({"false, 5000, FAIL", "true, 5000, PASS", "true, 30000, PASS"})
  void shouldLetAnOffsetGoBackOnlyAcrossAFault(boolean fault, long millis, Verdict verdict) {
    LogHistory history = commit(commit(new LogHistory().poll(0, "1.0", "1.1"), 1), 2).at(millis);

    assertThat(check(asked(fault ? killed(history) : history, 1L)).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "kill, n0, n0, PASS",
    "kill, n1, n0, FAIL",
    "pause, n0, n0, FAIL",
    "pause, n0, n1, PASS"
  })
  void shouldLetAnOffsetGoBackOnlyIfItsMasterEndedOrAnotherLed(
      String fault, String hit, String leader, Verdict verdict) {
    LogHistory history = commit(commit(new LogHistory().poll(0, "1.0", "1.1"), 1), 2);
    history.nemesis(OperationType.INVOKE, fault, Map.of("stage", "inject", "nodes", List.of(hit)));
    for (String node : List.of(leader, "n0")) {
      history.nemesis(
          OperationType.INFO, "role", Map.of("node", node, "group", "g0", "role", "leader"));
    }

    assertThat(check(asked(history, 1L)).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"2, PASS", "1, FAIL"})
  void shouldWantAnOffsetAgainThatHasSurvivedARestart(long second, Verdict verdict) {
    LogHistory history = commit(commit(new LogHistory().poll(0, "1.0", "1.1", "1.2"), 1), 2);
    commit(asked(killed(history), 2L), 3);
    assertThat(check(asked(killed(history), second)).verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldLetACommitWithoutAnAnswerTakeEffectLate() {
    LogHistory history = new LogHistory().poll(0, "1.0", "1.1").invoke(8, "commit", 1L, "n0");

    assertThat(check(asked(commit(history, 2), 1L)).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldLetEachCommitWithoutAnAnswerTakeEffectOnce() {
    LogHistory history = new LogHistory().poll(0, "1.0", "1.1", "1.2");
    history.invoke(7, "commit", 1L, "n0").invoke(8, "commit", 1L, "n0");
    asked(commit(history, 2), 1L);
    assertThat(check(asked(commit(history, 2), 1L)).verdict()).isEqualTo(Verdict.PASS);

    assertThat(check(asked(commit(history, 3), 1L)).counts())
        .containsOnlyKeys("group-offset-regression");
  }

  @Test
  void shouldFindASkip() {
    LogHistory history =
        new LogHistory()
            .invoke(1, "poll", 3L, "n0")
            .ok(1, List.of(List.of(3L, "a"), List.of(6L, "b")));

    CheckResult result = check(history);

    assertThat(result.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(result.counts()).containsOnlyKeys("poll-skip");
    assertThat(result.anomalies().getFirst().summary()).contains("2 were left out");
  }

  @Test
  void shouldFindAPollThatGoesBack() {
    LogHistory history =
        new LogHistory()
            .invoke(1, "poll", 3L, "n0")
            .ok(1, List.of(List.of(3L, "a"), List.of(2L, "b")));

    assertThat(check(history).counts()).containsOnlyKeys("nonmonotonic-poll");
  }

  @Test
  void shouldFindAGroupOffsetThatNobodyCommitted() {
    LogHistory history = new LogHistory();
    commit(history, 5);
    history.invoke(9, "committed", null, "n0").ok(9, 4L);

    assertThat(check(history).counts()).containsOnlyKeys("group-offset-regression");
  }

  private static LogHistory asked(LogHistory history, @Nullable Long answer) {
    return history.invoke(9, "committed", null, "n0").ok(9, answer);
  }

  private static LogHistory killed(LogHistory history) {
    return history
        .nemesis(OperationType.INVOKE, "power-loss", "inject")
        .nemesis(OperationType.INFO, "power-loss", "healed");
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(longs = 0)
  void shouldFindGroupOffsetsThatAFaultTook(@Nullable Long none) {
    LogHistory history = commit(new LogHistory().poll(0, "1.0", "1.1"), 2).at(11_000);

    CheckResult result =
        asked(killed(history), none).check(new WithWaivers(new ConsumptionCheck()));

    assertThat(result.counts()).containsOnlyKeys("group-offset-regression");
    assertThat(result.explanations()).hasSize(1);
  }

  @Test
  void shouldNotKnowWhereAFaultTookAnOffsetThatWasNotYetStored() {
    LogHistory history = commit(new LogHistory().poll(0, "1.0", "1.1"), 2).at(5_000);

    assertThat(check(asked(killed(history), null)).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldNotFailANewLeaderThatLacksWhatTheOldOneTookDuringTheFault() {
    LogHistory history =
        new LogHistory()
            .poll(0, "1.0", "1.1")
            .nemesis(OperationType.INVOKE, "power-loss", "inject")
            .nemesis(OperationType.INFO, "power-loss", "inject");

    assertThat(check(asked(commit(history, 2), null)).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldNotExplainAnOffsetThatWasCommittedAfterTheRecovery() {
    LogHistory history = killed(commit(new LogHistory().poll(0, "1.0", "1.1"), 1));
    history.nemesis(OperationType.INFO, "recovery", Map.of());

    CheckResult result = check(asked(commit(history, 2), null));

    assertThat(result.counts()).containsOnlyKeys("group-offset-regression");
    assertThat(result.explanations()).isEmpty();
  }

  @Test
  void shouldFindAGroupOffsetThatIsGoneInQuietTimes() {
    LogHistory history = commit(new LogHistory().poll(0, "1.0", "1.1"), 2);

    CheckResult result = check(asked(history, null));

    assertThat(result.counts()).containsOnlyKeys("group-offset-regression");
    assertThat(result.explanations()).isEmpty();
  }

  @Test
  void shouldNotPassWherePollsReturnNothing() {
    CheckResult result = check(new LogHistory().sent("1.0", 0).poll(0).poll(0));

    assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.reason()).contains("2 polls returned no message");
  }

  @Test
  void shouldNotKnowWhereNothingWasConsumed() {
    assertThat(check(new LogHistory().sent("1.0", 0)).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldFindAnOffsetThatIsGoneAfterAHarmlessFault() {
    LogHistory history =
        commit(new LogHistory().poll(0, "1.0", "1.1"), 2)
            .nemesis(OperationType.INVOKE, "latency", "inject");
    assertThat(check(asked(history, null)).counts()).containsOnlyKeys("group-offset-regression");
  }

  @Test
  void shouldFindAnOffsetThatIsGoneAfterAReportOfARole() {
    LogHistory history =
        commit(new LogHistory().poll(0, "1.0", "1.1"), 2)
            .nemesis(
                OperationType.INFO, "role", Map.of("node", "n0", "group", "g0", "role", "leader"));
    assertThat(check(asked(history, null)).counts()).containsOnlyKeys("group-offset-regression");
  }

  @ParameterizedTest
  @CsvSource({"false, UNKNOWN", "true, PASS"})
  void shouldWaiveAnElectionOnlyIfTheClusterHadNotCaughtUp(boolean recovering, Verdict verdict)
      throws IOException {
    LogHistory history = new LogHistory().poll(0, "1.0", "1.1");
    history.nemesis(
        OperationType.INFO, "role", Map.of("node", "n0", "group", "g0", "role", "leader"));
    killed(history).nemesis(OperationType.INFO, recovering ? "recovery" : "caught-up", Map.of());
    commit(commit(history.at(1_000).sent("1.2", 2), 1), 2).at(2_000);
    history.nemesis(
        OperationType.INFO, "role", Map.of("node", "n0", "group", "g0", "role", "follower"));
    history.nemesis(
        OperationType.INFO, "role", Map.of("node", "n1", "group", "g0", "role", "leader"));
    history.at(3_000).nemesis(OperationType.INFO, "caught-up", Map.of());
    History decoded = history.invoke(9, "committed", null, "n1").ok(9, 1L).source();
    assertThat(
            new WithWaivers(new ConsumptionCheck(), WithWaivers.APACHE)
                .check(decoded, CheckBudget.standard())
                .verdict())
        .isEqualTo(verdict);
  }
}
