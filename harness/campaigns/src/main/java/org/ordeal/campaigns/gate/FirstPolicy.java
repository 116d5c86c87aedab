package org.ordeal.campaigns.gate;

import static java.util.stream.Collectors.joining;
import static org.ordeal.model.configuration.Flush.ASYNC;
import static org.ordeal.model.configuration.Flush.SYNC;
import static org.ordeal.model.configuration.Topology.ASYNC_MASTER;
import static org.ordeal.model.configuration.Topology.CONTROLLER;
import static org.ordeal.model.configuration.Topology.DLEDGER;
import static org.ordeal.model.configuration.Topology.SINGLE;
import static org.ordeal.model.configuration.Topology.SYNC_MASTER;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.campaigns.Testbed;
import org.ordeal.cluster.Systems;
import org.ordeal.explore.IsolatedMember;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.Documents;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.verdict.findings.KnownDefect;
import org.ordeal.verdict.findings.KnownDefects;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * Writes the policy of {@code ordeal gate --init}. Stage 1 has the cheapest test of flush, of
 * replication and of recovery. Stage 2 adds the other kinds of fault, and stage 3 the
 * configurations that guarantee less. The static methods are thread-safe.
 */
public final class FirstPolicy {
  /** The fault of a run that measures exposure. */
  static final String SLOW_DISKS = "slow-fsync:all@latency_ms=30";

  private static final String LOG_FILES = HarnessSetting.COMMIT_LOG_FILES.key();
  private static final Pattern FINDING = Pattern.compile("(?m)^  - \\{finding: ([\\w-]+).*\\n");

  private final String system;
  private final SystemTraits traits;

  /** The clusters that the system can have; only one for a user's files. */
  private final List<Servers> clusters;

  private final Map<String, Object> defaults = new LinkedHashMap<>();
  private final Multimap<String, Object> sections = ArrayListMultimap.create();
  private final List<String> tolerated = new ArrayList<>(List.of("known", "old"));
  private final Set<String> defects = new HashSet<>();

  /** The defects whose remedy is set in each rule that could meet them. */
  private final Set<String> avoided = new HashSet<>();

  private FirstPolicy(String system, List<Servers> clusters) {
    this.system = system;
    this.traits = Systems.traits(system);
    this.clusters = clusters;
    defaults.put("nameservers", clusters.getFirst().nameServers());
    defaults.put("hardened", false);
    defaults.put("tolerate", tolerated);
    if (traits.lineage() != Lineage.APACHE && traits.lineage() != Lineage.REFERENCE) {
      tolerated.add("unmeasured");
    }
  }

  /**
   * Returns the YAML of a policy for every topology and flush mode of a system.
   *
   * @throws UsageException if there is no such system
   */
  public static String of(String system) {
    List<Servers> clusters = new ArrayList<>();
    for (Flush flush : List.of(SYNC, ASYNC)) {
      for (Topology topology : List.of(SYNC_MASTER, CONTROLLER, DLEDGER, SINGLE, ASYNC_MASTER)) {
        clusters.add(cluster(topology, flush, topology.hardened()));
      }
    }
    clusters.removeIf(cluster -> !has(system, cluster));
    // Only a master that waits for two slaves can show that it counts them wrongly.
    Servers three =
        cluster(SYNC_MASTER, ASYNC, Map.of("inSyncReplicas", "3", "totalReplicas", "3"))
            .withNodes(3);
    if (has(system, three)) {
      clusters.replaceAll(
          one -> one.topology() == SYNC_MASTER && one.flush() == ASYNC ? three : one);
    }
    String omitted =
        "settings other than those of the rules; several broker groups or NameServers; proxies";
    FirstPolicy policy = new FirstPolicy(system, clusters);
    clusters.replaceAll(one -> policy.avoiding(one, "short-queues"));
    Servers timers = policy.avoiding(policy.prefer(SYNC, SINGLE), "timer-loop", "dropped-timers");
    return policy.write(timers, List.of(omitted));
  }

  /**
   * Returns the YAML of a policy for one broker group of a user's cluster.
   *
   * @param caveats the differences from the user's files, a sentence each
   * @throws OrdealException if the system cannot have this cluster
   */
  public static String like(String system, Servers cluster, List<String> caveats) {
    check(system, cluster.withProxies(0));
    FirstPolicy policy = new FirstPolicy(system, List.of(cluster));
    policy.tolerated.add("waived");
    policy.defaults.put("nodes", cluster.groupSize());
    policy.defaults.put("properties", new TreeMap<>(cluster.properties()));
    return policy.write(
        cluster,
        Stream.concat(Stream.of("several broker groups; proxies"), caveats.stream()).toList());
  }

