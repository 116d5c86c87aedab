package org.ordeal.history.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/** Pins the settings in which the defaults of Jackson 3 would change the stored formats. */
class StableJsonTest {
  private final ObjectMapper json = StableJson.mapper().build();

  record Sample(String text, long count, TimeUnit unit) {}

  @Test
  void shouldWriteTheStoredBytes() {
    byte[] written = json.writeValueAsBytes(new Sample("a/é😀", 1, TimeUnit.DAYS));

    assertThat(new String(written, UTF_8))
        .isEqualTo("{\"text\":\"a/é\\uD83D\\uDE00\",\"count\":1,\"unit\":\"DAYS\"}");
  }

  @Test
  void shouldReadAnAbsentNumberAsZero() {
    assertThat(json.readValue("{\"text\":\"\",\"unit\":\"DAYS\"}", Sample.class).count()).isZero();
  }

  @Test
  void shouldRefuseAnUnknownField() {
    assertThatThrownBy(() -> json.readValue("{\"other\":1}", Sample.class))
        .isInstanceOf(UnrecognizedPropertyException.class);
  }

  @Test
  void shouldReadAndWriteAThousandLevels() {
    String deep = "[".repeat(1_000) + "]".repeat(1_000);

    assertThat(json.writeValueAsString(json.readTree(deep))).isEqualTo(deep);
  }
}
