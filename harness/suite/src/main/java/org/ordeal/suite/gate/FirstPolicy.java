package org.ordeal.suite.gate;

import static java.util.stream.Collectors.joining;
import static org.ordeal.model.configuration.Flush.ASYNC;
import static org.ordeal.model.configuration.Flush.SYNC;
import static org.ordeal.model.configuration.Profile.BUFFERS;
import static org.ordeal.model.configuration.Profile.DEFAULT;
import static org.ordeal.model.configuration.Profile.ROCKSDB;
import static org.ordeal.model.configuration.Topology.ASYNC_MASTER;
import static org.ordeal.model.configuration.Topology.CONTROLLER;
import static org.ordeal.model.configuration.Topology.DLEDGER;
import static org.ordeal.model.configuration.Topology.SINGLE;
import static org.ordeal.model.configuration.Topology.SYNC_MASTER;

import com.google.common.collect.ArrayListMultimap;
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
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Systems;
import org.ordeal.explore.IsolatedMember;
import org.ordeal.history.format.TextFiles;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.Profile;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.suite.Testbed;
import org.ordeal.verdict.findings.KnownDefect;
import org.ordeal.verdict.findings.KnownDefects;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * Writes the policy of {@code ordeal gate --init}. The rules are in the order of the bugs that they
 * have caught for each minute. What does not fit into the time of a release is nightly. The static
 * methods are thread-safe.
 */
public final class FirstPolicy {
  /** The fault of a run that measures exposure. */
  static final String SLOW_DISKS = "slow-fsync:all@latency_ms=30";

  /** The defects whose remedies the clusters of the transitions get. */
  private static final List<String> AVOIDED =
      List.of("timer-loop", "dropped-timers", "overdue-timers", "pooled-commits", "early-pops");

  private static final String NIGHTLY = "nightly";
  private static final String LOG_FILES = HarnessSetting.COMMIT_LOG_FILES.key();
  private static final Pattern ENTRY =
      Pattern.compile("(?m)^  - \\{(finding|name): ([\\w-]+)[^}]*}\\n");

  private final String system;
  private final SystemTraits traits;

  /** The clusters that the system can have; only one for a user's files. */
  private final List<Servers> clusters;

  private final Map<String, Object> defaults = new LinkedHashMap<>();
  private final Multimap<String, Object> sections = ArrayListMultimap.create();
  private final List<String> tolerated = new ArrayList<>(List.of("known", "old"));
  private final Set<String> defects = new HashSet<>();

