package org.ordeal.suite.policy;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Systems;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Profile;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.suite.PropertyCheck;
import org.ordeal.suite.Testbed;

/**
 * Writes the policy of {@code ordeal gate --init}: at most 25 lines, which state guarantees and
 * name no defect. The static methods are thread-safe.
 */
public final class FirstPolicy {

  private static final String SURVIVES = "faults: [any-single-failure, 'power-loss:all'%s]";
  private static final String CASES = "except: [mqadmin, sequences, retention, leases]";

  private final String system;
  private final SystemTraits traits;
  private final PropertyCheck known;
  private final boolean hasBaseline;
  private final List<String> lines = new ArrayList<>();

  private FirstPolicy(String system) {
    this.system = system;
    known = new PropertyCheck(system);
    traits = Systems.traits(system);
    lines.add(
        "# What a release must survive without losing an acknowledged message. 'ordeal gate --dry-run' shows the trials.");
    String release =
        traits.lineage() == Lineage.APACHE && !Scope.names("rocketmq", system)
            ? Systems.resolve(system, _ -> {}).release()
            : "";
    hasBaseline = !release.isEmpty();
    lines.add(
        !hasBaseline
            ? "# baseline: rocketmq:VERSION  # Your last release. Without one, every failure closes the gate."
            : "baseline: rocketmq:%s  # Failures that it has too are reported, and leave the gate open."
                .formatted(release));
  }

  /**
   * Returns the YAML of a policy for one topology, or for the usual ones if it is null.
   *
   * @throws OrdealException if there is no such system, or it cannot have this topology
   */
  public static String of(String system, @Nullable Topology only) {
    if (only != null) {
      check(system, cluster(only));
    }
    List<Topology> topologies =
        only != null
            ? List.of(only)
            : Stream.of(Topology.CONTROLLER, Topology.DLEDGER, Topology.SINGLE)
                .filter(one -> has(system, cluster(one)))
                .toList();
    FirstPolicy policy = new FirstPolicy(system);
    policy.lines.add("defaults: {flush: sync, nameservers: 1}");
    policy.lines.add("guarantees:");
    topologies.forEach(policy::addGuarantees);
    if (only == null) {
      policy.addWaysOfWaiting();
    }
    policy.addTransitions(topologies, only == null);

    policy.addSingleBroker(only == null);
    policy.addSearch(only);
    return policy.text();
  }

  /**
   * Returns the YAML of a policy for the cluster of a user's files.
   *
   * @param files relative to the policy
   * @throws OrdealException if the system cannot have this cluster
   */
  public static String like(String system, Servers cluster, List<Path> files) {
    check(system, cluster.withProxies(0));
    FirstPolicy policy = new FirstPolicy(system);
    String paths =
        files.stream()
            .map(file -> "'%s'".formatted(file.toString().replace("'", "''")))
            .collect(joining(", "));
    policy.lines.add("defaults: {like: [%s]}".formatted(paths));
    policy.lines.add("guarantees:");
    policy.rule(
        "name: durability, "
            + (cluster.groupSize() > 1
                ? SURVIVES.formatted("")
                : "faults: [any-crash, any-partition]"));
    policy.lines.add(
        "transitions:  # Delayed messages, transactions and consumer groups, through restarts and fail-overs.");
    policy.rule("name: features, stage: 2");
    policy.addSingleBroker(false);
    policy.addSearch(cluster.topology());
    return policy.text();
  }

  private void rule(String keys) {
    lines.add("  - {%s}".formatted(keys));
  }

  private String text() {
    return String.join("\n", lines) + "\n";
  }

  private static Servers cluster(Topology topology) {
    return Servers.of(topology, Flush.SYNC).withNameServers(1).withProperties(topology.hardened());
  }

  /** Names the settings without which Apache's defaults acknowledge what only the master has. */
  private String keys(Topology topology) {
    String properties =
        new TreeMap<>(topology.hardened())
            .entrySet().stream()
                .filter(setting -> known.accepts(setting.getKey(), setting.getValue()))
                .map(one -> one.getKey() + ": " + one.getValue())
                .collect(joining(", "));
    return "topology: "
        + topology
        + (properties.isEmpty() ? "" : ", properties: {%s}".formatted(properties));
  }

