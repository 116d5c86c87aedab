package org.ordeal.campaigns.gate;

import static org.ordeal.campaigns.gate.PolicyEntry.among;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.campaigns.gate.Gate.Finding;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.Systems;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunInfo;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;

/**
 * The runs that a demand is about; an empty part fits every run.
 *
 * @param entry the demand's place in the policy
 * @param system {@code rocketmq} fits {@code rocketmq:5.1.0}
 * @param faults a run must have had all of them
 */
record Scope(
    PolicyEntry entry,
    Optional<String> workload,
    String system,
    Optional<Topology> topology,
    Optional<Flush> flush,
    Optional<String> runtime,
    List<DemandedFault> faults) {

  static final List<String> KEYS =
      List.of("workload", "system", "topology", "flush", "runtime", "faults");

  static Scope of(PolicyEntry entry) {
    return new Scope(
        entry,
        entry.value("workload", among("workload", Workloads.all().stream().map(Workload::name))),
        system(entry),
        entry.value("topology", name -> UsageException.parse("topology", Topology.class, name)),
        entry.value("flush", name -> UsageException.parse("flush mode", Flush.class, name)),
        entry.value("runtime", among("runtime", Runtimes.all().stream().map(ClusterRuntime::name))),
        entry.list("faults", DemandedFault::parse));
  }

  /** Reads the key {@code system}. Checks the family alone: the versions are not known here. */
  static String system(PolicyEntry entry) {
    var families = among("system", Systems.providers().stream().map(SystemProvider::scheme));
    var _ = entry.value("system", name -> families.apply(name.split(":", -1)[0]));
    return entry.value("system", name -> name).orElse("");
  }

  /** Returns whether a run has this workload and configuration, whatever its faults were. */
  boolean fits(StoredRun run) {
    RunInfo info = run.info();
    return run.isOf(system)
        && workload.map(info.workload()::equals).orElse(true)
        && topology.map(info.topology()::equals).orElse(true)
        && flush.map(info.flush()::equals).orElse(true)
        && runtime.map(info.runtime()::equals).orElse(true);
  }

  boolean contains(JudgedRun run) {
    return fits(run.stored()) && faults.stream().allMatch(fault -> fault.isOf(run));
  }

  /** Returns a finding about a key of the demand. */
  Finding finding(String key, boolean held, String sentence) {
    return new Finding(entry.line(key), held, words() + ": " + sentence, null, null);
  }

  /** Returns the finding on a number that must be reached. */
  Finding atLeast(String key, long found, long wanted, String what) {
    return finding(key, found >= wanted, "%d of at least %d %s.".formatted(found, wanted, what));
  }

  String words() {
    String configuration =
        Stream.of(workload, Optional.of(system).filter(s -> !s.isEmpty()), topology, flush, runtime)
            .flatMap(Optional::stream)
            .map(String::valueOf)
            .collect(Collectors.joining(" "));
    String under = faults.stream().map(String::valueOf).collect(Collectors.joining(", "));
    return (configuration.isEmpty() ? "any run" : configuration)
        + (under.isEmpty() ? "" : " under " + under);
  }
}
