package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Durations, quantities and secrets are refused alike by every command that takes them. */
class OptionValuesTest {

  @TempDir private Path directory;

  private CommandRun printJob(String command, String template) throws IOException {
    Path file = Files.writeString(directory.resolve("pod.yaml"), template);
    return CommandRun.of(
        (command + " --kubernetes test --print --pod-template " + file).split(" "));
  }

  /** Counts hidden options too. To add an option, remove another. */
  @Test
  void shouldHaveAtMost85DistinctOptions() {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    assertThat(options(Main.commandLine(nowhere, nowhere)).distinct().sorted())
        .contains("--events", "--policy", "--save")
        .hasSizeLessThanOrEqualTo(85);
  }

  private static Stream<String> options(CommandLine command) {
    return Stream.concat(
        command.getCommandSpec().options().stream()
            .filter(option -> !option.usageHelp() && !option.versionHelp())
            .map(OptionSpec::longestName),
        command.getSubcommands().values().stream().flatMap(OptionValuesTest::options));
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
        "",
        "[]",
        "spec: [",
        "spec: {nodeSelektor: {}}",
        "spec: {containers: [{name: main}]}",
        "spec: {containers: [{name: ordeal, resources: {requests: {cpu: lots}}}]}",
        "spec: {containers: [{name: ordeal, resources: {requests: {cpu: 0.0}}}]}",
        "spec: {containers: [{name: ordeal, resources: {requests: {memory: 3GB}}}]}"
      })
  void shouldRefuseABadTemplate(String template) throws IOException {
    CommandRun run = printJob("explore", template);
    assertThat(run.code()).as(run.output()).isEqualTo(64);
    assertThat(run.output()).contains("pod.yaml");
  }

  @ParameterizedTest
  @CsvSource({"explore, sslPassword", "explore, apiKey", "matrix, ordealPwd"})
  void shouldWriteNoSecretIntoAManifest(String command, String name) throws IOException {
    CommandRun run =
        printJob(
            command + " --property " + name + "=example-value",
            "spec: {containers: [{name: ordeal, image: harness}]}");
    assertThat(run.code()).isEqualTo(64);
    assertThat(run.output()).contains("secret " + name + "=***").doesNotContain("example-value");
  }

  @Test
  void shouldLayTheTemplateOverThePods() throws IOException {
    CommandRun run =
        printJob(
            "explore --time 1s --property maxMessageSize=9999",
            """
    kind: Pod
    spec:
      imagePullSecrets: [{name: registry}]
      nodeSelector: {pool: tests}
      containers:
        - name: ordeal
          image: my-harness
          env: [{name: TZ, value: UTC}]
          resources: {requests: {cpu: 0.5}}
    """);
    assertThat(run.code()).as(run.output()).isZero();
    assertThat(run.output())
        .contains("0.5", "3Gi", "pool:", "TZ", "PodMain", "my-harness", "maxMessageSize=9999")
        .containsOnlyOnce("registry")
        .doesNotContain("pod.yaml");
  }

  @ParameterizedTest
  @CsvSource({
    "audit --namesrv h:1 --selector a=b, --selector needs --kubernetes",
    "matrix --print, --print needs --kubernetes",
    "matrix --kubernetes n --print --shard 1/2, --shard cannot be combined",
    "audit --kubernetes n --during true, --during cannot be combined"
  })
  void shouldRefuseOptionsThatDoNotFitWhereTheCommandRuns(String line, String message) {
    CommandRun run = CommandRun.of(line.split(" "));

    assertThat(run.code()).as(run.output()).isEqualTo(64);
    assertThat(run.output()).contains(message);
  }
}
