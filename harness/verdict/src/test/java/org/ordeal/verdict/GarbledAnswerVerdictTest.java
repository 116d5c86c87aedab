package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.model.store.RunDirectory;

/** Stored runs that pass, with and without the record of a garbled answer. */
class GarbledAnswerVerdictTest {
  private static final String PROBLEM = "a pull: it ends within a message";

  @ParameterizedTest
  @ValueSource(strings = {"application", "log", "waived-power-loss"})
  void shouldFailARunByAGarbledAnswerAlone(String name) throws IOException {
    RunDirectory run =
        new RunDirectory(
            Path.of(System.getProperty("ordeal.home"), "harness/verdict/src/test/runs", name));
    History whole = History.of(HistorySource.of(run.history()));
    Operation sent = whole.ok(SendOp.class).toList().getLast().completion();
    List<Operation> lines = new ArrayList<>();
    whole.forEach(
        (line, _) -> {
          lines.add(line);
          // Two clients get the same answer.
          for (int client = 0; line.equals(sent) && client < 2; client++) {
            lines.add(garbled(sent, OperationType.INVOKE));
            lines.add(garbled(sent, OperationType.FAIL));
          }
        });

    Results results = judge(run, History.of(lines.iterator()));

    assertThat(judge(run, whole).verdict()).isEqualTo(Verdict.PASS);
    assertThat(results.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(results.inconclusive()).isEmpty();
    assertThat(results.failures())
        .singleElement()
        .satisfies(
            failure -> {
              assertThat(failure.kind()).contains(AnomalyKind.GARBLED_ANSWER);
              assertThat(failure.message())
                  .contains("n0 sent a garbled answer at offset 7 of " + sent.key(), PROBLEM);
            });
    assertThat(results.checks().get("answers"))
        .returns(1L, check -> check.count(AnomalyKind.GARBLED_ANSWER));
  }

  private static Operation garbled(Operation after, OperationType type) {
    String error = type == OperationType.FAIL ? PROBLEM : null;
    return new Operation(
        after.index(),
        after.time(),
        9_999_999,
        type,
        LogOperations.GARBLED_ANSWER,
        7L,
        after.key(),
        "n0",
        error);
  }

  private static Results judge(RunDirectory run, History history) {
    var checks = new WorkloadChecks(run.info().criteria().checks(), HistoryChecks.byName());
    return new Judge(run.info(), run.evidence().orElseThrow(), history, checks, null)
        .judge(CheckBudget.standard());
  }
}
