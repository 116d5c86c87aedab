package org.ordeal.suite.release;

import static java.util.stream.Collectors.toSet;

import com.google.common.collect.Maps;
import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.explore.WalkResult;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.ExplorationSpec;
import org.ordeal.gate.Acceptance;
import org.ordeal.gate.Demand;
import org.ordeal.gate.GatePlan;
import org.ordeal.gate.GatePlan.BaselineSource;
import org.ordeal.gate.Quota;
import org.ordeal.gate.TrialKind;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.JobLink;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.SpecFile;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.suite.ConformanceSession;
import org.ordeal.suite.Shard;
import org.ordeal.suite.policy.PlanContext;
import org.ordeal.suite.policy.PlannedRule;
import org.ordeal.suite.policy.PlannedRule.PlannedRow;
import org.ordeal.suite.policy.PlannedRule.PlannedTries;
import org.ordeal.suite.policy.PolicyRule;
import org.ordeal.suite.trial.CaseScenario;
import org.ordeal.suite.trial.ImageScenario;
import org.ordeal.suite.trial.RunScenario;
import org.ordeal.suite.trial.RunScenario.RunOrigin;
import org.ordeal.suite.trial.Scenario;
import org.ordeal.suite.trial.WalkScenario;

/**
 * The scenarios and rows of a policy for one build. It also takes in the results that the gate has
 * not planned, such as those of {@code ordeal run}. Set up by one thread, and then read by any.
 */
final class TrialPlan {

  /** By a name that is unique in the policy; the rules that were asked for come first. */
  private final Map<String, PlannedRule> rules = new LinkedHashMap<>();

  private final List<PolicyRule> asked;
  private final Map<String, Scenario> scenarios = new LinkedHashMap<>();

  /** By the id of a planned scenario: the number by which a {@link Shard} takes its tries. */
  private final Map<String, Integer> shares = new HashMap<>();

  private final Map<String, Scenario> adopted = new LinkedHashMap<>();

  /**
   * Plans rules.
   *
   * @param others those that were not asked for; one that does not fit the build is left out
   * @throws UsageException if no machine can meet a rule that was asked for
   */
  TrialPlan(List<PolicyRule> asked, List<PolicyRule> others, PlanContext context) {
    this.asked = asked;
    for (PolicyRule rule : Stream.concat(asked.stream(), others.stream()).toList()) {
      try {
        PlannedRule planned = rule.plan(context);
        String id = rule.scope().id();
        rules.put(rules.containsKey(id) ? "%s (%d)".formatted(id, rules.size() + 1) : id, planned);
        planned.scenarios().forEach(this::register);
      } catch (UsageException impossible) {
        if (asked.contains(rule)) {
          throw rule.scope().entry().located(impossible);
        }
      }
    }
    divide();
  }

  /**
   * Gives all scenarios of a row one share, since its comparison may ask for tries of each. Runs
   * whose faults are no rows are compared only with their like, so those can be apart.
   */
  private void divide() {
    MutableGraph<String> together = GraphBuilder.undirected().allowsSelfLoops(true).build();
    for (Scenario scenario : scenarios.values()) {
      together.addNode(scenario.id());
      scenario.shorter().values().forEach(alone -> together.putEdge(scenario.id(), alone.id()));
    }
    for (PlannedRow row : rules.values().stream().flatMap(rule -> rule.rows().stream()).toList()) {
      if (!row.fault().equals(RunScenario.ANY_FAULT)) {
        row.tries()
            .forEach(
                tries ->
                    together.putEdge(
                        row.tries().getFirst().scenario().id(), tries.scenario().id()));
      }
    }
    int next = 0;
    for (String id : scenarios.keySet()) {
      if (!shares.containsKey(id)) {
        int share = next++;
        Graphs.reachableNodes(together, id).forEach(member -> shares.put(member, share));
      }
    }
  }

  private void register(Scenario scenario) {
    scenarios.putIfAbsent(scenario.id(), scenario);
    scenario.shorter().values().forEach(alone -> scenarios.putIfAbsent(alone.id(), alone));
  }

  Map<String, PlannedRule> rules() {
    return Collections.unmodifiableMap(rules);
  }

  boolean isAsked(PlannedRule rule) {
    return asked.contains(rule.rule());
  }

  /** Returns the ids of the simulated runs with faults that the asked rules have designed. */
  List<String> simulatedFaults() {
    return rules.values().stream()
        .filter(this::isAsked)
        .flatMap(PlannedRule::scenarios)
        .filter(
            scenario ->
                scenario instanceof RunScenario run
                    && run.repetition() == Repetition.EXACT
                    && run.origin() != RunOrigin.GIVEN
                    && !RunScenario.wholeRun(run.spec()).equals(HoldTrial.NAME))
        .map(Scenario::id)
        .distinct()
        .toList();
  }

  Optional<Scenario> find(String id) {
    return Optional.ofNullable(scenarios.get(id));
  }

  Scenario scenario(String id) {
    return find(id).orElseThrow();
  }

  /** Returns whether a shard makes the tries of a scenario. Only it may know an unplanned one. */
  boolean belongsTo(Shard shard, String id) {
    Integer share = shares.get(id);
    return share == null || shard.has(share);
  }

  /**
   * Returns the scenario of a result that no ledger lists under a planned kind.
   *
   * @return empty if only planned results count, and this is none
   * @throws UsageException if the result cannot be read
   */
  Optional<Scenario> adopt(Path directory, boolean onlyPlanned) {
    Scenario scenario = recognise(directory);
    if (scenarios.containsKey(scenario.id()) && !adopted.containsKey(scenario.id())) {
      return Optional.of(scenario);
    }
    if (onlyPlanned) {
      return Optional.empty();
    }
    adopted.put(scenario.id(), scenario);
    register(scenario);
    return Optional.of(scenario);
  }

