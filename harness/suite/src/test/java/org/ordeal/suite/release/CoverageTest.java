package org.ordeal.suite.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.systems.LineCoverage;
import org.ordeal.history.Verdict;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;

/** The policy key {@code coverage}. */
class CoverageTest {
  private static final LineCoverage HALF = new LineCoverage(1, Map.of("store.Log", List.of(7)), 0);

  @TempDir Path store;

  private Function<List<Path>, @Nullable LineCoverage> measured = _ -> null;
  private List<String> only = List.of();

  private GateReport decide(String more) throws IOException {
    new FakeRun().writeTo(store.resolve("shard-1"));
    GateSetup setup =
        GateSetup.of("guarantees: [{faults: [kill]}, {stage: 2}]\n" + more).testing("reference");
    setup.only = only;
    ReleaseGate gate = setup.gate(store);
    gate.measureCoverage(measured);
    return gate.report();
  }

  @ParameterizedTest
  @CsvSource({
    "'', PASS",
    "coverage: 50%, PASS",
    "coverage: 50.1%, UNKNOWN",
    "coverage: 100%, UNKNOWN"
  })
  void shouldListTheLinesAndCloseBelowTheMinimum(String key, Verdict verdict) throws IOException {
    measured = _ -> HALF;
    GateReport result = decide(key);

    assertThat(result.open()).isEqualTo(verdict == Verdict.PASS);
    assertThat(result.summary(_ -> "").verdict()).isEqualTo(verdict);
    assertThat(result.summary(_ -> "").sections())
        .anyMatch(section -> section.lines().equals(HALF.describe().toList()));
  }

  @Test
  void shouldNeverPassWithoutAMeasurement() throws IOException {
    GateReport result = decide("coverage: 0%");

    assertThat(result.open()).isFalse();
    assertThat(result.rows())
        .extracting(SummaryRow::status)
        .containsExactly(RowStatus.PASS, RowStatus.PASS, RowStatus.UNKNOWN);
  }

  @Test
  void shouldSayThatAPartOfThePolicyLeavesTheMinimumOut() throws IOException {
    only = List.of("stage-1");
    GateReport result = decide("coverage: 90%");

    assertThat(result.open()).isTrue();
    assertThat(result.json().untested()).hasSize(decide("").json().untested().size() + 1);
  }

  @Test
  void shouldCountOnlyDecidedRunsOfTheReleaseInAllShards() throws IOException {
    new FakeRun().seed(2).writeTo(store.resolve("shard-2"));
    new FakeRun().seed(3).spoiled().writeTo(store);
    new FakeRun().system("reference", "cc33", "2026-11-01T00:00:00Z").writeTo(store);
    List<Path> counted = new ArrayList<>();
    measured =
        results -> {
          counted.addAll(results);
          return HALF;
        };
    decide("");

    assertThat(counted).hasSize(2).allMatch(run -> run.toString().contains("shard-"));
  }
}
