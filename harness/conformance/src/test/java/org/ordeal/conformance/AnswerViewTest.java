package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cluster.wire.LenientJson;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.conformance.Observation.Reaction;
import org.ordeal.conformance.RequestTemplates.BodyKind;

/** Names and values of an answer: what a comparison can see. */
class AnswerViewTest {

  private static Map<String, String> view(Map<String, String> fields, boolean binary, String body) {
    return AnswerView.of(
        new Observation(
            Reaction.ANSWERED,
            new WireCommand(
                0, 1, 1, binary, "", fields, body.getBytes(StandardCharsets.UTF_8), "")),
        BodyKind.JSON,
        "",
        UnaryOperator.identity());
  }

  @Test
  void shouldTellTextFromNumbersInJson() {
    assertThat(LenientJson.parse("{{\"b\":1,\"a\":\"x\"}:{0:true}}"))
        .isEqualTo(Map.of("{a=x,b=1}", Map.of("0", "true")));
    assertThat(LenientJson.parse("{\"0\":\"true\",\"a\":[1,\"1\"]}").toString())
        .isEqualTo("{\"0\"=\"true\", a=[1, \"1\"]}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[1 2]", "[1,]", "[,1]", "{\"a\":1 \"b\":2}", "{\"a\":1,}", "{\"a\":1,,\"b\":2}"})
  void shouldNotTakeForJsonWhatNoClientReads(String text) {
    assertThatThrownBy(() -> LenientJson.parse(text)).isInstanceOf(IllegalArgumentException.class);
    // Such an answer is like no recorded one.
    assertThat(view(Map.of(), false, text)).containsEntry("body", text);
  }

  @Test
  void shouldFindThePositionOfEachMessageInItsId() {
    String address = "7F00000100002A9F";
    assertThat(view(Map.of("msgId", address + "000000000000000A", "queueOffset", "0"), false, ""))
        .containsEntry("position", "10");
    assertThat(
            view(
                Map.of(
                    "msgId",
                    address + "0000000000000001," + address + "0000000000000002",
                    "queueOffset",
                    "0"),
                false,
                ""))
        .containsEntry("position[0]", "1")
        .containsEntry("position[1]", "2")
        .containsKey("fields.msgId[1]");
  }

  @Test
  void shouldTellTheFormatOfTheHeader() {
    assertThat(view(Map.of(), true, "")).containsEntry("header", "binary");
    assertThat(view(Map.of(), false, "")).doesNotContainKey("header");
  }
}
