package org.ordeal.suite;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ordeal.checks.CheckBudget;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.findings.Labeller;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.messaging.Feature;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.UntestedFeature;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.Run;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.verdict.Judge;
import org.ordeal.workloads.ApplicationWorkload;
import org.ordeal.workloads.Workloads;

/**
 * The machine on which a {@link Campaign} runs: it obtains systems, executes one plan on one
 * cluster, and knows whether the user has asked to stop. Thread-safe once it is set up. Not final,
 * so that tests can replace the clusters.
 */
public class Testbed {
  /** The second simulated run is made twice, and then one in so many. */
  private static final int REPEAT_EVERY = 25;

  private final AtomicInteger simulated = new AtomicInteger();
  private boolean repeats = true;

  private final Consumer<String> output;
  private final Interruption interruption;
  private final Map<String, SystemUnderTest> systems = new ConcurrentHashMap<>();
  private final Set<String> started = ConcurrentHashMap.newKeySet();
  private final Map<String, SystemUnderTest> instrumented = new ConcurrentHashMap<>();
  private final Map<String, Set<String>> watched = new ConcurrentHashMap<>();
  private Progress progress;
  private List<Note> notes = List.of();
  private MachineCapacity capacity = MachineCapacity.SERIAL;

  /** Creates a testbed that prints only the verdicts of rounds. */
  public Testbed(Consumer<String> output, Interruption interruption) {
    this.output = output;
    this.interruption = interruption;
    this.progress = Progress.onlyVerdicts(line -> output.accept("round " + line));
  }

  /** Sets the listener for the stages and counters of each run. */
  public Testbed showing(Progress listener) {
    progress = listener;
    return this;
  }

  /** Runs as many jobs side by side as a machine has the {@link MachineCapacity} for. */
  public Testbed sideBySide(int processors, long freeMebibytes) {
    capacity = new MachineCapacity(processors, freeMebibytes);
    // The counters of several runs cannot share one line.
    return capacity.atOnce(Footprint.CLUSTER) == 1 ? this : showing(Progress.onlyVerdicts(output));
  }

  public MachineCapacity capacity() {
    return capacity;
  }

  /** Makes no simulated run twice, for a caller that compares histories itself. */
  public Testbed withoutRepeats() {
    repeats = false;
    return this;
  }

  /** Sets further notes for each run's results. */
  public Testbed noting(List<Note> source) {
    notes = source;
    return this;
  }

  /**
   * Starts this instrumented copy in place of its build, except in simulations and measurements of
   * speed.
   */
  public void recordCoverage(SystemUnderTest build) {
    instrumented.put(build.name() + build.digest(), build);
  }

  /** Lets simulated runs of a build record the executed code of some classes, by internal name. */
  public void watch(String buildDigest, Set<String> classes) {
    watched.put(buildDigest, Set.copyOf(classes));
  }

  /** Returns the copy of a build that records coverage, or else the build itself. */
  public SystemUnderTest instrumented(SystemUnderTest build) {
    return instrumented.getOrDefault(build.name() + build.digest(), build);
  }

  /** Returns a sentence for each feature that a server has and no workload tests. */
  public static List<String> untestedFeatures(Servers servers) {
    return Stream.concat(
            Stream.of(servers.properties()),
            servers.files().values().stream().map(NodeFile::properties))
        .flatMap(file -> UntestedFeature.notes(file).values().stream())
        .distinct()
        .toList();
  }

  /**
   * Plans a run with the workloads, faults and systems of the class path. Downloads nothing.
   *
   * @throws UsageException for an unknown name, or a run that its system cannot have
   */
  public static RunPlan plan(RunSpec spec) {
    Optional<SystemUnderTest> outline = Systems.outline(spec.system());
    RunPlan plan = RunPlan.of(spec, Workloads.all(), FaultCatalogue.ofClassPath(), runtime(spec));
    plan.needs().upgradeTo().ifPresent(Systems::traits);
    outline.ifPresent(plan::check);
    return plan;
  }

  /** Plans as {@link #plan} does, and also refuses a build that is missing on this machine. */
  public static RunPlan planHere(RunSpec spec) {
    RunPlan plan = plan(spec);
    String upgrade = plan.needs().upgradeTo().orElse(spec.rolledOut().system());
    Stream.of(spec.system(), upgrade).distinct().forEach(Systems::checkExists);
    return plan;
  }

  /** Returns the schedule that a run would have with other faults; throws as {@link #plan} does. */
  public static Schedule schedule(RunSpec run, FaultScript script) {
    return plan(run.withFaults(FaultSpec.of(script, run.faults().recovery(), Pace.EAGER)))
        .schedule();
  }

  /** Returns whether some faults use fault disks, also if this machine could not mount one. */
  public static boolean needsFaultDisks(List<FaultRequest> faults) {
    return faults.stream()
        .flatMap(FaultCatalogue::parts)
        .anyMatch(
            one ->
                one.equals(FaultRequest.MIXED)
                    || FaultCatalogue.ofClassPath()
                        .named(one.fault())
                        .needs(one.attributes())
                        .contains(FaultRequirement.DISK));
  }