  private void addGuarantees(Topology topology) {
    String faults =
        switch (topology) {
          case CONTROLLER, SYNC_MASTER -> SURVIVES.formatted("");
          case DLEDGER -> SURVIVES.formatted(", stale-candidate");
          // Nobody else is sure to have the messages of a disk that is lost.
          case SINGLE, ASYNC_MASTER -> "faults: [any-crash, any-partition]";
        };
    rule("name: %s, %s, %s".formatted(topology, keys(topology), faults));
    if (topology == Topology.CONTROLLER) {
      // The load must fit the narrow links of this fault, or nothing is acknowledged.
      rule(
          "name: stale-replica, %s, rate: 25, clients: 1, faults: [stale-replica]"
              .formatted(keys(topology)));
    }
  }

  private void addWaysOfWaiting() {
    // Only a master that waits for two slaves can show that it counts them wrongly.
    if (known.accepts("inSyncReplicas", "3")
        && has(
            system,
            cluster(Topology.SYNC_MASTER)
                .withNodes(3)
                .withProperties(Map.of("inSyncReplicas", "3", "totalReplicas", "3")))) {
      rule(
          "name: acks-sync-master, workload: acknowledgements, topology: sync-master, nodes: 3, properties: {inSyncReplicas: 3, totalReplicas: 3}");
    }
    // A busy log is synced whenever four pages are full. A quiet log needs over 20 s for them.
    Configuration lazy = new Configuration(Topology.SINGLE, Flush.ASYNC, Map.of());
    long interval = traits.longerFlushInterval(lazy).map(Duration::toSeconds).orElse(10L);
    if (interval <= 10 && traits.lineage() != Lineage.UNDECLARED) {
      rule(
          "name: recovery-point, topology: single, flush: async, rate: 1, clients: 1, faults: [slow-syncs], exposure: %ds"
              .formatted(interval * 3 / 2));
    }
  }

  private boolean simulates() {
    return Testbed.canSimulate(
        RunSpec.of("durability").withSystem(system).withCluster(cluster(Topology.SINGLE)));
  }

  private boolean hasRocksDb() {
    return !Profile.ROCKSDB.properties(traits, Topology.SINGLE).isEmpty();
  }

  private void addTransitions(List<Topology> topologies, boolean withRocksDb) {
    lines.add(
        "transitions:  # Delayed messages, transactions and consumer groups, through restarts and fail-overs.");
    for (Topology topology : topologies) {
      // A master that may go on alone leaves its slaves stale, which recovery must handle.
      String keys =
          topology == Topology.CONTROLLER
              ? "topology: controller, properties: {allAckInSyncStateSet: true}"
              : keys(topology);
      boolean rocksDb = withRocksDb && topology == Topology.SINGLE && hasRocksDb();
      rule(
          "name: features-%s, stage: 2, %s%s"
              .formatted(topology, keys, rocksDb ? ", profile: rocksdb" : ""));
    }
  }

  private void addSingleBroker(boolean allModes) {
    lines.add("explorations:  # One broker, started on the files that a power loss could leave.");
    rule("name: crash-images, images: 50");
    if (allModes) {
      rule("name: crash-images-async, stage: 2, flush: async, images: 50");
    }
    lines.add("conformance:  # Answers like those of Apache RocketMQ.");
    rule("name: conformance, " + CASES);
    if (allModes && hasRocksDb()) {
      rule(
          "name: conformance-rocksdb, stage: 2, profile: rocksdb, areas: [message, sending, pulling, selectors, offsets, topics, retry, transactions, timers, pop]");
    }
    lines.add("controls:  # A loss that must be seen, or the power losses above are too weak.");
    rule(
        "name: loss-by-disk, stage: 2, topology: single, flush: async, faults: ['power-loss:all@setup=durable']");
  }

  /** Only a baseline tells which of the failures of random trials are news. */
  private void addSearch(@Nullable Topology only) {
    if (simulates()) {
      lines.add(
          "%ssearches: [{name: search, stage: 2, %strials: 12}]  # Random trials, aimed at what differs from the baseline."
              .formatted(hasBaseline ? "" : "# ", only == null ? "" : "topology: " + only + ", "));
    }
  }

  /** Throws {@link ImpossibleException} if a system cannot have a cluster. */
  private static void check(String system, Servers cluster) {
    RunPlan plan = Testbed.plan(RunSpec.of("durability").withSystem(system).withCluster(cluster));
    SystemTraits traits = plan.traits();
    // Only its files tell what a fork or another program can do.
    if (Systems.outline(system).isEmpty()
        || (traits.lineage() == Lineage.APACHE && traits.release().isEmpty())) {
      plan.check(Systems.resolve(system, _ -> {}));
    }
  }

  static boolean has(String system, Servers cluster) {
    try {
      check(system, cluster);
      return true;
    } catch (ImpossibleException refused) {
      return false;
    }
  }
}
