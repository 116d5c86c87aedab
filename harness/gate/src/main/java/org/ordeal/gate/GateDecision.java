package org.ordeal.gate;

import java.util.List;
import java.util.Set;

/**
 * The answer of the gate on one build. Immutable.
 *
 * @param damaged the tries of the candidate whose evidence cannot be trusted
 * @param divergent simulated tries that gave another history than an earlier try of their seed
 * @param requests the tries that would complete every row, in the order in which to make them
 * @param useful those that are worth their time. Once the gate is closed for good, they are only
 *     the first trials of the rules that failed, so that each of their faults gets an answer
 */
public record GateDecision(
    List<DecidedRow> rows,
    List<TryResult> damaged,
    List<TryResult> divergent,
    List<TryRequest> requests,
    List<TryRequest> useful) {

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

  /** Returns whether the build may be released. */
  public boolean open() {
    return !rows.isEmpty()
        && damaged.isEmpty()
        && divergent.isEmpty()
        && requests.isEmpty()
        && rows.stream().allMatch(row -> row.standing.leavesOpen());
  }
}
