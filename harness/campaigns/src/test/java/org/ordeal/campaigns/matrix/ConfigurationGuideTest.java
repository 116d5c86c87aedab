package org.ordeal.campaigns.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunCost;

class ConfigurationGuideTest {

  @TempDir private Path directory;

  @Test
  void shouldSumUpRunsOfSeveralBuilds() {
    put("default settings, ordeal 1", Topology.SINGLE, "kill:leader", 1, Verdict.PASS, 0, false);
    put("default settings, ordeal 2", Topology.SINGLE, "kill:leader", 2, Verdict.PASS, 7, false);
    put("hardened settings, ordeal 2", Topology.SINGLE, "kill:leader", 2, Verdict.PASS, 0, true);
    put("default settings, ordeal 2", Topology.DLEDGER, "power-loss", 1, Verdict.FAIL, 9, true);
    put("default settings, ordeal 2", Topology.DLEDGER, "power-loss", 2, Verdict.UNKNOWN, 9, true);

    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory)))
        .contains(
            "| dledger | sync | default | not measured | **lost 9** (in part) |",
            "| single | sync | default | lost 7 | not measured |",
            "| single | sync | hardened | kept |")
        .endsWith("\n\n- ordeal 1\n- ordeal 2\n");
    assertThat(grid())
        .containsSubsequence(
            "master killed", "dledger, sync", "\u2716 lost 9<", ">lost 7<", "hardened", ">kept<")
        .contains("7 of 2,000 acknowledged messages were lost", "1 more proved nothing");
  }

  private String grid() {
    return assertDoesNotThrow(() -> MatrixSummary.grid(new MatrixDirectory(directory)));
  }

  @Test
  void shouldShowTheWorstOfEachEventBesideTheCostOnPlainDisks() {
    put("default", Topology.DLEDGER, "power-loss:all@setup=durable", 1, Verdict.FAIL, 0, true);
    put("default", Topology.DLEDGER, "power-loss:all", 1, Verdict.PASS, 0, false);
    put("default", Topology.DLEDGER, "power-loss:leader", 1, Verdict.FAIL, 9, true);
    put("default", Topology.DLEDGER, "power-loss:one", 1, Verdict.PASS, 3, false);
    put("default", Topology.DLEDGER, "power-loss:one", 2, Verdict.PASS, 2, false);
    put("default", Topology.DLEDGER, "kill:leader", 1, Verdict.PASS, 0, true);
    put("default", Topology.DLEDGER, "kill:leader", 2, Verdict.PASS, 0, true);
    put("default", Topology.SINGLE, "kill:leader", 1, Verdict.PASS, 0, false);
    put("default", Topology.SINGLE, "power-loss:leader", 1, Verdict.FAIL, 4, false);
    put("default", Topology.SINGLE, "power-loss:one", 1, Verdict.UNKNOWN, 0, true);

    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory)))
        .contains(
            "| master killed | master loses power | all lose power | `power-loss:one` | carries |",
            "| dledger | sync | default | kept | **lost 9** | **anomaly** | lost 3"
                + " | 1,200/s | 15 ms | 5.0 s | 7 |",
            "| single | sync | default | may lose | lost 4, **anomaly** | not measured"
                + " | inconclusive |");
  }

  @Test
  void shouldNotLetALineLookBetterBecauseLessWasTried() {
    put("default", Topology.CONTROLLER, "kill:leader", 1, Verdict.PASS, 0, true);
    put("default", Topology.CONTROLLER, "kill:leaders", 9, Verdict.PASS, 0, true);
    put("default", Topology.SINGLE, "kill:leader", 1, Verdict.PASS, 0, true);

    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory)))
        .contains(
            "| controller | sync | default | kept | 1,200/s | 15 ms | 2.5 s | 2 |",
            "| single | sync | default | kept (in part) |");

    put("default", Topology.SINGLE, "kill:leaders", 1, null, 0, false);
    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory)))
        .contains("| single | sync | default | kept |");

    put("default", Topology.SINGLE, "kill:leader", 2, Verdict.UNKNOWN, 0, true);
    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory)))
        .contains("| single | sync | default | kept (in part) |");
  }

  @Test
  void shouldKeepLinesWithFurtherPropertiesOutOfTheFirstTable() {
    put("default,a=b", Topology.SINGLE, "kill:leader", 1, Verdict.PASS, 0, true);
    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory)))
        .contains("| default,a=b | kept |")
        .doesNotContain("further properties");

    put("default", Topology.SINGLE, "kill:leader", 1, Verdict.PASS, 0, true);
    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory)))
        .containsSubsequence("| default | kept |", "further properties", "| default,a=b | kept |");
  }

  @Test
  void shouldTellCellsWithoutAFailOverFromThoseThatCannotExist() {
    put("default", Topology.CONTROLLER, "partition:leader", 1, Verdict.PASS, 0, true);
    put("default", Topology.SINGLE, "partition:leader", 1, null, 0, false);
    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory)))
        .contains("| kept, no fail-over |", "| single | sync | default | n/a |");

    put("default", Topology.CONTROLLER, "partition:leader", 2, Verdict.PASS, 0, true);
    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory)))
        .contains("| controller | sync | default | kept |");
  }

  /** A configuration that may lose messages can break its promise all the same. */
  @Test
  void shouldTellABrokenPromiseBesideALossThatIsPermitted() {
    put("default settings", Topology.SINGLE, "power-loss", 1, Verdict.PASS, 7, false);
    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory))).doesNotContain("**anomaly**");

    put("default settings", Topology.SINGLE, "power-loss", 2, Verdict.FAIL, 5, false);
    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory)))
        .contains("| lost 7, **anomaly** |");
  }

  @Test
  void shouldShowMessagesThatOnlyASlaveHas() {
    put("default", Topology.SYNC_MASTER, "disk-loss:leader", 1, Verdict.FAIL, 0, true);
    put("default", Topology.SYNC_MASTER, "disk-loss:leader", 2, Verdict.FAIL, 0, true);
    assertThat(ConfigurationGuide.of(new MatrixDirectory(directory)))
        .contains("| 20 on a slave only, **anomaly** |");
    assertThat(grid()).contains("30 acknowledged messages are on a slave only");
  }

  @Test
  void shouldHaveWrittenThePublishedPageFromTheCommittedEntries() {
    assertThat(Path.of("../../benchmarks/apache-matrix/README.md"))
        .as(
            "write it again: ordeal matrix --dir benchmarks/apache-matrix --page benchmarks/apache-matrix/README.md")
        .hasContent(
            ConfigurationGuide.of(new MatrixDirectory(Path.of("../../benchmarks/apache-matrix"))));
  }

  @Test
  void shouldRefuseADirectoryWithoutVerdicts() {
    put("default settings", Topology.SINGLE, "kill:leader", 1, Verdict.UNKNOWN, 0, true);
    assertThatThrownBy(() -> ConfigurationGuide.of(new MatrixDirectory(directory)))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("no run with a verdict");
  }

  private void put(
      String configuration,
      Topology topology,
      String fault,
      long seed,
      @Nullable Verdict verdict,
      long lost,
      boolean keeps) {
    new MatrixDirectory(directory)
        .put(
            new MatrixEntry(
                "rocketmq:5.5.0",
                configuration,
                configuration.split(" ")[0],
                new MatrixCell(topology, Flush.SYNC, fault),
                seed,
                keeps,
                verdict,
                "",
                1_000,
                lost,
                topology == Topology.SYNC_MASTER ? 10 * seed : null,
                0,
                null,
                new RunCost(
                    fault.startsWith("power") ? 300L : 1_200L, 3_000.0, 15.0, 2_500 * seed, 1.0),
                topology == Topology.CONTROLLER ? seed > 1 : null,
                List.of()));
  }
}
