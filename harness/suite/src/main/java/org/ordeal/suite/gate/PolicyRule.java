package org.ordeal.suite.gate;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.suite.gate.Gate.RuleResult;

/**
 * Evidence that a policy asks for. A rule only counts: {@link Admission} decides whether a single
 * run or exploration closes the gate. Immutable.
 */
interface PolicyRule {

  /** Returns the results that the rule is about. */
  Scope scope();

  /** Returns the rule as it applies to a system and its baseline, which may be null. */
  default PolicyRule on(String system, @Nullable String baseline, String baselineDigest) {
    return this;
  }

  /** Returns whether the rule asks for runs that pass. Every policy needs such a rule. */
  default boolean isGuarantee() {
    return this instanceof GuaranteeRule
        || this instanceof TransitionRule
        || this instanceof ScenarioRule;
  }

  /** Returns the directories of the results that the rule is about. */
  List<Path> evidence(BuildResults release);

  /** Returns a result for each thing that the rule asks for. */
  List<RuleResult> evaluate(BuildResults release, BuildResults baseline);

  /**
   * Returns the results that the release or its baseline lacks.
   *
   * @param number of the first of them
   * @param alreadyFailed whether a failure closes the gate, so that further tries are in vain
   */
  List<Work> lacking(
      int number, BuildResults release, BuildResults baseline, boolean alreadyFailed);
}
