package org.ordeal.runner.plan;

import static org.ordeal.history.FaultTraits.Trait.FILLS_DISK;
import static org.ordeal.history.FaultTraits.Trait.STOPS_WRITES;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.cluster.StoreDisks;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.process.ProcessRuntime;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.PlannedBroker;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.ProgramSpec;
import org.ordeal.model.run.ProgramSpec.ServiceSpec;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.Criteria;
import org.ordeal.model.run.RunInfo.DiskTiming;
import org.ordeal.model.run.RunInfo.Origin;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.model.store.SpecFile;
import org.ordeal.verdict.guarantee.Guarantees;
import org.ordeal.workloads.ApplicationWorkload;
import org.ordeal.workloads.DurabilityWorkload;
import org.ordeal.workloads.LoadDefaults;
import org.ordeal.workloads.QueueTraffic;
import org.ordeal.workloads.RehearsalWorkload;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;

/**
 * Everything that is decided before anything runs. Planning rejects, by name, what is unknown or
 * cannot be combined.
 *
 * @param request what was asked for
 * @param traits of the system
 * @param workload what clients do
 * @param spec the cluster that is wanted
 * @param timetable the faults
 * @param guarantee whether losses are failures
 * @param ratePerSecond operations a second, all clients together; for a full load, the most that a
 *     warm-up may choose
 * @param needs what the faults and the test of the flush mode need
 */
