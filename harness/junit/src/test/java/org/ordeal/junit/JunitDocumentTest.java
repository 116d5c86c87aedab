package org.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.systems.ReferenceProvider;

class JunitDocumentTest {

  @Test
  void shouldShowTheExampleThatTheBuildRuns() throws IOException {
    Path home = ReferenceProvider.home();
    String example =
        Files.readString(
            home.resolve("harness/example/src/test/java/com/example/OrdersChaosIT.java"));

    assertThat(home.resolve("docs/tutorials/junit.md"))
        .content()
        .contains(example.substring(example.indexOf("class OrdersChaosIT")));
  }
}
