package org.ordeal.suite.draw;

import static org.ordeal.model.configuration.Configuration.ACTING_MASTER;
import static org.ordeal.suite.draw.BuildSettings.companions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.explore.walk.StoreWalk.WalkDemand;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.SeededRandom;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.draw.DrawnTrial.DrawnRun;
import org.ordeal.suite.draw.DrawnTrial.DrawnWalk;
import org.ordeal.suite.draw.Focus.FaultAim;
import org.ordeal.suite.trial.SearchScenario;
import org.ordeal.workloads.ApplicationWorkload;

/**
 * All trials that a search can make of one build. Each trial leaves most settings, features and
 * faults out, because one of them can hide the bug of another (Groce et al., "Swarm Testing",
 * 2012). A seed gives the same trial on every machine. Immutable.
 */
public final class TrialSpace {
  /** The rounds decide the length; this only decides how long the load runs before them. */
  private static final Duration TIME = Duration.ofSeconds(16);

  /** With this, brokers store their progress before the first fault, which must not lose it. */
  private static final Duration TIME_WITH_WARM_UP = Duration.ofSeconds(30);

  private static final int USUAL_RATE = 20;
  private static final int MAX_ATTEMPTS = 100;
  private static final int ATTEMPTS_FOR_AIM = 6;
  private static final int MAX_VARIATIONS = 20;

  /** The share of the other switches that a variation adds. */
  private static final double VARIED_DENSITY = 0.01;

  private static final String QUEUE_FILES = "mappedFileSizeConsumeQueue";

  /** The last files before 2 GiB and 4 GiB, where a position no longer fits an int, and 1 TiB. */
  private static final List<Long> LOG_STARTS = List.of((1L << 31) - 1, (1L << 32) - 1, 1L << 40);

  private final String system;
  private final List<Setting> settings;
  private final SettingDraw settingDraw;
  private final CodeChanges changes;
  private final SpaceLimits limits;
  private final boolean walkable;

  /** The build and its baseline. Nothing could be said of a trial that one of them refuses. */
  private final List<SystemUnderTest> builds;

  /**
   * The part of the space that the user asks for.
   *
   * @param topologies empty for all that the system has
   * @param properties that every trial has
   */
  public record SpaceLimits(List<Topology> topologies, Map<String, String> properties) {
    public static final SpaceLimits NONE = new SpaceLimits(List.of(), Map.of());
  }

  TrialSpace(String system, List<Setting> settings, CodeChanges changes, SpaceLimits limits) {
    this(system, settings, changes, limits, false, List.of());
  }

  private TrialSpace(
      String system,
      List<Setting> settings,
      CodeChanges changes,
      SpaceLimits limits,
      boolean walkable,
      List<SystemUnderTest> builds) {
    this.system = system;
    this.settings = List.copyOf(settings);
    this.changes = changes;
    this.limits = limits;
    this.settingDraw = new SettingDraw(settings);
    this.walkable = walkable;
    this.builds = builds;
  }

  /** Returns the space with walks on a store among its trials. */
  TrialSpace withWalks() {
    return new TrialSpace(system, settings, changes, limits, true, builds);
  }

  /**
   * Reads the space from the classes of a build.
   *
   * @param baseline its difference to the build weights the draw; null for none
   * @throws OrdealException if the simulation cannot run a build, or a build lacks a topology of
   *     the limits
   */
  public static TrialSpace of(
      String system,
      SystemUnderTest build,
      @Nullable SystemUnderTest baseline,
      SpaceLimits limits) {
    BuildClasses classes = BuildClasses.of(build);
    BuildClasses old = baseline == null ? classes : BuildClasses.of(baseline);
    var space =
        new TrialSpace(
            system,
            BuildSettings.of(classes),
            CodeChanges.between(classes, old),
            limits,
            classes.canBeWalkedLike(old),
            baseline == null ? List.of(build) : List.of(build, baseline));
    for (Topology asked : limits.topologies) {
      Servers cluster = Servers.of(asked, Flush.ASYNC).withRuntime(Servers.SIMULATION);
      space.check(RunSpec.of("durability").withSystem(system).withCluster(cluster));
    }
    return space;
  }

