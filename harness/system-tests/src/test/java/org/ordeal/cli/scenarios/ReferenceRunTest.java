package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cli.CommandRun;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.RunDirectory;

/**
 * The one real run of the first tier: from the command line to a verdict, with three small JVMs. A
 * single broker needs no election, and the kill waits for acknowledgements.
 */
class ReferenceRunTest {

  @TempDir private Path store;

  @Test
  void shouldKeepEveryAcknowledgedMessageWhenTheBrokerIsKilled() {
    CommandRun command =
        WaitingSchedule.run(
            store,
            "kill",
            "durability",
            "--topology=single",
            "--time=10s",
            "--seed=1",
            "--store=" + store);

    assertThat(command.code()).as(command.output()).isZero();
    assertThat(command.output()).contains("seed 1");
    RunDirectory run = RunDirectory.existing(store.resolve("latest"));
    Results results = run.readResults();
    assertThat(results.verdict()).isEqualTo(Verdict.PASS);
    assertThat(results.messages().acknowledged()).isPositive();
    assertThat(results.messages().lost()).isZero();
    assertThat(results.faults()).isNotEmpty().allMatch(fault -> fault.tookEffect());
    assertThat(run.report()).exists();
    assertThat(run.file("junit.xml")).exists();
    assertThat(run.latency()).exists();
  }
}
