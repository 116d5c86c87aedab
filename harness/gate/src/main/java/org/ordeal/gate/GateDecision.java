package org.ordeal.gate;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The answer of the gate on one build. Immutable.
 *
 * @param checks the results of limits and other measurements, by rule or {@link #WHOLE_BUILD}
 * @param damaged the tries of the candidate whose evidence cannot be trusted
 * @param divergent simulated tries that gave another history than an earlier try of their seed
 * @param requests the tries that would complete every row, in the order in which to make them
 * @param useful those that are worth their time. Once the gate is closed for good, they are only
 *     the first trials of the rules that failed, so that each of their faults gets an answer
 */
public record GateDecision(
    List<DecidedRow> rows,
    Map<String, List<RuleCheck>> checks,
    List<TryResult> damaged,
    List<TryResult> divergent,
    List<TryRequest> requests,
    List<TryRequest> useful) {

  /** The rule of the checks that are about no single rule. */
  public static final String WHOLE_BUILD = "";

  /**
   * One guarantee under one fault.
   *
   * @param rule {@link Gate#OTHER_RESULTS} for tries that no rule is about
   * @param tries those that had the fault
   * @param complete whether they meet all quotas
   * @param neverPending required features that no trial had at stake
   * @param findings the worst first
   */
  public record DecidedRow(
      String rule,
      String fault,
      Standing standing,
      List<TryResult> tries,
      boolean complete,
      Set<String> neverPending,
      List<Finding> findings) {

    public long trials() {
      return tries.stream().flatMap(one -> one.trialsOf(fault)).mapToLong(FaultTrials::count).sum();
    }

    public long acknowledged() {
      return tries.stream()
          .flatMap(one -> one.trialsOf(fault))
          .mapToLong(FaultTrials::acknowledged)
          .sum();
    }
  }

  /**
   * Returns the decision with the results of measurements. Those depend on the rows: a limit on a
   * median is exceeded only once its rule has all tries.
   */
  public GateDecision measured(Map<String, List<RuleCheck>> results) {
    boolean exceeded = standings(results).anyMatch(Standing.BROKEN::equals);
    return new GateDecision(
        rows, Map.copyOf(results), damaged, divergent, requests, exceeded ? List.of() : useful);
  }

  private static Stream<Standing> standings(Map<String, List<RuleCheck>> results) {
    return results.values().stream().flatMap(List::stream).map(RuleCheck::standing);
  }

  private Stream<Standing> standings() {
    return Stream.concat(rows.stream().map(DecidedRow::standing), standings(checks));
  }

  /** Returns whether no further try can open the gate. */
  public boolean closedForGood() {
    return !damaged.isEmpty()
        || !divergent.isEmpty()
        || standings().anyMatch(Standing.BROKEN::equals);
  }

  /** Returns whether the build may be released. */
  public boolean open() {
    return !rows.isEmpty()
        && !closedForGood()
        && requests.isEmpty()
        && standings().allMatch(Standing::leavesOpen);
  }
}
