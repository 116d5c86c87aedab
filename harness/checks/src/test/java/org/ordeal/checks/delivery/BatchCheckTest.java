package org.ordeal.checks.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Verdict;

class BatchCheckTest {

  private final BatchCheck check = new BatchCheck();

  private static String part(int number) {
    return BatchCheck.value("1.0", number, 3);
  }

  private static Script acknowledged() {
    return new Script().sent(part(0), 1).sent(part(1), 2).sent(part(2), 3);
  }

  @Test
  void shouldPassABatchInOnePiece() {
    CheckResult result = acknowledged().readToEnd("x", part(0), part(1), part(2)).check(check);
    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldFindABatchOfWhichAPartIsMissing() {
    CheckResult result = acknowledged().readToEnd("x", part(0), part(1)).check(check);
    assertThat(result.counts()).containsEntry("torn-batch", 1L);
    assertThat(result.reason()).contains("serves 2 of them");
  }

  @Test
  void shouldFindABatchWithAStrangerInIt() {
    CheckResult result = acknowledged().readToEnd(part(0), "x", part(1), part(2)).check(check);
    assertThat(result.counts()).containsEntry("torn-batch", 1L);
    assertThat(result.reason()).contains("not at consecutive offsets");
  }

  @Test
  void shouldLeaveToOthersABatchThatIsGoneAltogether() {
    assertThat(acknowledged().readToEnd("x").check(check).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldCountPartsOfABatchThatNobodyAcknowledged() {
    Script script = new Script().sent("other", 0).sent(BatchCheck.value("2.0", 0, 1), 1);
    script.invoke(1, "send", part(0)).info(1, part(0), "timeout");
    CheckResult result =
        script.readToEnd("other", BatchCheck.value("2.0", 0, 1), part(0)).check(check);
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.counts()).containsEntry("partly-stored", 1L);
  }

  @Test
  void shouldBelieveTheSecondDrain() {
    Script script =
        acknowledged().readToEnd("x", part(0)).readToEnd("x", part(0), part(1), part(2));
    assertThat(script.check(check).verdict()).isEqualTo(Verdict.PASS);
  }
}
