package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.knossos.Knossos;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.suite.gate.Gate.GateResult;
import org.ordeal.suite.gate.Gate.Status;
import org.ordeal.suite.gate.SecondOpinion.LogEngine;

class SecondOpinionTest {

  private static final Path RUNS = Path.of("../verdict/src/test/runs");

  @TempDir private Path scratch;

  private GateResult decide(String run, Supplier<LogEngine> engine) throws IOException {
    Path policy =
        Files.writeString(
            scratch.resolve("policy.yaml"),
            "guarantees: [{knossos: true, runtime: [container, process], tolerate: [unmeasured]}]");
    Gate gate = new Gate(new Gate.Named(null, null, _ -> ""));
    gate.secondOpinion = new SecondOpinion(engine);
    return gate.decide(policy, List.of(RUNS.resolve(run)), List.of());
  }

  private static Supplier<LogEngine> saying(Verdict verdict) {
    return () -> _ -> result(verdict);
  }

  private static CheckResult result(Verdict verdict) {
    return new CheckResult("knossos", verdict, "", 1, 0, Map.of(), List.of(), Map.of());
  }

  @ParameterizedTest
  @CsvSource({"PASS, true", "FAIL, false", "UNKNOWN, false"})
  void shouldOpenOnlyIfKnossosAgrees(Verdict answer, boolean open) throws IOException {
    GateResult decision = decide("log", saying(answer));

    assertThat(decision.open()).as("%s", decision.ruleResults()).isEqualTo(open);
    assertThat(decision.tools()).hasSize(1);
  }

  @Test
  void shouldSayThatKnossosCouldNotBeFetched() throws IOException {
    GateResult decision =
        decide(
            "log",
            () -> {
              throw new EnvironmentException("No network.");
            });

    assertThat(decision.open()).isTrue();
    assertThat(decision.tools()).singleElement().asString().contains("could not be fetched");
  }

  @Test
  void shouldCloseIfKnossosIsNotWhereTheUserSaid() throws IOException {
    Supplier<LogEngine> absent =
        () -> {
          var _ = Knossos.load(scratch.toString());
          return saying(Verdict.PASS).get();
        };

    assertThat(decide("log", absent).open()).isFalse();
  }

  @Test
  void shouldCloseIfTheWorkloadHasNoHistoryForKnossos() throws IOException {
    assertThat(decide("queue", saying(Verdict.PASS)).open()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"PASS, false, UNMET", "PASS, true, OK", "FAIL, false, OK"})
  void shouldNotConfirmACleanRunWhoseReducedHistoryBothEnginesReject(
      Verdict run, boolean waived, Status status) {
    CheckResult whole = result(run).withWaived(waived ? Map.of("unsynced", 1L) : Map.of());

    assertThat(SecondOpinion.compare(whole, result(Verdict.FAIL), result(Verdict.FAIL)).status())
        .isEqualTo(status);
  }
}
