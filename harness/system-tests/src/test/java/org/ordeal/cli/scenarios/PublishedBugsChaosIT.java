package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cli.CommandRun;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.findings.KnownBug;
import org.ordeal.verdict.findings.KnownDefects;

/** Each published bug shows on the release that has it, and not on the release that has not. */
@EnabledIfSystemProperty(
    named = "ordeal.bugs",
    matches = ".+",
    disabledReason = "It takes an hour: give -Dordeal.bugs='.*', or a pattern of names.")
class PublishedBugsChaosIT {
  private static final int TRIES = 3;

  static Stream<Named<KnownBug>> bugs() {
    return KnownDefects.bugs().stream()
        .filter(bug -> bug.name().matches(System.getProperty("ordeal.bugs")))
        .map(bug -> Named.of(bug.name(), bug));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Timeout(1_800)
  void shouldShowOnlyOnTheAffectedRelease(KnownBug bug) {
    assertThat(tries(bug, bug.affected()).anyMatch(Verdict.FAIL::equals)).isTrue();
    if (bug.fixed() != null) {
      assertThat(tries(bug, bug.fixed())).contains(Verdict.PASS).doesNotContain(Verdict.FAIL);
    }
  }

  private static Stream<Verdict> tries(KnownBug bug, String system) {
    return Stream.generate(() -> run(bug, system)).limit(TRIES);
  }

  /** Returns {@code fail} if this very bug showed. */
  private static Verdict run(KnownBug bug, String system) {
    Path store = Path.of(System.getProperty("ordeal.store"), "published-bugs", bug.name());
    List<String> words =
        new ArrayList<>(
            bug.answer() == null
                ? List.of("run", "--spec=defect:" + bug.name())
                : bug.answer().command());
    words.addAll(List.of("--system=" + system, "--store=" + store));
    CommandRun run = CommandRun.of(words.toArray(String[]::new));
    if (run.code() > 1) {
      return Verdict.UNKNOWN;
    }
    if (bug.answer() != null) {
      return run.output().contains("Like 5.5.0 in 1.") ? Verdict.PASS : Verdict.FAIL;
    }
    Results results = RunDirectory.existing(store.resolve("latest")).readResults();
    if (results.violations().contains(bug.anomaly())) {
      return Verdict.FAIL;
    }
    // Another failure may have kept the checks from seeing this bug.
    return results.inconclusive().isEmpty() ? Verdict.PASS : Verdict.UNKNOWN;
  }
}