  private static Servers cluster(Topology topology, Flush flush, Map<String, String> properties) {
    return Servers.of(topology, flush).withNameServers(1).withProperties(properties);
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

  private static boolean has(String system, Servers cluster) {
    try {
      check(system, cluster);
      return true;
    } catch (ImpossibleException refused) {
      return false;
    }
  }

  /** Returns the first of some clusters that is possible; else the first cluster of all. */
  private Servers prefer(Flush flush, Topology... topologies) {
    return Stream.of(topologies)
        .flatMap(
            topology ->
                clusters.stream().filter(one -> one.topology() == topology && one.flush() == flush))
        .findFirst()
        .orElse(clusters.getFirst());
  }

  /**
   * Adds the remedies of defects that would take messages, if the release has their settings. The
   * remedies of failed-sync and forgotten-keys are not used: these defects take no message here,
   * and the remedies replace the way of writing and of recovery that the rules must test.
   */
  private Servers avoiding(Servers cluster, String... ids) {
    KnownKeys keys = KnownKeys.load();
    String release = traits.release().isEmpty() ? keys.newest() : traits.release();
    Map<String, String> properties = new TreeMap<>(cluster.properties());
    for (String id : ids) {
      Map<String, String> remedy = KnownDefects.named(id).orElseThrow().remedy().properties();
      if (defects(cluster).contains(id)
          && remedy.keySet().stream()
              .map(name -> keys.key(ServerKind.BROKER, name))
              .allMatch(key -> key != null && !keys.lacks(release, key))) {
        properties.putAll(remedy);
        avoided.add(id);
      }
    }
    return cluster.withProperties(properties);
  }

  /** Returns the YAML; {@code timers} is the cluster for the workload with all kinds of message. */
  private String write(Servers timers, List<String> omitted) {
    sections.putAll("omitted", omitted);
    Servers single = prefer(SYNC, SINGLE);
    Servers replicated = prefer(SYNC, SYNC_MASTER, DLEDGER);
    Servers elected = prefer(SYNC, CONTROLLER, DLEDGER);
    Servers raft = prefer(ASYNC, DLEDGER);
    for (Servers cluster : clusters) {
      int stage =
          cluster.equals(replicated)
              ? 1
              : cluster.flush() == SYNC && cluster.topology().elects() ? 2 : 3;
      String name = "acks-%s-%s".formatted(cluster.topology(), cluster.flush());
      Map<String, Object> table = rule("guarantees", name, stage, cluster);
      table.put("workload", HoldTrial.NAME);
      if (defects(cluster).contains("dledger-unsynced")) {
        table.put("quorum-exposure", "10s"); // The defect must not hide a build that never syncs.
      }
    }
    trials("recovery", 2, rolling(single), "durability", "quiet-queue");
    // A clean stop saves the progress while messages wait. After a crash, the saved one is old.
    trials("all-messages", 2, rolling(timers), "application", "restart:all,work-due");
    linearizable(flushing(SYNC, elected));
    linearizable(flushing(ASYNC, raft));
    if (elected.groupSize() > 1) {
      String cut = elected.topology().elects() ? "cut-off-ahead" : "partition:leader";
      trials("partitioned-master", 2, small(elected), "durability", cut);
      if (!elected.equals(single)) {
        trials("master-without-power", 2, small(elected), "durability", "slave-ahead");
      }
    }
    staleElection("stale-replica", CONTROLLER, elected);
    staleElection("stale-candidate", DLEDGER, raft);
    String stall = "disk-stall:leader" + (replicated.groupSize() > 1 ? ",kill:follower" : "");
    trials("stall-and-catch-up", 2, small(replicated), "durability", stall);
    Servers lazy = prefer(ASYNC, SINGLE);
    if (lazy.flush() == ASYNC) {
      long interval =
          traits.longerFlushInterval(settings(lazy)).map(Duration::toSeconds).orElse(10L);
      String limit = interval * 3 / 2 + "s";
      trials("recovery-point", 3, lazy, "durability", SLOW_DISKS).put("exposure", limit);
      // A busy log is synced whenever four pages are full. This one needs over 20 s for them.
      if (interval <= 10) {
        trials("recovery-point-quiet", 3, lazy, "durability", "slow-syncs")
            .putAll(ImmutableMap.of("exposure", limit, "rate", 1));
      } else {
        sections.put("omitted", "the recovery point of a quiet log");
      }
    }
    Servers alone = rolling(cluster(SINGLE, single.flush(), single.properties()));
    rule("explorations", "crash-images", 1, alone).put("images", 50);
    // Only with ASYNC_FLUSH can a queue be ahead of the commit log.
    if (!lazy.equals(single)) {
      rule("explorations", "crash-images-async", 2, lazy).put("images", 50);
    }
    sections.put("omitted", "crash images of replicated brokers");
    control("loss-by-disk", cluster(SINGLE, ASYNC, Map.of()), "power-loss:all@setup=durable");
    control(
        "loss-by-replication",
        cluster(CONTROLLER, ASYNC, Map.of("allAckInSyncStateSet", "false")),
        "kill-ahead");

    defects.removeAll(avoided);
    String text =
        FINDING
            .matcher(Documents.resource(FirstPolicy.class, "policy.yaml"))
            .replaceAll(line -> defects.contains(line.group(1)) ? "$0" : "");
    return Pattern.compile("(?m)^(\\w+): GENERATED$")
        .matcher(text.replaceFirst("(?m)^known:\\n(?!  -)", "known: []\n"))
        .replaceAll(key -> Matcher.quoteReplacement(key.group(1) + ":" + section(key.group(1))));
  }

  /** Adds the election that a replica without some acknowledged messages must not win. */
  private void staleElection(String schedule, Topology topology, Servers cluster) {
    // In a larger Raft group, the current followers would elect one of themselves.
    boolean certain = topology != DLEDGER || cluster.groupSize() == 3;
    if (cluster.topology() == topology && certain && goesOnWithoutASlave(cluster)) {
      // The load must fit the narrow links of stale-replica, or nothing is acknowledged.
      trials(schedule, 2, small(cluster), "durability", schedule)
          .putAll(topology == CONTROLLER ? Map.of("rate", 25) : Map.of());
    } else if (cluster.topology() == topology) {
      sections.put("omitted", "an election in which a replica lacks acknowledged messages");
    }
  }

  private static boolean goesOnWithoutASlave(Servers cluster) {
    return cluster.groupSize() > 2
        && Stream.of("minInSyncReplicas", "inSyncReplicas")
            .allMatch(key -> settings(cluster).number(key, 1) < cluster.groupSize());
  }

  private void linearizable(Servers cluster) {
    String faults =
        cluster.topology().elects() && cluster.groupSize() > 1 ? "kill-ahead" : "kill:leader";
    if (cluster.groupSize() > 1 && defects(cluster).contains("other-queues")) {
      faults = "cut-off-ahead";
      sections.put(
          "omitted", "kill-ahead on dledger, where the defect other-queues damages the queues");
    } else if (cluster.groupSize() > 1 && cluster.topology() == DLEDGER) {
      faults += ",cut-off-ahead";
    }
    // A cold broker that is overloaded answers reads late, which leaves the check undecided.
    trials("linearizable-" + cluster.flush(), 2, small(cluster), "log", faults).put("rate", 50);
  }

  private List<String> defects(Servers cluster) {
    return KnownDefects.of(traits, settings(cluster)).stream()
        .filter(KnownDefect::isOurs) // A published bug must close the gate.
        .map(KnownDefect::id)
        .toList();
  }

  private static Configuration settings(Servers cluster) {
    return new Configuration(cluster.topology(), cluster.flush(), cluster.properties());
  }

  private String section(String key) {
    DumperOptions oneLine = new DumperOptions();
    oneLine.setDefaultFlowStyle(DumperOptions.FlowStyle.FLOW);
    oneLine.setSplitLines(false);
    Yaml yaml = new Yaml(oneLine);
    List<Object> entries = sections.get(key).stream().distinct().toList();
    return entries.isEmpty()
        ? " " + yaml.dump(key.equals("defaults") ? defaults : entries).strip()
        : entries.stream()
            .map(entry -> "\n  - " + yaml.dump(entry).indent(4).strip())
            .collect(joining());
  }

  private static Servers flushing(Flush flush, Servers other) {
    return cluster(other.topology(), flush, other.properties()).withNodes(other.nodes());
  }

  /** Gives a cluster log files that roll during a run, and with them the default kind of store. */
  private static Servers small(Servers cluster) {
    Map<String, String> properties = new TreeMap<>(cluster.properties());
    properties.putIfAbsent(LOG_FILES, String.valueOf(1 << 20));
    return cluster.withProperties(properties);
  }

  /** Leaves the sizes of files to a test that needs them to roll. */
  private static Servers rolling(Servers cluster) {
    return cluster.withProperties(
        Maps.filterKeys(
            cluster.properties(),
            key -> !LOG_FILES.equals(key) && !IsolatedMember.SMALL_STORE.containsKey(key)));
  }

  private Map<String, Object> trials(
      String name, int stage, Servers cluster, String workload, String faults) {
    Map<String, Object> rule = rule("guarantees", name, stage, cluster);
    rule.put("workload", workload);
    rule.put("faults", List.of(faults.split(",")));
    if (workload.equals("durability") && !faults.contains("cut-off-ahead")) {
      rule.put("clients", 1);
    }
    return rule;
  }

  private void control(String name, Servers cluster, String fault) {
    if (has(system, cluster)) {
      rule("controls", name, 3, cluster).put("faults", List.of(fault));
    } else {
      sections.put(
          "omitted",
          "the control %s, which needs the topology %s".formatted(name, cluster.topology()));
    }
  }

  /** Adds a rule, and returns it for further keys. */
  private Map<String, Object> rule(String section, String name, int stage, Servers cluster) {
    Map<String, Object> rule = new LinkedHashMap<>();
    rule.put("name", name);
    rule.put("stage", stage);
    rule.put("topology", cluster.topology().label());
    rule.put("flush", cluster.flush().label());
    if (!cluster.properties().equals(defaults.getOrDefault("properties", Map.of()))) {
      rule.put("properties", new TreeMap<>(cluster.properties()));
    }
    if (cluster.nodes() != null && !defaults.containsKey("nodes")) {
      rule.put("nodes", cluster.nodes());
    }
    sections.put(section, rule);
    defects.addAll(defects(cluster));
    return rule;
  }
}
