package org.ordeal.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.systems.ReferenceProvider;

/** Runs the script of {@code action.yml} on an archive whose launcher only prints a line. */
@EnabledOnOs(OS.LINUX)
class GitHubActionTest {

  private static final String RELEASE =
      """
      mkdir release && echo 'echo "launched $1"' >release/ordeal && chmod +x release/ordeal
      tar -czf release.tar.gz release
      RUNNER_TEMP=$PWD ARCHIVE=file://$PWD/release.tar.gz
      ARCHIVE_SHA256=$(sha256sum release.tar.gz | cut -c1-64)
      """;

  @ParameterizedTest
  @CsvSource({"true, 0", "echo >>release.tar.gz, 64", "ARCHIVE_SHA256=, 64"})
  void shouldRunOnlyAnArchiveWithTheGivenChecksum(String change, int code, @TempDir Path directory)
      throws IOException, InterruptedException {
    String action = Files.readString(ReferenceProvider.home().resolve("action.yml"));
    String script = RELEASE + change + action.split("run: \\||- uses: actions/upload", -1)[1];
    Process bash =
        new ProcessBuilder("bash", "-eo", "pipefail", "-c", script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(bash.getInputStream().readAllBytes(), UTF_8);

    assertThat(bash.waitFor()).as(output).isEqualTo(code);
    assertThat(output.contains("launched gate")).isEqualTo(code == 0);
  }
}
