package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cli.Main;
import org.ordeal.faults.disk.FuseSupport;

/** Compares the flush modes for the file of one broker of Apache RocketMQ. */
class ComparisonChaosIT {
  @TempDir private Path scratch;

  @Test
  void shouldAdviseSyncFlushForASingleBroker() throws IOException {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
    Path file = Files.writeString(scratch.resolve("broker.conf"), "brokerName=orders\n");
    Path store = scratch.resolve("store");
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);

    int code =
        Main.execute(
            out,
            out,
            "test",
            file.toString(),
            "--nameservers=1",
            "--flush=sync,async",
            "--events=power-loss:all",
            "--trials=1",
            "--warm-up=40s",
            "--store=" + store);

    assertThat(code).as(output.toString()).isZero();
    assertThat(output.toString())
        .containsPattern("lost: all lose power +0 +[1-9]")
        .containsPattern("simulated +0 in 1 trial +[1-9]\\d* in 1 of 1 trial")
        .containsPattern("sends a second +[1-9][\\d,]* +[1-9]")
        .contains("Use SYNC_FLUSH");
    assertThat(store.resolve("index.html")).content().contains("Latency, power-loss:all");
  }
}
