package org.ordeal.suite.events;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.process.UpgradeFault;
import org.ordeal.findings.KnownDefect;
import org.ordeal.findings.KnownDefects;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.runner.plan.CompoundFault;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.suite.Testbed;
import org.ordeal.verdict.guarantee.FaultImpact;
import org.ordeal.verdict.guarantee.Guarantees;
import org.ordeal.workloads.RehearsalWorkload;

/**
 * A row of {@code ordeal test}: one trial of any fault of the {@link FaultCatalogue}, or {@link
 * #ACKS} or {@link #SPEED}. The constants are the faults that operators fear most. Events are
 * ordered as they run: those that may leave a cluster damaged come last.
 *
 * @param name as {@code --faults} takes it
 * @param title in an operator's words
 * @param millis time for which the fault is active; 0 for the time of the catalogue
 */
public record TestEvent(@JsonValue String name, String title, long millis)
    implements Comparable<TestEvent> {

  /** The holds of the workload {@code acknowledgements}, on a cluster of their own. */
  public static final TestEvent ACKS = new TestEvent("acks", "acknowledgements", 0);

  /** A warm-up and a load without faults, fault disks and proxies, on a cluster of its own. */
  public static final TestEvent SPEED = new TestEvent("speed", "speed without a fault", 0);

  static final TestEvent KILL = new TestEvent("kill", "master killed", 2_000);
  static final TestEvent CUT_OFF = new TestEvent("cut-off", "master cut off", 0);
  static final TestEvent RESTART = new TestEvent("rolling-restart", "rolling restart", 0);
  static final TestEvent PROGRAM_KILL = new TestEvent("program-kill", "program killed", 0);
  static final TestEvent PROGRAM_STOP = new TestEvent("program-stop", "program stopped", 0);
  static final TestEvent POWER_ONE = new TestEvent("power-loss", "master loses power", 2_000);
  static final TestEvent POWER_ALL = new TestEvent("power-loss:all", "all lose power", 2_000);
  static final TestEvent DISK = new TestEvent("disk-loss", "master loses its disk", 2_000);
  static final TestEvent REMOVE_GROUP = new TestEvent("remove-group", "group removed", 0);

  /** Lasts longer than a broker waits for a sync. */
  static final TestEvent STALL = new TestEvent("disk-stall", "master's disk stalls", 8_000);

  /** A new group may register only 10 s after its start. */
  static final TestEvent ADD_GROUP = new TestEvent("add-group", "group added", 15_000);

  /** The {@link Rollout} of the run, on a cluster of its own. */
  public static final TestEvent CHANGE = new TestEvent("upgrade", "rolling change, back", 15_000);

  /** The events of a test that names none. */
  public static final List<TestEvent> DEFAULT =
      List.of(ACKS, KILL, CUT_OFF, RESTART, STALL, POWER_ONE, POWER_ALL, DISK);

  /** The events of a comparison that names none. */
  public static final List<TestEvent> COMPARED = List.of(KILL, CUT_OFF, POWER_ONE, POWER_ALL);

  /** The events of a test of a user's program. */
  public static final List<TestEvent> WITH_PROGRAM =
      List.of(
          KILL, CUT_OFF, RESTART, STALL, PROGRAM_KILL, PROGRAM_STOP, POWER_ONE, POWER_ALL, DISK);

  private static final List<TestEvent> TITLED =
      Stream.of(List.of(ACKS), WITH_PROGRAM, List.of(ADD_GROUP, REMOVE_GROUP, CHANGE))
          .flatMap(List::stream)
          .toList();

  /** Nominal length of an event's load, which decides the fault-free time before the event. */
  public static final Duration LOAD = Duration.ofSeconds(21);

  /** Warm-up of {@link #SPEED}, unless the user gives another. */
  private static final Duration WARM_UP = Duration.ofSeconds(60);

  private static final Duration SPEED_LOAD = Duration.ofSeconds(10);

  /**
   * Reads {@code acks}, or a fault as {@code --faults} does.
   *
   * @throws UsageException for an unknown fault or target
   */
  public static TestEvent parse(String word) {
    if (word.equals(ACKS.name)) {
      return ACKS;
    }
    TestEvent given = new TestEvent(word, word, 0);
    List<ScriptStep> trial = given.trial();
    return TITLED.stream()
        .skip(1)
        .filter(one -> one.trial().equals(trial))
        .findFirst()
        .orElse(given);
  }

  private FaultRequest request() {
    return name.equals(CHANGE.name)
        ? new FaultRequest(name, FaultTarget.ALL)
        : FaultRequest.parse(name, List.of()).request();
  }

  private List<ScriptStep> trial() {
    return FaultCatalogue.ofClassPath().trial(request(), true);
  }

  /** Returns whether it needs a program of the user. */
  public boolean hitsProgram() {
    return CompoundFault.of(request()).filter(CompoundFault::hitsProgram).isPresent();
  }

  /** Returns whether a master is down for as long as Ordeal chooses, unless another takes over. */
  boolean endsMaster() {
    return List.of(KILL, POWER_ONE, POWER_ALL, DISK).contains(this);
  }

  /** Returns the known defects by which the cluster of a plan may lose messages in this event. */
  List<DefectMatch> risks(RunPlan plan) {
    return KnownDefects.losing(plan.traits(), plan.configuration(), impact(plan)).stream()
        .map(KnownDefect::known)
        .toList();
  }

  /** Returns the gravest effect of this event on a group of a plan. */
  FaultImpact impact(RunPlan plan) {
    return equals(ACKS) || equals(SPEED)
        ? FaultImpact.NONE
        : Guarantees.worstImpact(
            plan.configuration(), plan.schedule(), RunPlan.groups(plan.spec()));
  }

  /**
   * Plans a run that has only this event.
   *
   * @throws ImpossibleException where the system cannot have it
   * @throws EnvironmentException where this machine cannot inject it
   */
  RunPlan plan(RunSpec run) {
    if (equals(SPEED)) {
      return planSpeed(run);
    }
    int groups = run.cluster().groups() + (equals(ADD_GROUP) || equals(REMOVE_GROUP) ? 1 : 0);
    RunSpec cluster =
        run.withCluster(run.cluster().withGroups(groups))
            .withWarmUp(null)
            .withMustTest(Set.of(GuaranteeKind.SYNCED))
            .withRollout(equals(CHANGE) ? run.rollout() : null);
    if (equals(ACKS)) {
      return Testbed.plan(
          cluster
              .withCluster(run.cluster().withProxies(0))
              .withLoad(RunSpec.of(HoldTrial.NAME).load()));
    }
    List<ScriptStep> steps =
        FaultCatalogue.ofClassPath().round(request(), cluster).stream()
            .map(step -> fit(step, cluster))
            .toList();
    FaultScript script = new FaultScript(null, null, List.of(), List.of(steps));
    FaultSpec faults = FaultSpec.of(script, cluster.faults().recovery(), Pace.EAGER);
    return Testbed.plan(cluster.withFaults(faults).withTime(LOAD));
  }

  /** Plans the run of {@link #SPEED} for a cluster; throws as {@link Testbed#plan} does. */
  public static RunPlan planSpeed(RunSpec run) {
    return Testbed.plan(
        run.withCluster(run.cluster().withProxies(0))
            .withLoad(RunSpec.of("durability").load())
            .withClients(1)
            .withRate(Objects.requireNonNullElse(run.load().rate(), RunPlan.MODEST_RATE))
            .withWarmUp(Objects.requireNonNullElse(run.load().warmUp(), WARM_UP))
            .withFaults(List.of(), SPEED_LOAD)
            .withMustTest(Set.of())
            .withRollout(null));
  }

  /** Returns about how long {@link #SPEED} takes on two processors. */
  public static Duration speedTime(RunSpec run) {
    return Objects.requireNonNullElse(run.load().warmUp(), WARM_UP)
        .plus(SPEED_LOAD)
        .plusSeconds(15 + 5L * run.cluster().brokers().size());
  }

  private ScriptStep fit(ScriptStep step, RunSpec run) {
    if (millis == 0) {
      return step;
    }
    String fault = step.fault();
    List<String> nodes = List.of();
    long lasts = millis;
    if (equals(KILL) && run.cluster().groups() * run.cluster().groupSize() > 1) {
      if (!run.load().workload().equals(RehearsalWorkload.NAME)) {
        return step; // Only that workload has clients which ask for routes every 30 s.
      }
      lasts = RunPlan.LONG_OUTAGE_MILLIS; // Clients have another broker to move to.
    } else if (equals(POWER_ONE) || equals(POWER_ALL)) {
      fault += "@setup=durable"; // The user's topics are older than those of a test.
    } else if (equals(CHANGE)) {
      fault += "@%s=%s".formatted(UpgradeFault.TO, run.rolledOut().system());
      // From the last server to the first: brokers last, masters after their slaves.
      ClusterSpec cluster = Testbed.plan(run).spec();
      nodes =
          cluster.members().reversed().stream()
              .sorted(Comparator.comparing(n -> n.kind() == NodeKind.BROKER && !cluster.isSlave(n)))
              .filter(node -> node.kind() != NodeKind.CLIENT)
              .map(PlannedNode::name)
              .toList();
    }
    return new ScriptStep(
        fault, nodes, step.after(), "0", String.valueOf(lasts), step.until(), List.of());
  }

  @Override
  public int compareTo(TestEvent other) {
    return Comparator.comparingInt(
            (TestEvent one) -> TITLED.contains(one) ? TITLED.indexOf(one) : TITLED.size())
        .thenComparing(TestEvent::name)
        .compare(this, other);
  }

  /** Returns the name on the command line, such as {@code cut-off}. */
  @Override
  public String toString() {
    return name;
  }
}
