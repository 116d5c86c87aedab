package org.ordeal.checks.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;

/** Tests a queue of which a, b and c are old enough to expire, and d and e are not. */
class ExpiryTest {

  private static final String[] ALL = {"a", "b", "c", "d", "e"};

  private static LogHistory sent() {
    LogHistory history = new LogHistory().sent("a", 0).sent("b", 1).sent("c", 2).poll(0, "a");
    return history.at(5_000).sent("d", 3).sent("e", 4).at(9_000);
  }

  private static LogHistory expiring(LogHistory history) {
    return history.nemesis(OperationType.INFO, "expiry", Map.of("beforeNanos", 2_000_000_000L));
  }

  @Test
  void shouldCountOldMessagesThatEachNodeDeletesAtItsOwnTime() {
    CheckResult result =
        expiring(sent()).drainFrom("n0", 2, ALL).drainFrom("n1", 3, ALL).durability();

    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.PASS);
    assertThat(result.counts()).containsEntry("expired", 2L).containsEntry("served", 3L);
  }

  @Test
  void shouldLetAWholeQueueExpire() {
    LogHistory history = expiring(new LogHistory().sent("a", 0).sent("b", 1).at(9_000));
    assertThat(history.drainFrom("n0", 2, "a", "b").durability().anomalies()).isEmpty();
  }

  @Test
  void shouldMissWhatWasDeletedBeforeItsTime() {
    assertThat(sent().drainFrom("n0", 2, ALL).durability().count(AnomalyKind.LOST)).isEqualTo(2);
    assertThat(expiring(sent()).drainFrom("n0", 4, ALL).durability().count(AnomalyKind.LOST))
        .isOne();
    CheckResult one = expiring(sent()).drainFrom("n0", 4, ALL).finalRead("n1", ALL).durability();
    assertThat(one.count(AnomalyKind.DIVERGENCE)).isOne();
  }

  @Test
  void shouldMissAnOldMessageBehindTheBeginning() {
    CheckResult result = expiring(sent()).drainFrom("n0", 1, "a", "b", "", "d", "e").durability();
    assertThat(result.count(AnomalyKind.LOST)).isOne();
  }

  @Test
  void shouldNotHideALossWhoseOffsetWasGivenOutAgain() {
    LogHistory history = new LogHistory().sent("a", 0).sent("b", 0).at(5_000).sent("c", 1);
    assertThat(expiring(history).drainFrom("n0", 1, "b", "c").durability().verdict())
        .isEqualTo(Verdict.FAIL);
  }
}
