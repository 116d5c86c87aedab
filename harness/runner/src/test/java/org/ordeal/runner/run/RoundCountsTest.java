package org.ordeal.runner.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.ReportWriter;
import org.ordeal.verdict.Judge;

/** The row of a summary counts the messages of its rounds, as the judge does. */
class RoundCountsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {"findings/other-queues", "formats/2/application", "findings/lagging-master"})
  void shouldShowTheJudgesCountOfEachRoundOnThePageOfAStoredRun(String name) throws IOException {
    Path run = Path.of("../verdict/src/test", name);
    List<Long> judged =
        Judge.of(new RunDirectory(run)).rounds(CheckBudget.standard()).stream()
            .map(round -> round.messages().acknowledged())
            .toList();

    assertThat(
            Pattern.compile("<h3>Round \\d+ <span[^>]*>([\\d,]+) acknowledged")
                .matcher(ReportWriter.page(run))
                .results()
                .map(round -> Long.parseLong(round.group(1).replace(",", ""))))
        .isNotEmpty()
        .isEqualTo(judged);
  }
}
