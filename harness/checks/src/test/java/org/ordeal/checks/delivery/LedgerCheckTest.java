package org.ordeal.checks.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;

class LedgerCheckTest {

  private final List<Operation> history = new ArrayList<>();

  @Test
  void shouldFindMessagesAtOtherOffsetsAndInOtherQueues() throws Exception {
    sent("a", "b");
    read("other-queue", OperationType.OK, "older", "b", "a");
    assertThat(check().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldMissAMessageThatNobodyReturns() throws Exception {
    sent("a", "b");
    read("queue", OperationType.OK, "a");
    CheckResult result = check();
    assertThat(result.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(result.counts()).containsEntry("lost", 1L).containsEntry("acknowledged", 2L);
  }

  @Test
  void shouldNotCallLostWhatMayBeOnANodeThatWasNotRead() throws Exception {
    sent("a", "b");
    read("queue", OperationType.OK, "a");
    read("queue", OperationType.FAIL);
    CheckResult result = check();
    assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.counts()).containsEntry("undecided", 1L);
  }

  @ParameterizedTest
  @CsvSource({"a, FAIL", "b, UNKNOWN", "neither, FAIL"})
  void shouldCallLostOnlyWhatWasAcknowledgedAfterTheRisk(String returned, Verdict verdict)
      throws Exception {
    sent("a", "b");
    read("queue", OperationType.OK, returned);
    history.add(
        new Operation(
            history.size(),
            history.size(),
            Operation.NEMESIS,
            OperationType.INFO,
            "at-risk",
            Map.of("beforeNanos", 2L),
            null,
            null,
            null));
    assertThat(check().verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldCallExpiredWhatIsOlderThanBrokersKeep() throws Exception {
    sent("a", "b");
    read("queue", OperationType.OK, "b");
    expireBefore(2);
    CheckResult result = check();
    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.PASS);
    assertThat(result.counts()).containsEntry("expired", 1L).containsEntry("acknowledged", 1L);
  }

  /** Brokers delete the oldest messages of a queue first. */
  @Test
  void shouldCallLostWhatIsMissingBetweenMessagesThatAreThere() throws Exception {
    sent("a", "b", "c");
    read("queue", OperationType.OK, "a", "c");
    expireBefore(100);
    CheckResult result = check();
    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAIL);
    assertThat(result.counts()).containsEntry("lost", 1L).containsEntry("expired", 0L);
  }

  @ParameterizedTest
  @CsvSource({"t-a, PASS", "t-b, FAIL", "t, FAIL"})
  void shouldLetMessagesExpireOnlyByTheRuleOfTheirGroup(String queues, Verdict verdict)
      throws Exception {
    add(0, OperationType.INVOKE, "send", "old", "t-a-0");
    add(0, OperationType.OK, "send", List.of(0L, "old"), "t-a-0");
    sent("a");
    read("queue", OperationType.OK, "a");
    Map<String, Object> rule = Map.of("beforeNanos", 100, "queues", queues);
    add(Operation.NEMESIS, OperationType.INFO, "expiry", rule, null);
    assertThat(check().verdict()).isEqualTo(verdict);
  }

  /** A restored cluster may refuse the probe that confirms the end of a queue. */
  @Test
  void shouldNeedNoConfirmedEndWhereEveryMessageCameBack() throws Exception {
    sent("a", "b");
    read("queue", OperationType.FAIL, "a");
    assertThat(check().verdict()).isEqualTo(Verdict.UNKNOWN);
    read("queue", OperationType.FAIL, "a", "b");
    assertThat(check().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldNotPassByOtherMessagesOrByExpiryWhereNoEndWasConfirmed() throws Exception {
    sent("a", "b");
    read("queue", OperationType.FAIL, "x", "y");
    assertThat(check().verdict()).isEqualTo(Verdict.UNKNOWN);
    read("queue", OperationType.FAIL, "b");
    expireBefore(2);
    assertThat(check().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  private void expireBefore(long nanos) {
    add(Operation.NEMESIS, OperationType.INFO, "expiry", Map.of("beforeNanos", nanos), null);
  }

  @Test
  void shouldKnowNothingWhereNothingWasRead() throws Exception {
    sent("a");
    assertThat(check().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"a, UNKNOWN", "b, PASS"})
  void shouldNotCallAHoleInACopyExpired(String returned, Verdict verdict) throws Exception {
    sent("a", "b", "c");
    read("copy", OperationType.OK, returned, "c");
    expireBefore(100);
    CheckResult result = check();
    assertThat(result.verdict()).as(result.reason()).isEqualTo(verdict);
  }

  private void sent(String... values) {
    for (int i = 0; i < values.length; i++) {
      add(0, OperationType.INVOKE, "send", values[i], "queue");
      add(0, OperationType.OK, "send", List.of((long) i, values[i]), "queue");
    }
  }

  private void read(String queue, OperationType end, String... values) {
    List<Object> pairs = new ArrayList<>();
    for (String value : values) {
      pairs.add(List.of((long) pairs.size(), value));
    }
    add(1, OperationType.INVOKE, "drain", 0L, queue);
    add(1, OperationType.OK, "drain", pairs, queue);
    add(1, OperationType.INVOKE, "drain-end", null, queue);
    add(1, end, "drain-end", List.of(0L, (long) pairs.size()), queue);
  }

  private void add(
      int process, OperationType type, String f, @Nullable Object value, @Nullable String key) {
    long index = history.size();
    history.add(
        new Operation(
            index,
            index,
            process,
            type,
            f,
            value,
            key,
            "n0",
            type == OperationType.FAIL ? "down" : null));
  }

  private CheckResult check() throws Exception {
    return new LedgerCheck().check(HistorySource.of("ledger", history), CheckBudget.standard());
  }
}