  /** Returns whether the simulation can make a run. */
  public static boolean canSimulate(RunSpec spec) {
    RunSpec simulated = spec.withCluster(spec.cluster().withRuntime(Servers.SIMULATION));
    try {
      plan(simulated);
      return runtime(simulated).missing().isEmpty();
    } catch (OrdealException refused) {
      return false;
    }
  }

  private static ClusterRuntime runtime(RunSpec spec) {
    return Runtimes.named(spec.cluster().runtime());
  }

  /**
   * Returns the digest of Ordeal itself: what another build measured is no evidence of this one.
   */
  public static String harnessDigest() {
    return Digests.ofClassPath(System.getProperty("java.class.path"));
  }

  /** Prints a line of progress. */
  public void log(String line) {
    output.accept(line);
  }

  public Progress progress() {
    return progress;
  }

  /**
   * Returns the system of a run. The first call finds or downloads it.
   *
   * @throws EnvironmentException where this machine lacks the runtime, or cannot get the system
   */
  public SystemUnderTest system(RunSpec spec) {
    runtime(spec).requireAvailable();
    return systems.computeIfAbsent(spec.system(), name -> Systems.resolve(name, output));
  }

  /**
   * Returns the system of a run that is about to start.
   *
   * @throws EnvironmentException if its files have changed since an earlier run, whose results a
   *     campaign would mix with this run's
   */
  SystemUnderTest unchanged(RunSpec spec) {
    SystemUnderTest system = unchanged(spec.system(), system(spec));
    return Footprint.of(spec) != Footprint.CLUSTER ? system : instrumented(system);
  }

  /** Returns the system of a try that is no run, and throws as {@link #unchanged(RunSpec)} does. */
  public SystemUnderTest unchanged(String name) {
    return unchanged(name, systems.computeIfAbsent(name, _ -> Systems.resolve(name, output)));
  }

  private SystemUnderTest unchanged(String name, SystemUnderTest system) {
    if (!started.add(name)
        && Digests.identifies(system.digest())
        && !Systems.resolve(name, _ -> {}).digest().equals(system.digest())) {
      throw new EnvironmentException(
          "%s was built anew between two runs. Start the command again to test the new build."
              .formatted(system.name()));
    }
    return system;
  }

  /** Returns the notes that the results of a plan will have. */
  public List<Note> notes(RunPlan plan) {
    List<Note> all = new ArrayList<>(notes);
    untestedFeatures(plan.request().cluster())
        .forEach(message -> all.add(new Note(NoteKind.SETTING, message)));
    for (Feature feature : Feature.values()) {
      if (!plan.spec().files().isEmpty()
          && plan.workload().name().equals(ApplicationWorkload.NAME)
          && ApplicationWorkload.contradicts(plan.request().cluster().settings(), feature)) {
        all.add(
            new Note(
                NoteKind.UNLIKE_FILES,
                "The feature %s is not tested: its checks need %s."
                    .formatted(feature.label(), ApplicationWorkload.needs(feature))));
      }
    }
    return all;
  }

  /** Returns a sentence for each change that a plan makes. Downloads no release. */
  public List<String> changes(RunPlan plan) {
    SystemUnderTest system =
        Systems.outline(plan.request().system()).orElseGet(() -> system(plan.request()));
    return plan.changes(system);
  }

  /** Executes a plan on one cluster, which may end before the last round. */
  RunOutcome execute(RunPlan plan, Invocation invocation) {
    return execute(plan, invocation, progress);
  }

  /** Executes a plan with a listener of its own. */
  public RunOutcome execute(RunPlan plan, Invocation invocation, Progress listener) {
    RunSpec spec = plan.request();
    return Run.of(
            plan, runtime(spec), name -> unchanged(spec.withSystem(name)), listener, interruption)
        .noting(notes(plan))
        .watching(watched)
        .twice(
            repeats
                && spec.cluster().simulated()
                && simulated.getAndIncrement() % REPEAT_EVERY == 1)
        .execute(invocation);
  }

  /** Returns the number of rounds that a run began. */
  public int roundsBegun(RunOutcome run) {
    return run.directory().evidence().map(seen -> seen.rounds().size()).orElse(0);
  }

  /** Judges each round that a run began. */
  List<Results> rounds(RunOutcome run) {
    return Labeller.of(Judge.of(run.directory())).rounds(CheckBudget.standard());
  }

  /** Runs work on this thread, and interrupts the thread if the user asks to stop meanwhile. */
  public <T> T interrupting(Job.Interruptible<T> work) throws InterruptedException {
    interruption.runBy(Thread.currentThread());
    try {
      return work.run();
    } finally {
      interruption.done(Thread.currentThread());
    }
  }

  /** Returns whether the user has asked to stop. */
  public boolean interrupted() {
    return interruption.asked();
  }

  /** Throws where the user asked to stop. */
  public void stopIfAsked() throws InterruptedException {
    if (interruption.asked()) {
      throw new InterruptedException("The user asked to stop.");
    }
  }
}
