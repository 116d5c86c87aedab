package org.ordeal.suite.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.HashMultimap;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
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

  @Test
  void shouldRefuseWhatItCannotRun() {
    assertThatThrownBy(() -> plan("trials: 1", false)).hasMessageContaining("can simulate");
    assertThatThrownBy(() -> plan("trials: 501", true)).hasMessageContaining("ordeal search");
  }
}
