package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Durations, quantities and secrets are refused alike by every command that takes them. */
class OptionValuesTest {

  private static CommandRun printJob(String command) {
    return CommandRun.of(
        (command + " --kubernetes test --print --harness-image harness").split(" "));
  }

  @Test
  void shouldRefuseEveryDurationThatIsOutOfRange() {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    assertRefusesDurations(Main.commandLine(nowhere, nowhere));
    assertThat(CommandRun.of("explore", "--time", "0s").code()).isEqualTo(64);
  }

  private static void assertRefusesDurations(CommandLine command) {
    for (OptionSpec option : command.getCommandSpec().options()) {
      if (option.type() == Duration.class) {
        for (String value : List.of("0", "0ms", "-1s", "999999999h")) {
          assertThatThrownBy(() -> command.parseArgs(option.longestName() + "=" + value))
              .hasMessageContainingAll(option.longestName(), "a duration");
        }
      }
    }
    command.getSubcommands().values().forEach(OptionValuesTest::assertRefusesDurations);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "explore --pod-cpu=lots",
        "explore --pod-cpu=0.0",
        "explore --pod-cpu=-1",
        "explore --pod-memory=0e1",
        "explore --pod-memory=",
        "matrix --pod-memory=3GB"
      })
  void shouldRefuseABadQuantity(String command) {
    CommandRun run = printJob(command);
    assertThat(run.code()).isEqualTo(64);
    assertThat(run.output()).contains("is not a positive quantity");
  }

  @ParameterizedTest
  @CsvSource({"explore, sslPassword", "explore, apiKey", "matrix, pwd"})
  void shouldWriteNoSecretIntoAManifest(String command, String name) {
    CommandRun run = printJob(command + " --property " + name + "=example-value");
    assertThat(run.code()).isEqualTo(64);
    assertThat(run.output()).contains("secret " + name + "=***").doesNotContain("example-value");
  }

  @Test
  void shouldPrintAManifestWithGoodValues() {
    CommandRun run =
        printJob(
            "explore --time 1s --pod-cpu 0.5 --pod-memory 512Mi --pull-secret registry --property maxMessageSize=9999");
    assertThat(run.code()).as(run.output()).isZero();
    assertThat(run.output()).contains("512Mi", "maxMessageSize=9999");
  }
}
