package org.ordeal.model.run;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.history.settings.NodeNames;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.PlannedBroker;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;

/**
 * Specification of a run. Names in it are not looked up yet. Immutable.
 *
 * @param system such as {@code rocketmq:5.1.0}
 * @param requirement the losses that fail the run
 * @param seed of the schedule and the messages
 * @param rollout what an upgrade among the faults changes the servers to; null if they keep their
 *     files
 * @param mustTest guarantees without a test of which the run is unknown, beside those of its
 *     workload
 */
public record RunSpec(
    String system,
    Servers cluster,
    LoadSpec load,
    FaultSpec faults,
    Requirement requirement,
    long seed,
    @JsonInclude(NON_NULL) @Nullable Rollout rollout,
    Set<GuaranteeKind> mustTest) {

  public RunSpec {
    mustTest =
        Collections.unmodifiableSet(new TreeSet<>(Objects.requireNonNullElse(mustTest, Set.of())));
  }

  /** Creates a run that must test only the guarantees of its workload. */
  public RunSpec(
      String system,
      Servers cluster,
      LoadSpec load,
      FaultSpec faults,
      Requirement requirement,
      long seed,
      @Nullable Rollout rollout) {
    this(system, cluster, load, faults, requirement, seed, rollout, Set.of());
  }

  public RunSpec withMustTest(Set<GuaranteeKind> other) {
    return new RunSpec(system, cluster, load, faults, requirement, seed, rollout, other);
  }

  /**
   * Returns the same run, of which the user has stated the flush mode: SYNC_FLUSH must be tested.
   */
  public RunSpec withStatedFlush() {
    Set<GuaranteeKind> all = new TreeSet<>(mustTest);
    all.remove(GuaranteeKind.SYNCED);
    if (cluster.flush == Flush.SYNC && requirement != Requirement.NONE) {
      all.add(GuaranteeKind.SYNCED);
    }
    return withMustTest(all);
  }

  /**
   * The other side of a rolling change.
   *
   * @param cluster the same nodes with other files; the run's own properties are laid over them
   */
  public record Rollout(String system, Servers cluster) {
    public Rollout {
      cluster = cluster.withProperties(Map.of());
    }
  }

  public RunSpec withRollout(@Nullable Rollout other) {
    return new RunSpec(system, cluster, load, faults, requirement, seed, other, mustTest);
  }

  /** Returns the same run on the servers as its rollout leaves them. */
  public RunSpec rolledOut() {
    return rollout == null
        ? this
        : withSystem(rollout.system)
            .withCluster(rollout.cluster.withProperties(cluster.properties));
  }

  /** Returns the run of a workload with the defaults of {@code ordeal run}, and the seed 1. */
  public static RunSpec of(String workload) {
    return new RunSpec(
        "reference",
        Servers.of(Topology.DLEDGER, Flush.SYNC),
        new LoadSpec(
            workload, Duration.ofMinutes(1), null, null, LoadShape.DEFAULT, false, null, null),
        new FaultSpec(List.of(), null, Duration.ofMinutes(1)),
        Requirement.DOCUMENTED,
        1,
        null);
  }

  public RunSpec withSystem(String other) {
    return new RunSpec(other, cluster, load, faults, requirement, seed, rollout, mustTest);
  }

  public RunSpec withCluster(Servers other) {
    return new RunSpec(system, other, load, faults, requirement, seed, rollout, mustTest);
  }

  public RunSpec withLoad(LoadSpec other) {
    return new RunSpec(system, cluster, other, faults, requirement, seed, rollout, mustTest);
  }

  public RunSpec withFaults(FaultSpec other) {
    return new RunSpec(system, cluster, load, other, requirement, seed, rollout, mustTest);
  }

  public RunSpec withRequirement(Requirement other) {
    return new RunSpec(system, cluster, load, faults, other, seed, rollout, mustTest);
  }

  public RunSpec withSeed(long other) {
    return new RunSpec(system, cluster, load, faults, requirement, other, rollout, mustTest);
  }

  /**
   * Returns the same run for another time, with a schedule of these faults generated from the seed.
   */
  public RunSpec withFaults(List<FaultRequest> requests, Duration time) {
    return withFaults(new FaultSpec(requests, null, faults.recovery)).withTime(time);
  }

  /** Returns the same run with exactly these faults, and as long as the schedule says. */
  public RunSpec withSchedule(Schedule schedule) {
    return withFaults(new FaultSpec(faults.requests, schedule, faults.recovery))
        .withTime(Duration.ofMillis(schedule.durationMillis()));
  }

  public RunSpec withRecovery(Duration recovery) {
    return withFaults(
        new FaultSpec(
            faults.requests,
            faults.schedule,
            recovery,
            faults.pace,
            faults.rounds,
            faults.script,
            faults.count));
  }

  /**
   * Returns the same run with a number of generated rounds, each as soon as the cluster is ready.
   */
  public RunSpec withRounds(int count) {
    return withFaults(
        new FaultSpec(faults.requests, null, faults.recovery, Pace.EAGER, List.of(), null, count));
  }

  /** Returns the main fields in one line, without secrets. */
  public String describe() {
    return "%s on %s, %s, %s%s, faults %s, %s, seed %d"
        .formatted(
            load.workload,
            system,
            cluster.topology,
            cluster.flush,
            cluster.properties.isEmpty() ? "" : ", " + Secrets.hidden(cluster.properties),
            faults.schedule == null && faults.script == null ? faults.requests : "by a schedule",
            faults.count == null ? load.time.toSeconds() + " s" : "rounds " + faults.count,
            seed);
  }

  public RunSpec withTime(Duration time) {
    return withVolume(time, load.rate, load.clients);
  }

  public RunSpec withRate(@Nullable Integer rate) {
    return withVolume(load.time, rate, load.clients);
  }

  public RunSpec withFullLoad(boolean full) {
    return withLoadMode(full, load.program, load.warmUp);
  }

  public RunSpec withWarmUp(@Nullable Duration max) {
    return withLoadMode(load.full, load.program, max);
  }

  public RunSpec withProgram(@Nullable ProgramSpec program) {
    return withLoadMode(load.full, program, load.warmUp);
  }

  public RunSpec withClients(@Nullable Integer clients) {
    return withVolume(load.time, load.rate, clients);
  }

  private RunSpec withVolume(Duration time, @Nullable Integer rate, @Nullable Integer clients) {
    return withLoad(
        new LoadSpec(
            load.workload, time, rate, clients, load.shape, load.full, load.program, load.warmUp));
  }

  private RunSpec withLoadMode(
      boolean full, @Nullable ProgramSpec program, @Nullable Duration warmUp) {
    return withLoad(
        new LoadSpec(
            load.workload, load.time, load.rate, load.clients, load.shape, full, program, warmUp));
  }

  /**
   * The servers of a run.
   *
   * @param nodes brokers of each group; null for what the topology needs
   * @param proxies Apache's proxies in front of the brokers
   * @param runtime name of what makes the nodes, such as {@code process}
   * @param properties of all servers, laid over their files
   * @param files the user's files by node, without secrets; the first group guarantees least
   * @param defaults whether servers and clients go without the tuning of the harness
   * @param logStart a position in bytes. Each commit log begins with the file that holds it, as if
   *     all earlier files had expired
   */
  public record Servers(
      Topology topology,
      Flush flush,
      @Nullable Integer nodes,
      int groups,
      int nameServers,
      @JsonInclude(NON_DEFAULT) int proxies,
      String runtime,
      Map<String, String> properties,
      @JsonInclude(NON_EMPTY) Map<String, NodeFile> files,
      @JsonInclude(NON_DEFAULT) boolean defaults,
      @JsonInclude(NON_DEFAULT) long logStart) {

    /** The name of the runtime that runs the whole cluster in one JVM, under virtual time. */
    public static final String SIMULATION = "simulation";

    public Servers {
      properties = Map.copyOf(properties);
      Map<String, NodeFile> shown = new TreeMap<>(Objects.requireNonNullElse(files, Map.of()));
      shown.replaceAll((_, file) -> file.with(Secrets.hidden(file.properties())));
      files = Collections.unmodifiableMap(shown);
    }

    /** Returns whether the run is simulated, so that its times say nothing about speed. */
    public boolean simulated() {
      return runtime.equals(SIMULATION);
    }

    public Servers withFiles(Map<String, NodeFile> other, boolean untuned) {
      return new Servers(
          topology,
          flush,
          nodes,
          groups,
          nameServers,
          proxies,
          runtime,
          properties,
          other,
          untuned,
          logStart);
    }

    /** Returns the brokers, by the number of their host. */
    public List<PlannedBroker> brokers() {
      return topology.brokers(groups, groupSize(), files);
    }

    /** Returns the host of the first broker that may lead, whose settings decide the guarantee. */
    public String master() {
      return PlannedBroker.groups(topology.brokers(1, Math.clamp(groupSize(), 1, 99), files))
          .getFirst()
          .getFirst();
    }

    /**
     * Returns the user's settings that a guarantee rests on: of controllers and {@link #master}.
     */
    public Map<String, String> settings() {
      Map<String, String> all = new TreeMap<>();
      Stream.of(NodeKind.NAMESERVER.node(0), NodeKind.CONTROLLER.node(0), master())
          .map(files::get)
          .filter(Objects::nonNull)
          .forEach(file -> all.putAll(file.properties()));
      all.putAll(properties);
      return all;
    }

    /** Returns whether the servers get the tuning of the harness. */
    public boolean tuned() {
      return !defaults && files.isEmpty();
    }

    /** Returns the user's names of the servers. */
    public NodeNames names() {
      Map<String, String> names = new TreeMap<>();
      files.forEach((host, file) -> names.put(host, file.name()));
      return new NodeNames(names);
    }

    /** Returns one group and three NameServers, as processes, with the system's own settings. */
    public static Servers of(Topology topology, Flush flush) {
      return new Servers(topology, flush, null, 1, 3, 0, "process", Map.of(), Map.of(), false, 0);
    }

    public Servers withNodes(@Nullable Integer other) {
      return sized(other, groups, nameServers, proxies);
    }

    public Servers withGroups(int other) {
      return sized(nodes, other, nameServers, proxies);
    }

    private Servers sized(@Nullable Integer size, int count, int routers, int gateways) {
      return new Servers(
          topology,
          flush,
          size,
          count,
          routers,
          gateways,
          runtime,
          properties,
          files,
          defaults,
          logStart);
    }

    public Servers withMode(Topology other, Flush mode) {
      return new Servers(
          other,
          mode,
          nodes,
          groups,
          nameServers,
          proxies,
          runtime,
          properties,
          files,
          defaults,
          logStart);
    }

    public Servers withNameServers(int other) {
      return sized(nodes, groups, other, proxies);
    }

    public Servers withProxies(int other) {
      return sized(nodes, groups, nameServers, other);
    }

    public Servers withRuntime(String other) {
      return new Servers(
          topology,
          flush,
          nodes,
          groups,
          nameServers,
          proxies,
          other,
          properties,
          files,
          defaults,
          logStart);
    }

    public Servers withProperties(Map<String, String> other) {
      return new Servers(
          topology,
          flush,
          nodes,
          groups,
          nameServers,
          proxies,
          runtime,
          other,
          files,
          defaults,
          logStart);
    }

    public Servers withLogStart(long other) {
      return new Servers(
          topology,
          flush,
          nodes,
          groups,
          nameServers,
          proxies,
          runtime,
          properties,
          files,
          defaults,
          other);
    }

    /** Returns the brokers in each group: the given number, or else that of the topology. */
    public int groupSize() {
      return nodes == null ? topology.defaultNodes() : nodes;
    }
  }

  /**
   * The work of the clients.
   *
   * @param time length of the load; a schedule has its own
   * @param rate operations a second, all clients together; null to leave it to {@code full}
   * @param clients client nodes; null for the workload's own number
   * @param full whether a load without a rate is half of what the cluster carries in a warm-up,
   *     rather than a modest one
   * @param program of the user; null for none
   * @param warmUp longest wait for a steady state, in a run that measures speed; else null
   */
  public record LoadSpec(
      String workload,
      @JsonProperty("timeMillis") Duration time,
      @Nullable Integer rate,
      @Nullable Integer clients,
      LoadShape shape,
      boolean full,
      @JsonInclude(NON_NULL) @Nullable ProgramSpec program,
      @JsonInclude(NON_NULL) @JsonProperty("warmUpMillis") @Nullable Duration warmUp) {

    /**
     * Returns whether the run has normal JVM flags, light clients, and a warm-up to a steady state.
     */
    public boolean measuresSpeed() {
      return warmUp != null;
    }
  }

  /**
   * The faults of a run.
   *
   * @param requests what to generate a schedule of, where there is none
   * @param schedule exact times and targets; null to generate one from the seed
   * @param recovery time that the cluster may take to come back after faults are healed
   * @param rounds position of each round's first fault; empty to find the rounds by the times
   * @param script rounds of steps, in place of requests and schedule; null for none
   * @param count number of rounds of the requests, 1 to 1,000, at the eager pace; null for as many
   *     as the load has room for
   */
  public record FaultSpec(
      List<FaultRequest> requests,
      @Nullable Schedule schedule,
      @JsonProperty("recoveryMillis") Duration recovery,
      Pace pace,
      List<Integer> rounds,
      @JsonInclude(NON_NULL) @Nullable FaultScript script,
      @JsonInclude(NON_NULL) @Nullable Integer count) {

    /** Throws {@link UsageException} if the parts contradict each other. */
    public FaultSpec {
      requests = List.copyOf(requests);
      // A file may omit both.
      pace = Objects.requireNonNullElse(pace, Pace.EXACT);
      rounds = List.copyOf(Objects.requireNonNullElse(rounds, List.of()));
      if (count != null && (count < 1 || count > 1_000)) {
        throw new UsageException("--rounds must be 1 to 1000.");
      }
      if (Stream.of(schedule, script, count).filter(Objects::nonNull).count() > 1
          || (script != null && !requests.isEmpty())
          || (schedule == null && !rounds.isEmpty())) {
        throw new UsageException(
            "Give only one of these as the faults: requests and their count, a schedule and its rounds, or a script.");
      }
      pace = count == null ? pace : Pace.EAGER;
    }

    /** Makes faults that have neither a script nor a count. */
    public FaultSpec(
        List<FaultRequest> requests,
        @Nullable Schedule schedule,
        Duration recovery,
        Pace pace,
        List<Integer> rounds) {
      this(requests, schedule, recovery, pace, rounds, null, null);
    }

    /** Returns the faults of a script. */
    public static FaultSpec of(FaultScript script, Duration recovery, Pace pace) {
      return new FaultSpec(List.of(), null, recovery, pace, List.of(), script, null);
    }

    /** Returns whether the rounds are stated, so that even a single round is judged as a round. */
    public boolean namesRounds() {
      return !rounds.isEmpty() || script != null || count != null;
    }

    /** Returns whether Ordeal is to choose the faults. */
    public boolean mixed() {
      return requests.equals(List.of(FaultRequest.MIXED));
    }

    /** Makes faults that keep their exact times. */
    public FaultSpec(List<FaultRequest> requests, @Nullable Schedule schedule, Duration recovery) {
      this(requests, schedule, recovery, Pace.EXACT, List.of());
    }
  }

  /** The way in which faults follow one another. */
  public enum Pace implements Labeled {
    /** Each at its time, whatever the state of the cluster; verdicts come at the end. */
    EXACT,
    /** In rounds with a verdict each, none sooner or shorter than planned. */
    PLANNED,
    /** In rounds, each as soon as the cluster is ready, and over when its effect was seen. */
    EAGER
  }
}
