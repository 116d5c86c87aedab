package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Expected answers from several passes, and what is unlike them. */
class AnswerRecorderTest {

  private static Answers pass(String id, String time) {
    return new Answers(
        List.of(
            Map.of("code", "0", "fields.msgId", id),
            Map.of("code", "0", "message[0].id", id, "message[0].time", time)));
  }

  private static final Answers EXPECTED =
      AnswerRecorder.merge(
          List.of(
              pass("0123456789ABCDEF0123456789ABCDEF", "12"),
              pass("1123456789ABCDEF0123456789ABCDEF", "345")));

  private static int differences(Answers answers) {
    return EXPECTED.differences(answers).size();
  }

  /** Returns what is expected of a value that is the same in two passes. */
  private static String constant(String path, String value) {
    Answers pass = new Answers(List.of(Map.of(path, value)));
    return AnswerRecorder.merge(List.of(pass, pass)).steps().getFirst().getOrDefault(path, "");
  }

  @Test
  void shouldTellConstantsVariablesAndReferencesApart() {
    assertThat(EXPECTED.steps().get(0))
        .containsEntry("code", "0")
        .containsEntry("fields.msgId", "<id>");
    assertThat(EXPECTED.steps().get(1))
        .containsEntry("message[0].id", "<0 fields.msgId>")
        .containsEntry("message[0].time", "<number>");
  }

  @Test
  void shouldExpectReviveQueueZeroOnlyOfARefusedPop() {
    String now = Long.toString(System.currentTimeMillis());
    Answers served = new Answers(List.of(Map.of("fields.reviveQid", "0", "fields.popTime", now)));

    assertThat(AnswerRecorder.merge(List.of(served, served)).steps().getFirst())
        .containsEntry("fields.reviveQid", "<number>");
    assertThat(constant("fields.reviveQid", "0")).isEqualTo("0");
  }

  @Test
  void shouldNotTakeForAConstantWhatIsEqualByChance() {
    assertThat(constant("fields.popTime", Long.toString(System.currentTimeMillis())))
        .isEqualTo("<time>");
    assertThat(constant("message[0].commitLogOffset", "4711")).isEqualTo("<number>");
    assertThat(constant("body.consumeTps", "0.0")).isEqualTo("<decimal>");
  }

  @Test
  void shouldKeepValuesThatSayThatThereIsNone() {
    assertThat(constant("fields.timestamp", "-1")).isEqualTo("-1");
    assertThat(constant("message[0].preparedTransactionOffset", "0")).isEqualTo("0");
    assertThat(constant("fields.reviveQid", "0")).isEqualTo("0");
  }

  @Test
  void shouldAcceptAnotherPassAndNoOtherValue() {
    String id = "2123456789ABCDEF0123456789ABCDEF";
    assertThat(differences(pass(id, "6"))).isZero();
    assertThat(differences(pass(id, "x"))).isOne();
    assertThat(differences(pass("short", "6"))).isOne();
    assertThat(
            differences(
                new Answers(
                    List.of(
                        Map.of("code", "1", "fields.msgId", id),
                        Map.of("code", "0", "message[0].id", "another", "more", "1")))))
        .as("the code, the reference, a missing value and one too many")
        .isEqualTo(4);
  }

  @Test
  void shouldRefuseToRecordWhatIsThereOnlySometimesAndCodesThatVary() {
    Answers without = new Answers(List.of(Map.of("code", "0")));
    Answers with = new Answers(List.of(Map.of("code", "0", "x", "1")));
    assertThatThrownBy(() -> AnswerRecorder.merge(List.of(without, with)))
        .hasMessageContaining("x in some passes only");
    Answers refused = new Answers(List.of(Map.of("code", "1")));
    assertThatThrownBy(() -> AnswerRecorder.merge(List.of(without, refused)))
        .hasMessageContaining("codes [0, 1]");
  }
}
