package org.ordeal.suite.policy;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.process.RestartFault;
import org.ordeal.gate.Quota.Minimums;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.plan.CompoundFault;
import org.ordeal.runner.plan.Timetable;
import org.ordeal.suite.Footprint;
import org.ordeal.suite.policy.PlanContext.LikeCluster;
import org.ordeal.suite.policy.PlannedRule.PlannedRow;
import org.ordeal.suite.policy.PlannedRule.PlannedTries;
import org.ordeal.suite.trial.BuildName;
import org.ordeal.suite.trial.RequiredFault;
import org.ordeal.suite.trial.RunScenario;
import org.ordeal.suite.trial.RunScenario.RunOrigin;
import org.ordeal.suite.trial.Scenario;
import org.ordeal.workloads.ApplicationWorkload;

/**
 * Derives the tries of a guarantee. Each fault that the simulation can inject gets simulated tries
 * of its own. One real cluster takes all other faults. Each basic fault gets a real cluster too, so
 * that a wrong model cannot open the gate. For one use.
 */
final class GuaranteePlanner {

  /** Simulated tries of each fault of a rule that names a class of faults, and no number. */
  private static final int WIDE_TRIES = 2;

  /** Most trials of one fault on one cluster. */
  private static final int TRIALS_OF_A_RUN = 10;

  /** The first fault of each list that the rule has gets a real cluster. */
  private static final List<List<String>> BASIC_FAULTS =
      List.of(List.of("partition"), List.of("kill"), List.of("power-loss:all", "power-loss"));

  /**
   * Operations a second of a rule that names a class of faults. Each fault waits for the messages
   * that it needs, so a higher rate would mostly cost processor time.
   */
  private static final int WIDE_RATE = 40;

  /** The fault of a run that measures exposure: syncs as slow as those of a hard disk. */
  private static final String SLOW_DISKS = "slow-fsync:all@latency_ms=30";

  /**
   * Operations a second of transitions. Each message goes to ten groups, and DLedger costs most.
   */
  private static final int TRANSITION_RATE = 10;

  private static final int RAFT_TRANSITION_RATE = 7;
  private static final Duration MAX_WARM_UP = Duration.ofMinutes(20);
  private static final Duration SAMPLE_TIME = Duration.ofSeconds(10);

  private final GuaranteeRule rule;
  private final Scope scope;
  private final PlanContext context;
  private final Servers cluster;
  private final List<RequiredFault> faults;
  private final RunSpec run;

  /** By the fault of their row. */
  private final Map<String, List<PlannedTries>> tries = new LinkedHashMap<>();

  GuaranteePlanner(GuaranteeRule rule, PlanContext context) {
    this.rule = rule;
    this.context = context;
    scope = rule.scope();
    cluster = scope.cluster(context);
    faults = rule.transitions() ? transitions() : scope.faults(cluster);
    run = run();
  }

  private List<RequiredFault> transitions() {
    List<RequiredFault> all =
        new ArrayList<>(FaultClass.expand(FaultClass.ANY_TRANSITION.label(), cluster));
    BuildName baseline = context.baseline();
    if (baseline != null && canUpgradeFrom(baseline.system())) {
      FaultRequest restart = CompoundFault.CLEAN_RESTART.steps(true).getFirst().request();
      Map<String, Object> attributes = new HashMap<>(restart.attributes());
      attributes.put(RestartFault.FROM, baseline.system());
      all.addFirst(new RequiredFault(restart.fault(), restart.target(), attributes, null));
    }
    return all;
  }

  private boolean canUpgradeFrom(String baseline) {
    String system = context.system();
    return system != null
        && cluster.runtime().equals(SpecFile.defaults().cluster().runtime())
        && Systems.traits(baseline).lineage() == Systems.traits(system).lineage()
        && Systems.traits(baseline).hasTimers(Map.of())
            == Systems.traits(system).hasTimers(Map.of())
        && scope
            .switches(baseline, cluster.topology())
            .equals(scope.switches(system, cluster.topology()))
        && FirstPolicy.has(baseline, cluster);
  }

