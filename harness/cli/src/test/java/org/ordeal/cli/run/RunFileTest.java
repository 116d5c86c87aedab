package org.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.SpecFile;

/** Specifications and stored results as the input of commands. */
class RunFileTest {
  @TempDir private Path directory;

  private String file(String json) throws IOException {
    return "--spec=" + Files.writeString(directory.resolve("spec.json"), json.replace('\'', '"'));
  }

  @Test
  void shouldGiveAnEmptyFileTheDefaultsOfTheOptions() throws IOException {
    assertThat(CommandRun.of("run", file("{}"), "--dry-run"))
        .isEqualTo(CommandRun.of("run", "--seed=1", "--time=60s", "--faults=mixed", "--dry-run"));
  }

  @Test
  void shouldLayOptionsOverTheFile() throws IOException {
    String spec =
        file(
            "{'seed': 4, 'load': {'workload': 'log', 'timeMillis': 20000}, 'faults': {'requests': ['pause:leader']}}");

    assertThat(CommandRun.of("run", spec, "--seed=9", "--dry-run"))
        .isEqualTo(
            CommandRun.of(
                "run", "log", "--faults=pause:leader", "--time=20s", "--seed=9", "--dry-run"))
        .matches(run -> run.code() == 0);
  }

  @Test
  void shouldAskForTheSecretsThatAFileLacks() {
    RunSpec plain = RunSpec.of("durability");
    Path file = directory.resolve("spec.json");
    SpecFile.write(
        file,
        plain.withCluster(plain.cluster().withProperties(Map.of("storePassword", "hunter2"))));

    assertThat(file).content().doesNotContain("hunter2");
    assertThat(CommandRun.of("run", "--spec=" + file, "--dry-run").output())
        .contains("Give them again");
    assertThat(
            CommandRun.of("run", "--spec=" + file, "--property=storePassword=x", "--dry-run")
                .code())
        .isZero();
  }

  @Test
  void shouldFitItsHelpOnOneScreenAndExplainTheRestElsewhere() {
    assertThat(CommandRun.of("run", "--help").output().lines()).hasSizeLessThanOrEqualTo(36);
    assertThat(CommandRun.of("help", "run").output()).contains("--clients=N");
  }

  @ParameterizedTest
  @ValueSource(strings = {"exploration.json", "conformance.json", "run.json"})
  void shouldCloseTheGateAndNameACorruptFileOfAStore(String name) throws IOException {
    Path policy = Files.writeString(directory.resolve("policy.yaml"), "guarantees: [{}]");
    Path folder = directory.resolve("runs/x");
    Files.createDirectories(folder);
    for (String text :
        List.of(
            "{}",
            "[]",
            "null",
            "",
            "{",
            "{'verdict': 'pass', 'subject': {}, 'spec': {}, 'cases': [{}]}")) {
      Files.writeString(folder.resolve(name), text.replace('\'', '"'));

      CommandRun gate =
          CommandRun.of(
              "gate",
              "--policy=" + policy,
              "--store=" + directory,
              directory.resolve("runs").toString());

      assertThat(gate.code()).as("%s: %s", text, gate.output()).isEqualTo(1);
      assertThat(gate.output()).contains("damaged result", name).doesNotContain("org.ordeal");
    }
  }

  @Test
  void shouldRunLinearizabilityAsTheWorkloadLog() {
    assertThat(CommandRun.of("run", "linearizability", "--seed=1", "--dry-run"))
        .isEqualTo(CommandRun.of("run", "log", "--seed=1", "--dry-run"))
        .matches(run -> run.code() == 0);
  }

  @Test
  void shouldNameTheGuaranteesAsOptionsSpellThem() {
    assertThat(CommandRun.of("run", "--allow-untested=failover-time", "--dry-run"))
        .matches(run -> run.code() == 64 && run.output().contains("fail-over"));
    assertThat(CommandRun.of("run", "--allow-untested=SYNCED,fail-over", "--dry-run").code())
        .isZero();
  }

  @Test
  void shouldReadPreconditionsInBothFormsOfASchedule() throws IOException {
    String step = "'durationMillis': 900, 'preconditions': ['leader-ahead']";
    for (String schedule :
        List.of(
            "{'rounds': [[{'fault': 'kill:leader', %s}]]}",
            "{'seed': 1, 'durationMillis': 9000, 'faults': [{'atMillis': 1, 'fault': 'kill', 'target': 'leader', 'nodes': [], 'attributes': {}, %s}]}")) {
      assertThat(CommandRun.of("run", file(schedule.formatted(step)), "--dry-run"))
          .matches(run -> run.code() == 0 && run.output().contains("leader-ahead"));
    }
  }
}