  /** Entries of the template to drop: rules that do not apply, and defects with their remedy. */
  private final Set<String> absent = new HashSet<>();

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
    return of(system, null);
  }

  /**
   * Returns the YAML of a policy for one topology, or for all if it is null.
   *
   * @throws OrdealException if the system cannot have this topology
   */
  public static String of(String system, @Nullable Topology only) {
    List<Servers> clusters = new ArrayList<>();
    for (Flush flush : List.of(SYNC, ASYNC)) {
      (only == null
              ? List.of(SINGLE, CONTROLLER, DLEDGER, SYNC_MASTER, ASYNC_MASTER)
              : List.of(only))
          .forEach(topology -> clusters.add(cluster(topology, flush, topology.hardened())));
    }
    if (only != null) {
      check(system, clusters.getFirst());
    }
    clusters.removeIf(cluster -> !has(system, cluster));
    FirstPolicy policy = new FirstPolicy(system, clusters);
    clusters.replaceAll(one -> policy.avoiding(one, DEFAULT, List.of("short-queues")));
    policy.addProfiles(only == null);
    List<Servers> waiting = new ArrayList<>();
    for (Topology topology : List.of(SYNC_MASTER, DLEDGER, CONTROLLER)) {
      waiting.add(policy.prefer(SYNC, topology, DLEDGER));
    }
    // Only a master that waits for two slaves can show that it counts them wrongly.
    Servers three =
        cluster(SYNC_MASTER, SYNC, Map.of("inSyncReplicas", "3", "totalReplicas", "3"))
            .withNodes(3);
    waiting.replaceAll(one -> one.topology() == SYNC_MASTER && has(system, three) ? three : one);
    return policy.write(
        waiting, List.of("settings other than those of the rules; several NameServers"));
  }

  /** Adds the transitions of each topology, and the conformance of each profile. */
  private void addProfiles(boolean allTopologies) {
    List<Profile> profiles = new ArrayList<>(List.of(DEFAULT));
    for (Profile profile : List.of(ROCKSDB, BUFFERS)) {
      if (profile.properties(traits, SINGLE).isEmpty()) {
        sections.put(
            "omitted", "the profile %s, which this build lacks".formatted(profile.label()));
        absent.add("conformance-" + profile.label());
      } else {
        profiles.add(profile);
      }
    }
    for (Servers cluster : clusters.stream().filter(one -> one.flush() == SYNC).toList()) {
      List<Profile> own =
          switch (cluster.topology()) {
            case SINGLE -> List.of(ROCKSDB, DEFAULT);
            case CONTROLLER -> List.of(DEFAULT, ROCKSDB, BUFFERS);
            case SYNC_MASTER ->
                allTopologies ? List.of(profiles.getLast()) : List.of(BUFFERS, DEFAULT);
            case DLEDGER, ASYNC_MASTER -> List.of(DEFAULT);
          };
      // A master that goes on alone leaves its slaves stale, and refuses no retries after a start.
      Servers alone =
          cluster.withProperties(
              Maps.filterKeys(cluster.properties(), key -> !"minInSyncReplicas".equals(key)));
      // Beside the controllers' cluster, a fixed master has caught no further bug.
      boolean daily =
          cluster.topology() == SYNC_MASTER
              ? clusters.stream().noneMatch(one -> one.topology() == CONTROLLER)
              : cluster.topology() != ASYNC_MASTER;
      for (Profile profile : own.stream().filter(profiles::contains).toList()) {
        daily |= !allTopologies && profile == DEFAULT;
        Servers plain = profile == DEFAULT ? alone : cluster;
        transitions(avoiding(plain, profile, AVOIDED), profile, daily ? 2 : NIGHTLY);
        daily = false;
      }
    }
  }

  private void transitions(Servers cluster, Profile profile, Object stage) {
    boolean plain = profile == DEFAULT;
    String name = cluster.topology() + (plain ? "" : "-" + profile.label());
    Map<String, String> own = new TreeMap<>(rolling(cluster).properties());
    boolean dledger = cluster.topology() == DLEDGER && traits.lineage() == Lineage.APACHE;
    if (dledger && !defaults.containsKey("properties")) {
      own.put("sendMessageThreadPoolNums", "16"); // As Apache's conf/dledger; retries block them.
    }
    defects.addAll(defects(cluster, profile));
    if (defects(cluster, profile).contains("stays-full")) {
      own.putIfAbsent(Configuration.RESERVED_HOURS, "72"); // With this key, a run ages no file.
      sections.put("omitted", "files that expire with RocksDB, because of the defect stays-full");
    }
    if (defects(cluster).contains("unsynced-queues")) {
      sections.put("omitted", "a power loss soon after a kill (defect unsynced-queues)");
    }
    rule("transitions", name, stage, cluster.withProperties(own))
        .putAll(plain ? Map.of() : Map.of("profile", profile.label()));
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
    policy.transitions(cluster, DEFAULT, 2);
    policy.absent.addAll(List.of("conformance-rocksdb", "conformance-buffers"));
    policy.sections.put("omitted", "conformance with your settings: it has the default settings");
    return policy.write(List.of(cluster), caveats);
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

  static boolean has(String system, Servers cluster) {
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
  private Servers avoiding(Servers cluster, Profile profile, List<String> ids) {
    Map<String, String> properties = new TreeMap<>(cluster.properties());
    for (String id : ids) {
      KnownDefect defect = KnownDefects.named(id).orElseThrow();
      Map<String, String> remedy = defect.remedy().properties();
      if (defects(cluster, profile).contains(id) && KnownKeys.load().hasAll(traits, remedy)) {
        properties.putAll(remedy);
        // Explorations test the default recovery, so their images can still meet the defect.
        if (defect.signatures().images().isEmpty()) {
          absent.add(id);
        }
      }
    }
    return cluster.withProperties(properties);
  }

  /** Returns the YAML; {@code waiting} has a cluster for each way of waiting. */
  private String write(List<Servers> waiting, List<String> omitted) {
    sections.put(
        "omitted",
        "light queues; the tiered store; several broker groups; slaves that act as master; proxies; crash images of replicated"
            + " brokers; retry topics of over 127 bytes with controllers (long-topic); whether a reset of offsets survives a transition");
    sections.putAll("omitted", omitted);
    for (Servers cluster : waiting) {
      String name = "acks-%s-%s".formatted(cluster.topology(), cluster.flush());
      var table = rule("guarantees", name, cluster.equals(waiting.getFirst()) ? 1 : 3, cluster);
      table.put("workload", HoldTrial.NAME);
      if (defects(cluster).contains("dledger-unsynced")) {
        table.put("quorum-exposure", "10s"); // The defect must not hide a build that never syncs.
      }
    }
    Servers single = prefer(SYNC, SINGLE);
    Servers lazy = prefer(ASYNC, SINGLE);
    if (lazy.flush() == ASYNC) {
      long interval =
          traits.longerFlushInterval(settings(lazy)).map(Duration::toSeconds).orElse(10L);
      // A busy log is synced whenever four pages are full. A quiet log needs over 20 s for them.
      var rule =
          trials(
              "recovery-point", 3, lazy, "durability", interval <= 10 ? "slow-syncs" : SLOW_DISKS);
      rule.put("exposure", interval * 3 / 2 + "s");
      if (interval <= 10) {
        rule.put("rate", 1);
      } else {
        sections.put("omitted", "the recovery point of a quiet log");
      }
    }
    Servers elected = prefer(SYNC, CONTROLLER, DLEDGER);
    linearizable(flushing(SYNC, elected));
    linearizable(flushing(ASYNC, prefer(ASYNC, DLEDGER)));
    String cut = elected.topology().elects() ? "cut-off-ahead" : "partition:leader";
    String faults =
        "disk-stall:leader" + (elected.groupSize() > 1 ? "," + cut + ",slave-ahead" : "");
    trials("lagging-copies", NIGHTLY, small(elected), "durability", faults);
    staleElection("stale-replica", CONTROLLER, elected);
    staleElection("stale-candidate", DLEDGER, prefer(ASYNC, DLEDGER));
    // Only with ASYNC_FLUSH can a queue be ahead of the commit log.
    explore("crash-images", 1, single);
    if (!lazy.equals(single)) {
      explore("crash-images-async", lazy.topology() == SINGLE ? 3 : NIGHTLY, lazy);
    }
    control("loss-by-disk", 3, cluster(SINGLE, ASYNC, Map.of()), "power-loss:all@setup=durable");
    Servers alone = cluster(CONTROLLER, ASYNC, Map.of("allAckInSyncStateSet", "false"));
    control("loss-by-replication", NIGHTLY, alone, "kill-ahead");
    return text();
  }

  private void explore(String name, Object stage, Servers like) {
    var own = defaults.containsKey("properties") ? like.properties() : Map.<String, String>of();
    rule("explorations", name, stage, rolling(cluster(SINGLE, like.flush(), own)))
        .put("images", 50);
  }

  private String text() {
    String text =
        ENTRY
            .matcher(TextFiles.resource(FirstPolicy.class, "policy.yaml"))
            .replaceAll(line -> applies(line.group(1), line.group(2)) ? "$0" : "");
    return Pattern.compile("(?m)^(\\w+): GENERATED$")
        .matcher(text.replaceFirst("(?m)^known:\\n(?!  -)", "known: []\n"))
        .replaceAll(key -> Matcher.quoteReplacement(key.group(1) + ":" + section(key.group(1))));
  }

  private boolean applies(String key, String value) {
    return !absent.contains(value) && (key.equals("name") || defects.contains(value));
  }

  /** Adds the election that a replica without some acknowledged messages must not win. */
  private void staleElection(String schedule, Topology topology, Servers cluster) {
    // In a larger Raft group, the current followers would elect one of themselves.
    boolean certain = topology != DLEDGER || cluster.groupSize() == 3;
    if (cluster.topology() == topology && certain && goesOnWithoutASlave(cluster)) {
      // The load must fit the narrow links of stale-replica, or nothing is acknowledged.
      trials(schedule, NIGHTLY, small(cluster), "durability", schedule)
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
          "omitted", "a dledger broker that crashes and then drops its tail (defect other-queues)");
    } else if (cluster.groupSize() > 1 && cluster.topology() == DLEDGER) {
      faults += ",cut-off-ahead";
    }
    // A cold broker that is overloaded answers reads late, which leaves the check undecided.
    trials("linearizable-" + cluster.flush(), NIGHTLY, small(cluster), "log", faults)
        .put("rate", 50);
  }

  /** Returns the defects that the transitions of a cluster can meet. */
  private List<String> defects(Servers cluster, Profile profile) {
    Map<String, String> all = new TreeMap<>(profile.properties(traits, cluster.topology()));
    all.putAll(cluster.properties());
    all.putIfAbsent("recallMessageEnable", "true"); // The load turns it on.
    return defects(cluster.withProperties(all));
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
      String name, Object stage, Servers cluster, String workload, String faults) {
    Map<String, Object> rule = rule("guarantees", name, stage, cluster);
    rule.put("workload", workload);
    rule.put("faults", List.of(faults.split(",")));
    if (workload.equals("durability") && !faults.contains("cut-off-ahead")) {
      rule.put("clients", 1);
    }
    return rule;
  }

  private void control(String name, Object stage, Servers cluster, String fault) {
    if (has(system, cluster)) {
      rule("controls", name, stage, cluster).put("faults", List.of(fault));
    } else {
      sections.put(
          "omitted",
          "the control %s, which needs the topology %s".formatted(name, cluster.topology()));
    }
  }

  /** Adds a rule, and returns it for further keys. */
  private Map<String, Object> rule(String section, String name, Object stage, Servers cluster) {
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
