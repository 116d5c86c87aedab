package org.ordeal.suite.release;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.suite.policy.Policy;
import org.ordeal.suite.policy.PolicyRule;

/**
 * The arguments of a gate. Immutable.
 *
 * @param asked the rules to meet. A stored failure of any other rule still closes the gate
 * @param system the build to judge; null for the build that was tested last
 * @param baseline a system, or a directory with its results; null for none
 */
public record GateRequest(
    Policy policy,
    List<PolicyRule> asked,
    @Nullable String system,
    @Nullable String baseline,
    ResultPlaces places) {

  /**
   * The directories of a gate.
   *
   * @param results those to read; each must have a result
   * @param store for new tries; it is read only if it is among {@code results}, or below one
   * @param onlyPlanned whether results that the policy does not specify are ignored, as in a matrix
   */
  public record ResultPlaces(List<Path> results, Path store, boolean onlyPlanned) {}

  /** Returns whether all rules were asked for, but for the nightly ones. */
  boolean isWhole() {
    return policy.rules().stream().allMatch(rule -> rule.scope().nightly() || asked.contains(rule));
  }
}
