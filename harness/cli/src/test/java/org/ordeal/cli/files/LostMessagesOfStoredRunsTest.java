package org.ordeal.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.format.HistorySource;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.RunResults;
import org.ordeal.runner.run.RunResults.ReportStep;
import org.ordeal.verdict.Judge;

/** Writes the reports of real runs of Apache RocketMQ. */
class LostMessagesOfStoredRunsTest {
  @TempDir private Path copy;

  @ParameterizedTest
  @CsvSource({
    "findings/dledger-unsynced, lost, 14",
    "runs/waived-power-loss, lost, 22",
    "findings/short-queues, gone-after-restart, 36",
    "signatures/cut-queues, follower-only, 3"
  })
  void shouldNameEveryMessageThatTheResultsCount(String name, String anomaly, int count)
      throws IOException {
    try (Stream<Path> files = Files.list(Path.of("../verdict/src/test", name))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, copy.resolve(file.getFileName().toString()));
      }
    }
    RunDirectory run = new RunDirectory(copy);
    Documents.write(run.results(), Judge.of(run).judge(CheckBudget.standard()));

    for (ReportStep report : RunResults.REPORTS) {
      report.write(copy, HistorySource.of(run.history()));
    }

    List<String> lines = Files.readAllLines(copy.resolve("lost.txt"));
    assertThat(lines).hasSize(1 + (int) run.readResults().missingMessages());
    assertThat(lines)
        .filteredOn(line -> line.matches("\\S+\t" + anomaly + "\t\\S+\t\\d+\tn\\d\t[.\\d]+\t-"))
        .hasSize(count);
  }
}