  /** Returns the run of the rule, without faults. */
  private RunSpec run() {
    boolean transitions =
        rule.transitions()
            || scope
                .entry()
                .list("faults", word -> word)
                .contains(FaultClass.ANY_TRANSITION.label());
    boolean features = transitions || faults.stream().anyMatch(RequiredFault::isMixed);
    RunSpec plain = scope.run(cluster, features ? ApplicationWorkload.NAME : "durability");
    if (transitions) {
      int rate = cluster.topology() == Topology.DLEDGER ? RAFT_TRANSITION_RATE : TRANSITION_RATE;
      plain =
          plain
              .withRate(Objects.requireNonNullElse(plain.load().rate(), rate))
              .withClients(Objects.requireNonNullElse(plain.load().clients(), 1));
    } else if (scope.namesFaultClass() && rule.limits().isEmpty()) {
      plain = plain.withRate(Objects.requireNonNullElse(plain.load().rate(), WIDE_RATE));
    }
    return scope.entry().flag("keeps").orElse(false)
        ? plain.withRequirement(Requirement.KEEPS)
        : plain;
  }

  PlannedRule plan() {
    return rule.warmUp().map(this::planLatencySample).orElseGet(this::planTrials);
  }

  /**
   * Plans runs without faults and fault disks. No other run stands for them, nor they for another.
   */
  private PlannedRule planLatencySample(Duration warmUp) {
    RunSpec warm = run.withWarmUp(warmUp).withFaults(List.of(), SAMPLE_TIME).withMustTest(Set.of());
    var _ = context.check(warm);
    var scenario = new RunScenario(warm, RunOrigin.LATENCY_SAMPLE, List.of(), "");
    var sample = new PlannedTries(scenario, 1, rule.least(), _ -> true, false);
    var row = new PlannedRow(RunScenario.ANY_FAULT, true, List.of(sample), _ -> false);
    return new PlannedRule(rule, cluster, List.of(row), faults, List.of());
  }

  private PlannedRule planTrials() {
    boolean table = run.load().workload().equals(HoldTrial.NAME);
    if (faults.stream().allMatch(RequiredFault::isMixed)) {
      planWholeRuns(table);
    } else {
      planRounds();
    }
    if (scope.namesFaultClass()
        && !table
        && !cluster.simulated()
        && context.tables().add(cluster)) {
      planTable();
    }
    if (table && !rule.limits().exposureMillis().isEmpty()) {
      // A hold prolongs the exposure, so a steady load must measure it.
      RunSpec steady = run.withLoad(RunSpec.of("durability").withRate(run.load().rate()).load());
      List<RequiredFault> slow = List.of(RequiredFault.parse(SLOW_DISKS, false));
      add(SLOW_DISKS, PlannedTries.one(scenario(steady, slow, 1)));
    }
    if (rule.limits().onSpeed()) {
      planSpeed();
    }
    List<PlannedRow> rows = new ArrayList<>();
    tries.forEach(
        (fault, own) ->
            rows.add(new PlannedRow(fault, !fault.equals(HoldTrial.NAME), own, this::admits)));
    return new PlannedRule(rule, cluster, rows, faults, caveats());
  }

  private List<String> caveats() {
    List<String> caveats =
        new ArrayList<>(scope.files(context).map(LikeCluster::caveats).orElse(List.of()));
    if (rule.transitions()
        && context.baseline() != null
        && faults.stream().noneMatch(RequiredFault::isUpgrade)) {
      caveats.add(
          "The rule %s does not start the build on a store of the baseline. That needs real processes, and a baseline with the same features."
              .formatted(scope.id()));
    }
    return caveats;
  }

  /**
   * Plans the table of acknowledgements. On a real cluster a slow answer can look like one that has
   * waited, so a simulated table decides the cells in which two builds differ.
   */
  private void planTable() {
    RunSpec holds =
        RunSpec.of(HoldTrial.NAME)
            .withCluster(cluster.withProxies(0))
            .withMustTest(run.mustTest())
            .withFaults(SpecFile.defaults().faults());
    add(
        HoldTrial.NAME,
        new PlannedTries(
            RunScenario.of(holds, List.of()), 1, Minimums.ONE, GuaranteePlanner::isReal, false));
    if (context.baseline() != null && scope.runtimes().isEmpty() && context.canSimulate(holds)) {
      RunSpec simulated = holds.withCluster(holds.cluster().withRuntime(Servers.SIMULATION));
      add(
          HoldTrial.NAME,
          new PlannedTries(
              RunScenario.of(simulated, List.of()), 1, Minimums.ONE, one -> !isReal(one), false));
    }
  }

