package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreCommandTest {
  @TempDir Path store;

  @Test
  void shouldTellUntriedDamagedAndMissingStoresByExitCode() throws IOException {
    Files.createDirectory(store.resolve("commitlog"));
    CommandRun untried = CommandRun.of("check", store.toString());
    assertThat(untried.code()).isEqualTo(2);
    assertThat(untried.output()).contains("--system");
    assertThat(CommandRun.of("check", store.toString(), "nowhere").code()).isEqualTo(64);
    Files.createFile(store.resolve("epochFileCheckpoint"));
    CommandRun damaged = CommandRun.of("check", store.toString(), "--json");
    assertThat(damaged.code()).isEqualTo(1);
    assertThat(damaged.output().strip())
        .hasLineCount(1)
        .contains("\"broken-epochs\"", "epochFileCheckpoint");
  }
}
