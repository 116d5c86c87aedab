package org.ordeal.suite.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.UsageException;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;

/**
 * Limits on repeats and waits. Each simulated run has one bug, and is sound in the other figures.
 */
class DeliveryLimitsTest {
  private static final Path CASES = Path.of("src/test/resources/org/ordeal/suite/gate");

  @TempDir private Path scratch;

  @ParameterizedTest
  @CsvSource({
    "deliveries-per-message: 1.5, offsets-never-stored, slow-listener",
    "repeats: 50%, offsets-never-stored, slow-listener",
    "fresh-repeats: 0%, repeats-until-caught-up, slow-listener",
    "wait: 30s, slow-listener, repeats-until-caught-up",
    "fresh-wait: 10s, slow-listener, repeats-until-caught-up"
  })
  void shouldFailOnlyTheRunThatExceedsALimit(String limit, String bad, String good)
      throws IOException {
    assertThat(decide(limit, bad).rows())
        .extracting(SummaryRow::status)
        .containsExactly(RowStatus.PASS, RowStatus.FAIL);
    assertThat(decide(limit, good).rows()).allMatch(row -> row.verdict() == Verdict.PASS);
  }

  @ParameterizedTest
  @CsvSource({
    "deliveries-per-message: 1.5x, offsets-never-stored, slow-listener",
    "fresh-repeats: 2x, repeats-until-caught-up, slow-listener",
    "fresh-wait: 2x, slow-listener, repeats-until-caught-up"
  })
  void shouldCompareWithTheBaseline(String limit, String bad, String good) throws IOException {
    Path baseline = Files.createDirectory(scratch.resolve("baseline"));
    for (String name : List.of("evidence.json", "history.jsonl.gz")) {
      Files.copy(CASES.resolve(good, name), baseline.resolve(name));
    }
    Files.writeString(
        baseline.resolve("run.json"),
        Files.readString(CASES.resolve(good, "run.json")).replace("b1882530", "00000000"));

    // One run of each build does not complete the rule, but it shows the ratio.
    assertThat(decide(limit, bad, baseline).rows().getLast().status()).isEqualTo(RowStatus.UNKNOWN);
    assertThat(decide(limit, good, baseline).rows().getLast().status()).isEqualTo(RowStatus.PASS);
    assertThat(decide(limit, good).rows().getLast().text()).contains("give --baseline");
  }

  @Test
  void shouldNotMeetALimitWithoutDeliveries() throws IOException {
    Path run = new FakeRun().writeTo(scratch.resolve("runs"));

    assertThat(GateSetup.rule("repeats: 5%").decide(run).rows())
        .extracting(SummaryRow::status)
        .containsExactly(RowStatus.PASS, RowStatus.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "repeats: 0.05",
        "repeats: 101%",
        "wait: 5",
        "wait: 0x",
        "wait: x",
        "deliveries-per-message: 5%"
      })
  void shouldRefuseALimitInAnotherUnit(String limit) {
    assertThatThrownBy(() -> GateSetup.rule(limit)).isInstanceOf(UsageException.class);
  }

  private static GateReport decide(String limit, String run, Path... baseline) {
    GateSetup setup = GateSetup.rule(limit);
    Stream.of(baseline).forEach(setup::against);
    return setup.decide(CASES.resolve(run));
  }
}
