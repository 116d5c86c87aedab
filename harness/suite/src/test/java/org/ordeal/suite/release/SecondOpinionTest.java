package org.ordeal.suite.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.knossos.Knossos;
import org.ordeal.gate.Standing;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.suite.release.SecondOpinion.LogEngine;

class SecondOpinionTest {

  private static final Path RUNS = Path.of("../verdict/src/test/runs");

  @TempDir private Path scratch;

  private static GateReport decide(String run, Supplier<LogEngine> engine) {
    return decide("true", run, engine);
  }

  private static GateReport decide(String use, String run, Supplier<LogEngine> engine) {
    GateSetup setup = GateSetup.rule("runtime: [container, process], knossos: " + use);
    setup.knossos = engine;
    return setup.decide(RUNS.resolve(run));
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
    GateReport decision = decide("log", saying(answer));

    assertThat(decision.open()).as("%s", decision.rows()).isEqualTo(open);
  }

  @Test
  void shouldSayThatKnossosCouldNotBeFetched() throws IOException {
    Supplier<LogEngine> offline =
        () -> {
          throw new EnvironmentException("No network.");
        };
    GateReport decision = decide("log", offline);

    assertThat(decision.open()).isTrue();
    assertThat(decision.rows().getLast().text()).contains("Knossos did not run");
    assertThat(decision.rows().getLast().skipped()).isTrue();
    assertThat(decide("required", "log", offline).open()).isFalse();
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
  @CsvSource({"PASS, false, UNDECIDED", "PASS, true, KEPT", "FAIL, false, KEPT"})
  void shouldNotConfirmACleanRunWhoseReducedHistoryBothEnginesReject(
      Verdict run, boolean waived, Standing standing) {
    CheckResult whole = result(run).withWaived(waived ? Map.of("unsynced", 1L) : Map.of());

    assertThat(SecondOpinion.compare(whole, result(Verdict.FAIL), result(Verdict.FAIL)).standing())
        .isEqualTo(standing);
  }
}
