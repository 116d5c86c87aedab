package org.ordeal.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.model.store.FileTree;
import org.ordeal.simulation.kernel.Kernel;

/** The simulated runs of the first tier. They take the reference, which needs no download. */
class SimulatedRunTest {
  private static final String POWER_LOSS =
      "durability --topology=single --faults=power-loss --time=10s ";

  @TempDir private Path directory;

  @Test
  void shouldKeepWhatWasSyncedAndRepeatFromTheRunDirectory() throws IOException {
    SimulatedTrial first = SimulatedTrial.of(directory, POWER_LOSS + "--flush=sync --seed=1");
    SimulatedTrial other = SimulatedTrial.of(directory, POWER_LOSS + "--flush=sync --seed=2");
    SimulatedTrial again = SimulatedTrial.of(directory, "--spec=" + first.run().path());

    assertThat(first.command().code()).as(first.command().output()).isZero();
    assertThat(first.results().messages().acknowledged()).isPositive();
    assertThat(first.results().faults()).isNotEmpty().allMatch(fault -> fault.tookEffect());
    assertThat(Files.mismatch(first.run().history(), again.run().history())).isNegative();
    assertThat(Files.mismatch(first.run().history(), other.run().history())).isNotNegative();
    assertThat(first.run().info().logOrigin().toEpochMilli()).isEqualTo(Kernel.ORIGIN_MILLIS);
    // A history can quote the logs.
    List<Path> logs = FileTree.files(first.run().node("n0").resolve("logs"));
    assertThat(logs)
        .isNotEmpty()
        .allSatisfy(
            log ->
                assertThat(again.run().path().resolve(first.run().path().relativize(log)))
                    .hasSameBinaryContentAs(log));
    assertThat(first.command().output()).contains("The cluster is simulated");
    assertThat(first.run().report()).content().containsIgnoringCase("simulated");
    assertThat(again.command().output()).doesNotContain("the history will differ");

    Path info = other.run().file("run.json");
    Files.writeString(info, Files.readString(info).replace("\"simulator\"", "\"unknown\""));
    assertThat(SimulatedTrial.of(directory, "--dry-run --spec=" + other.run().path()).command())
        .extracting(CommandRun::output, InstanceOfAssertFactories.STRING)
        .contains("the history will differ");
  }

  @Test
  void shouldPlanNoRealClusterForAGateThatNamesTheRuntime() throws IOException {
    Path policy =
        Files.writeString(
            directory.resolve("policy.yaml"), "guarantees: [{topology: single, faults: [kill]}]");
    String gate =
        "gate --dry-run --system=reference --store=%s --policy=%s"
            .formatted(directory.resolve("store"), policy);

    assertThat(CommandRun.of(gate.split(" ")).output()).contains("real cluster");
    assertThat(CommandRun.of((gate + " --runtime=simulation").split(" ")).output())
        .contains("simulated, single")
        .doesNotContain("real cluster");
  }

  @Test
  void shouldLoseWhatWasNotSynced() throws IOException {
    SimulatedTrial trial = SimulatedTrial.of(directory, POWER_LOSS + "--flush=async --seed=1");

    assertThat(trial.results().messages().lost()).as(trial.command().output()).isPositive();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      durability --system=exec:true --topology=single                                            | exec:true
      durability --full-load | full load
          --system=4.8.0 --topology=single durability | 4.9
          durability --warm-up=1m                                                                    | speed
      --system=5.5.1 --topology=single --proxies=1                                    | proxy
      --system=5.5.1 --topology=single --faults=power-loss --property=storeType=defaultrocksdb | RocksDB
      --system=5.5.1 --topology=single --faults=disk-full --property=configManagerVersion=v2 | RocksDB
      """)
  void shouldRefuseByNameWhatItCannotRun(String options, String name) throws IOException {
    SimulatedTrial trial = SimulatedTrial.of(directory, "--dry-run " + options);

    assertThat(trial.command().code()).isEqualTo(64);
    assertThat(trial.command().output()).contains("The simulation cannot run", name);
  }
}
