package org.ordeal.cli.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cli.CommandRun;
import org.ordeal.cli.scenarios.WaitingSchedule;
import org.ordeal.conformance.ForeignProgram;

/** Runs with faults on brokers that Ordeal knows only as a command. */
class ForeignBrokerChaosIT {

  @TempDir private Path directory;

  @Test
  void shouldPassUnderFaults() throws Exception {
    CommandRun run =
        WaitingSchedule.run(
            directory,
            "kill,partition",
            "durability",
            "--system=" + ForeignProgram.write(directory),
            "--time=25s",
            "--seed=1",
            "--store=" + directory);

    assertThat(run.code()).as(run.output()).isZero();
    assertThat(run.output())
        .containsPattern("  kill .*  pass")
        .containsPattern("  partition .*  pass");
  }
}
