package org.ordeal.suite.policy;

import com.google.common.collect.Maps;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.Systems;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Profile;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.configuration.Values;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.suite.policy.PlanContext.LikeCluster;
import org.ordeal.suite.trial.RequiredFault;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;

/**
 * The keys that rules share: name, stage, build and cluster. A new run has a default for each key
 * that the rule lacks; a stored run fits whatever it has there, unless that decides durability.
 *
 * @param entry the rule's place in the policy
 * @param system {@code rocketmq} fits {@code rocketmq:5.1.0}; empty fits all
 * @param runtimes a run must have had one of them; a new run takes the first that this machine has
 * @param like the user's property files; empty for none
 */
public record Scope(
    PolicyEntry entry,
    Optional<String> workload,
    String system,
    Optional<Topology> topology,
    Optional<Flush> flush,
    List<String> runtimes,
    List<Path> like) {

  /** The default of RocketMQ. A rule gets no safer setting than it names. */
  static final Flush DEFAULT_FLUSH = Flush.ASYNC;

  /** Returns the keys of every rule for runs, and some more. */
  static List<String> keys(String... more) {
    String common =
        "name stage workload system like topology flush runtime profile properties hardened nodes rate clients nameservers faults allow-untested";
    return Stream.concat(Stream.of(common.split(" ")), Stream.of(more)).toList();
  }

  static Scope of(PolicyEntry entry) {
    Scope scope =
        new Scope(
            entry,
            entry.value(
                "workload",
                PolicyEntry.among("workload", Workloads.all().stream().map(Workload::name))
                    .compose(SpecFile::workloadName)),
            system(entry),
            entry.value("topology", Values::topology),
            entry
                .value("flush", Values::flush)
                .or(
                    () ->
                        Optional.ofNullable(entry.mapping("properties").get("flushDiskType"))
                            .map(Values::flush)),
            entry.list(
                "runtime",
                PolicyEntry.among("runtime", Runtimes.all().stream().map(ClusterRuntime::name))),
            entry.list("like", entry::path));
    if (!scope.like.isEmpty() && (scope.topology.isPresent() || entry.size("nodes").isPresent())) {
      throw entry.error(
          "The files of 'like' describe the cluster, so the rule can have neither 'topology' nor 'nodes'.");
    }
    // A wrong value is reported now, and not when the rule is planned.
    var _ =
        List.of(
            scope.stage(),
            scope.profile(),
            scope.allowedUntested(),
            entry.mapping("properties"),
            entry.flag("hardened"));
    Stream.of("nodes", "rate", "clients", "nameservers").forEach(entry::size);
    return scope;
  }

  /** Reads the key {@code system}. Checks the family alone: the versions are not known here. */
  private static String system(PolicyEntry entry) {
    var families =
        PolicyEntry.among("system", Systems.providers().stream().map(SystemProvider::scheme));
    var _ =
        entry.value("system", name -> families.apply(SpecFile.systemName(name).split(":", -1)[0]));
    return entry.value("system", SpecFile::systemName).orElse("");
  }

  /** Returns whether the {@code system} of a rule stands for a system; empty stands for all. */
  public static boolean names(String required, String system) {
    return required.isEmpty() || (system + ":").startsWith(required + ":");
  }

  /** Returns the name of the rule, or else {@code line-N}. */
  public String id() {
    return entry.value("name", name -> name).orElse("line-" + line());
  }

  public int line() {
    return entry.line();
  }

  /** Returns when the rule's results are made: those of stage 1 come first. */
  int stage() {
    return nightly() ? Integer.MAX_VALUE : entry.size("stage").orElse(1);
  }

  /** Returns whether the rule runs only on request. */
  public boolean nightly() {
    return entry.value("stage", "nightly"::equals).orElse(false);
  }

  /** Returns the words by which {@code --only} finds the rule. */
  Stream<String> selectors() {
    return Stream.of(id(), nightly() ? "nightly" : "stage-" + stage());
  }

  private Profile profile() {
    return entry
        .value("profile", name -> Values.constant("profile", Profile.class, name))
        .orElse(Profile.DEFAULT);
  }

  /** Returns the switches of the rule's profile that a system has. */
  Map<String, String> switches(String build, Topology of) {
    return profile().properties(Systems.traits(build), of);
  }

  /**
   * Returns the properties that the rule names, and no others.
   *
   * @throws UsageException if the system has no switch of the rule's profile
   */
  Map<String, String> properties(PlanContext context, Topology of) {
    Map<String, String> all = new TreeMap<>();
    if (profile() != Profile.DEFAULT && context.system() != null) {
      all.putAll(switches(context.system(), of));
      if (all.isEmpty()) {
        throw new UsageException(
            "%s has no switch of this profile. Write its own policy with --init."
                .formatted(context.system()));
      }
    }
    all.putAll(entry.mapping("properties"));
    return entry.flag("hardened").orElse(false) ? GivenProperties.hardened(of, all) : all;
  }

  Optional<LikeCluster> files(PlanContext context) {
    return like.isEmpty()
        ? Optional.empty()
        : Optional.of(context.like().read(like, context.system()));
  }

  /** Returns the cluster of a new run. */
  Servers cluster(PlanContext context) {
    Servers usual = SpecFile.defaults().cluster();
    Servers cluster =
        files(context)
            .map(LikeCluster::servers)
            .orElseGet(
                () ->
                    Servers.of(topology.orElse(usual.topology()), DEFAULT_FLUSH)
                        .withNodes(entry.size("nodes").orElse(null)));
    Map<String, String> properties = new TreeMap<>(cluster.properties());
    properties.putAll(properties(context, cluster.topology()));
    if (!like.isEmpty()) {
      flush.ifPresent(mode -> properties.put("flushDiskType", mode.property()));
    }
    return cluster
        .withMode(cluster.topology(), flush.orElse(cluster.flush()))
        .withNameServers(entry.size("nameservers").orElse(cluster.nameServers()))
        .withRuntime(runtime().orElse(cluster.runtime()))
        .withProperties(properties);
  }

  /** Returns the runtime of a new run. If this machine has none, the last one reports the error. */
  private Optional<String> runtime() {
    return runtimes.stream()
        .filter(name -> name.equals(runtimes.getLast()) || Runtimes.named(name).missing().isEmpty())
        .findFirst();
  }

  /** Returns a sentence for each runtime that the rule prefers, and that this machine lacks. */
  public Stream<String> skippedRuntimes() {
    return runtimes.stream()
        .takeWhile(name -> !runtime().equals(Optional.of(name)))
        .map(
            name ->
                "The runtime %s was not used. %s"
                    .formatted(name, Runtimes.named(name).missing().orElse("")));
  }

  /** Returns whether the rule states SYNC_FLUSH, which a run must then test. */
  public boolean statesSync(Servers cluster) {
    return cluster.flush() == Flush.SYNC
        && (flush.isPresent() || !like.isEmpty())
        && !allowedUntested().contains(GuaranteeKind.SYNCED);
  }

  private List<GuaranteeKind> allowedUntested() {
    return entry.list(
        "allow-untested", word -> Values.constant("guarantee", GuaranteeKind.class, word));
  }

  /** Returns a run of the rule without faults. */
  RunSpec run(Servers cluster, String usualWorkload) {
    RunSpec run =
        RunSpec.of(workload.orElse(usualWorkload))
            .withCluster(cluster)
            .withClients(entry.size("clients").orElse(null))
            .withRate(entry.size("rate").orElse(null));
    return statesSync(cluster) ? run.withStatedFlush() : run;
  }

  /**
   * Returns whether a stored run tests what the rule states. A further setting may make a cluster
   * safer than the rule's, so the settings must be equal.
   */
  boolean fits(RunSpec stored, Servers own) {
    Servers cluster = stored.cluster();
    boolean ofFiles = !like.isEmpty();
    int size =
        ofFiles ? own.groupSize() : entry.size("nodes").orElse(cluster.topology().defaultNodes());
    return ((topology.isEmpty() && !ofFiles) || cluster.topology() == own.topology())
        && cluster.flush() == own.flush()
        && cluster.groupSize() == size
        && Secrets.hidden(cluster.settings()).equals(Secrets.hidden(own.settings()))
        && (!ofFiles || durabilityOfFiles(cluster).equals(durabilityOfFiles(own)))
        && (runtimes.isEmpty() || runtimes.contains(cluster.runtime()))
        && workload.stream().allMatch(stored.load().workload()::equals)
        && entry.size("rate").stream().allMatch(rate -> rate.equals(stored.load().rate()))
        && entry.size("clients").stream()
            .allMatch(clients -> clients.equals(stored.load().clients()))
        && entry.size("nameservers").stream().allMatch(count -> count == cluster.nameServers());
  }

  /** Returns the settings that decide durability in each node's file. A slave's may differ. */
  private static Set<Map<String, String>> durabilityOfFiles(Servers cluster) {
    return cluster.files().values().stream()
        .<Map<String, String>>map(
            file ->
                Maps.filterKeys(
                    file.properties(),
                    key ->
                        key.equals("flushDiskType") || Configuration.DURABILITY_KEYS.contains(key)))
        .collect(Collectors.toSet());
  }

  /** Reads the key {@code faults}, and replaces each class by its members in a cluster. */
  List<RequiredFault> faults(Servers cluster) {
    return entry.list("faults", word -> FaultClass.expand(word, cluster)).stream()
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  boolean namesFaultClass() {
    return entry.list("faults", FaultClass::named).stream().anyMatch(Optional::isPresent);
  }
}
