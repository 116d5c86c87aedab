package org.ordeal.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LenientJsonTest {

  @Test
  void shouldReadKeysThatAreNumbersOrObjects() {
    assertThat(LenientJson.parse(" {0: [1.5E3, \"1\", null, []], {\"b\":1,\"a\":\"x\"}:{}}\n"))
        .isEqualTo(
            Map.of("0", List.of("1.5E3", "\"1\"", "null", List.of()), "{a=x,b=1}", Map.of()));
  }

  @Test
  void shouldReadALongStringWithManyEscapes() {
    assertThat(LenientJson.parse('"' + "a\\\"\\u0001\\'\t".repeat(50_000) + '"'))
        .isEqualTo("a\"\1'\t".repeat(50_000));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[1,]",
        "{1:2,}",
        "[,1]",
        "[1 2]",
        "{1}",
        "[1",
        "{} 1",
        "{}x",
        "\"a",
        "\"\\u1\""
      })
  void shouldRefuseMalformedJson(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> LenientJson.parse(text));
  }
}
