package org.ordeal.suite.policy;

import org.ordeal.model.failure.UsageException;

/** An entry of a policy. It asks for tries, and decides nothing. Immutable. */
public sealed interface PolicyRule
    permits GuaranteeRule, ScenarioRule, ControlRule, ExplorationRule, ConformanceRule, SearchRule {

  Scope scope();

  /**
   * Returns the rows of the rule for one build.
   *
   * @throws UsageException if no machine can meet the rule
   */
  PlannedRule plan(PlanContext context);

  /** Returns whether the rule asks for runs that pass. Every policy needs such a rule. */
  default boolean isGuarantee() {
    return this instanceof GuaranteeRule || this instanceof ScenarioRule;
  }
}
