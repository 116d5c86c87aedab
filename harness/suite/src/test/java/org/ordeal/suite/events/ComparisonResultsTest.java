package org.ordeal.suite.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.history.Verdict.FAIL;
import static org.ordeal.history.Verdict.PASS;
import static org.ordeal.history.Verdict.UNKNOWN;
import static org.ordeal.suite.events.TestEvent.POWER_ALL;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunSpec;
import org.ordeal.reports.summary.Summary;
import org.ordeal.suite.events.TestReport.TestedCluster;

class ComparisonResultsTest {
  private static final TestedCluster SUBJECT = new TestedCluster("shop", "", false, List.of());
  private static final boolean REAL = false;
  private static final boolean SIMULATED = true;

  @Test
  void shouldKeepRealAndSimulatedLossesApartAndCountNoUnknownTrial() {
    ComparisonResults results =
        results(
            trial("a", REAL, PASS, 0),
            trial("b", REAL, PASS, 1_200),
            trial("a", SIMULATED, PASS, 0),
            trial("a", SIMULATED, UNKNOWN, 0),
            trial("b", SIMULATED, PASS, 7),
            trial("b", SIMULATED, PASS, 0));

    assertThat(results.table())
        .startsWith(
            List.of("", "a", "b"),
            List.of("lost: all lose power", "0", "1,200"),
            List.of("  simulated", "0 in 1 trial", "7 in 1 of 2 trials"))
        .contains(List.of("sends a second", "not measured", "not measured"));
    assertThat(results.summary(SUBJECT).sections())
        .anyMatch(section -> section.lines().contains("1 simulated trial without a result"));
  }

  @Test
  void shouldFailForAViolationThatOnlyTheSimulationShows() {
    Summary summary =
        results(
                trial("a", REAL, PASS, 0),
                trial("b", REAL, PASS, 0),
                trial("b", SIMULATED, FAIL, 3))
            .summary(SUBJECT);

    assertThat(summary.verdict()).isEqualTo(FAIL);
    assertThat(summary.headline()).endsWith("; b violated a guarantee (all lose power: lost).");
    assertThat(summary.worstFirst().getFirst().scope()).isEqualTo("b");
    assertThat(summary.worstFirst().getFirst().text()).startsWith("simulated: ");
  }

  @Test
  void shouldNameTheFindingBelowAFailure() {
    EventTrial failed = trial("b", REAL, FAIL, 3);
    Summary summary = results(trial("a", REAL, PASS, 5), failed).summary(SUBJECT);

    assertThat(summary.worstFirst())
        .filteredOn(row -> !row.advice().isEmpty())
        .singleElement()
        .satisfies(row -> assertThat(row.advice()).isEqualTo(failed.result().advice()));
  }

  @Test
  void shouldNeitherPassNorAdviseWithRunsMissing() {
    Summary summary =
        results(trial("a", REAL, PASS, 0), trial("b", SIMULATED, PASS, 0))
            .unfinished("The comparison was interrupted.")
            .summary(SUBJECT);

    assertThat(summary.verdict()).isEqualTo(UNKNOWN);
    assertThat(summary.headline()).startsWith("No advice").contains("interrupted");
  }

  private static EventTrial trial(String variant, boolean simulated, Verdict verdict, long lost) {
    return new EventTrial(
        variant,
        simulated,
        EventsTest.result(POWER_ALL, verdict, lost, false),
        EventsTest.round(verdict, lost),
        null);
  }

  private static ComparisonResults results(EventTrial... trials) {
    RunSpec cluster = RunSpec.of(VariantComparison.WORKLOAD);
    return new ComparisonResults(
        List.of(new ClusterVariant("a", cluster), new ClusterVariant("b", cluster)),
        List.of(POWER_ALL),
        List.of(trials),
        Map.of(),
        List.of(),
        List.of(),
        "");
  }
}
