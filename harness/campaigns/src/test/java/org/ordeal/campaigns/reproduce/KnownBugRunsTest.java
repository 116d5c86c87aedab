package org.ordeal.campaigns.reproduce;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.campaigns.Trials;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.history.AnomalyKind;
import org.ordeal.model.failure.ExitCode;

class KnownBugRunsTest {

  private static final String UNRECOVERED = "unrecovered";

  static Stream<KnownBug> bugs() {
    return KnownBug.all().stream();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void shouldHaveASymptomThatCanBeShown(KnownBug bug) {
    assertThat(bug.broken()).isNotEqualTo(bug.sound());
    switch (bug.symptom()) {
      case KnownBug.WrongAnswer answer ->
          assertThat(ConformanceSuite.ofCases(List.of(answer.id())).cases()).hasSize(1);
      case KnownBug.FailedRun run -> {
        bug.systems().forEach(system -> Trials.plan(run.spec().withSystem(system)));
        assertThat(
                run.anomaly().equals(UNRECOVERED) || AnomalyKind.named(run.anomaly()).isPresent())
            .isTrue();
      }
    }
  }

  @Test
  void shouldGiveBrokersThePropertiesOfABug() {
    assertThat(command("rocketmq-6283"))
        .contains("--topology single --flush async", "--property transientStorePoolSize=3");
    assertThat(command("rocketmq-7523"))
        .contains("--case sending/first", "--property flushDiskType=SYNC_FLUSH");
  }

  @Test
  void shouldQuoteTheCommandForAShell() {
    assertThat(command("rocketmq-6904")).contains("--faults 'truncate:all@bytes=100000000@path=**");
  }

  private static String command(String name) {
    return bugs().filter(bug -> bug.name().equals(name)).findFirst().orElseThrow().command();
  }

  @Test
  void shouldHaveOneEntryForEachBug() {
    assertThat(bugs().map(KnownBug::name)).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({
    "3, 3, 0, 3, PASS",
    "3, 3, 1, 3, BROKEN",
    "0, 3, 0, 3, INCONCLUSIVE",
    "3, 3, 0, 0, INCONCLUSIVE",
    "1, 3, , , PASS",
    "0, 3, , , INCONCLUSIVE"
  })
  void shouldPassOnlyWhereTheVersionsDiffer(
      int broken,
      int brokenRuns,
      @Nullable Integer sound,
      @Nullable Integer soundRuns,
      ExitCode code) {
    assertThat(
            KnownBugRuns.exitCode(
                new Frequency(broken, brokenRuns),
                sound == null || soundRuns == null ? null : new Frequency(sound, soundRuns)))
        .isEqualTo(code);
  }
}
