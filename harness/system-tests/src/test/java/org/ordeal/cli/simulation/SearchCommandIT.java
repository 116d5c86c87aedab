package org.ordeal.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.history.FaultRecord;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import tools.jackson.databind.JsonNode;

/** Whole searches, and the faults that only a search draws, on the simulated reference broker. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "The simulation needs Linux.")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class SearchCommandIT {
  @TempDir private Path store;

  private CommandRun search(String options) {
    return CommandRun.of(("search --topology=single --store=" + store + " " + options).split(" "));
  }

  @Test
  void shouldRunATrialOnceAndKeepNothingOfIt() throws IOException {
    CommandRun first = search("--trials=1 --json");
    CommandRun again = search("--trials=1");

    assertThat(first.code()).as(first.output()).isZero();
    assertThat(first.output()).contains("\"verdict\":\"pass\"", "Trials: 1.");
    assertThat(again.output()).contains("Continuing after 1 trial.", "Trials: 1.");
    assertThat(FileTree.files(store))
        .extracting(file -> file.getFileName().toString())
        .containsExactlyInAnyOrder("search.json", "subject.json", "ledger.jsonl", "lock");
    assertThat(CommandRun.of("search", "--merge=" + store).output())
        .contains("Trials: 1.", "No symptom in 1 trial.");
  }

  @Test
  void shouldReportABuildThatDoesNotStartWithTheCommandThatReplaysIt() {
    CommandRun run = search("--trials=1 --property=defaultTopicQueueNums=0");
    String directory = run.output().replaceFirst("(?s).*ordeal run --spec '?([^'\n]+).*", "$1");

    assertThat(run.code()).as(run.output()).isEqualTo(1);
    assertThat(run.output())
        .contains(
            "not-serving (at the start) on single",
            "Trial 0, shrunk",
            "Set defaultTopicQueueNums=0.",
            "Inject no fault.");
    assertThat(CommandRun.of("run", "--spec=" + directory, "--store=" + store).output())
        .contains("ended while the cluster was starting");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--trials=0", "--shard=3/2", "--system=exec:true", "--property=listenPort=1"})
  void shouldRefuseBadOptionsAndWriteNothing(String option) {
    CommandRun run = search(option);

    assertThat(run.code()).as(run.output()).isEqualTo(64);
    assertThat(store).isEmptyDirectory();
  }

  @Test
  void shouldRefuseATopologyThatTheBuildLacksBesideOneThatItHas() {
    CommandRun run = search("--topology=controller --dry-run");

    assertThat(run.code()).as(run.output()).isNotZero();
    assertThat(run.output()).contains("controller");
  }

  @Test
  void shouldIgnoreABaselineThatEqualsTheBuild() {
    assertThat(search("--baseline=reference --dry-run").output())
        .contains("every failure counts")
        .doesNotContain("differ from the baseline");
  }

  /** The broker stops after a failed sync. An error of a file that it does not need spares it. */
  @ParameterizedTest
  @CsvSource({"'', true", "@path=**/forced@operation=write@count=1, false"})
  void shouldRestartOnlyABrokerThatHasStopped(String attributes, boolean stops) throws IOException {
    SimulatedTrial trial =
        SimulatedTrial.of(
            store,
            "durability --topology=single --rate=20 --time=10s --seed=1 --faults=disk-error:leader@after=restart-if-stopped"
                + attributes);

    assertThat(trial.command().code()).as(trial.command().output()).isZero();
    assertThat(trial.results().faults())
        .isNotEmpty()
        .allMatch(FaultRecord::tookEffect)
        .allMatch(fault -> fault.seen(FaultRecord.Fact.ENDED).isEmpty() != stops);
    assertThat(Files.readAllLines(trial.run().history()))
        .filteredOn(line -> line.contains("\"stage\":\"healed\""))
        .isNotEmpty()
        .allMatch(line -> line.contains("\"spared\":[\"n0\"]") != stops);
  }

  @Test
  void shouldHitOneThreadAndHoldTheLoad() throws IOException {
    Path rounds =
        Files.writeString(
            store.resolve("rounds.json"),
            """
            {"rounds": [
              [{"fault": "idle:clients", "durationMillis": 5000}],
              [{"fault": "thread-pause:leader", "durationMillis": 500}],
              [{"fault": "thread-error:leader", "durationMillis": 2000}]]}
            """);
    SimulatedTrial trial =
        SimulatedTrial.of(
            store, "durability --topology=single --rate=20 --seed=1 --spec=" + rounds);

    assertThat(trial.results().faults())
        .as(trial.command().output())
        .hasSize(3)
        .allMatch(FaultRecord::tookEffect);
    FaultRecord idle = trial.results().faults().getFirst();
    long second = TimeUnit.SECONDS.toNanos(1);
    List<Long> sends =
        Files.readAllLines(trial.run().history()).stream()
            .map(line -> Documents.strict("history", line, JsonNode.class))
            .filter(event -> event.path("f").asString().equals("send"))
            .map(event -> event.path("time").asLong())
            .toList();
    assertThat(sends)
        .anyMatch(nanos -> nanos < idle.startNanos())
        .noneMatch(nanos -> nanos > idle.startNanos() + second && nanos < idle.lastNanos() - second)
        .anyMatch(nanos -> nanos > idle.lastNanos());
  }
}
