package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cli.CommandRun;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.faults.disk.daemon.StaleMounts;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.RunDirectory;

/** The whole way, with real processes: the command line to the verdict on the reference broker. */
class ReferenceRunChaosIT {

  @TempDir private Path store;

  /** The control by which the harness is judged: what is not flushed must be seen to be lost. */
  @Test
  void shouldSeeThatAnAsynchronousFlushLosesMessagesWhenThePowerIsCut() throws IOException {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();

    // Longer than the run: a flush that by chance came last before the cut would leave nothing to
    // lose.
    Path seldom =
        Files.writeString(
            store.resolve("seldom.conf"),
            """
            brokerName=a
            flushDiskType=ASYNC_FLUSH
            flushIntervalCommitLog=60000
            flushCommitLogLeastPages=1000000
            """);
    CommandRun command =
        WaitingSchedule.run(
            store,
            "power-loss",
            "durability",
            "--like=" + seldom,
            "--system=reference",
            "--require=keeps",
            "--time=21s",
            "--seed=1",
            "--store=" + store);

    assertThat(command.code()).as(command.output()).isEqualTo(1);
    RunDirectory run = RunDirectory.existing(store.resolve("latest"));
    Results results = run.readResults();
    assertThat(results.messages().lost()).as(results.reason()).isPositive();
    assertThat(results.unrecovered()).isEmpty();
    assertThat(results.exposure().oneCopy().orElseThrow().never())
        .as("messages that the disk foretold as lost")
        .isEqualTo(results.messages().lost());
    assertThat(results.notes())
        .filteredOn(note -> note.kind() == NoteKind.UNLIKE_FILES)
        .singleElement()
        .matches(note -> note.message().contains("reference broker"));
    assertThat(CommandRun.of("run", "--spec", run.path().toString(), "--dry-run").output())
        .contains("reference broker");
    assertThat(results.checks())
        .hasEntrySatisfying(
            "disk-canary", proof -> assertThat(proof.verdict()).isEqualTo(Verdict.PASS));
    assertThat(results.faults())
        .singleElement()
        .matches(fault -> fault.tookEffect())
        .satisfies(
            fault ->
                assertThat(fault.evidence())
                    .anyMatch(seen -> seen.observation().contains("after SIGKILL"))
                    .anyMatch(seen -> seen.observation().contains("unsynced pages")));
    assertThat(StaleMounts.list())
        .noneMatch(mount -> mount.mountPoint().startsWith(store.toAbsolutePath()));
  }

  @Test
  void shouldKeepEveryAcknowledgedMessageWhenTheLeaderIsKilled() {

    CommandRun command =
        WaitingSchedule.run(
            store, "kill:leader", "durability", "--time=12s", "--seed=1", "--store=" + store);

    assertThat(command.code()).as(command.output()).isZero();
    assertThat(command.output()).contains("seed 1");
    RunDirectory run = RunDirectory.existing(store.resolve("latest"));
    Results results = run.readResults();
    assertThat(results.verdict()).isEqualTo(Verdict.PASS);
    assertThat(results.messages().acknowledged()).isPositive();
    assertThat(results.messages().lost()).isZero();
    assertThat(results.testedFlush()).isEqualTo(FuseSupport.probe().available());
    assertThat(results.faults()).isNotEmpty().allMatch(fault -> fault.tookEffect());
    assertThat(run.report()).exists();
    assertThat(run.file("junit.xml")).exists();
    assertThat(run.latency()).exists();
  }

  @Test
  void shouldFailABrokerThatAcknowledgesBeforeItSyncsWithoutAnyDiskFault() {
    CommandRun command =
        CommandRun.of(
            "run",
            "durability",
            "--system=mutant:ack-before-fsync",
            "--nameservers=1",
            "--clients=1",
            "--faults=none",
            "--time=10s",
            "--seed=1",
            "--store=" + store);

    assertThat(command.code()).as(command.output()).isOne();
    assertThat(RunDirectory.existing(store.resolve("latest")).readResults().violations())
        .containsExactly("not-durable");
  }
}
