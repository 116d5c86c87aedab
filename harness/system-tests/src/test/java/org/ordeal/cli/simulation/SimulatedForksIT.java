package org.ordeal.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cli.CommandRun;

/** Forks that leave the model of the simulation must not pass in it. */
class SimulatedForksIT {
  @TempDir private Path directory;

  private String fork(String type, String method, String code) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("forks.yaml"),
            """
        release: 5.5.1
        forks:
          - name: outside
            summary: It leaves the model.
            rules: [{class: %s, method: %s, at: entry, code: '%s'}]
        """
                .formatted(type, method, code));
    Path build = directory.resolve("dist");
    CommandRun detect =
        CommandRun.of("dev", "detect", file.toString(), "outside", "--build=" + build);
    assertThat(detect.code()).as(detect.output()).isZero();
    return "--system=dist:" + build;
  }

  @Test
  void shouldDoubtAPowerLossThatMissesDataInRocksDb() throws IOException {
    String system =
        fork(
            "org.apache.rocketmq.store.config.MessageStoreConfig",
            "isEnableRocksDBStore",
            "if (true) return true;");

    SimulatedTrial trial =
        SimulatedTrial.of(
            directory,
            "durability --topology=single --faults=power-loss --time=10s --rate=20 --seed=1 "
                + system);

    assertThat(trial.command().code()).as(trial.command().output()).isNotZero();
    assertThat(trial.results().inconclusive().toString()).contains("RocksDB has data in");
  }

  @Test
  void shouldDoubtACampaignWhoseSeedDoesNotRepeat() throws IOException {
    String system =
        fork(
            "org.apache.rocketmq.store.CommitLog",
            "asyncPutMessage",
            "java.io.InputStream in = new java.io.FileInputStream(\"/dev/urandom\"); Thread.sleep((long) (in.read() % 3)); in.close();");

    CommandRun search =
        CommandRun.of(
            "search",
            system,
            "--topology=single",
            "--trials=2",
            "--time=90s",
            "--store=" + directory.resolve("store"));

    assertThat(search.code()).as(search.output()).isNotZero();
    assertThat(search.output()).contains("The same seed gave another history");
  }
}
