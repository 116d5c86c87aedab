package org.ordeal.campaigns.gate;

import static java.util.stream.Collectors.joining;
import static org.ordeal.campaigns.gate.PolicyEntry.among;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.campaigns.gate.Gate.RuleResult;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.Systems;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.SpecFile;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;

/**
 * The runs that a rule is about; an empty part fits every run.
 *
 * @param entry the rule's place in the policy
 * @param system {@code rocketmq} fits {@code rocketmq:5.1.0}
 * @param properties a cluster must have been given all of them
 * @param rate operations a second
 * @param faults a run must have had all of them
 */
record Scope(
    PolicyEntry entry,
    Optional<String> workload,
    String system,
    Optional<Topology> topology,
    Optional<Flush> flush,
    Optional<String> runtime,
    Map<String, String> properties,
    Optional<Long> rate,
    List<RequiredFault> faults) {

  static final List<String> KEYS =
      List.of("workload", "system", "topology", "flush", "runtime", "properties", "rate", "faults");

  static Scope of(PolicyEntry entry) {
    return new Scope(
        entry,
        entry.value("workload", among("workload", Workloads.all().stream().map(Workload::name))),
        system(entry),
        entry.value("topology", name -> UsageException.parse("topology", Topology.class, name)),
        entry.value("flush", name -> UsageException.parse("flush mode", Flush.class, name)),
        entry.value("runtime", among("runtime", Runtimes.all().stream().map(ClusterRuntime::name))),
        entry.mapping("properties"),
        entry.count("rate"),
        entry.list("faults", RequiredFault::parse));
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

  boolean fits(Configuration cluster) {
    return topology.map(cluster.topology()::equals).orElse(true)
        && flush.map(cluster.flush()::equals).orElse(true)
        && cluster.properties().entrySet().containsAll(Secrets.hidden(properties).entrySet());
  }

  /** Returns whether a run is in the scope, if it is of the right build. */
  boolean contains(JudgedRun run) {
    RunInfo info = run.info();
    long had = Objects.requireNonNullElse(info.spec().load().rate(), 0);
    return fits(
            new Configuration(info.topology(), info.flush(), info.spec().cluster().properties()))
        && workload.map(info.workload()::equals).orElse(true)
        && runtime.map(info.runtime()::equals).orElse(true)
        && rate.orElse(had) == had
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
                cluster.withRuntime(runtime.orElse(cluster.runtime())).withProperties(properties))
            .withRate(
                rate.map(perSecond -> Math.clamp(perSecond, 1, Integer.MAX_VALUE)).orElse(null));
    return faults.stream().allMatch(RequiredFault::isMixed)
        ? run.withFaults(usual.faults()).withTime(Duration.ofSeconds(mixed ? 120 : 30))
        : run.withFaults(faults.stream().map(RequiredFault::request).toList(), run.load().time())
            .withRounds(Math.clamp(times * faults.size(), 1, Integer.MAX_VALUE));
  }

  /** Returns a result about a key of the rule. */
  RuleResult result(String key, boolean held, String message) {
    return new RuleResult(
        entry.line(key), held ? Status.OK : Status.UNMET, describe() + ": " + message, null);
  }

  /** Returns the result on a number that must be reached. */
  RuleResult atLeast(String key, long found, long wanted, String what) {
    return result(key, found >= wanted, "%d of at least %d %s.".formatted(found, wanted, what));
  }

  String describe() {
    String configuration =
        Stream.of(workload, Optional.of(system).filter(s -> !s.isEmpty()), topology, flush, runtime)
            .flatMap(Optional::stream)
            .map(String::valueOf)
            .collect(joining(" "));
    String under = faults.stream().map(String::valueOf).collect(joining(", "));
    return (configuration.isEmpty() ? "any run" : configuration)
        + (under.isEmpty() ? "" : " under " + under);
  }
}
