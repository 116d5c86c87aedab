package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Verdict;
import org.ordeal.reports.summary.Summary;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.reports.summary.SummaryWriter;

class GateSummaryTest {
  private static final String POLICY =
      """
      guarantees:
        - {name: kills, faults: [kill]}
        - {name: any}
        - {name: power, faults: [power-loss]}
      notes: [node-ended]
      known: [{finding: dledger-unsynced, messages: 5}]
      """;

  @TempDir Path store;

  private Summary summary(FakeRun... runs) throws IOException {
    for (int i = 0; i < runs.length; i++) {
      runs[i].seed(i).writeTo(store);
    }
    Path policy = Files.writeString(store.resolve("policy.yaml"), POLICY);
    return FakeRun.gate().decide(policy, List.of(store), List.of()).summary(Verdict::label);
  }

  /** Returns the cells of the first line of the table of flush modes. */
  private List<String> figures(FakeRun... runs) throws IOException {
    return new SummaryWriter(summary(runs))
        .lines().stream()
            .filter(line -> line.startsWith("SYNC_FLUSH"))
            .flatMap(Pattern.compile(" {2,}")::splitAsStream)
            .toList();
  }

  @Test
  void shouldTellAFailureOnceAndPassNoRuleBesideIt() throws IOException {
    Summary summary = summary(new FakeRun(), new FakeRun().lost(3, 1));

    assertThat(summary.rows())
        .extracting(SummaryRow::status)
        .containsExactly(RowStatus.FAIL, RowStatus.UNKNOWN, RowStatus.NOT_RUN);
    assertThat(summary.rows().getFirst().evidence().getFirst()).hasFileName("run0001");
  }

  @Test
  void shouldNameNewFailuresFirstAndKnownFailuresToo() throws IOException {
    Summary summary =
        summary(new FakeRun().lost(9, 1).known("dledger-unsynced"), new FakeRun().lost(3, 1));

    assertThat(summary.rows().getFirst().text())
        .containsSubsequence("New: lost", "Known as dledger-unsynced: lost");
  }

  @Test
  void shouldSayThatAKnownFailureWasNotAccepted() throws IOException {
    Summary summary = summary(new FakeRun().lost(9, 1).known("dledger-unsynced"));

    assertThat(summary.rows().getFirst().text()).startsWith("Each failure is known, but");
  }

  @Test
  void shouldNameAnAcceptedFailureAndNotCallItGreen() throws IOException {
    Summary summary = summary(new FakeRun(), new FakeRun().lost(3, 1).known("dledger-unsynced"));

    assertThat(summary.rows().getFirst().status()).isEqualTo(RowStatus.PASS_WITH_HARM);
    assertThat(summary.rows().getFirst().text()).contains("dledger-unsynced", "3 of 1,200");
    assertThat(summary.howTested()).anyMatch(note -> note.contains("not tested in 2 runs"));
    assertThat(summary.verdict()).as("one rule was not run").isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldGiveAFailureOutsideTheChosenRulesARow() throws IOException {
    summary(new FakeRun(), new FakeRun().faults("pause").lost(3, 1));

    assertThat(
            FakeRun.gate()
                .only(List.of("kills"))
                .decide(store.resolve("policy.yaml"), List.of(store), List.of())
                .rows())
        .extracting(SummaryRow::status)
        .containsExactly(RowStatus.PASS, RowStatus.FAIL);
  }

  @ParameterizedTest
  @CsvSource({
    "linearizable-log, PASS, 0, yes",
    "linearizable-log, PASS, 1, no (permitted)",
    "linearizable-register, FAIL, 1, no",
    "linearizable-log, UNKNOWN, 0, unknown",
    "log, PASS, 0, yes (1 of 2 runs checked)"
  })
  void shouldSayLinearizableOnlyIfTheCheckFoundNothing(
      String check, Verdict verdict, long found, String cell) throws IOException {
    var result =
        new CheckResult(
            check,
            verdict,
            "",
            9,
            0,
            Map.of(AnomalyKind.NOT_LINEARIZABLE.id(), found),
            List.of(),
            Map.of());

    assertThat(figures(new FakeRun().passed("linearizable-log"), new FakeRun().checked(result)))
        .element(1)
        .isEqualTo(cell);
  }

  @Test
  void shouldAddUpTheRunsAndInventNoFigure() throws IOException {
    assertThat(
            figures(
                new FakeRun().verdict(Verdict.PASS, 7),
                new FakeRun().failed(AnomalyKind.GONE_AFTER_RESTART, 90).undecided(2)))
        .containsExactly(
            "SYNC_FLUSH",
            "not checked",
            "1,200",
            "97 (7 permitted); 2 unknown",
            "not measured",
            "not measured",
            "900 ms");
  }

  @Test
  void shouldTellAnAcceptedNoteAndWhatWasNotTested() throws IOException {
    Summary summary = summary(new FakeRun().note(NoteKind.NODE_ENDED));
    new SummaryWriter(summary).write(store);

    assertThat(summary.rows().getFirst().verdict()).isEqualTo(Verdict.PASS);
    assertThat(store.resolve("junit.xml")).content().contains("It was so.", "Not tested:");
  }

  @ParameterizedTest
  @CsvSource({"hold-syncs, 900 ms", "hold-links, 900 ms", "disk-stall, 22.5 s"})
  void shouldCountNoOutageOfARunThatOnlyHoldsTheBroker(String fault, String cell)
      throws IOException {
    assertThat(figures(new FakeRun(), new FakeRun().faults(fault).outage(22_500))).endsWith(cell);
  }

  @ParameterizedTest
  @CsvSource({"1s, 1, PASS", "500ms, 1, FAIL", "500ms, 3, UNKNOWN"})
  void shouldFailAnExceededLimitOnceTheRuleHasAllItsRuns(String limit, int runs, RowStatus status)
      throws IOException {
    new FakeRun().outage(900).writeTo(store);
    String text = "guarantees: [{unavailability: %s, runs: %d}]".formatted(limit, runs);
    Path policy = Files.writeString(store.resolve("policy.yaml"), text);

    assertThat(FakeRun.gate().decide(policy, List.of(store), List.of()).rows())
        .extracting(SummaryRow::status)
        .containsExactly(status);
  }
}
