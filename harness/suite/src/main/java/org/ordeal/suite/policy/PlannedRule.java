package org.ordeal.suite.policy;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.Quota.Minimums;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.suite.trial.RequiredFault;
import org.ordeal.suite.trial.Scenario;

/**
 * A rule as it applies to one build. Immutable.
 *
 * @param cluster its servers; null for a rule without runs of its own design
 * @param faults those by which it names the rounds of a stored run
 * @param caveats the differences from the user's files, a sentence each
 */
public record PlannedRule(
    PolicyRule rule,
    @Nullable Servers cluster,
    List<PlannedRow> rows,
    List<RequiredFault> faults,
    List<String> caveats) {

  /**
   * The rule under one fault.
   *
   * @param keepsMessages whether a loss breaks it even if the settings permit the loss
   * @param admits selects the results that the gate has not planned, and that count for the row
   */
  public record PlannedRow(
      String fault, boolean keepsMessages, List<PlannedTries> tries, Predicate<Scenario> admits) {}

  /**
   * Tries that a row needs.
   *
   * @param counts selects those scenarios of the row whose trials count
   * @param compared whether the baseline needs them even if none fails
   */
  public record PlannedTries(
      Scenario scenario,
      long trialsPerTry,
      Minimums least,
      Predicate<Scenario> counts,
      boolean compared) {

    /** Returns a demand for one trial of any of a row's scenarios. */
    static PlannedTries one(Scenario scenario) {
      return new PlannedTries(scenario, 1, Minimums.ONE, _ -> true, false);
    }
  }

  /** Returns a rule that has no cluster. */
  static PlannedRule of(PolicyRule rule, List<PlannedRow> rows) {
    return new PlannedRule(rule, null, rows, List.of(), List.of());
  }

  /** Returns the scenarios that the rule asks for. */
  public Stream<Scenario> scenarios() {
    return rows.stream().flatMap(row -> row.tries.stream()).map(PlannedTries::scenario).distinct();
  }
}
