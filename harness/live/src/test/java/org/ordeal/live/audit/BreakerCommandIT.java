package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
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
  void shouldRefuseOnlyAProgramThatIsMissing() {
    assertThatThrownBy(() -> BreakerCommand.check("no-kubectl delete pod broker-0"))
        .hasMessageContaining("needs no-kubectl");
    Stream.of(null, "env", "A=b env", "cd /; x", "for i in 1; do x; done", "f () { x; }; f", "(x)")
        .forEach(BreakerCommand::check);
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
