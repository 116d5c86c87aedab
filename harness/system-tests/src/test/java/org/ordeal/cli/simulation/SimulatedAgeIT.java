package org.ordeal.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.model.store.FileTree;

/** States of Apache RocketMQ that a new cluster does not have. */
class SimulatedAgeIT {

  @TempDir private Path directory;

  private SimulatedTrial run(String cluster, String load, String faults) throws IOException {
    String spec =
        """
        {"system": "rocketmq:5.5.1",
         "cluster": {"nameServers": 1, %s},
         "load": {"timeMillis": 16000, "rate": 10, "clients": 1, %s},
         "faults": {"pace": "eager", "script": {"rounds": [%s]}}}
        """
            .formatted(cluster, load, faults);
    return SimulatedTrial.of(
        directory, "--spec=" + Files.writeString(directory.resolve("spec.json"), spec));
  }

  private static List<Long> logFiles(SimulatedTrial trial) throws IOException {
    return FileTree.files(trial.run().path().resolve("nodes/n0/store/commitlog")).stream()
        .map(file -> Long.valueOf(String.valueOf(file.getFileName())))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"sync, false", "async, true"})
  void shouldSeeALossBeyondTwoGibibytes(String flush, boolean loses) throws IOException {
    SimulatedTrial trial =
        run(
            """
            "topology": "single", "flush": "%s", "logStart": 2147483647,
            "properties": {"mappedFileSizeCommitLog": 32768, "commitLogRecoverMaxNum": 1000}"""
                .formatted(flush),
            "\"workload\": \"durability\"",
            "[{\"fault\": \"power-loss:all@setup=durable\", \"durationMillis\": 2000}]");

    assertThat(trial.results().verdict()).as(trial.command().output()).isEqualTo(Verdict.PASS);
    assertThat(trial.results().missingMessages() > 0).isEqualTo(loses);
    assertThat(logFiles(trial)).contains((1L << 31) - 32768, 1L << 31);
  }

  @Test
  void shouldMissNothingThatHasExpiredUnderWaitingWork() throws IOException {
    SimulatedTrial trial =
        run(
            "\"topology\": \"single\"",
            """
            "workload": "application", "shape": {"features": "timers,transactions,retries,pop"}""",
            """
            [{"fault": "log-expiry:all", "durationMillis": 1000}],
            [{"fault": "restart:all"}]""");

    assertThat(trial.results().verdict()).as(trial.command().output()).isEqualTo(Verdict.PASS);
    assertThat(logFiles(trial)).isNotEmpty().doesNotContain(0L);
  }

  /**
   * A broker corrects its queues after it has deleted the first file, and again 10 s later. A slave
   * never says that an offset has expired.
   */
  @Test
  void shouldMissNothingThatHasExpiredBeforeItsQueueKnows() throws IOException {
    SimulatedTrial trial =
        run(
            "\"topology\": \"sync-master\", \"logStart\": 4294967295",
            "\"workload\": \"durability\", \"shape\": {\"queues\": 1, \"messageBytes\": 15000}",
            "[{\"fault\": \"log-expiry:all\", \"durationMillis\": 500}]");

    assertThat(trial.results().verdict()).as(trial.command().output()).isEqualTo(Verdict.PASS);
    assertThat(logFiles(trial)).isNotEmpty().allMatch(start -> start > 1L << 32);
  }

  @Test
  void shouldFollowTheDelayedMessagesOfASlaveThatActsAsMaster() throws IOException {
    SimulatedTrial trial =
        run(
            """
            "topology": "sync-master", "groups": 2, "properties": {"inSyncReplicas": 2,
            "enableSlaveActingMaster": true, "supportActingMaster": true, "enableRemoteEscape": true}""",
            """
            "workload": "application", "shape": {"features": "delay-levels"}""",
            "[{\"fault\": \"kill:leader\", \"delayMillis\": 12000, \"durationMillis\": 12000}]");

    assertThat(trial.results().verdict()).as(trial.command().output()).isEqualTo(Verdict.PASS);
    History history = History.of(HistorySource.of(trial.run().history()));
    assertThat(history.ok(SendOp.class))
        .as("a message of g0 that was delivered in g1")
        .anyMatch(
            send ->
                send.key().contains("-g0-")
                    && history.finalPlaces(send.message()).stream()
                        .anyMatch(place -> place.queue().contains("-g1-")));
  }
}