  /** Throws an {@link OrdealException} unless each build can make a run. */
  private void check(RunSpec run) {
    RunPlan plan = Testbed.plan(run);
    builds.stream().limit(1).forEach(plan::check);
    builds.stream()
        .skip(1)
        .forEach(old -> Testbed.plan(SearchScenario.asFarAsKnownTo(old, run)).check(old));
  }

  /** Returns the settings that a trial may set, by name. */
  public List<Setting> settings() {
    return settings;
  }

  public CodeChanges changes() {
    return changes;
  }

  /** Returns the switches that changed code reads, and that none of some trials sets, by name. */
  public List<String> unsetSwitches(Set<String> set) {
    return settings.stream()
        .filter(Setting::isSwitch)
        .map(Setting::name)
        .filter(name -> changes.reads(name) && !set.contains(name))
        .toList();
  }

  /**
   * Returns a trial that can be planned.
   *
   * @param number of the trial among those of the seed
   * @throws OrdealException if the limits leave no such trial
   */
  public DrawnTrial draw(long seed, int number) {
    SeededRandom trial = new SeededRandom(seed).split("trial " + number);
    SeededRandom ofWalk = trial.split("walk");
    List<ChangedMethod> ofStore = changes.methods().stream().filter(WalkDraw::runs).toList();
    boolean walks =
        walkable
            && (limits.topologies.isEmpty() || limits.topologies.contains(Topology.SINGLE))
            // Three walks cost less than one run.
            && ofWalk.nextInt(4) < (ofStore.isEmpty() ? 1 : 3);
    Focus focus = focus(walks ? ofStore : changes.methods(), trial.split("focus"));
    RunSpec run = drawRun(focus, trial);
    return walks ? new DrawnWalk(walk(run, focus, ofWalk)) : new DrawnRun(run);
  }

  private RunSpec drawRun(Focus focus, SeededRandom trial) {
    // Some settings rule out a fault, as RocksDB does a power loss. Either may be what a bug needs.
    int insisting = trial.split("insists").nextBoolean() ? ATTEMPTS_FOR_AIM : 0;
    for (int attempt = 1; ; attempt++) {
      try {
        // The limits may leave no trial in which the method runs.
        Focus possible = 2 * attempt > MAX_ATTEMPTS ? Focus.NONE : focus;
        return drawRun(possible, attempt <= insisting, trial.split("attempt " + attempt));
      } catch (OrdealException impossible) {
        if (attempt == MAX_ATTEMPTS) {
          throw impossible;
        }
      }
    }
  }

  /** A walk costs little, so it tries more switches at once than a run. */
  private StoreWalk walk(RunSpec run, Focus focus, SeededRandom random) {
    double density = random.pick(List.of(0.0, 0.05, 0.15, 0.3));
    Map<String, String> properties =
        settingDraw.draw(Testbed.plan(run), focus, density, random.split("settings"));
    properties.putAll(WalkDraw.files(random.split("files")));
    if (random.nextInt(4) == 0) {
      properties.put("flushDiskType", Flush.SYNC.property());
    }
    properties.putAll(limits.properties);
    // A small defect of both builds ends a walk too. An index in RocksDB needs its broker.
    boolean exact = random.nextInt(3) == 0 && !properties.containsKey("indexRocksDBEnable");
    return new StoreWalk(
        properties,
        WalkDraw.steps(random.split("steps")),
        exact ? WalkDemand.EVERYTHING : WalkDemand.MESSAGES);
  }

