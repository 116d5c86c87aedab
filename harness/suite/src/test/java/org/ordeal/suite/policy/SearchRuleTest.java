package org.ordeal.suite.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.collect.HashMultimap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.gate.FaultTrials;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.suite.trial.Scenario;

class SearchRuleTest {
  private static PlannedRule plan(String keys, boolean simulates) {
    Policy policy = Policy.parse("p", "guarantees: [{name: a}]\nsearches: [{%s}]".formatted(keys));
    PlanContext.LikeReader noFiles =
        (_, _) -> {
          throw new IllegalStateException();
        };
    return policy
        .rules()
        .getLast()
        .plan(
            new PlanContext(
                "reference",
                null,
                _ -> simulates,
                noFiles,
                HashMultimap.create(),
                new HashSet<>()));
  }

  @Test
  void shouldPlanEachDrawnTrialAsAKindOfItsOwn() {
    List<Scenario> kinds = plan("trials: 3, topology: single", true).scenarios().toList();

    assertThat(kinds).hasSize(3).allMatch(one -> one.cluster().startsWith("single"));
    assertThat(plan("trials: 3, topology: single", true).scenarios()).isEqualTo(kinds);
    assertThat(plan("trials: 3, topology: single, seed: 2", true).scenarios())
        .doesNotContainAnyElementsOf(kinds);
  }

  @ParameterizedTest
  @CsvSource({"'', false", "a a a, false", "a b, true"})
  void shouldDemandThatAThirdOfTheClustersWereJudged(String judged, boolean enough) {
    SearchRule rule = (SearchRule) plan("trials: 6, topology: single", true).rule();
    Stream<TryResult> whole =
        Splitter.on(' ').omitEmptyStrings().splitToStream(judged).map(kind -> tried(kind, 100));
    Stream<TryResult> broken = Stream.of("c", "d", "e", "f").map(kind -> tried(kind, 0));

    assertThat(rule.shortfall(Stream.concat(whole, broken).toList()).isEmpty()).isEqualTo(enough);
  }

  private static TryResult tried(String kind, long acknowledged) {
    return new TryResult(
        new TryId(kind, "", 0, 1, "", ""),
        TryState.COMPLETE,
        "",
        "",
        List.of(FaultTrials.of(Symptom.ANY_FAULT, acknowledged, Optional.empty())),
        List.of());
  }

  @Test
  void shouldRefuseWhatItCannotRun() {
    assertThatThrownBy(() -> plan("trials: 1", false)).hasMessageContaining("can simulate");
    assertThatThrownBy(() -> plan("trials: 501", true)).hasMessageContaining("ordeal search");
  }
}
