package org.ordeal.cli.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.conformance.ForeignProgram;

/** Runs with faults on brokers that Ordeal knows only as a command. */
class ForeignBrokerChaosIT {

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"kill", "partition"})
  void shouldPassUnderFaults(String fault) throws Exception {
    CommandRun run =
        CommandRun.of(
            "run",
            "durability",
            "--system",
            ForeignProgram.write(directory),
            "--faults",
            fault,
            "--time",
            "15s",
            "--seed",
            "1",
            "--store",
            directory.toString());

    assertThat(run.code()).as(run.output()).isZero();
  }
}
