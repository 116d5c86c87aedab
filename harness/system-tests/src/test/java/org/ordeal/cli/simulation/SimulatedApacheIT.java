package org.ordeal.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
