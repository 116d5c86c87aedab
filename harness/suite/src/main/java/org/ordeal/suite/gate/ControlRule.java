package org.ordeal.suite.gate;

import java.util.List;
import org.ordeal.history.FaultProof;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunSpec;
import org.ordeal.suite.gate.Gate.RuleResult;

/**
 * A waived loss that must have been seen, or the harness was too weak for its passes to mean
 * anything.
 *
 * @param lost messages that the demanded faults must have taken, in all runs together
 */
record ControlRule(Scope scope, long runs, long lost) implements RunRule {

  static final List<String> KEYS = Scope.keys("runs", "lost");

  static ControlRule of(PolicyEntry entry) {
    return new ControlRule(
        Scope.of(entry), entry.count("runs").orElse(1L), entry.count("lost").orElse(1L));
  }

  @Override
  public int planned() {
    return Math.clamp(runs, 1, 1_000);
  }

  @Override
  public RunSpec spec() {
    // A fault with no arranged state and no attributes may well take nothing.
    boolean plain =
        scope.faults().stream()
            .allMatch(one -> one.compound() == null && one.attributes().isEmpty());
    return scope.run(plain ? 3 : 1);
  }

  @Override
  public long missing(List<JudgedRun> all) {
    List<JudgedRun> controls = controls(all);
    return Math.max(
        runs - controls.size(), controls.stream().mapToLong(this::lost).sum() < lost ? 1 : 0);
  }

  private List<JudgedRun> controls(List<JudgedRun> all) {
    return all.stream()
        .filter(run -> run.is(Verdict.PASS) || expects(run) || run.accepted().isPresent())
        .toList();
  }

  @Override
  public List<RuleResult> evaluate(BuildResults release, BuildResults baseline) {
    List<JudgedRun> controls = controls(release.runs(scope));
    long seen = controls.stream().mapToLong(this::lost).sum();
    return List.of(
        scope.atLeast("runs", controls.size(), runs, "runs of a positive control"),
        scope.atLeast("lost", seen, lost, "messages lost where that is permitted"));
  }

  private long lost(JudgedRun run) {
    long all =
        run.accepted().isPresent() ? run.results().waivedLosses() : run.results().messages().lost();
    long taken =
        scope.faults().stream()
            .flatMap(fault -> fault.in(run).stream())
            .flatMap(own -> run.overlapping(own).filter(p -> p.equals(own) || run.onlyArranges(p)))
            .distinct()
            .mapToLong(FaultProof::messagesTaken)
            .sum();
    return scope.faults().isEmpty() ? all : Math.min(all, taken);
  }

  /** Expects the failure that {@code --require keeps} makes of a waived loss, and no other. */
  @Override
  public boolean expects(JudgedRun run) {
    var failures = run.results().failures();
    return !failures.isEmpty()
        && failures.stream().allMatch(one -> one.evidence().allowed() != null);
  }
}
