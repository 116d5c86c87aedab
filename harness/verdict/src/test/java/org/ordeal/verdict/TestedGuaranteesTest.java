package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;

/** Asks stored runs that pass for one guarantee more. */
class TestedGuaranteesTest {

  @ParameterizedTest
  @CsvSource({
    "formats/2/application, STORED",
    "formats/2/application, SYNCED",
    "formats/2/application, DELIVERED",
    "formats/2/application, SERVING",
    "formats/2/application, RESTART",
    "formats/2/application, PROGRESS",
    "runs/orderly, ORDERED",
    "runs/log, LINEARIZABLE",
    "runs/log, FAIL_OVER"
  })
  void shouldPassIfItHasTestedWhatWasAskedFor(String run, GuaranteeKind asked) {
    Results results = judge(run, asked);

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.PASS);
    assertThat(results.tested(asked)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "formats/1/application, SYNCED, no fault disks",
    "formats/2/application, ORDERED, no orderly consumer group",
    "formats/2/application, LINEARIZABLE, no history of reads",
    "formats/2/application, FAIL_OVER, elects no master",
    "formats/2/application, EXPIRY, no log file was seen to expire",
    "runs/log, DELIVERED, no consumer group",
    "runs/log, PROGRESS, closing restart",
    "holds/sync-master, RESTART, does not restart"
  })
  void shouldBeUnknownIfItHasNot(String run, GuaranteeKind asked, String why) {
    Results results = judge(run, asked);

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.inconclusive())
        .map(InconclusiveReason::kind)
        .containsExactly(InconclusiveReason.Kind.UNTESTED);
    assertThat(results.reason()).contains(why, "--allow-untested " + asked.label());
  }

  private static Results judge(String name, GuaranteeKind asked) {
    Judge stored = Judge.of(RunDirectory.existing(Path.of("src/test", name)));
    RunInfo info = stored.info();
    RunInfo asking = info.with(info.spec().withMustTest(Set.of(asked)), info.criteria());
    return new Judge(asking, stored.evidence(), stored.source(), stored.checks(), stored.run())
        .judge(CheckBudget.standard());
  }
}
