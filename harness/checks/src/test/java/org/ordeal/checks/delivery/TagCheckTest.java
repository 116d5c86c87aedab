package org.ordeal.checks.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.ordeal.history.CheckResult;
import org.ordeal.history.LogOperations;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;

class TagCheckTest {

  private static CheckResult skipping(Script script, String offsets) {
    return script
        .invoke(9, LogOperations.FINAL_READ, 0L)
        .end(
            9,
            OperationType.OK,
            List.of(List.of(0L, "a"), List.of(1L, "b")),
            LogOperations.SKIPPED_BY_TAG + offsets)
        .check(new TagCheck());
  }

  @Test
  void shouldFailAnAcknowledgedMessageThatTheConsumerOfItsTagSkips() {
    CheckResult result = skipping(new Script().sent("a", 0).sent("b", 1), "1");

    assertThat(result.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(result.counts()).containsEntry("skipped-by-tag", 1L);
    assertThat(result.reason()).contains("the message b of");
    assertThat(result.anomalies().getFirst().operations()).hasSize(2);
  }

  @Test
  void shouldFailDelayedMessagesAndCommandsOfARegisterToo() {
    CheckResult result = skipping(new Script().done(LogOperations.SEND, "a", "a"), "0 1");

    assertThat(result.counts()).containsEntry("skipped-by-tag", 2L);
  }

  @Test
  void shouldBeQuietAboutAMessageThatWasNotAcknowledged() {
    Script script =
        new Script().sent("a", 0).invoke(1, LogOperations.SEND, "b").info(1, "b", "time-out");

    assertThat(skipping(script, "1").verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldBeQuietWhereNothingIsSkipped() {
    assertThat(new Script().sent("a", 0).readToEnd("a").check(new TagCheck()).verdict())
        .isEqualTo(Verdict.PASS);
  }
}
