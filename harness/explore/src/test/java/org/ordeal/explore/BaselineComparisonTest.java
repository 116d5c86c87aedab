package org.ordeal.explore;

import static java.util.Collections.nCopies;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.explore.BaselineComparison.Repeater;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.explore.results.RepeatedFailures.Turns;
import org.ordeal.history.AnomalyKind;

class BaselineComparisonTest {

  private static final FailureGroup NO_TIMER = failure(AnomalyKind.NEVER_DELIVERED);
  private static final FailureGroup NO_KEY = failure(AnomalyKind.NOT_FOUND_BY_KEY);

  private static FailureGroup failure(AnomalyKind kind) {
    return FailureGroup.withoutCrash(new ImageAnomaly(kind, ""), null);
  }

  /**
   * Returns a build with one outcome for each start: an anomaly, "-" for none, "?" for no result.
   */
  private static Repeater build(String outcomes) {
    Iterator<String> next = Arrays.asList(outcomes.split(" ")).iterator();
    return _ ->
        switch (next.next()) {
          case "?" -> Optional.empty();
          case "-" -> Optional.of(List.of());
          case String kind -> Optional.of(List.of(new ImageAnomaly(AnomalyKind.valueOf(kind), "")));
        };
  }

  private static Repeater always(FailureGroup... failures) {
    return _ -> Optional.of(Arrays.stream(failures).map(FailureGroup::anomaly).toList());
  }

  @Test
  void shouldRepeatEachFailureOnceIfItIsInheritedAndOftenIfItIsNot() throws InterruptedException {
    Map<Integer, Turns> turns =
        BaselineComparison.compare(
            List.of(NO_KEY, NO_TIMER, NO_TIMER), always(NO_KEY, NO_TIMER), always(NO_KEY));

    assertThat(turns)
        .containsOnlyKeys(0, 1, 2)
        .containsEntry(0, new Turns(List.of(), List.of(true), true));
    assertThat(turns)
        .containsEntry(
            1,
            new Turns(
                nCopies(BaselineComparison.OWN_TURNS, true),
                nCopies(BaselineComparison.BASELINE_TURNS, false),
                false));
  }

  @ParameterizedTest
  @CsvSource({"- - NEVER_DELIVERED, 3", "DOES_NOT_START, 1", "LOST, 1", "- ?, 2"})
  void shouldEndWhenTheBaselineFailsTooOrCannotShowTheFailure(String baseline, int starts)
      throws InterruptedException {
    Turns turns =
        requireNonNull(
            BaselineComparison.compare(List.of(NO_TIMER), always(NO_TIMER), build(baseline))
                .get(0));

    assertThat(turns.baseline()).hasSize(starts).endsWith(true);
    assertThat(turns.alike()).isEqualTo(baseline.endsWith("NEVER_DELIVERED"));
  }

  @ParameterizedTest
  @CsvSource({"NEVER_DELIVERED -", "NEVER_DELIVERED ?", "NEVER_DELIVERED HANGS"})
  void shouldEndWhenTheFailureDoesNotRecur(String own) throws InterruptedException {
    assertThat(BaselineComparison.compare(List.of(NO_TIMER), build(own), always()))
        .containsExactly(
            Map.entry(0, new Turns(List.of(true, false), List.of(false, false), false)));
  }
}
