package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cli.Main;
import org.ordeal.faults.disk.FuseSupport;

/**
 * Brokers with a known bug are caught on a real cluster, by anomalies that name the bug; the whole
 * set is run by {@code ordeal dev detect}. Without this a pass would mean nothing.
 */
class DetectionChaosIT {

  /** On a busy machine a leader may be deposed before the fault is in force. */
  private static final String ATTEMPTS = "4";

  @TempDir private Path directory;

  @Test
  void shouldCatchLostMessagesAndStaleReads() {

    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
    StringWriter said = new StringWriter();

    int code =
        Main.execute(
            new PrintWriter(said, true),
            new PrintWriter(said, true),
            "dev",
            "detect",
            "ack-before-fsync",
            "stale-leader",
            "--seeds",
            ATTEMPTS,
            "--dir",
            directory.toString());

    assertThat(code).as(said.toString()).isZero();
  }
}
