package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.reports.LogExcerpt.LogLine;

final class LogExcerptTest {
  private static final Instant MOMENT = Instant.parse("2026-01-01T23:00:10.500Z");
  private static final String NOW = MOMENT + " ";

  @Test
  void shouldMergeBothFormatsAcrossTimeZones(@TempDir Path run) throws IOException {
    log(
        run,
        "n0",
        "console.log",
        "2026-01-01T23:00:09.499Z early",
        "2026-01-01T23:00:09.500Z b",
        "\tat Stack.trace",
        "2026-13-45T23:00:10.000Z no date",
        "2026-01-02T01:00:11.500+02:00 d",
        "2026-01-01T23:00:11.501Z late");
    log(
        run,
        "n1/logs/rocketmqlogs",
        "broker.log",
        "2026-01-02 07:00:08 early",
        "2026-01-02 07:00:09 a",
        "2026-01-02 07:00:11 c",
        "2026-01-02 07:00:12 late");
    assertThat(LogExcerpt.read(run, MOMENT).lines())
        .extracting(LogLine::text)
        .containsExactly("a", "b", "c", "d");
  }

  @Test
  void shouldKeepWarningsAndQuietNodesInAFlood(@TempDir Path run) throws IOException {
    StringBuilder flood = new StringBuilder();
    for (int i = 0; i < 1_000; i++) {
      flood.append(NOW).append("x".repeat(i + 1)).append('\n');
    }
    log(run, "n0", "console.log", flood + NOW + "ERROR disk");
    log(run, "n1", "console.log", NOW + "try 1", NOW + "try 2", NOW + "try 3");
    LogExcerpt excerpt = LogExcerpt.read(run, MOMENT);
    assertThat(excerpt.lines())
        .hasSize(LogExcerpt.MAX_LINES)
        .extracting(LogLine::text)
        .contains("ERROR disk", "try 2")
        .doesNotContain("try 3");
    assertThat(excerpt.omitted()).isEqualTo(1_004L - LogExcerpt.MAX_LINES);
  }

  @Test
  void shouldCutALongLineBetweenCharacters(@TempDir Path run) throws IOException {
    log(run, "n0", "console.log", NOW + "\ud83d\ude00".repeat(50_000));
    assertThat(LogExcerpt.read(run, MOMENT).lines().getFirst().text())
        .hasSizeLessThan(LogExcerpt.MAX_CHARACTERS)
        .endsWith("\ud83d\ude00\u2026");
  }

  @Test
  void shouldSkipClientsStatisticsAndLinks(@TempDir Path run) throws IOException {
    log(run, "c0", "console.log", NOW + "client");
    log(run, "n2", "console.log", NOW + "INFO Thread_1 - NETTY SERVER PIPELINE: channelActive");
    log(run, "n0/logs/rocketmqlogs", "watermark.log", NOW + "statistics");
    Files.createSymbolicLink(
        run.resolve("nodes/n0/console.log"), run.resolve("nodes/c0/console.log"));
    Files.createSymbolicLink(run.resolve("nodes/n1"), run.resolve("nodes/c0"));
    assertThat(LogExcerpt.read(run, MOMENT).lines()).isEmpty();
  }

  private static void log(Path run, String directory, String name, String... lines)
      throws IOException {
    Files.write(
        Files.createDirectories(run.resolve("nodes/" + directory)).resolve(name), List.of(lines));
  }
}