  /**
   * Returns a trial like one that has passed a place of changed code: with other settings of that
   * method, with a further round, or with both. Empty if no such trial can be planned.
   *
   * @param number of the new trial among those of the seed
   */
  public Optional<RunSpec> vary(RunSpec parent, CodePlace place, long seed, int number) {
    SeededRandom trial = new SeededRandom(seed).split("variation " + number);
    Focus focus = changes.methodOf(place).map(one -> Focus.on(one, trial)).orElse(Focus.NONE);
    for (int attempt = 1; attempt <= MAX_VARIATIONS; attempt++) {
      try {
        return Optional.of(vary(parent, focus, trial.split("attempt " + attempt)));
      } catch (OrdealException impossible) {
        // The new part contradicts an old one: draw another.
      }
    }
    return Optional.empty();
  }

  private RunSpec vary(RunSpec parent, Focus focus, SeededRandom random) {
    RunSpec run = parent.withSeed(random.between(1, 1L << 30));
    if (random.nextInt(3) > 0) {
      run = withProperties(run, variedSettings(parent, focus, random.split("settings")));
    }
    if (run.cluster().equals(parent.cluster()) || random.nextBoolean()) {
      FaultScript script =
          new FaultDraw(run, focus, random.split("faults"))
              .varied(Objects.requireNonNull(parent.faults().script()));
      run = run.withFaults(FaultSpec.of(script, run.faults().recovery(), Pace.EAGER));
    }
    RunPlan plan = Testbed.plan(run);
    if (destroys(plan) && !destroys(Testbed.plan(parent))) {
      Map<String, String> properties = new TreeMap<>(run.cluster().properties());
      properties.computeIfPresent(QUEUE_FILES, (key, _) -> smallestStore(plan.traits()).get(key));
      properties.putAll(limits.properties);
      run = withProperties(run, properties);
    }
    check(run);
    return run;
  }

  /** Keeps most settings of a parent, since any of them may be what took it to its rare place. */
  private Map<String, String> variedSettings(RunSpec parent, Focus focus, SeededRandom random) {
    Set<String> fixed = new HashSet<>(parent.cluster().topology().hardened().keySet());
    fixed.add(ACTING_MASTER);
    fixed.addAll(companions(ACTING_MASTER).keySet());
    RunPlan plan = Testbed.plan(parent);
    fixed.addAll(smallestStore(plan.traits()).keySet());
    Map<String, String> properties = new TreeMap<>(parent.cluster().properties());
    settings.stream()
        .map(Setting::name)
        .filter(name -> !fixed.contains(name) && random.split("drop " + name).nextInt(8) == 0)
        .forEach(properties::remove);
    Map<String, String> added = settingDraw.draw(plan, focus, VARIED_DENSITY, random);
    added.keySet().removeAll(fixed);
    added.forEach(properties::putIfAbsent);
    List.copyOf(properties.keySet()).forEach(name -> properties.putAll(companions(name)));
    properties.putAll(limits.properties);
    return properties;
  }

  /**
   * One trial in six aims at nothing, and these take a third of the time: a change can wake a bug
   * in code that has not changed.
   */
  private static Focus focus(List<ChangedMethod> methods, SeededRandom random) {
    return methods.isEmpty() || random.nextInt(6) == 0
        ? Focus.NONE
        : Focus.on(random.pick(methods), random);
  }

