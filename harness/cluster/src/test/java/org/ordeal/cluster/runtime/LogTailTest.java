package org.ordeal.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTailTest {

  @Test
  void shouldQuoteNoSecretThatANodeHasLogged(@TempDir Path node) throws IOException {
    Files.writeString(node.resolve("broker.conf"), "storePassword=hunter2\nbrokerName=group0\n");
    Files.writeString(node.resolve(LogTail.CONSOLE), "group0 starts\ncannot log in with hunter2\n");

    assertThat(LogTail.of(node, 5)).containsExactly("group0 starts", "cannot log in with *******");
  }

  @Test
  void shouldQuoteTheLogInPlaceOfItsConfiguration(@TempDir Path node) throws IOException {
    Files.writeString(
        node.resolve(LogTail.CONSOLE), "09:53:48,118 |-INFO in Logger - attached\n".repeat(9));
    Files.writeString(Files.createDirectory(node.resolve("logs")).resolve("store.log"), "damaged");

    assertThat(LogTail.of(node, 5)).containsExactly("damaged");
  }
}
