package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BreakerCommandIT {

  @TempDir private Path directory;

  private BreakerCommand start(String command) {
    Map<String, String> environment =
        Map.of("PATH", System.getenv("PATH"), "ORDEAL_SECRET_KEY", "hunter2", "KUBECONFIG", "/k");
    return BreakerCommand.start(
        command, directory.resolve("out"), directory.resolve("log"), environment);
  }

  @Test
  void shouldGetTheEnvironmentWithoutTheAccount() {
    try (BreakerCommand command = start("env")) {
      await().until(() -> !command.running());
      assertThat(command.failure()).isEmpty();
    }
    assertThat(directory.resolve("out"))
        .content()
        .contains("KUBECONFIG=/k", BreakerCommand.LOG_VARIABLE)
        .doesNotContain("hunter2");
  }

  @Test
  void shouldEndWhatTheCommandStarted() throws Exception {
    Path out = directory.resolve("out");
    ProcessHandle child;
    try (BreakerCommand _ = start("tail -f /dev/null & echo $!; wait")) {
      await().until(() -> Files.readString(out).endsWith("\n"));
      child = ProcessHandle.of(Long.parseLong(Files.readString(out).strip())).orElseThrow();
    }
    // An orphan that nobody reaps stays as a zombie, which has no command.
    await().until(() -> child.info().command().isEmpty());
  }
}
