package org.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;

/** Histories of runs that once passed and must not. */
class KnownRunsTest {

  private static CheckResult check(String name, String check) throws IOException {
    try {
      Path file =
          Path.of(
              Objects.requireNonNull(KnownRunsTest.class.getResource("cases/" + name), name)
                  .toURI());
      return Objects.requireNonNull(HistoryChecks.byName().get(check))
          .check(HistorySource.of(file), CheckBudget.standard());
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "end-went-back.jsonl, log, END_OFFSET_REGRESSION, 1, 0",
    "cas-broken-before.jsonl, linearizable-cas-register, NOT_LINEARIZABLE, 1, 0",
    "async-everything-lost.jsonl.gz, durability, UNREADABLE, 2000, 0",
    "copy-lost-concurrent.jsonl, durability, LOST, 1, 1",
    "copy-lost-concurrent-quiet.jsonl, durability, LOST, 1, 0"
  })
  void shouldFail(String name, String check, AnomalyKind anomaly, long count, long explained)
      throws IOException {
    CheckResult result = check(name, check);

    assertThat(result.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(result.count(anomaly)).as(result.reason()).isEqualTo(count);
    assertThat(
            result.explanations().stream()
                .filter(explanation -> explanation.anomaly() == anomaly)
                .mapToLong(Explanation::count)
                .sum())
        .isEqualTo(explained);
  }

  @ParameterizedTest
  @CsvSource({"vacuous-consumption.jsonl, consumption", "tx-cut.jsonl, transactions"})
  void shouldProveNothing(String name, String check) throws IOException {
    CheckResult result = check(name, check);

    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.UNKNOWN);
  }
}
