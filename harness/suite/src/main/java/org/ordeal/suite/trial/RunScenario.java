package org.ordeal.suite.trial;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.suite.Footprint;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.trial.Scenario.TryOrder;
import org.ordeal.workloads.ApplicationWorkload;

/**
 * Runs of one specification.
 *
 * @param spec its system is ignored
 * @param faults the faults by which the policy names its rounds; empty if a run is one trial
 * @param upgradedFrom the digest of the build that writes the store before an upgrade; else empty
 */
public record RunScenario(
    RunSpec spec, RunOrigin origin, List<RequiredFault> faults, String upgradedFrom)
    implements Scenario {

  /** The fault of the row of a rule that names none. */
  public static final String ANY_FAULT = Symptom.ANY_FAULT;

  /** The source of the specification. */
  public enum RunOrigin {
    /** One round for each fault in turn. */
    ROUNDS,
    /** Any other run that a rule has planned, or that a store has. */
    GENERATED,
    /** A run without faults after a warm-up. No limit rests on it, so it needs no steady state. */
    LATENCY_SAMPLE,
    /** A file of the user, which has its own seed. */
    GIVEN
  }

  public RunScenario {
    spec = spec.withSystem("").withSeed(origin == RunOrigin.GIVEN ? spec.seed() : 1);
    faults = List.copyOf(faults);
  }

  public static RunScenario of(RunSpec spec, List<RequiredFault> faults) {
    return new RunScenario(spec, RunOrigin.GENERATED, faults, "");
  }

  public static RunScenario given(RunSpec spec) {
    return new RunScenario(spec, RunOrigin.GIVEN, List.of(), "");
  }

  /** Returns a run with a round for each fault, all of them several times over. */
  public static RunScenario inRounds(
      RunSpec run, List<RequiredFault> faults, long times, String upgradedFrom) {
    List<List<ScriptStep>> rounds =
        LongStream.range(0, times)
            .boxed()
            .flatMap(_ -> faults.stream())
            .map(fault -> fault.round(run))
            .toList();
    FaultScript script = new FaultScript(null, null, List.of(), rounds);
    // The rounds decide the length; the time only decides how long the load runs before them.
    RunSpec spec =
        run.withFaults(FaultSpec.of(script, run.faults().recovery(), Pace.EAGER))
            .withTime(Duration.ofSeconds(30));
    boolean upgrades = faults.stream().anyMatch(RequiredFault::isUpgrade);
    return new RunScenario(spec, RunOrigin.ROUNDS, faults, upgrades ? upgradedFrom : "");
  }

  /** Returns the fault of the row that takes a whole run as one trial. */
  public static String wholeRun(RunSpec run) {
    return run.load().workload().equals(HoldTrial.NAME) ? HoldTrial.NAME : ANY_FAULT;
  }

  @Override
  public String id() {
    List<String> names = faults.stream().map(RequiredFault::toString).toList();
    return Documents.digest(
            List.of(SpecFile.digest(spec), mustTestSync(), origin, names, upgradedFrom))
        .substring(0, 16);
  }

  @Override
  public String cluster() {
    return Scenario.cluster(spec.cluster().topology(), spec.cluster().flush());
  }

  public boolean simulated() {
    return spec.cluster().simulated();
  }

  @Override
  public Repetition repetition() {
    if (spec.load().program() != null
        || spec.cluster().properties().containsValue(Secrets.HIDDEN)) {
      return Repetition.IMPOSSIBLE;
    }
    return simulated() ? Repetition.EXACT : Repetition.TIMED;
  }

  @Override
  public Map<String, Scenario> shorter() {
    Map<String, Scenario> alone = new LinkedHashMap<>();
    if (origin == RunOrigin.ROUNDS && faults.size() > 1) {
      for (RequiredFault fault : faults) {
        alone.put(
            fault.toString(),
            inRounds(spec, List.of(fault), rounds() / faults.size(), upgradedFrom));
      }
    }
    return alone;
  }

  private int rounds() {
    FaultSpec asked = spec.faults();
    return asked.script() == null ? asked.rounds().size() : asked.script().rounds().size();
  }

  @Override
  public long seed(String buildDigest, int number) {
    if (origin == RunOrigin.GIVEN) {
      return spec.seed() + (simulated() ? 2L * number : 0);
    }
    // Even seeds leave some features out, which only mixed runs want.
    int step = faults.stream().anyMatch(RequiredFault::isMixed) ? 1 : 2;
    return Scenario.firstSeed(buildDigest, id()) + (long) number * step;
  }

  @Override
  public String describe() {
    String place = simulated() ? "simulated" : "real cluster";
    if (wholeRun(spec).equals(HoldTrial.NAME)) {
      return "%s, %s: holds of syncs and links, for the table of acknowledgements"
          .formatted(place, cluster());
    }
    List<?> names = faults.isEmpty() ? spec.faults().requests() : faults;
    String under = names.stream().map(String::valueOf).collect(joining(", "));
    return "%s, %s: %s%s%s"
        .formatted(
            place,
            cluster(),
            spec.load().workload(),
            spec.load().measuresSpeed() ? " after a warm-up" : "",
            under.isEmpty() ? "" : " under " + under);
  }

  @Override
  public Duration expectedTime() {
    boolean features = spec.load().workload().equals(ApplicationWorkload.NAME);
    if (simulated()) {
      return Duration.ofSeconds((features ? 2 : 1) * (5 + 3L * rounds()));
    }
    Duration load =
        rounds() == 0 ? spec.load().time() : Duration.ofSeconds((features ? 45L : 30L) * rounds());
    if (wholeRun(spec).equals(HoldTrial.NAME)) {
      load = Duration.ofSeconds(25);
    }
    long warmUp =
        spec.load().warmUp() == null ? 0 : Math.min(120, spec.load().warmUp().toSeconds());
    return load.plusSeconds((features ? 45 : 15) + 7L * spec.cluster().brokers().size() + warmUp);
  }

  @Override
  public boolean needsFaultDisks() {
    FaultScript script = spec.faults().script();
    List<FaultRequest> requests =
        script == null
            ? spec.faults().requests()
            : FaultRequest.parse(
                script.rounds().stream().flatMap(List::stream).map(ScriptStep::fault).toList());
    return !simulated() && (mustTestSync() || Testbed.needsFaultDisks(requests));
  }

  boolean mustTestSync() {
    return spec.mustTest().contains(GuaranteeKind.SYNCED);
  }

  @Override
  public Footprint footprint() {
    return Footprint.of(spec);
  }

  @Override
  public Path execute(Testbed testbed, TryOrder order) {
    RunPlan plan = Testbed.plan(spec.withSystem(order.system()).withSeed(order.seed()));
    return testbed.execute(plan, order.invocation(), order.progress()).directory().path();
  }

  @Override
  public TryResult read(TryId id, JudgedRuns runs) {
    return new RunReading(this, runs.of(Path.of(id.directory()))).result(id);
  }
}