public record RunPlan(
    RunSpec request,
    SystemTraits traits,
    Workload workload,
    ClusterSpec spec,
    Timetable timetable,
    Guarantee guarantee,
    double ratePerSecond,
    FaultNeeds needs) {

  /** Operations a second that a cluster carries without a warm-up, also on two processors. */
  public static final int MODEST_RATE = 100;

  /** An outage in which clients move: a fail-over, and the 30 s for which they keep a route. */
  public static final long LONG_OUTAGE_MILLIS = 45_000;

  /** Default length of a body in a run that measures speed. */
  private static final int SPEED_MESSAGE_BYTES = 200;

  /** A bound on what is asked of the clients; the recorder keeps up with a tenth of it. */
  private static final int MAX_RATE = 1_000_000;

  /** JSON has exact numbers up to here. */
  private static final long MAX_LOG_START = 1L << 53;

  /** Load before the first fault, in which replicas copy the settings of gRPC clients' groups. */
  private static final long PROXY_GRACE_MILLIS = 15_000;

  private static final long SEND_TIMEOUT_MILLIS = 3_000;

  private static final Duration MAX_DURATION = Duration.ofDays(7);
  private static final Duration MIN_RECOVERY = Duration.ofSeconds(1);

  /**
   * Plans a run.
   *
   * @param workloads every workload there is
   * @throws UsageException where the request cannot be run on any machine
   */
  public static RunPlan of(
      RunSpec request, List<Workload> workloads, FaultCatalogue catalogue, ClusterRuntime runtime) {
    Workload named =
        UsageException.named("workload", request.load().workload(), workloads, Workload::name);
    Workload workload = Swarm.of(named, request);

    GivenProperties.check(
        request.cluster().properties(),
        request.cluster().topology(),
        request.cluster().flush(),
        workload.brokerProperties(),
        request.load().time());
    ClusterSpec spec = spec(request, workload, Map.of());
    if (request.load().program() != null) {
      checkProgram(request.load().program(), spec, runtime);
    }
    if (spec.proxies() > 0) {
      checkProxies(request, workload, workloads);
    }
    new NodeSettings(
            request.cluster(), Systems.traits(request.system()), workload.brokerProperties())
        .check(request.load().time());
    if (request.load().rate() != null && request.load().rate() < 1) {
      throw new UsageException(
          "--rate %d would send nothing; give at least 1.".formatted(request.load().rate()));
    }
    if (request.load().rate() != null && request.load().rate() > MAX_RATE) {
      throw new UsageException(
          "--rate %d is more than clients can send; give at most %d."
              .formatted(request.load().rate(), MAX_RATE));
    }
    if (request.load().time().compareTo(MAX_DURATION) > 0) {
      throw new UsageException(
          "A load of %d h is longer than a run can be; give at most %d h."
              .formatted(request.load().time().toHours(), MAX_DURATION.toHours()));
    }
    Duration warmUp = request.load().warmUp();
    if (warmUp != null && (warmUp.toSeconds() < 40 || warmUp.toSeconds() > 3_600)) {
      throw new UsageException("--warm-up must be 40s to 1h: a steady state alone takes 30 s.");
    }
    if (request.faults().recovery().compareTo(MAX_DURATION) > 0) {
      throw new UsageException(
          "--recovery must be at most %d h.".formatted(MAX_DURATION.toHours()));
    }
    if (request.faults().recovery().compareTo(MIN_RECOVERY) < 0) {
      throw new UsageException(
          "--recovery must be at least %d s, or a healthy cluster would count as one that never recovers."
              .formatted(MIN_RECOVERY.toSeconds()));
    }
    if (request.load().time().toMillis() < 1_000 && request.faults().schedule() == null) {
      throw new UsageException("--time must be at least 1s, or the run would prove nothing.");
    }
    checkLogStart(request);
    request = catalogue.expand(request);
    Set<FaultRequirement> offers = new HashSet<>(runtime.offers());
    offers.add(FaultRequirement.LOAD);
    if (request.faults().mixed()
        && !(spec.topology() == Topology.DLEDGER
            && Systems.traits(request.system()).lineage() == Lineage.REFERENCE)) {
      offers.remove(FaultRequirement.COMMANDS); // other systems take only some of them
    }
    long faultFree =
        Math.max(workload.beforeFaults().toMillis(), spec.proxies() > 0 ? PROXY_GRACE_MILLIS : 0);
    FaultValidator validator = new FaultValidator(catalogue, spec.members(), offers);
    Configuration configuration =
        new Configuration(request.cluster().topology(), request.cluster().flush(), settings(spec));
    Timetable timetable = new Scheduler(request, validator, configuration, faultFree).plan();
    Schedule schedule = timetable.schedule();
    checkControllers(spec, schedule);
    if (schedule.preconditions(Precondition.WORK_DUE) && !workload.checks().contains("delay")) {
      throw new ImpossibleException(
          "The precondition work-due needs delayed messages, and the workload %s sends none here."
              .formatted(workload.name()));
    }
    boolean mixed = request.faults().mixed();
    OldStore old = OldStore.of(request, schedule);
    Map<String, String> store = new LinkedHashMap<>(old.properties());
    if (schedule.faults().stream()
        .anyMatch(
            entry ->
                entry.traits().has(STOPS_WRITES) || (mixed && entry.traits().has(FILLS_DISK)))) {
      store.putAll(HarnessSetting.DELETES_FOR_ROOM.settings());
    }
    Guarantee documented = Guarantees.documented(configuration, schedule, groups(spec));
    FaultNeeds needs = FaultNeeds.of(schedule, catalogue);
    workload = Swarm.alsoOn(needs.upgradeTo(), workload);
    // Only a fault disk can test the flush mode, but it would distort a measurement of speed.
    boolean testsFlush = offers.contains(FaultRequirement.DISK) && !request.load().measuresSpeed();
    return SimulationLimits.checked(
        new RunPlan(
            request,
            Systems.traits(request.system()),
            workload,
            spec(old.imposedOn(request), workload, store),
            timetable,
            Guarantees.required(request.requirement(), documented),
            rate(request.load(), workload),
            testsFlush ? needs.withDisks() : needs));
  }

  private static void checkProgram(ProgramSpec program, ClusterSpec spec, ClusterRuntime runtime) {
    for (ServiceSpec service : program.services()) {
      String name = service.command().getFirst();
      Path file = name.contains("/") ? Path.of(name) : Machine.program(name).orElse(Path.of("/"));
      if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
        throw new UsageException(
            "The program cannot be started: there is no executable file %s.".formatted(name));
      }
      if (Stream.of(program.check(), service.stop(), service.kill())
          .anyMatch(Secrets.HIDDEN::equals)) {
        throw new UsageException(
            "A stored run has *** for check, stop and kill: write these commands in again.");
      }
    }
    if (!(runtime instanceof ProcessRuntime) || spec.clients() <= program.nodeCount()) {
      throw new ImpossibleException(
          "A program needs --runtime process, and more client nodes than instances.");
    }
    if (new ClusterSecurity(spec).tls().containsValue("enforcing")) {
      throw new ImpossibleException(
          "The traffic of a program cannot be read under TLS: add --property tls.server.mode=permissive.");
    }
  }

  /** Returns the names of the client nodes that are instances of the user's program. */
  public List<String> instances() {
    return instances(request, spec.clients());
  }

  static List<String> instances(RunSpec request, int clients) {
    int count = request.load().program() == null ? 0 : request.load().program().nodeCount();
    return IntStream.range(clients - count, clients).mapToObj(NodeKind.CLIENT::node).toList();
  }

  private static void checkProxies(RunSpec request, Workload workload, List<Workload> all) {
    if (!workload.speaksGrpc()) {
      throw new ImpossibleException(
          "The workload %s cannot go through a proxy: drop --proxies, or choose one of %s."
              .formatted(
                  workload.name(),
                  String.join(
                      ", ",
                      all.stream().filter(Workload::speaksGrpc).map(Workload::name).toList())));
    }
    if (Objects.requireNonNullElse(request.load().shape().queues(), 1) > 1) {
      throw new ImpossibleException(
          "A proxy does not tell to which queue it has sent a message, so each topic has one queue in each broker group: remove load.shape.queues from the specification. load.shape.topics gives more queues.");
    }
  }

  private static double rate(LoadSpec load, Workload workload) {
    if (load.rate() != null) {
      return load.rate();
    }
    double max = workload.defaults().ratePerSecond();
    // A test's brokers are not tuned, and deliver each message twice: to a reader and to a
    // consumer.
    int modest = workload instanceof RehearsalWorkload ? MODEST_RATE / 2 : MODEST_RATE;
    return load.full() ? max : Math.min(max, modest);
  }

  /** Returns the faults of all rounds in one list. */
  public Schedule schedule() {
    return timetable.schedule();
  }

  /** Returns whether the faults keep their times, so that rounds get no verdicts of their own. */
  public boolean keepsTimes() {
    return testsAcknowledgements() || timetable.keepsTimes(request.faults());
  }

  /** Returns whether the run is about the table of acknowledgements, and so tests no recovery. */
  public boolean testsAcknowledgements() {
    return workload.name().equals(HoldTrial.NAME);
  }

  /** Returns a timeout for clients that outlasts the brokers' own. */
  public Duration longTimeout() {
    return configuration().storeTimeout().plusSeconds(2);
  }

  /** Returns the guarantee under some of the faults alone. */
  public Guarantee guarantee(Schedule some) {
    return Guarantees.required(
        request.requirement(), Guarantees.documented(configuration(), some, groups(spec)));
  }

  /** Returns the name by which clients find the workload with its features. */
  public String program() {
    return Workloads.reference(workload);
  }

  /** Returns the settings of the store that the seed has generated. */
  public OldStore store() {
    return OldStore.of(request, schedule());
  }

  /** Returns the cluster as an upgrade leaves it. */
  public ClusterSpec upgraded() {
    return request.rollout() == null
        ? spec
        : spec(store().imposedOn(request.rolledOut()), workload, store().properties());
  }

  /** Returns the topics and queues of the load, in these broker groups. */
  public Layout layout(String topicPrefix, List<String> groups) {
    LoadShape shape = request.load().shape();
    return workload.layout(
        Layout.of(
            topicPrefix,
            Objects.requireNonNullElse(shape.topics(), workload.defaults().topics()),
            groups,
            spec.proxies() > 0
                ? 1
                : Objects.requireNonNullElse(shape.queues(), workload.defaults().queues())));
  }

  /**
   * Returns whether the nodes dial each other without proxies, which would distort a measurement of
   * speed. Faults of the network, the silence of a dead machine, the taps on a program and access
   * by address all need proxies.
   */
  public boolean dialsDirectly() {
    return request.load().measuresSpeed()
        && request.cluster().runtime().equals("process")
        && request.load().program() == null
        && !needs.requirements().containsKey(FaultRequirement.NETWORK)
        && schedule().faults().stream()
            .map(Schedule.Entry::traits)
            .noneMatch(traits -> traits.has(Trait.SILENCES) && traits.has(Trait.ENDS_PROCESS))
        && !new ClusterSecurity(spec).signed();
  }

  /**
   * Returns the request for a load of all clients together.
   *
   * @param rate operations a second
   * @param processes maximum operations outstanding on one queue
   * @param startNanos since the start of the run
   */
  public Request.Load load(
      Layout layout, long seed, double rate, int processes, long startNanos, long millis) {
    Map<String, Object> options =
        new HashMap<>(request.load().shape().workloadOptions(spec.brokerProperties()));
    options.put(Request.Load.LONG_TIMEOUT, longTimeout().toMillis());
    if (request.load().measuresSpeed()) {
      options.put(DurabilityWorkload.NO_READERS, true);
      options.putIfAbsent(QueueTraffic.BODY_BYTES, SPEED_MESSAGE_BYTES);
    }
    // The stores in RocksDB drop these (finding largest-timers), and so may a baseline.
    boolean drops =
        configuration().on("timerRocksDBEnable") || configuration().on("transRocksDBEnable");
    int upgrades = needs().upgradeTo().isPresent() ? 1 : 0;
    options.put(ApplicationWorkload.SWEEPS_BEFORE_LARGEST, drops ? Integer.MAX_VALUE : upgrades);
    return new Request.Load(
        program(), layout, seed, rate, processes, startNanos, millis, SEND_TIMEOUT_MILLIS, options);
  }

  /**
   * Returns {@code run.json}, which has no secret.
   *
   * @param upgrade the system that {@link FaultNeeds#upgradeTo} names
   */
  public RunInfo describe(
      Origin origin, SystemUnderTest system, @Nullable SystemUnderTest upgrade) {
    Map<String, String> given = request.cluster().properties();
    StoreDisks disks = needs.disks();
    RunSpec resolved = request;
    if (request.faults().schedule() == null && request.faults().namesRounds()) {
      // A gate compares runs by their rounds, and plans nothing.
      resolved = keepsTimes() ? request.withSchedule(schedule()) : timetable.in(request);
    }
    return new RunInfo(
        origin,
        SpecFile.withoutSecrets(resolved)
            .withSystem(system.name())
            .withCluster(
                request.cluster().withNodes(spec.nodes()).withProperties(Secrets.hidden(given)))
            .withClients(spec.clients())
            .withRate((int) ratePerSecond)
            .withTime(Duration.ofMillis(timetable.durationMillis())),
        system.digest(),
        traits(),
        new RunInfo.Setup(
            Secrets.hidden(system.settings(spec)),
            GivenProperties.unknown(given),
            changes(system),
            upgrade == null ? null : new RunInfo.Upgrade(upgrade.name(), upgrade.digest()),
            disks == null
                ? null
                : new DiskTiming(
                    disks.writeBack().metadata().label(),
                    disks.writeBack().dataAgeMillis(),
                    disks.writeBack().metadataAgeMillis(),
                    disks.linked()),
            null),
        new Criteria(guarantee, workload.checks(), Criteria.MIN_SAMPLES, workload.features()),
        null);
  }

  /** Returns all that differs from the user's files or from Apache's defaults. */
  public List<String> changes(SystemUnderTest system) {
    return new SettingChanges(
            request.cluster(), spec, traits(), node -> system.settings(spec, node))
        .under(workload)
        .list();
  }

  /** Returns whether another broker can take the place of a leader. */
  public boolean canFailOver() {
    return spec.topology().elects() && spec.nodes() > 1;
  }

  /**
   * Refuses a system that cannot be run in this way.
   *
   * @throws ImpossibleException where it cannot
   */
  public void check(SystemUnderTest system) {
    Systems.requireSupport(system, spec);
    String commanding = needs.requirements().get(FaultRequirement.COMMANDS);
    if (commanding != null
        && system
            .commands(spec, (node, port) -> InetSocketAddress.createUnresolved(node.name(), 0))
            .isEmpty()) {
      throw new ImpossibleException(
          "The fault %s needs a group that takes an operator's commands, and %s in the topology %s has none."
              .formatted(commanding, system.name(), spec.topology().label()));
    }
  }

  /**
   * Refuses a version to upgrade to that cannot be run in this way, or not in the place of the
   * system.
   *
   * @throws ImpossibleException where it cannot
   */
  public void checkUpgrade(SystemUnderTest system, SystemUnderTest upgrade) {
    check(upgrade);
    boolean alike =
        spec.members().stream()
            .filter(member -> member.kind() != NodeKind.CLIENT)
            .allMatch(
                member -> system.ports(spec, member).equals(upgrade.ports(upgraded(), member)));
    if (!alike) {
      throw new ImpossibleException(
          "%s cannot be upgraded to %s: they listen on different ports."
              .formatted(system.name(), upgrade.name()));
    }
  }

  /** Returns the settings of brokers and controllers that a guarantee may depend on. */
  public static Map<String, String> settings(ClusterSpec spec) {
    Map<String, String> settings = new LinkedHashMap<>(spec.nameServerProperties());
    settings.putAll(spec.brokerProperties());
    return settings;
  }

  /** Returns the settings that the guarantee depends on. */
  public Configuration configuration() {
    return new Configuration(
        request.cluster().topology(), request.cluster().flush(), settings(spec));
  }

  private static Map<String, String> consumerExpiry(RunSpec request) {
    boolean applies = request.faults().script() != null && request.cluster().proxies() == 0;
    return applies && request.load().program() == null
        ? HarnessSetting.CONSUMER_EXPIRY.settings()
        : Map.of();
  }

  private static ClusterSpec spec(
      RunSpec request, Workload workload, Map<String, String> generated) {
    LoadDefaults defaults = workload.defaults();

    Map<String, String> properties = new LinkedHashMap<>(generated);
    boolean savesProcessors =
        request.cluster().tuned()
            && !request.load().full()
            && !request.load().measuresSpeed()
            && Systems.traits(request.system()).lineage() == Lineage.APACHE;
    if (savesProcessors && !workload.needsTimers()) {
      properties.putAll(HarnessSetting.TIMER_WHEEL.settings());
    }
    if (workload.name().equals(HoldTrial.NAME)) {
      properties.putAll(HarnessSetting.UNDER_HOLDS.settings());
    }
    properties.putAll(workload.brokerProperties());
    // Older releases can lose a wake-up, and would then wait for the whole interval.
    boolean wakesUp = Systems.traits(request.system()).isAtLeast("5.5.1");
    if (savesProcessors && wakesUp && workload.features().contains(Feature.TRANSACTIONS.label())) {
      properties.putAll(HarnessSetting.TRANSACTION_BATCHES.settings());
    }
    if (savesProcessors && workload.features().contains(Feature.TIMERS.label())) {
      boolean rolls = workload.features().contains(Feature.LIMITS.label());
      properties.putAll(rolls ? HarnessSetting.TIMER_ROLL.settings() : Map.of());
      properties.putAll(consumerExpiry(request));
      Stream.of(
              HarnessSetting.TIMER_FLUSH,
              HarnessSetting.REVIVE_QUEUES,
              HarnessSetting.DISK_CHECKS,
              HarnessSetting.REGISTRATION_PERIOD)
          .forEach(row -> properties.putAll(row.settings()));
    }

    int clients =
        request.load().clients() == null ? defaults.clientNodes() : request.load().clients();
    if (clients < 1) {
      throw new UsageException("--clients %d would send nothing; give 1 to 20.".formatted(clients));
    }

    return new NodeSettings(request.cluster(), Systems.traits(request.system()), properties)
        .cluster(clients, jvms(request));
  }

  private static JvmProfile jvms(RunSpec request) {
    if (request.cluster().simulated()) {
      return JvmProfile.SIMULATED;
    }
    if (request.load().measuresSpeed()) {
      return JvmProfile.SPEED;
    }
    int rate = Objects.requireNonNullElse(request.load().rate(), 0);
    return request.load().full() || rate > MODEST_RATE
        ? JvmProfile.HEAVY_LOAD
        : JvmProfile.LIGHT_LOAD;
  }

  private static void checkLogStart(RunSpec request) {
    long position = request.cluster().logStart();
    if (position < 0 || position > MAX_LOG_START) {
      throw new UsageException("logStart must be between 0 and %d.".formatted(MAX_LOG_START));
    }
    if (position > 0 && !canStartLogLater(request)) {
      throw new ImpossibleException("logStart needs Apache RocketMQ or a fork, without DLedger.");
    }
  }

  /** Returns whether the brokers of a run take the position of their log from its first file. */
  public static boolean canStartLogLater(RunSpec request) {
    return Systems.traits(request.system()).lineage() == Lineage.APACHE
        && request.cluster().topology() != Topology.DLEDGER;
  }

  private static void checkControllers(ClusterSpec spec, Schedule schedule) {
    for (Schedule.Entry entry : schedule.faults()) {
      if (entry.target().needsControllers() && spec.controllers().isEmpty()) {
        throw new ImpossibleException(
            "The fault %s:%s needs controllers, and the topology %s has none."
                .formatted(entry.fault(), entry.target(), spec.topology().label()));
      }
    }
  }

  /** Returns the names of the brokers, by group. */
  public static List<List<String>> groups(ClusterSpec spec) {
    return PlannedBroker.groups(spec.brokers());
  }

  static List<List<String>> groups(List<PlannedNode> members) {
    return Selection.groups(members).values().stream()
        .map(group -> group.stream().map(PlannedNode::name).toList())
        .toList();
  }
}