  private void add(String fault, PlannedTries planned) {
    if (planned.scenario() instanceof RunScenario own) {
      var _ = context.check(own.spec());
    }
    tries.computeIfAbsent(fault, _ -> new ArrayList<>()).add(planned);
  }

  private boolean admits(Scenario stored) {
    if (!(stored instanceof RunScenario other) || !scope.fits(other.spec(), cluster)) {
      return false;
    }
    boolean allFeatures =
        other.spec().load().workload().equals(ApplicationWorkload.NAME)
            && other.spec().load().shape().features() == null;
    return !rule.transitions() || allFeatures;
  }

  /** Plans a rule that names no fault, or leaves the choice to Ordeal. */
  private void planWholeRuns(boolean table) {
    RunSpec usual = SpecFile.defaults();
    Duration time = table ? usual.load().time() : Duration.ofSeconds(faults.isEmpty() ? 30 : 120);
    RunScenario scenario = RunScenario.of(run.withFaults(usual.faults()).withTime(time), faults);
    // A mixed run has several faults, of which some are trials.
    long perTry = faults.isEmpty() ? 1 : TRIALS_OF_A_RUN;
    String fault = faults.isEmpty() ? RunScenario.wholeRun(run) : faults.getFirst().toString();
    add(
        fault,
        new PlannedTries(
            scenario,
            perTry,
            rule.least(),
            GuaranteePlanner::isOrdinary,
            rule.limits().needBaseline()));
  }

  private void planRounds() {
    faults.forEach(fault -> tries.put(fault.toString(), new ArrayList<>()));
    if (cluster.simulated()) {
      faults.forEach(this::planSimulated);
      return;
    }
    // Most limits are on real time, and a rule that names its runtime gets no other.
    boolean maySimulate = scope.runtimes().isEmpty() && !rule.limits().needRealTime();
    List<RequiredFault> simulated =
        faults.stream()
            .filter(
                fault ->
                    maySimulate && context.canSimulate(scenario(run, List.of(fault), 1).spec()))
            .toList();
    List<RequiredFault> real = new ArrayList<>(faults);
    real.removeAll(simulated);
    List<RequiredFault> twins = twins(simulated, real);
    for (RequiredFault fault : simulated) {
      if (!twins.contains(fault) || wide().tries() > 1 || wide().trials() > 1) {
        planSimulated(fault);
      }
      if (twins.contains(fault)) {
        planTwin(fault);
      }
    }
    if (!real.isEmpty()) {
      planTogether(real);
    }
  }

  /** Returns the simulated faults that get a real cluster, because no earlier rule's did. */
  private List<RequiredFault> twins(List<RequiredFault> simulated, List<RequiredFault> real) {
    Set<String> planned = context.realClusters().get(cluster.topology());
    real.forEach(fault -> planned.add(fault.toString()));
    List<RequiredFault> basic = basicFaults(simulated);
    List<RequiredFault> wanted =
        basic.isEmpty() && planned.isEmpty() ? List.of(simulated.getFirst()) : basic;
    return wanted.stream().filter(fault -> planned.add(fault.toString())).toList();
  }

  /**
   * Plans a real cluster for one fault that can be simulated. After an earlier fault, its damage
   * would give symptoms that no simulated try has, and that only minutes of real tries can compare.
   */
  private void planTwin(RequiredFault fault) {
    add(
        fault.toString(),
        new PlannedTries(
            scenario(run, List.of(fault), 1),
            1,
            Minimums.ONE,
            GuaranteePlanner::isReal,
            rule.limits().needBaseline()));
  }

