package org.ordeal.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Apache's published jars in the simulation. */
class SimulatedApacheIT {
  @TempDir private Path directory;

  @Test
  void shouldGiveTheSameHistoryInAColdJvmWithoutTheShortcut()
      throws IOException, InterruptedException {
    String options = "timers --system=5.5.1 --topology=single --faults=kill --time=10s --seed=1";

    SimulatedTrial fast = SimulatedTrial.of(directory, options);
    SimulatedTrial plain =
        SimulatedTrial.cold(directory, options, "-Dordeal.simulation.noShortcuts=true");

    assertThat(fast.results().messages().acknowledged()).as(fast.command().output()).isPositive();
    assertThat(Files.mismatch(fast.run().history(), plain.run().history())).isNegative();
  }

  /** Both settings make the broker write with a channel, and it does not repeat a short write. */
  @ParameterizedTest
  @ValueSource(strings = {"writeWithoutMmap", "transientStorePoolEnable"})
  void shouldWriteALargeMessageWhole(String setting) throws IOException {
    Path spec =
        Files.writeString(
            directory.resolve("spec.json"),
            """
        {"system": "rocketmq:5.5.1",
         "cluster": {"topology": "single", "flush": "async", "nameServers": 1, "properties": {"%s": true}},
         "load": {"workload": "durability", "timeMillis": 8000, "rate": 2, "clients": 1, "shape": {"messageBytes": 2000000}},
         "faults": {"requests": ["restart"]}}
        """
                .formatted(setting));

    SimulatedTrial trial = SimulatedTrial.of(directory, "--spec=" + spec);

    assertThat(trial.results().failures()).isEmpty();
    assertThat(trial.results().messages().acknowledged()).as(trial.command().output()).isPositive();
  }

  @Test
  void shouldLogTheExceptionOfAnError() throws IOException {
    SimulatedTrial trial = SimulatedTrial.of(directory, "--spec=defect:failed-sync");

    assertThat(trial.run().path().resolve("nodes/n0/logs/rocketmqlogs/store.log"))
        .content()
        .containsPattern("force data to disk.\\R\\S+Exception");
  }
}
