package org.ordeal.suite.gate;

import static java.util.stream.Collectors.joining;
import static org.ordeal.suite.gate.PolicyEntry.among;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.Systems;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Profile;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.store.SpecFile;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Gate.Status;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;

/**
 * The runs that a rule is about; an empty part fits every run.
 *
 * @param entry the rule's place in the policy
 * @param system {@code rocketmq} fits {@code rocketmq:5.1.0}
 * @param runtimes a run must have had one of them; a new run takes the first that this machine has
 * @param properties a cluster must have been given all of them
 * @param size the numbers that a run must have had
 * @param faults a run must have had all of them
 */
record Scope(
    PolicyEntry entry,
    Optional<String> workload,
    String system,
    Optional<Topology> topology,
    Optional<Flush> flush,
    List<String> runtimes,
    Map<String, String> properties,
    RunSize size,
    List<RequiredFault> faults) {

  /** The numbers of a run; {@code rate} is in operations a second. */
  record RunSize(Optional<Integer> rate, Optional<Integer> clients, Optional<Integer> nameServers) {
    boolean fits(RunSpec run) {
      return rate.stream().allMatch(own -> own.equals(run.load().rate()))
          && clients.stream().allMatch(own -> own.equals(run.load().clients()))
          && nameServers.stream().allMatch(own -> own == run.cluster().nameServers());
    }
  }

  /** Returns the keys of every rule for runs, and some more. */
  static List<String> keys(String... more) {
    String common =
        "name stage workload system topology flush runtime properties rate clients nameservers faults";
    return Stream.concat(Stream.of(common.split(" ")), Stream.of(more)).toList();
  }

  static Scope of(PolicyEntry entry) {
    Optional<Topology> topology =
        entry.value("topology", name -> UsageException.parse("topology", Topology.class, name));
    boolean replicas =
        entry.size("nodes").orElse(topology.orElse(Topology.DLEDGER).defaultNodes()) > 1;
    return new Scope(
        entry,
        entry.value(
            "workload",
            among("workload", Workloads.all().stream().map(Workload::name))
                .compose(SpecFile::workloadName)),
        system(entry),
        topology,
        entry.value("flush", name -> UsageException.parse("flush mode", Flush.class, name)),
        entry.list("runtime", among("runtime", Runtimes.all().stream().map(ClusterRuntime::name))),
        entry.mapping("properties"),
        new RunSize(entry.size("rate"), entry.size("clients"), entry.size("nameservers")),
        entry.list("faults", word -> RequiredFault.parse(word, replicas)));
  }

  /** Returns the name of the rule; empty if it has none. */
  String name() {
    return entry.value("name", name -> name).orElse("");
  }

  /** Returns when the rule's results are made: those of stage 1 come first. */
  int stage() {
    return nightly() ? Integer.MAX_VALUE : entry.size("stage").orElse(1);
  }

  /** Returns whether the rule runs only on request. */
  boolean nightly() {
    return entry.value("stage", "nightly"::equals).orElse(false);
  }

  Profile profile() {
    return entry
        .value("profile", name -> UsageException.parse("profile", Profile.class, name))
        .orElse(Profile.DEFAULT);
  }

  Map<String, String> switches(String build) {
    return profile().properties(Systems.traits(build), topology.orElse(Topology.SINGLE));
  }

  /** Returns whether the rule is about a system, and that system has its profile. */
  boolean isPossibleOn(String build) {
    return names(system, build)
        && !build.equals(Gate.ANY_SYSTEM)
        && (profile() == Profile.DEFAULT || !switches(build).isEmpty());
  }

  /**
   * Returns the same scope with the switches of its profile that a system has.
   *
   * @throws UsageException if it has none of them
   */
  Scope on(String build) {
    if (profile() == Profile.DEFAULT || build.equals(Gate.ANY_SYSTEM)) {
      return this;
    }
    var all = new TreeMap<>(switches(build));
    if (all.isEmpty()) {
      throw entry.error(
          "%s has no switch of this profile. Write its own policy with --init.".formatted(build));
    }
    all.putAll(properties);
    return new Scope(entry, workload, system, topology, flush, runtimes, all, size, faults);
  }

  /** Returns the name of the rule, or else {@code line-N}. */
  String id() {
    return name().isEmpty() ? "line-" + entry.line() : name();
  }

  /** Returns the words by which {@code --only} finds the rule. */
  Stream<String> selectors() {
    return Stream.of(id(), nightly() ? "nightly" : "stage-" + stage());
  }

  /** Returns whether the rule is about the table of acknowledgements. */
  boolean hasTable() {
    return workload.equals(Optional.of(HoldTrial.NAME));
  }

  /** Returns the same clusters under a steady load, with syncs as slow as those of a hard disk. */
  Scope withoutHolds() {
    return with("durability", List.of(RequiredFault.parse(FirstPolicy.SLOW_DISKS, false)));
  }

  Scope with(String load, List<RequiredFault> under) {
    return new Scope(
        entry, Optional.of(load), system, topology, flush, runtimes, properties, size, under);
  }

  /** Reads the key {@code system}. Checks the family alone: the versions are not known here. */
  private static String system(PolicyEntry entry) {
    var families = among("system", Systems.providers().stream().map(SystemProvider::scheme));
    var _ = entry.value("system", name -> families.apply(name.split(":", -1)[0]));
    return entry.value("system", name -> name).orElse("");
  }

  /** Returns whether the {@code system} of a rule stands for a system; empty stands for all. */
  static boolean names(String required, String system) {
    return required.isEmpty() || (system + ":").startsWith(required + ":");
  }

  /** Returns the runtime of a new run. If this machine has none, the last one reports the error. */
  private Optional<String> runtime() {
    return runtimes.stream()
        .filter(name -> name.equals(runtimes.getLast()) || Runtimes.named(name).missing().isEmpty())
        .findFirst();
  }

  boolean fits(Configuration cluster) {
    return topology.map(cluster.topology()::equals).orElse(true)
        && flush.map(cluster.flush()::equals).orElse(true)
        && cluster.properties().entrySet().containsAll(Secrets.hidden(properties).entrySet());
  }

  /** Returns whether a run is in the scope, if it is of the right build. */
  boolean contains(JudgedRun run) {
    RunInfo info = run.info();

    return fits(new Configuration(info.topology(), info.flush(), info.spec().cluster().settings()))
        && workload.map(info.workload()::equals).orElse(true)
        && (runtimes.isEmpty() || runtimes.contains(info.runtime()))
        && size.fits(info.spec())
        && faults.stream().allMatch(fault -> fault.isOf(run));
  }

  /**
   * Returns a run in this scope that injects each fault a number of times; mixed faults if it names
   * none.
   */
  RunSpec run(long times) {
    boolean mixed = faults.stream().anyMatch(RequiredFault::isMixed);
    RunSpec usual = SpecFile.defaults();
    Servers cluster =
        Servers.of(
            topology.orElse(usual.cluster().topology()), flush.orElse(usual.cluster().flush()));
    RunSpec run =
        RunSpec.of(workload.orElse(mixed ? "application" : "durability"))
            .withCluster(
                cluster
                    .withRuntime(runtime().orElse(cluster.runtime()))
                    .withNameServers(size.nameServers.orElse(cluster.nameServers()))
                    .withNodes(entry.size("nodes").orElse(null))
                    .withProperties(properties))
            .withClients(size.clients.orElse(null))
            .withRate(size.rate.orElse(null));
    if (faults.stream().allMatch(RequiredFault::isMixed)) {
      return run.withFaults(usual.faults())
          .withTime(hasTable() ? usual.load().time() : Duration.ofSeconds(mixed ? 120 : 30));
    }
    boolean failsOver = cluster.topology().elects() && run.cluster().groupSize() > 1;
    if (faults.stream().allMatch(fault -> fault.schedule(failsOver).isEmpty())) {
      return run.withFaults(faults.stream().map(RequiredFault::request).toList(), run.load().time())
          .withRounds(Math.clamp(times * faults.size(), 1, Integer.MAX_VALUE));
    }
    List<List<ScriptStep>> rounds =
        LongStream.range(0, times)
            .boxed()
            .flatMap(_ -> faults.stream())
            .map(fault -> fault.round(failsOver, run.cluster().groupSize() > 1))
            .toList();
    return inRounds(run, rounds);
  }

  static RunSpec inRounds(RunSpec run, List<List<ScriptStep>> rounds) {
    FaultScript script = new FaultScript(null, null, List.of(), rounds);
    // The rounds decide the length; the time only decides how long the load runs before them.
    return run.withFaults(FaultSpec.of(script, run.faults().recovery(), Pace.EAGER))
        .withTime(Duration.ofSeconds(30));
  }

  /** Returns a result about a key of the rule. */
  RuleResult result(String key, boolean held, String message) {
    String sentence = Character.toUpperCase(message.charAt(0)) + message.substring(1);
    return new RuleResult(entry.line(key), held ? Status.OK : Status.UNMET, sentence, null);
  }

  /** Returns the result on a number that must be reached. */
  RuleResult atLeast(String key, long found, long wanted, String what) {
    return result(key, found >= wanted, "%s: %d (%d required).".formatted(what, found, wanted));
  }

  String describe() {
    String configuration =
        Stream.of(
                workload,
                Optional.of(system).filter(s -> !s.isEmpty()),
                topology,
                flush.map(Flush::property),
                Optional.of(String.join(" or ", runtimes)).filter(names -> !names.isEmpty()))
            .flatMap(Optional::stream)
            .map(String::valueOf)
            .collect(joining(", "));
    String under = faults.stream().map(String::valueOf).collect(joining(", "));
    return (configuration + (under.isEmpty() ? "" : " under " + under)).strip();
  }
}
