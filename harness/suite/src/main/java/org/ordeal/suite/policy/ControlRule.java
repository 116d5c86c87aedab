package org.ordeal.suite.policy;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.ordeal.gate.Quota.Minimums;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.SpecFile;
import org.ordeal.suite.policy.PlannedRule.PlannedRow;
import org.ordeal.suite.policy.PlannedRule.PlannedTries;
import org.ordeal.suite.trial.RequiredFault;
import org.ordeal.suite.trial.RunScenario;
import org.ordeal.suite.trial.Scenario;

/**
 * A permitted loss that must have been seen, or the harness was too weak for its passes to mean
 * anything.
 *
 * @param lost messages that all runs must have lost together
 */
public record ControlRule(Scope scope, long runs, long lost) implements PolicyRule {

  static final List<String> KEYS = Scope.keys("runs", "lost");

  static ControlRule of(PolicyEntry entry) {
    Scope scope = Scope.of(entry);
    var _ = scope.faults(SpecFile.defaults().cluster()); // Reports a wrong name with its line.
    long runs = entry.count("runs").orElse(1L);
    GuaranteeRule.requirePossible(entry, runs);
    return new ControlRule(scope, runs, entry.count("lost").orElse(1L));
  }

  @Override
  public PlannedRule plan(PlanContext context) {
    Servers cluster = scope.cluster(context);
    List<RequiredFault> faults = scope.faults(cluster);
    RunSpec run = scope.run(cluster, "durability");
    // A fault with no arranged state and no attributes may well take nothing.
    boolean plain =
        faults.stream().allMatch(one -> one.compound() == null && one.attributes().isEmpty());
    RunScenario scenario =
        faults.stream().allMatch(RequiredFault::isMixed)
            ? RunScenario.of(
                run.withFaults(SpecFile.defaults().faults()).withTime(Duration.ofSeconds(30)),
                faults)
            : RunScenario.inRounds(run, faults, plain ? 3 : 1, "");
    var _ = context.check(scenario.spec());
    var tries =
        new PlannedTries(scenario, 1, new Minimums(1, runs, 0, lost, Set.of()), _ -> true, false);
    Predicate<Scenario> admits =
        stored -> stored instanceof RunScenario other && scope.fits(other.spec(), cluster);
    List<String> names =
        faults.isEmpty()
            ? List.of(RunScenario.wholeRun(run))
            : faults.stream().map(RequiredFault::toString).toList();
    List<PlannedRow> rows =
        names.stream().map(fault -> new PlannedRow(fault, false, List.of(tries), admits)).toList();
    return new PlannedRule(this, cluster, rows, faults, List.of());
  }
}