  private Scenario recognise(Path directory) {
    if (Files.exists(directory.resolve(ExplorationResults.FILE))) {
      ExplorationResults explored = ExplorationResults.read(directory);
      ExplorationSpec spec = explored.subject().spec();
      // An exploration that waives every loss meets no rule.
      long images = spec.require() == Requirement.NONE ? 0 : explored.effort().images();
      return scenarios.values().stream()
          .filter(
              one ->
                  one instanceof ImageScenario(Configuration group, long least)
                      && group.equals(spec.configuration())
                      && least <= images
                      && !adopted.containsKey(one.id()))
          .findFirst()
          .orElse(new ImageScenario(spec.configuration(), images));
    }
    if (Files.exists(directory.resolve(WalkResult.FILE))) {
      return new WalkScenario(WalkResult.read(directory).walk());
    }
    if (Files.exists(directory.resolve(ConformanceReport.FILE))) {
      return recognise(
          Documents.read(directory.resolve(ConformanceReport.FILE), ConformanceReport.class));
    }
    RunDirectory run = RunDirectory.existing(directory);
    RunInfo info = run.info();
    // The request is the same for every seed, and the schedule in run.json is not.
    Path request = run.file(SpecFile.NAME);
    RunSpec spec =
        Files.exists(request)
            ? SpecFile.read(request).withCluster(info.spec().cluster())
            : info.spec();
    JobLink job = info.origin().job();
    String digest =
        job != null && !job.continuation()
            ? job.digest()
            : Files.exists(request) ? SpecFile.digest(SpecFile.read(request)) : "";
    return scenarios.values().stream()
        .filter(
            one ->
                one instanceof RunScenario given
                    && given.origin() == RunOrigin.GIVEN
                    && SpecFile.digest(given.spec()).equals(digest))
        .findFirst()
        .orElseGet(() -> named(spec.withMustTest(Set.of())));
  }

  /** Returns the scenario of a stored run, with the faults of the rules that it fits. */
  private RunScenario named(RunSpec spec) {
    RunScenario bare = RunScenario.of(spec, List.of());
    List<PlannedRule> fitting =
        rules.values().stream()
            .filter(rule -> rule.rows().stream().anyMatch(row -> row.admits().test(bare)))
            .toList();
    boolean sync =
        !spec.load().measuresSpeed()
            && fitting.stream().anyMatch(rule -> rule.rule().scope().statesSync(spec.cluster()));
    return RunScenario.of(
        sync ? spec.withStatedFlush() : spec,
        fitting.stream().flatMap(rule -> rule.faults().stream()).distinct().toList());
  }

  /**
   * A report has only a digest of the broker's properties, so it tells them only if a rule has
   * them.
   */
  private CaseScenario recognise(ConformanceReport report) {
    String build = report.build().split("\\+", -1)[0];
    Stream<Map<String, String>> known =
        scenarios.values().stream()
            .flatMap(
                one ->
                    one instanceof CaseScenario cases
                        ? Stream.ofNullable(cases.properties())
                        : Stream.empty());
    Map<String, String> properties =
        Stream.concat(Stream.of(Map.<String, String>of()), known)
            .filter(one -> ConformanceSession.build(build, one).equals(report.build()))
            .findFirst()
            .orElse(null);
    return new CaseScenario(report.cases().stream().map(Case::id).toList(), properties);
  }

  /** Returns the plan as the gate needs it. */
  GatePlan forGate(List<Acceptance> accepted, LocalDate today, BaselineSource baseline) {
    Map<String, TrialKind> kinds = new HashMap<>();
    scenarios.forEach(
        (id, one) ->
            kinds.put(
                id,
                new TrialKind(
                    id, one.repetition(), Maps.transformValues(one.shorter(), Scenario::id))));
    List<Demand> demands = new ArrayList<>();
    List<Acceptance> acceptances = new ArrayList<>(accepted);
    rules.forEach(
        (name, rule) -> {
          rule.rows().forEach(row -> demands.add(demand(name, rule, row)));
          // Rules may share a name.
          accepted.stream()
              .filter(
                  one -> one.rule().equals(rule.rule().scope().id()) && !one.rule().equals(name))
              .forEach(
                  one ->
                      acceptances.add(
                          new Acceptance(
                              name,
                              one.fault(),
                              one.anomaly(),
                              one.detail(),
                              one.reason(),
                              one.until())));
        });
    return new GatePlan(kinds, demands, acceptances, today, baseline);
  }

  private Demand demand(String name, PlannedRule rule, PlannedRow row) {
    List<Scenario> own = new ArrayList<>(adopted.values().stream().filter(row.admits()).toList());
    for (PlannedTries tries : row.tries()) {
      own.add(tries.scenario());
      Optional.ofNullable(tries.scenario().shorter().get(row.fault())).ifPresent(own::add);
    }
    List<Quota> quotas = new ArrayList<>();
    for (PlannedTries tries : isAsked(rule) ? row.tries() : List.<PlannedTries>of()) {
      Set<String> counting = own.stream().filter(tries.counts()).map(Scenario::id).collect(toSet());
      quotas.add(
          new Quota(
              tries.scenario().id(),
              tries.trialsPerTry(),
              counting,
              tries.least(),
              tries.compared()));
    }
    return new Demand(
        name,
        row.fault(),
        own.stream().map(Scenario::id).collect(toSet()),
        quotas,
        row.keepsMessages());
  }
}