  /**
   * Each part has a stream of its own, so that a new setting of the build changes no fault.
   *
   * @param insists whether a trial that cannot take all faults of the focus is impossible
   */
  private RunSpec drawRun(Focus focus, boolean insists, SeededRandom random) {
    RunSpec bare =
        RunSpec.of("durability")
            .withSystem(system)
            .withSeed(random.between(1, 1L << 30))
            .withCluster(cluster(focus, random.split("cluster")))
            .withLoad(load(focus, random.split("load")));
    SeededRandom shape = random.split("shape");
    if (shape.nextInt(4) == 0 && RunPlan.canStartLogLater(bare)) {
      bare = bare.withCluster(bare.cluster().withLogStart(shape.pick(LOG_STARTS)));
    }
    SeededRandom ofSettings = random.split("settings");
    double density = focus.minimal() ? 0 : ofSettings.pick(List.of(0.0, 0.02, 0.05, 0.15));
    Map<String, String> properties =
        settingDraw.draw(Testbed.plan(bare), focus, density, ofSettings);
    boolean wanted =
        properties.remove(ACTING_MASTER) != null || shape.nextInt(focus.minimal() ? 8 : 3) == 0;
    properties.keySet().removeAll(companions(ACTING_MASTER).keySet());
    if (wanted && mayAct(bare)) {
      properties.put(ACTING_MASTER, "true");
      properties.putAll(companions(ACTING_MASTER));
      // Such a slave hands its due messages to another group.
      bare = bare.withCluster(bare.cluster().withGroups(shape.nextInt(4) == 0 ? 1 : 2));
    }
    if (Collections.disjoint(properties.keySet(), bare.cluster().topology().hardened().keySet())
        && random.nextInt(4) > 0) {
      // Without these, a fail-over may lose messages, and so hide a bug that loses some.
      properties.putAll(bare.cluster().topology().hardened());
    }
    properties.putAll(limits.properties);
    RunSpec faultless = withProperties(bare, properties);
    var _ = Testbed.plan(faultless);
    FaultDraw faults = new FaultDraw(faultless, focus, random.split("faults"));
    FaultScript script = faults.script();
    if (insists && faults.missedAim()) {
      throw new ImpossibleException("The cluster cannot take the faults of the focus.");
    }
    RunSpec run =
        faultless
            .withFaults(FaultSpec.of(script, faultless.faults().recovery(), Pace.EAGER))
            .withRate(rate(script, random.split("rate")));
    tinyFiles(Testbed.plan(run), random.split("files")).forEach(properties::putIfAbsent);
    RunSpec whole = withProperties(run, properties);
    check(whole);
    return whole;
  }

  /** A trial costs in proportion to its operations, so a longer one gets fewer in a second. */
  private static int rate(FaultScript script, SeededRandom random) {
    int rounds = script.rounds().size();
    if (rounds > 4) {
      return USUAL_RATE / 2;
    }
    return rounds <= 2 && random.nextInt(3) == 0 ? 50 : USUAL_RATE;
  }

  /** Returns whether a run has a slave that can act as master. */
  private boolean mayAct(RunSpec run) {
    return run.cluster().topology().hasFixedMaster()
        && run.cluster().groupSize() > 1
        && settings.stream().anyMatch(one -> one.name().equals(ACTING_MASTER));
  }

  private static RunSpec withProperties(RunSpec run, Map<String, String> properties) {
    return run.withCluster(run.cluster().withProperties(properties));
  }

  /**
   * A group costs several times as much as a single broker, and more of its trials must be repeated
   * on a baseline. So a single broker gets most trials, unless the focus needs replicas.
   */
  private Servers cluster(Focus focus, SeededRandom random) {
    List<Topology> usual =
        List.of(
            Topology.SINGLE,
            Topology.DLEDGER,
            Topology.DLEDGER,
            Topology.CONTROLLER,
            Topology.CONTROLLER,
            Topology.SYNC_MASTER,
            Topology.ASYNC_MASTER);
    List<Topology> allowed = limits.topologies.isEmpty() ? usual : limits.topologies;
    List<Topology> aimed = focus.topologies().stream().filter(allowed::contains).toList();
    double alone = focus.method().isPresent() ? 0.9 : 0.45;
    Topology topology =
        aimed.isEmpty() && allowed.contains(Topology.SINGLE) && random.nextDouble() < alone
            ? Topology.SINGLE
            : random.pick(aimed.isEmpty() ? allowed : aimed);
    Integer nodes = topology == Topology.CONTROLLER && random.nextBoolean() ? 2 : null;
    return Servers.of(topology, random.nextBoolean() ? Flush.ASYNC : Flush.SYNC)
        .withRuntime(Servers.SIMULATION)
        .withNodes(nodes)
        .withGroups(
            random.nextInt(topology.elects() || focus.method().isPresent() ? 24 : 8) == 0 ? 2 : 1)
        .withNameServers(random.nextInt(4) == 0 ? 3 : 1)
        .withProperties(limits.properties);
  }

