package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares the pages of the documentation with the cases and the recorded answers. */
class AreaPagesTest {

  @Test
  void shouldStandInTheDocumentationAsItIsInTheCases() throws Exception {
    for (Map.Entry<String, String> page : ConformanceSuite.pages().entrySet()) {
      Path file = Path.of("../../docs/developers/protocol").resolve(page.getKey());
      assertThat(Files.readString(file))
          .as("%s is out of date: ordeal dev protocol docs/developers/protocol", file)
          .isEqualTo(page.getValue());
    }
  }
}
