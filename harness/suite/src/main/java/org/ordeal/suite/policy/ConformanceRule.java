package org.ordeal.suite.policy;

import static org.ordeal.history.text.Plurals.counted;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.ordeal.conformance.ConformanceCase;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.suite.policy.PlannedRule.PlannedRow;
import org.ordeal.suite.policy.PlannedRule.PlannedTries;
import org.ordeal.suite.trial.CaseScenario;
import org.ordeal.suite.trial.Scenario;

/**
 * Conformance cases that a build must answer like one release of Apache RocketMQ.
 *
 * @param areas empty for all
 * @param except areas and ids of cases that are left out
 */
public record ConformanceRule(Scope scope, List<String> areas, List<String> except)
    implements PolicyRule {

  static final List<String> KEYS = List.of("name", "stage", "system", "profile", "areas", "except");

  static ConformanceRule of(PolicyEntry entry) {
    return new ConformanceRule(
        Scope.of(entry),
        entry.list("areas", PolicyEntry.among("area", ConformanceSuite.areaNames().stream())),
        entry.list("except", name -> name));
  }

  @Override
  public PlannedRule plan(PlanContext context) {
    ConformanceSuite asked = ConformanceSuite.of(areas).without(except);
    ConformanceSuite suite = asked;
    String system = context.system();
    if (system != null) {
      suite =
          (areas.contains(ConformanceCase.NAMESERVER) ? asked : asked.answeredBy(system))
              .possibleFor(system, true);
    }
    List<String> cases = suite.cases().stream().map(ConformanceCase::id).toList();
    List<String> possible = cases.stream().map(CaseScenario::area).distinct().toList();
    List<String> impossible =
        asked.cases().stream()
            .map(ConformanceCase::area)
            .distinct()
            .filter(area -> !possible.contains(area))
            .toList();
    if (cases.isEmpty() || (!areas.isEmpty() && !impossible.isEmpty())) {
      throw new UsageException(
          "These areas of conformance cannot be tested on %s: %s."
              .formatted(system, String.join(", ", impossible)));
    }
    Map<String, String> properties = scope.properties(context, Topology.SINGLE);
    CaseScenario scenario = new CaseScenario(cases, properties);
    List<PlannedRow> rows = new ArrayList<>();
    for (String area : possible) {
      List<String> own = cases.stream().filter(id -> CaseScenario.area(id).equals(area)).toList();
      Predicate<Scenario> admits =
          stored ->
              stored instanceof CaseScenario other
                  && properties.equals(other.properties())
                  && other.cases().containsAll(own);
      rows.add(new PlannedRow(area, false, List.of(PlannedTries.one(scenario)), admits));
    }
    List<String> caveats = new ArrayList<>();
    int left = asked.cases().size() - cases.size();
    if (left > 0) {
      caveats.add(
          "%s of conformance that cannot be run on this system".formatted(counted(left, "case")));
    }
    if (!except.isEmpty()) {
      caveats.add("the conformance of " + String.join(", ", except));
    }
    return new PlannedRule(this, null, rows, List.of(), caveats);
  }
}
