package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.findings.KnownDefect;
import org.ordeal.findings.KnownDefects;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.RunDirectory;

/** Each published bug shows on the release that has it, and not on the release that has not. */
@EnabledIfSystemProperty(
    named = "ordeal.bugs",
    matches = ".+",
    disabledReason = "It takes an hour: give -Dordeal.bugs='.*', or a pattern of names.")
class PublishedBugsChaosIT {
  private static final int TRIES = 3;

  /** Releases whose jars are not all published, or were never tried, and the next that was. */
  private static final Map<String, String> TRIED =
      Map.of("5.1.3", "5.1.4", "5.3.1", "5.3.3", "5.3.4", "5.5.0");

  private static final Map<String, String> ANOMALIES =
      Map.of(
          "rocketmq-2706",
          "lost",
          "rocketmq-6283",
          "lost",
          "rocketmq-6904",
          "unrecovered",
          "rocketmq-9403",
          "unrecovered");

  static Stream<Named<KnownDefect>> bugs() {
    return KnownDefects.all().stream()
        .filter(bug -> !bug.isOurs() && bug.command() != null)
        .filter(bug -> bug.id().matches(System.getProperty("ordeal.bugs")))
        .map(bug -> Named.of(bug.id(), bug));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Timeout(1_800)
  void shouldShowOnlyOnTheAffectedRelease(KnownDefect bug) {
    String repaired = String.valueOf(bug.releases().repaired());

    assertThat(tries(bug, bug.releases().seen().getFirst()).anyMatch(Verdict.FAIL::equals))
        .isTrue();
    assertThat(tries(bug, TRIED.getOrDefault(repaired, repaired)))
        .contains(Verdict.PASS)
        .doesNotContain(Verdict.FAIL);
  }

  private static Stream<Verdict> tries(KnownDefect bug, String system) {
    return Stream.generate(() -> run(bug, system)).limit(TRIES);
  }

  /** Returns {@code fail} if this very bug showed. */
  private static Verdict run(KnownDefect bug, String system) {
    Path store = Path.of(System.getProperty("ordeal.store"), "published-bugs", bug.id());
    List<String> words = new ArrayList<>(List.of(String.valueOf(bug.command()).split(" ")));
    words.removeIf(word -> word.equals("ordeal") || word.startsWith("--system="));
    words.addAll(List.of("--system=" + system, "--store=" + store));
    CommandRun run = CommandRun.of(words.toArray(String[]::new));
    if (run.code() > 1) {
      return Verdict.UNKNOWN;
    }
    if (bug.analysis().run() == null) {
      return run.output().contains("Like 5.5.0 in 1.") ? Verdict.PASS : Verdict.FAIL;
    }
    Results results = RunDirectory.existing(store.resolve("latest")).readResults();
    if (results.violations().contains(ANOMALIES.get(bug.id()))) {
      return Verdict.FAIL;
    }
    // Another failure may have kept the checks from seeing this bug.
    return results.inconclusive().isEmpty() ? Verdict.PASS : Verdict.UNKNOWN;
  }
}
