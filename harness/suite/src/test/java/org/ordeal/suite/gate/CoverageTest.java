package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.systems.LineCoverage;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.suite.gate.Gate.GateResult;

/** The policy key {@code coverage}. */
class CoverageTest {
  private static final LineCoverage HALF = new LineCoverage(1, Map.of("store.Log", List.of(7)), 0);

  private final Gate gate =
      new Gate(
          FakeRun.believing(RunDirectory::readResults),
          FakeRun.TODAY,
          new Gate.Named(
              "reference", "dist:old", name -> name.equals("reference") ? "aa11" : "bb22"));

  @TempDir Path store;

  private GateResult decide(String more) throws IOException {
    new FakeRun().writeTo(store.resolve("shard-1"));
    Path policy =
        Files.writeString(store.resolve("policy.yaml"), "guarantees: [{faults: [kill]}]\n" + more);
    return gate.decide(policy, List.of(store), List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "'', PASS",
    "coverage: 50%, PASS",
    "coverage: 50.1%, UNKNOWN",
    "coverage: 100%, UNKNOWN"
  })
  void shouldListTheLinesAndCloseBelowTheMinimum(String key, Verdict verdict) throws IOException {
    gate.measureCoverage(_ -> HALF);
    GateResult result = decide(key);

    assertThat(result.open()).isEqualTo(verdict == Verdict.PASS);
    assertThat(result.summary(_ -> "").verdict()).isEqualTo(verdict);
    assertThat(result.summary(_ -> "").sections())
        .anyMatch(section -> section.lines().equals(HALF.describe().toList()));
  }

  @Test
  void shouldNeverPassWithoutAMeasurement() throws IOException {
    GateResult result = decide("coverage: 0%");

    assertThat(result.open()).isFalse();
    assertThat(result.rows())
        .extracting(SummaryRow::status)
        .containsExactly(RowStatus.PASS, RowStatus.UNKNOWN);
  }

  @Test
  void shouldSayThatAPartOfThePolicyLeavesTheMinimumOut() throws IOException {
    gate.only(List.of("stage-1")).measureCoverage(_ -> HALF);
    GateResult result = decide("coverage: 90%");

    assertThat(result.open()).isTrue();
    assertThat(result.untested()).hasSize(decide("").untested().size() + 1);
  }

  @Test
  void shouldCountOnlyDecidedRunsOfTheReleaseInAllShards() throws IOException {
    new FakeRun().seed(2).writeTo(store.resolve("shard-2"));
    new FakeRun().seed(3).spoiled().writeTo(store);
    new FakeRun().system("reference", "cc33", "2026-11-01T00:00:00Z").writeTo(store);
    List<Path> counted = new ArrayList<>();
    gate.measureCoverage(
        results -> {
          counted.addAll(results);
          return HALF;
        });
    decide("");

    assertThat(counted).hasSize(2).allMatch(run -> run.toString().contains("shard-"));
  }
}
