package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingBuildTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "run durability --system dist:no-such-build",
        "run durability --system exec:./no-such-build",
        "run durability --system 5.5.1 --faults upgrade@to=dist:no-such-build",
        "test --topology single --system dist:no-such-build"
      })
  void shouldNameAMissingBuildInADryRun(String command) {
    CommandRun run = CommandRun.of((command + " --dry-run").split(" "));

    assertThat(run.code()).as(run.output()).isEqualTo(64);
    assertThat(run.output()).contains(Path.of("no-such-build").toAbsolutePath().toString());
  }

  @Test
  void shouldAcceptABuildThatExists(@TempDir Path build) throws IOException {
    Path lib = Files.createDirectory(build.resolve("lib"));
    Files.writeString(lib.resolve("rocketmq-broker-5.5.1.jar"), "broker");
    Files.writeString(lib.resolve("rocketmq-namesrv-5.5.1.jar"), "namesrv");

    CommandRun run = CommandRun.of("run", "durability", "--system=dist:" + build, "--dry-run");

    assertThat(run.code()).as(run.output()).isZero();
  }
}
