package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.history.CheckResult;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Verdict;

class MessageTotalsTest {

  @Test
  void shouldCountAsLostWhatConsumersMiss() {
    MessageCounts counts =
        totals("delay", Verdict.FAIL, Map.of("never-delivered", 3L, "consumed-then-lost", 4L));
    assertThat(counts.lost()).isEqualTo(7);
    assertThat(counts.served()).isEqualTo(93);
  }

  @Test
  void shouldNotCallServedWhatACheckCouldNotJudge() {
    MessageCounts counts = totals("transactions", Verdict.UNKNOWN, Map.of());
    assertThat(counts.undecided()).isEqualTo(100);
    assertThat(totals("transactions", Verdict.PASS, Map.of()).served()).isEqualTo(100);
  }

  @Test
  void shouldTakeTheClassesOfTheCheckThatHasThem() {
    Map<String, Long> classes = Map.of("acknowledged", 90L, "lost", 1L, "consumed-then-lost", 5L);
    assertThat(totals("durability", Verdict.FAIL, classes))
        .satisfies(counts -> assertThat(counts.lost()).isEqualTo(1))
        .satisfies(counts -> assertThat(counts.acknowledged()).isEqualTo(90));
  }

  @Test
  void shouldCountAsUnreadableWhatALogStillHolds() {
    MessageCounts counts =
        totals("delay", Verdict.FAIL, Map.of("never-delivered", 5L, "never-delivered-in-log", 2L));
    assertThat(counts.lost()).isEqualTo(3);
    assertThat(counts.unreadable()).isEqualTo(2);
    assertThat(counts.served()).isEqualTo(95);
  }

  @Test
  void shouldNotCallServedWhatAFailedCheckCouldNotJudge() {
    CheckResult check =
        new CheckResult(
            "delay",
            Verdict.FAIL,
            "early",
            10,
            0,
            Map.of("early-delivery", 1L),
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            "Not drained.");
    assertThat(MessageTotals.of(Map.of("delay", check), 120, 100).undecided()).isEqualTo(100);
  }

  private static MessageCounts totals(String name, Verdict verdict, Map<String, Long> counts) {
    CheckResult check =
        new CheckResult(name, verdict, "because", 10, 0, counts, List.of(), Map.of());
    return MessageTotals.of(Map.of(name, check), 120, 100);
  }
}
