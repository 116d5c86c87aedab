package org.ordeal.suite.policy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.gate.Quota.Minimums;
import org.ordeal.gate.TryResult;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.suite.draw.DrawnTrial;
import org.ordeal.suite.draw.DrawnTrial.DrawnWalk;
import org.ordeal.suite.draw.TrialSpace;
import org.ordeal.suite.draw.TrialSpace.SpaceLimits;
import org.ordeal.suite.policy.PlannedRule.PlannedRow;
import org.ordeal.suite.policy.PlannedRule.PlannedTries;
import org.ordeal.suite.trial.BuildName;
import org.ordeal.suite.trial.RunScenario;
import org.ordeal.suite.trial.Scenario;
import org.ordeal.suite.trial.SearchScenario;

/**
 * Trials that a search draws. Each is a kind of its own, so the gate compares its symptoms with the
 * baseline as it does those of any other rule.
 *
 * @param seed empty for one that depends on the build, so that each build meets other trials
 */
public record SearchRule(Scope scope, int trials, Optional<Long> seed) implements PolicyRule {
  static final List<String> KEYS = List.of("name", "stage", "topology", "trials", "seed");

  /** A gate keeps every run; 'ordeal search' is for more. */
  private static final int MAX_TRIALS = 500;

  static SearchRule of(PolicyEntry entry) {
    int trials = entry.size("trials").orElse(12);
    if (trials > MAX_TRIALS) {
      throw entry.error(
          "A gate draws at most %d trials. For more, run 'ordeal search'.".formatted(MAX_TRIALS));
    }
    return new SearchRule(Scope.of(entry), trials, entry.count("seed"));
  }

  /** Returns so many runs, and up to as many of the walks that the seed draws between them. */
  private List<DrawnTrial> draw(TrialSpace space, long first) {
    List<DrawnTrial> runs = new ArrayList<>();
    List<DrawnTrial> walks = new ArrayList<>();
    for (int number = 0; runs.size() < trials; number++) {
      DrawnTrial trial = space.draw(first, number);
      (trial instanceof DrawnWalk ? walks : runs).add(trial);
    }
    return Stream.concat(runs.stream(), walks.stream().limit(trials)).toList();
  }

  /** Returns why the tries of the rule's clusters prove nothing; empty if enough were judged. */
  public Optional<String> shortfall(List<TryResult> runs) {
    long judged =
        runs.stream()
            .filter(SearchScenario::isJudged)
            .map(one -> one.id().kind())
            .distinct()
            .count();
    return SearchScenario.areEnough(judged, trials)
        ? Optional.empty()
        : Optional.of(
            "Only %d of the %d drawn clusters were tested to the end.".formatted(judged, trials));
  }

  @Override
  public PlannedRule plan(PlanContext context) {
    String system = context.system();
    Servers single = Servers.of(Topology.SINGLE, Flush.SYNC);
    if (system == null || !context.canSimulate(RunSpec.of("durability").withCluster(single))) {
      throw new UsageException(
          "A search needs the files of the build, and a machine that can simulate it ('ordeal doctor'). Give --system, or take the rule out.");
    }
    SystemUnderTest build = Systems.resolve(system, _ -> {});
    BuildName baseline = context.baseline();
    TrialSpace space =
        TrialSpace.of(
            system,
            build,
            baseline == null ? null : Systems.resolve(baseline.system(), _ -> {}),
            new SpaceLimits(scope.topology().stream().toList(), Map.of()));
    long first = seed.orElseGet(() -> Scenario.firstSeed(build.digest(), scope.id()));
    List<PlannedTries> tries = new ArrayList<>();
    Set<String> set = new HashSet<>();
    for (DrawnTrial trial : draw(space, first)) {
      Scenario scenario = trial.scenario();
      tries.add(new PlannedTries(scenario, 1, Minimums.ONE, scenario::equals, false));
      set.addAll(trial.settingsOfBrokers());
    }
    List<String> unset = space.unsetSwitches(set);
    List<String> caveats =
        unset.isEmpty()
            ? List.of()
            : List.of(
                "Changed code reads these switches, and no drawn trial sets them: %s."
                    .formatted(String.join(", ", unset)));
    var row = new PlannedRow(RunScenario.ANY_FAULT, false, tries, _ -> false);
    return new PlannedRule(this, null, List.of(row), List.of(), caveats);
  }
}
