package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cli.Main;
import org.ordeal.faults.disk.FuseSupport;

/**
 * Brokers with a known bug are caught on a real cluster, by anomalies that name the bug; the whole
 * set is run by {@code ordeal dev detect}. Without this a pass would mean nothing.
 */
class DetectionChaosIT {

  /** On a busy machine a leader may be deposed before the fault is active. */
  private static final String ATTEMPTS = "4";

  @TempDir private Path directory;

  @Test
  void shouldCatchLostMessagesAndStaleReads() {

    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
    StringWriter output = new StringWriter();

    int code =
        Main.execute(
            new PrintWriter(output, true),
            new PrintWriter(output, true),
            "dev",
            "detect",
            "ack-before-fsync",
            "stale-leader",
            "--seeds",
            ATTEMPTS,
            "--dir",
            directory.toString());

    assertThat(code).as(output.toString()).isZero();
  }

  @ParameterizedTest
  @EnabledIfSystemProperty(
      named = "ordeal.scenarios",
      matches = "full",
      disabledReason = "It takes minutes: give -Dordeal.scenarios=full.")
  @CsvSource({
    "followers-keep-deleted-queues, restarts/created-again",
    "expired-queue-forgotten, retention/whole-queue",
    "held-pull-misses-arrival, races/pull-and-send",
    "concurrent-commits-overwrite, races/commits",
    "lease-not-renewed, leases/lock-renewed",
    "reconnected-consumer-listed-twice, clients/connected-twice"
  })
  void shouldCatchAMutantByACaseOfConformance(String mutant, String id) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);

    int code =
        Main.execute(
            out,
            out,
            "conformance",
            "--fail-fast",
            "--system=mutant:" + mutant,
            "--case=" + id,
            "--store=" + directory);

    // A race may be lost in a minority of the tries.
    assertThat(code).as(output.toString()).isBetween(1, id.startsWith("races/") ? 2 : 1);
    assertThat(output.toString()).containsPattern("answer \\d+, ");
  }

  @ParameterizedTest
  @EnabledIfSystemProperty(
      named = "ordeal.scenarios",
      matches = "full",
      disabledReason = "It takes minutes: give -Dordeal.scenarios=full.")
  @CsvSource({"fsync-error-ignored", "ack-before-fsync", "disk-full-until-restart"})
  void shouldCatchAMutantByASequenceUnderFaultsOfDisks(String mutant) {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);

    int code =
        Main.execute(
            out,
            out,
            "conformance",
            "--system=mutant:" + mutant,
            "--area=sequences",
            "--store=" + directory);

    assertThat(code).as(output.toString()).isOne();
  }
}