  /**
   * What a thread has left half done, the next write of any kind may heal. So a trial with faults
   * inside a method often has one client, and only the features that make the method run.
   */
  private static LoadSpec load(Focus focus, SeededRandom random) {
    boolean inMethod = focus.aim() == FaultAim.IN_METHOD;
    boolean minimal = focus.minimal();
    boolean least = inMethod && minimal;
    List<Feature> aimed = least && random.nextInt(3) > 0 ? focus.ownFeatures() : focus.features();
    boolean application = !aimed.isEmpty() || (!minimal && random.nextBoolean());
    List<Feature> all =
        Stream.of(Feature.values())
            .filter(feature -> feature != Feature.SENDS && feature != Feature.BACKLOG)
            .toList();
    List<Feature> features =
        new ArrayList<>(random.shuffled(aimed).stream().limit(inMethod ? 1 : 2).toList());
    int others = minimal ? 0 : random.pick(inMethod ? List.of(0, 1) : List.of(0, 0, 1, 2, 4));
    features.addAll(random.shuffled(all).subList(0, aimed.isEmpty() ? others + 1 : others));
    String labels =
        String.join(",", features.stream().distinct().sorted().map(Feature::label).toList());
    Integer bytes =
        application || random.nextBoolean() ? null : random.pick(List.of(64, 1_000, 4_096, 15_000));
    // Each queue has a reader, whose polls cost more than the sends. Few queues also roll sooner.
    Integer queues = random.nextInt(4) == 0 ? null : random.pick(List.of(1, 1, 2, 2, 2, 8));
    Integer topics = application || random.nextInt(3) == 0 ? null : 1;
    return new LoadSpec(
        application ? ApplicationWorkload.NAME : "durability",
        application && !minimal && random.nextInt(4) == 0 ? TIME_WITH_WARM_UP : TIME,
        USUAL_RATE,
        least ? Integer.valueOf(1) : null,
        new LoadShape(topics, queues, bytes, application ? labels : null),
        false,
        null,
        null);
  }

  /** Returns the settings of the smallest store whose recovery is that of a large one. */
  public static Map<String, String> smallestStore(SystemTraits system) {
    Map<String, String> store = new TreeMap<>();
    system.storeChoices().forEach(choice -> store.putAll(choice.alternatives().getFirst()));
    return store;
  }

  /**
   * Returns files that roll all the time. One trial in three has none, so that the plan gives it an
   * old store whose files expire.
   */
  private static Map<String, String> tinyFiles(RunPlan plan, SeededRandom random) {
    if (random.nextInt(3) == 0) {
      return Map.of();
    }
    Map<String, String> files = new TreeMap<>(smallestStore(plan.traits()));
    boolean large = plan.workload().name().equals(ApplicationWorkload.NAME);
    int kibibytes = random.pick(large ? List.of(256, 1024) : List.of(64, 128, 256));
    files.put(HarnessSetting.COMMIT_LOG_FILES.key(), String.valueOf(kibibytes << 10));
    if (!destroys(plan)) {
      files.put(QUEUE_FILES, String.valueOf(20 * random.pick(List.of(16, 100))));
    }
    return files;
  }

  /**
   * Returns whether a trial loses unsynced data. Its queues must not have the tiniest files:
   * recovery reads only the last files of a queue, which must hold all that is unsynced.
   */
  private static boolean destroys(RunPlan plan) {
    return plan.schedule().faults().stream().anyMatch(fault -> fault.traits().destroys());
  }
}
