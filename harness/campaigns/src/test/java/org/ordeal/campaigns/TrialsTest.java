package org.ordeal.campaigns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Obligations;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;

class TrialsTest {

  private final Interruption interruption = new Interruption();
  private final Trials trials = new Trials(new Lines(), interruption);

  @ParameterizedTest
  @CsvSource({"1, 1", "3, 3", "4, 3"})
  void shouldRepeatAnInconclusiveTrialTwiceAtMost(int firstConclusive, int runs) throws Exception {
    AtomicInteger count = new AtomicInteger();

    int last = Trials.untilProven(count::incrementAndGet, run -> run >= firstConclusive);

    assertThat(last).isEqualTo(runs);
  }

  @Test
  void shouldBeginNoRunAfterTheUserAskedToStop(@TempDir Path store) {
    RunSpec spec = RunSpec.of("durability");
    interruption.stop();

    assertThatThrownBy(() -> trials.run(Trials.plan(spec), Invocation.of(spec, store)))
        .isInstanceOf(InterruptedException.class);
    assertThat(store).isEmptyDirectory();
  }

  @Test
  void shouldCountNoRoundAsPassedWhereOnlyTheirRunIsInDoubt() {
    Results pass = results(Verdict.PASS);
    Results unknown = results(Verdict.UNKNOWN);

    assertThat(Trials.counted(unknown, List.of(pass, pass))).containsExactly(unknown, unknown);
    assertThat(Trials.counted(unknown, List.of(pass, unknown))).containsExactly(pass, unknown);
    assertThat(Trials.counted(pass, List.of(pass, pass))).containsExactly(pass, pass);
  }

  private static Results results(Verdict verdict) {
    return new Results(
        verdict,
        verdict.exitCode(),
        "",
        MessageCounts.of(Map.of()),
        Obligations.NONE,
        List.of(),
        List.of(),
        List.of(),
        Map.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  @Test
  void shouldRefuseAnUnknownSystemWhileItPlans() {
    assertThatThrownBy(() -> Trials.plan(RunSpec.of("durability").withSystem("kafka")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("kafka");
  }
}
