package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.campaigns.reproduce.Frequency;
import org.ordeal.campaigns.reproduce.KnownBug;
import org.ordeal.campaigns.reproduce.KnownBugRuns;
import org.ordeal.cli.console.Console;
import org.ordeal.cluster.Runtimes;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.history.AnomalyKind;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.workloads.Workloads;

class KnownBugRunsTest {

  private static final String UNRECOVERED = "unrecovered";

  static Stream<KnownBug> bugs() {
    return KnownBug.all().stream();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void shouldHaveACommandThatCanBeRun(KnownBug bug) {
    if (bug.anomaly().equals(KnownBug.ANSWER)) {
      assertThat(ConformanceSuite.ofCases(KnownBugRuns.conformance(bug).cases).cases()).hasSize(1);
      return;
    }
    Console console = Console.of(Main.commandLine(silent(), silent()).getCommandSpec(), false);
    RunSpec request =
        new KnownBugRuns(List.of(bug), null, 1, Path.of("runs"), console)
            .request(bug, bug.broken());

    assertThat(request.system()).isEqualTo(bug.broken()).isNotEqualTo(bug.sound());

    RunPlan.of(
        request,
        Workloads.all(),
        FaultCatalogue.ofClassPath(),
        Runtimes.named(request.cluster().runtime()));
    assertThat(bug.anomaly().equals(UNRECOVERED) || AnomalyKind.named(bug.anomaly()).isPresent())
        .isTrue();
  }

  @Test
  void shouldGiveBrokersTheSinglePropertiesOfACommand() {
    Console console = Console.of(Main.commandLine(silent(), silent()).getCommandSpec(), false);
    KnownBug bug =
        new KnownBug(
            "rocketmq-1",
            "",
            "run log --hardened --topology sync-master --property maxMessageSize=65536",
            "lost",
            "rocketmq:5.1.0",
            null,
            "");

    assertThat(
            new KnownBugRuns(List.of(bug), null, 1, Path.of("runs"), console)
                .request(bug, bug.broken())
                .cluster()
                .properties())
        .isEqualTo(Map.of("maxMessageSize", "65536", "inSyncReplicas", "2"));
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

  private static PrintWriter silent() {
    return new PrintWriter(Writer.nullWriter());
  }
}
