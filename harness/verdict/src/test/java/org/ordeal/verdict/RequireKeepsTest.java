package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.format.HistorySource;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;

/** Stored runs, judged as if they had run with {@code --require keeps}. */
class RequireKeepsTest {
  @ParameterizedTest
  @CsvSource({
    "runs/waived-power-loss, true",
    "runs/waived-fail-over, false",
    "resources/org/ordeal/verdict/runs/sound-apache, false"
  })
  void shouldNotCallNewWhatTheSettingsAllow(String run, boolean syncHelps) {
    assertThat(failures(run)).isNotEmpty().noneMatch(Failure::isNew);
    assertThat(failures(run).getFirst().recognition().contains("use SYNC_FLUSH"))
        .isEqualTo(syncHelps);
  }

  @ParameterizedTest
  @CsvSource({"async-everything-lost", "amnesia-at-kill"})
  void shouldCallNewALossBeyondWhatTheSettingsAllow(String run) {
    assertThat(failures("resources/org/ordeal/verdict/runs/" + run).getFirst().isNew()).isTrue();
  }

  private static List<Failure> failures(String name) {
    RunDirectory run = new RunDirectory(Path.of("src/test", name));
    RunInfo info = run.info();
    return new Judge(
            info.with(info.spec().withRequirement(Requirement.KEEPS), info.criteria()),
            run.evidence().orElseThrow(),
            HistorySource.of(run.history()),
            new WorkloadChecks(info.criteria().checks(), HistoryChecks.byName()),
            null)
        .judge(CheckBudget.standard())
        .failures();
  }
}
