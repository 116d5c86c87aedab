package org.ordeal.history.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.ordeal.history.Operation;

class PlainLinesTest {
  private static final String LINE =
      "{'index':0,'time':10,'process':7,'type':'ok','f':'poll','value':[[3,'a#1'],[-1],[]],'key':'q','node':'n0','error':'e'}"
          .replace('\'', '"');

  /** Whatever one byte is changed to, the shortcut declines or agrees with the JSON parser. */
  @Test
  void shouldAgreeWithTheParserOnEveryLineThatItTakes() throws IOException {
    PlainLines shortcut = new PlainLines();
    int taken = 0;
    for (int at = 0; at < LINE.length(); at++) {
      for (String other : List.of("", "0", "-", ".", ",", "]", "\"", "\\", "é", "9".repeat(19))) {
        String line = LINE.substring(0, at) + other + LINE.substring(at + 1);
        LineSource source = new LineSource(stream(line), "test");
        source.advance();
        Operation read = shortcut.read(source);
        if (read != null) {
          taken++;
          assertThat(new JsonLines(stream(" " + line), "test", 100).next(0, 0))
              .as(line)
              .isEqualTo(read);
        }
      }
    }
    assertThat(taken).isGreaterThan(20);
  }

  private static InputStream stream(String line) {
    return new ByteArrayInputStream((line + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