  private void planTogether(List<RequiredFault> real) {
    long times =
        perTry(rule.least(), Math.clamp(Timetable.MAX_ROUNDS / real.size(), 1, TRIALS_OF_A_RUN));
    RunScenario together = scenario(run, real, times);
    for (RequiredFault fault : real) {
      add(
          fault.toString(),
          new PlannedTries(
              together,
              times,
              withPending(rule.least(), fault),
              GuaranteePlanner::isReal,
              rule.limits().needBaseline()));
    }
  }

  private static List<RequiredFault> basicFaults(List<RequiredFault> all) {
    Map<String, RequiredFault> byName = Maps.uniqueIndex(all, RequiredFault::toString);
    return BASIC_FAULTS.stream()
        .flatMap(alike -> alike.stream().filter(byName::containsKey).limit(1))
        .map(byName::get)
        .toList();
  }

  private void planSimulated(RequiredFault fault) {
    Minimums least = withPending(wide(), fault);
    long times = perTry(least, TRIALS_OF_A_RUN);
    RunScenario alone =
        scenario(run.withCluster(cluster.withRuntime(Servers.SIMULATION)), List.of(fault), times);
    add(
        fault.toString(),
        new PlannedTries(alone, times, least, GuaranteePlanner::isOrdinary, false));
  }

  /** Returns the amounts of a fault that is simulated. */
  private Minimums wide() {
    Minimums least = rule.least();
    boolean counted =
        Stream.of("trials", "runs", "seeds").anyMatch(key -> scope.entry().count(key).isPresent());
    return counted || !scope.namesFaultClass()
        ? least
        : new Minimums(
            Math.max(WIDE_TRIES, least.trials()), WIDE_TRIES, least.acknowledged(), 0, Set.of());
  }

  /** Spreads the trials evenly over the fewest tries. */
  private static long perTry(Minimums least, int most) {
    return Math.ceilDiv(
        least.trials(), Math.max(least.tries(), Math.ceilDiv(least.trials(), most)));
  }

  private Minimums withPending(Minimums least, RequiredFault fault) {
    if (!rule.transitions()) {
      return least;
    }
    List<String> features =
        context
            .check(scenario(run, List.of(fault), 1).spec())
            .map(plan -> plan.workload().features())
            .orElse(List.of());
    return new Minimums(
        least.trials(), least.tries(), least.acknowledged(), 0, Set.copyOf(features));
  }

  /**
   * The light clients that measure speed read less, and have no fault disks. So their runs never
   * stand for the trials of the rule.
   */
  private void planSpeed() {
    RunSpec warm = run.withWarmUp(MAX_WARM_UP).withMustTest(Set.of());
    RunScenario scenario =
        faults.stream().allMatch(RequiredFault::isMixed)
            ? RunScenario.of(
                warm.withFaults(SpecFile.defaults().faults()).withTime(Duration.ofSeconds(30)),
                faults)
            : scenario(warm, faults, 1);
    Minimums least = new Minimums(1, rule.least().tries(), 1, 0, Set.of());
    String fault = faults.isEmpty() ? RunScenario.wholeRun(run) : faults.getFirst().toString();
    add(
        fault,
        new PlannedTries(
            scenario, 1, least, other -> !isOrdinary(other), rule.limits().needBaseline()));
  }

  private RunScenario scenario(RunSpec base, List<RequiredFault> some, long times) {
    // Disks write everything back when the run ends, so only a longer load can exceed a limit.
    double exposureMillis = rule.limits().exposureMillis().values().stream().reduce(0.0, Math::max);
    if (exposureMillis > 0 && some.stream().allMatch(fault -> fault.compound() == null)) {
      Duration time = Duration.ofMillis((long) exposureMillis + 6_000L * times * some.size());
      return RunScenario.of(
          base.withFaults(some.stream().map(RequiredFault::request).toList(), time), some);
    }
    BuildName baseline = context.baseline();
    return RunScenario.inRounds(base, some, times, baseline == null ? "" : baseline.digest());
  }

  private static boolean isOrdinary(Scenario scenario) {
    return scenario.footprint() != Footprint.MACHINE;
  }

  private static boolean isReal(Scenario scenario) {
    return scenario.footprint() == Footprint.CLUSTER;
  }
}
