package org.ordeal.suite.policy;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.ordeal.gate.Quota.Minimums;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.run.RunSpec;
import org.ordeal.suite.policy.PlannedRule.PlannedRow;
import org.ordeal.suite.policy.PlannedRule.PlannedTries;
import org.ordeal.suite.trial.RunScenario;

/**
 * Runs that must pass exactly as they are specified, such as those of one cell of a matrix.
 *
 * @param specs their own system is ignored
 * @param lost messages that the runs must lose together, or the faults were too weak; may be 0
 */
public record ScenarioRule(Scope scope, List<RunSpec> specs, long lost) implements PolicyRule {

  static final List<String> KEYS = List.of("name", "stage", "topology", "flush", "specs", "lost");

  static ScenarioRule of(PolicyEntry entry, Function<String, RunSpec> reader) {
    List<RunSpec> specs = entry.list("specs", reader);
    if (specs.isEmpty()) {
      throw entry.error("A scenario needs files for 'ordeal run --spec', as in 'specs: [a.json]'.");
    }
    return new ScenarioRule(Scope.of(entry), specs, entry.count("lost").orElse(0L));
  }

  @Override
  public PlannedRule plan(PlanContext context) {
    List<PlannedRow> rows = new ArrayList<>();
    for (var alike :
        specs.stream()
            .collect(groupingBy(RunScenario::wholeRun, TreeMap::new, Collectors.toList()))
            .entrySet()) {
      List<PlannedTries> tries = new ArrayList<>();
      for (RunSpec spec : alike.getValue()) {
        RunScenario scenario = RunScenario.given(spec);
        tries.add(new PlannedTries(scenario, 1, Minimums.ONE, scenario::equals, false));
      }
      boolean keeps =
          alike.getValue().stream().anyMatch(spec -> spec.requirement() == Requirement.KEEPS);
      rows.add(new PlannedRow(alike.getKey(), keeps, tries, _ -> false));
    }
    return new PlannedRule(this, specs.getFirst().cluster(), rows, List.of(), List.of());
  }
}
