package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.RunDirectory;

/** Judges the stored runs again, and compares them with the table of expected verdicts. */
class CorpusTest {
  private static final Path CORPUS = Path.of("src/test");
  private static final String TABLE = "src/test/verdicts.csv";

  /** Returns the rows without those that {@code LabellerTest} judges, and labels too. */
  static Stream<Arguments> rows() throws IOException {
    return Files.readAllLines(Path.of(TABLE)).stream()
        .filter(row -> !row.matches("|#.*|(findings|signatures|holds)/.*"))
        .map(row -> row.split("\\s*\\|\\s*", -1))
        .map(row -> Arguments.of(row[0], row[1], row[2]));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void shouldReachTheExpectedVerdict(String run, Verdict verdict, String why) {
    Results results =
        Judge.of(RunDirectory.existing(CORPUS.resolve(run))).judge(CheckBudget.standard());

    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
    if (verdict == Verdict.FAIL) {
      assertThat(results.violations()).as(results.reason()).contains(why);
    } else if (verdict == Verdict.UNKNOWN) {
      assertThat(results.reason()).contains(why);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"findings", "holds", "runs", "signatures"})
  void shouldListEveryRealRunThatHasAHistory(String folder) throws IOException {
    try (Stream<Path> runs = Files.list(CORPUS.resolve(folder))) {
      assertThat(Files.readString(Path.of(TABLE)))
          .contains(
              runs.filter(run -> Files.exists(new RunDirectory(run).history()))
                  .map(run -> "\n%s/%s |".formatted(folder, run.getFileName()))
                  .toList());
    }
  }
}
