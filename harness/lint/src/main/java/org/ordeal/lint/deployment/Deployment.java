package org.ordeal.lint.deployment;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.ordeal.findings.Advice;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.deployment.Clusters.ClusterFiles;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.ControllerType;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;

/**
 * The cluster that a set of files describes. Where its groups differ, topology, flush mode and
 * properties are those of the group that guarantees least: a cluster keeps what each of them keeps.
 * Immutable.
 *
 * @param groups the weakest first, then those that can share a run with it
 * @param nameServers number of name servers; 0 where no file tells it
 * @param controllers number of the controllers' containers; 0 where no manifest tells it
 * @param nodes gives the files to the nodes of a run
 * @param assumptions what is assumed because the files do not say it, a sentence each
 * @param features what it has beside brokers, NameServers and controllers with lasting stores
 */
public record Deployment(
    List<GroupFiles> groups,
    int nameServers,
    int controllers,
    NodeFiles nodes,
    List<String> assumptions,
    Set<Component> features) {

  /** Something that a deployment may have beside its brokers. */
  public enum Component {
    /** The store of some broker is deleted with its pod. */
    PASSING_STORE,
    /** Clients may come through a proxy. */
    PROXY
  }

  /** Most brokers that a run takes from files. One more group must fit on the machine. */
  private static final int MAX_BROKERS = 12;

  /** Keys that decide topology and flush mode. */
  private static final List<String> DECIDING =
      List.of("brokerRole", "flushDiskType", "enableControllerMode", "enableDLegerCommitLog");

  public Deployment {
    groups = List.copyOf(groups);
    assumptions = List.copyOf(assumptions);
    features = Set.copyOf(features);
  }

  /** Returns the master that guarantees least. */
  public Master master() {
    return groups.getFirst().master();
  }

  /** Returns whether all groups have the same topology and guarantee. */
  public boolean alike() {
    return groups.stream()
        .allMatch(
            one ->
                one.topology() == topology()
                    && Master.BY_GUARANTEE.compare(one.master(), master()) == 0);
  }

  /** Returns the remedy for the losses that the summary names. */
  public Advice advice() {
    return Advice.of(master().forecast(), sizes().getFirst(), Master.FAULTS);
  }

  public Topology topology() {
    return master().configuration().topology();
  }

  public Flush flush() {
    return master().configuration().flush();
  }

  /**
   * Returns the number of controllers: those that the master dials, or their own peers if these are
   * fewer; 0 where the files do not tell.
   */
  public int controllerCount() {
    if (topology() != Topology.CONTROLLER) {
      return 0;
    }
    Map<String, String> settings = master().controllers();
    String peers =
        ControllerType.of(settings) == ControllerType.JRAFT
            ? settings.getOrDefault("jRaftInitConf", "")
            : settings.getOrDefault("controllerDLegerPeers", "");
    return IntStream.of(count(master().file().text("controllerAddr")), count(peers))
        .filter(known -> known > 0)
        .min()
        .orElse(controllers);
  }

  /**
   * Returns the length of a list of addresses; 0 where one placeholder may stand for all. An
   * address behind a comma is meant to count, and lint reports the comma as an error.
   */
  private static int count(String addresses) {
    int entries = addresses.strip().split("[;,]").length;
    return addresses.isBlank() || (entries == 1 && PropertyValues.isPlaceholder(addresses))
        ? 0
        : entries;
  }

  /** Returns the number of brokers that each group has or needs. */
  public List<Integer> sizes() {
    return groups.stream().map(GroupFiles::size).toList();
  }

  /**
   * Returns the first mistake that keeps files from becoming nodes, with their names and the
   * remedy.
   */
  public Optional<String> mistake() {
    return groups.stream()
        .flatMap(one -> one.mistake(groups).map(why -> one.names() + ": " + why + ".").stream())
        .findFirst();
  }

  /** Returns the options that a run of these files needs, each after a blank. */
  public String options() {
    boolean whole = groups.stream().allMatch(one -> one.files().size() == one.size());
    return (whole ? "" : " --nodes " + sizes().getFirst())
        + (fitting() < groups.size() ? " --groups " + fitting() : "");
  }

  private int fitting() {
    long fit = groups.stream().filter(one -> one.covers(groups.getFirst())).count();
    return Math.clamp(MAX_BROKERS / sizes().getFirst(), 1, (int) fit);
  }

  /**
   * Returns the files by node.
   *
   * @param count of the groups to take, from the weakest on
   * @param hasOptions whether the command takes {@link #options}
   * @throws UsageException naming the files that cannot become nodes
   */
  public Map<String, NodeFile> files(int count, boolean hasOptions) {
    List<GroupFiles> taken = groups.stream().limit(Math.max(0, count)).toList();
    Optional<String> refusal = mistake();
    for (GroupFiles group : taken) {
      String why =
          group.files().size() < group.size()
              ? "this group needs %d brokers. Add the files of the others".formatted(group.size())
              : taken.indexOf(group) < fitting()
                  ? ""
                  : "a run has at most %d brokers, in groups of one size and kind of replication. Test these files separately"
                      .formatted(MAX_BROKERS);
      if (refusal.isEmpty() && !why.isEmpty()) {
        refusal =
            Optional.of(
                "%s: %s%s."
                    .formatted(group.names(), why, hasOptions ? ", or add" + options() : ""));
      }
    }
    if (refusal.isPresent()) {
      throw new UsageException("Cannot run " + refusal.get());
    }
    return nodes.of(taken);
  }

  /**
   * Reads files and folders.
   *
   * @param version the version of RocketMQ that reads them; empty for any
   * @param size brokers that the user wants in each group; 0 for those of the files
   * @throws UsageException where one is missing or unreadable, none is a broker's, they describe
   *     several clusters, a workload of brokers is not understood, or a template leaves topology or
   *     flush mode open
   */
  public static Deployment read(List<Path> paths, String version, int size) {
    ClusterFiles cluster = only(paths, new Release(KnownKeys.load(), version));
    return of(cluster, Math.min(size, 99))
        .orElseThrow(
            () -> new UsageException("None of the files %s is a broker's.".formatted(paths)));
  }

  private static ClusterFiles only(List<Path> paths, Release release) {
    for (Path path : paths) {
      if (ConfigurationFiles.isPipe(path)) {
        throw new UsageException(
            "A run reads %s more than once: write it to a file.".formatted(path));
      }
    }

    List<ClusterFiles> clusters = Clusters.read(paths, release);
    List<UnreadWorkload> missing = clusters.getFirst().missing();
    if (!missing.isEmpty()) {
      throw new UsageException("Cannot run " + missing.getFirst().text());
    }
    if (clusters.size() > 1) {
      throw new UsageException(
          "The files describe %d clusters; name the files of one of them: %s."
              .formatted(
                  clusters.size(),
                  String.join(
                      ", ",
                      clusters.stream().map(c -> Clusters.folder(c.files().getFirst())).toList())));
    }
    clusters.getFirst().files().stream()
        .flatMap(file -> BrokerPods.brokers(file).stream())
        .forEach(Deployment::refuseTemplate);
    return clusters.getFirst();
  }

  private static void refuseTemplate(PropertyLines file) {
    for (String key : DECIDING) {
      String value = file.value(key, "");
      if (PropertyValues.isPlaceholder(value)) {
        throw new UsageException(
            "%s leaves %s open (%s): fill it in, or give the file that the broker reads."
                .formatted(file.name(), key, value));
      }
    }
  }

  /**
   * Returns the release that the images of the brokers name, if any.
   *
   * @throws UsageException where they name several, where an image other than Apache's latest names
   *     none, or as {@link #read} does
   */
  public static Optional<String> release(List<Path> paths) {
    Release any = new Release(KnownKeys.load(), "");
    List<PropertyLines> files = only(paths, any).files();
    List<String> named = Assumptions.imageVersions(files).toList();
    if (named.isEmpty()
        && files.stream()
            .flatMap(file -> file.pods().stream())
            .map(pods -> pods.launch().image())
            .anyMatch(image -> !image.name().matches("(.*/)?apache/rocketmq(:latest)?"))) {
      throw new UsageException(
          "The brokers' image does not tell its release of RocketMQ: name it, as in --system 4.9.7.");
    }
    if (named.size() > 1) {
      throw new UsageException(
          "The files name RocketMQ %s; choose one with --system."
              .formatted(String.join(" and ", named)));
    }
    return named.stream().findFirst();
  }

  /** Returns the cluster of these files; empty where none is a broker's. */
  public static Optional<Deployment> of(ClusterFiles cluster, int size) {
    Release release = cluster.release();
    List<PropertyLines> written = cluster.files();
    List<PropertyLines> read =
        written.stream().flatMap(file -> BrokerPods.brokers(file).stream()).toList();
    List<PropertyLines> files = read.stream().map(release::withoutUnknownKeys).toList();
    List<GroupFiles> groups = new ArrayList<>();
    files.stream()
        .filter(file -> file.kind() == ServerKind.BROKER)
        .collect(groupingBy(PropertyLines::group, LinkedHashMap::new, toList()))
        .forEach((_, group) -> groups.add(GroupFiles.of(group, size, release, controllers(files))));
    if (groups.isEmpty()) {
      return Optional.empty();
    }
    GroupFiles weakest =
        Collections.min(groups, comparing(GroupFiles::master, Master.BY_GUARANTEE));
    groups.sort(comparingInt(one -> one.equals(weakest) ? 0 : one.covers(weakest) ? 1 : 2));
    List<Integer> sizes = groups.stream().map(GroupFiles::size).toList();
    List<String> assumed = new ArrayList<>();
    long shown = files.stream().filter(file -> file.kind() == ServerKind.BROKER).count();
    int brokers = sizes.stream().mapToInt(Integer::intValue).sum();
    if (shown < brokers) {
      assumed.add(
          "The files show %d of the %d brokers; the others are assumed.".formatted(shown, brokers));
    }
    if (weakest.topology() != Topology.SINGLE
        && written.stream().anyMatch(BrokerPods::groupsAreGuessed)) {
      assumed.add("The pods are assumed to form groups of %d.".formatted(Collections.max(sizes)));
    }
    assumed.addAll(Assumptions.ofContainers(written, release));
    assumed.addAll(Assumptions.ofPlaceholders(files));
    assumed.addAll(cluster.unread());
    Set<Component> features = EnumSet.noneOf(Component.class);
    if (written.stream().anyMatch(f -> f.pods().stream().anyMatch(pods -> pods.loseStore(f)))) {
      features.add(Component.PASSING_STORE);
    }
    if (cluster.hasProxy()) {
      features.add(Component.PROXY);
    }
    int servers = nameServers(files, weakest.master().file(), cluster.workloads().nameServers());
    return Optional.of(
        new Deployment(
            groups,
            servers,
            cluster.workloads().controllers(),
            new NodeFiles(release, read),
            assumed,
            features));
  }

  /** Returns the settings of the controllers; any of them may lead, and elect uncleanly. */
  private static Map<String, String> controllers(List<PropertyLines> files) {
    Map<String, String> properties =
        new TreeMap<>(first(files, file -> file.isTrue(Configuration.EMBEDDED_CONTROLLERS)));
    if (properties.remove(Configuration.EMBEDDED_CONTROLLERS) == null) {
      properties.putAll(first(files, file -> file.kind() == ServerKind.NAMESRV));
      properties.putAll(first(files, file -> file.kind() == ServerKind.CONTROLLER));
      if (files.stream().anyMatch(file -> file.kind() == ServerKind.CONTROLLER)) {
        properties.put(Configuration.EMBEDDED_CONTROLLERS, "false");
      }
    }
    String unclean = Configuration.UNCLEAN_ELECTION;
    if (files.stream().anyMatch(file -> file.kind() != ServerKind.BROKER && file.isTrue(unclean))) {
      properties.put(unclean, "true");
    }
    return Map.copyOf(properties);
  }

  private static Map<String, String> first(
      List<PropertyLines> files, Predicate<PropertyLines> wanted) {
    return files.stream()
        .filter(wanted)
        .findFirst()
        .map(PropertyLines::properties)
        .orElse(Map.of());
  }

  private static int nameServers(List<PropertyLines> files, PropertyLines master, int containers) {
    int dialled = count(master.value("namesrvAddr", ""));
    // A NameServer that the brokers do not dial does not know them.
    return dialled > 0
        ? dialled
        : Math.max(
            containers, (int) files.stream().filter(f -> f.kind() == ServerKind.NAMESRV).count());
  }
}
