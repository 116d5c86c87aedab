package org.ordeal.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.systems.ReferenceProvider;

/** Runs the script of {@code action.yml} with a launcher that only prints a line. */
@EnabledOnOs(OS.LINUX)
class GitHubActionTest {

  private static final String RELEASE =
      """
      mkdir release && echo 'echo "launched $1"' >release/ordeal && chmod +x release/ordeal
      tar -czf release.tar.gz release
      RUNNER_TEMP=$PWD ARCHIVE=file://$PWD/release.tar.gz
      ARCHIVE_SHA256=$(sha256sum release.tar.gz | cut -c1-64)
      """;

  private static final String SOURCES =
      """
      mkdir .github && echo 'echo "launched $1 with $CC, $ORDEAL_JAVA_HOME and $PATH"' >ordeal
      echo 'echo MAVEN_HOME=/my maven; echo CC=gcc-14' >.github/install-tools
      chmod +x ordeal .github/install-tools
      GITHUB_ACTION_PATH=$PWD ARCHIVE= JDK=/jdk25
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"true, 0", "echo >>release.tar.gz, 64", "ARCHIVE_SHA256=, 64"})
  void shouldRunOnlyAnArchiveWithTheGivenChecksum(String change, int code) throws Exception {
    assertThat(action(RELEASE + change, code).contains("launched gate")).isEqualTo(code == 0);
  }

  @Test
  void shouldBuildItsSourcesWithTheToolsThatItHasInstalled() throws Exception {
    assertThat(action(SOURCES, 0)).contains("launched gate with gcc-14, /jdk25 and /my maven/bin:");
  }

  @Test
  void shouldNotUnpackAMavenWithAnotherChecksum() throws Exception {
    String before =
        """
        cp '%s/.github/install-tools' .github
        curl() { echo other >"$5"; }; export -f curl
        export RUNNER_TEMP=$PWD
        """
            .formatted(ReferenceProvider.home());

    assertThat(action(SOURCES + before, 1)).contains("FAILED").doesNotContain("launched");
  }

  /** Runs the action's script after other commands, and returns the output. */
  private String action(String before, int code) throws IOException, InterruptedException {
    String action = Files.readString(ReferenceProvider.home().resolve("action.yml"));
    String script = before + action.split("run: \\||- uses: actions/upload", -1)[1];
    ProcessBuilder builder = new ProcessBuilder("bash", "-eo", "pipefail", "-c", script);
    builder.environment().put("LC_ALL", "C");
    Process bash = builder.directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(bash.getInputStream().readAllBytes(), UTF_8);
    assertThat(bash.waitFor()).as(output).isEqualTo(code);
    return output;
  }
}
