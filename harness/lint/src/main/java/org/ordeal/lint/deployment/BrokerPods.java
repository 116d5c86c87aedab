package org.ordeal.lint.deployment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.ordeal.lint.container.BrokerLaunch;
import org.ordeal.lint.container.BrokerLaunch.Start;
import org.ordeal.lint.container.ContainerLimits;
import org.ordeal.lint.container.Hosts;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.container.Volumes;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.StorePaths;

/**
 * The brokers of one StatefulSet, Deployment, Compose service or the like. Immutable.
 *
 * @param replicas number of the pods; empty where it is not known how many of them read a file
 * @param launch how the container starts its broker
 * @param variables the broker's keys that its environment names, with their values
 * @param hosts the names that they can dial
 */
public record BrokerPods(
    Declaration declaration,
    OptionalInt replicas,
    BrokerLaunch launch,
    Map<String, String> variables,
    Volumes volumes,
    Hosts hosts) {

  private static final String NAME_SERVERS = "namesrvAddr";

  /** Keys that identify a broker within its cluster. */
  private static final Set<String> IDENTITY = Set.of("brokerName", "brokerId", "brokerRole");

  /** Systems that run containers. */
  enum Platform {
    /** Runs a whole cluster, and replaces a container whenever its process ends. */
    KUBERNETES,
    /** Runs the brokers of one machine, and restarts a container with its files. */
    COMPOSE
  }

  /**
   * The place at which brokers are declared.
   *
   * @param manifest name of the file
   * @param name their name in it
   */
  record Declaration(Platform platform, String manifest, String name, ContainerLimits limits) {}

  public BrokerPods {
    variables = Map.copyOf(variables);
  }

  public boolean inCompose() {
    return declaration.platform == Platform.COMPOSE;
  }

  public String manifest() {
    return declaration.manifest;
  }

  public ContainerLimits limits() {
    return declaration.limits;
  }

  public String name() {
    return declaration.name;
  }

  /** Returns the same pods as readers of one of several files. */
  BrokerPods uncounted() {
    return new BrokerPods(declaration, OptionalInt.empty(), launch, variables, volumes, hosts);
  }

  /** Returns the same pods with further variables, which their own ones override. */
  BrokerPods withDefaults(Map<String, String> defaults) {
    Map<String, String> all = new HashMap<>(defaults);
    all.putAll(variables);
    return new BrokerPods(declaration, replicas, launch, all, volumes, hosts);
  }

  BrokerPods launched(BrokerLaunch other) {
    return new BrokerPods(declaration, replicas, other, variables, volumes, hosts);
  }

  BrokerPods dialling(Hosts known) {
    return new BrokerPods(declaration, replicas, launch, variables, volumes, known);
  }

  /** Returns whether variables name other keys than the one that a broker reads itself. */
  static boolean hasSettings(Map<String, String> variables) {
    return variables.keySet().stream().anyMatch(key -> !key.equals(NAME_SERVERS));
  }

  /**
   * Returns the keys that are set outside of a file. A broker reads only {@code NAMESRV_ADDR}
   * itself; its file overrides that, and {@code -n} both.
   */
  private Map<String, String> settings(PropertyLines file) {
    Map<String, String> settings = new TreeMap<>(variables);
    if (launch.start() != Start.SCRIPT) {
      boolean overridden = !launch.ignoresFile() && file.get(NAME_SERVERS) != null;
      settings.keySet().removeIf(key -> overridden || !key.equals(NAME_SERVERS));
    }
    if (!launch.nameServers().isEmpty()) {
      settings.put(NAME_SERVERS, launch.nameServers());
    }
    return settings;
  }

  /** Returns the variables that say something else about the guarantee than a file does. */
  public Map<String, String> changes(PropertyLines file) {
    Map<String, String> changes = new TreeMap<>();
    variables.forEach(
        (key, value) -> {
          boolean role = key.equals("brokerRole");
          String written = file.value(key, role ? "ASYNC_MASTER" : "").strip();
          if (Configuration.DURABILITY_KEYS.contains(key) && !written.equals(value)) {
            changes.put(key, value);
          }
        });
    return changes;
  }

  /** Returns whether the commit log of a broker with this file is deleted with its pod. */
  public boolean loseStore(PropertyLines file) {
    return volumes.loseLog(log(file));
  }

  /** Returns the directory of the commit log, preferably one that is lost; empty if not known. */
  public String log(PropertyLines file) {
    // A home that is not known is a relative path, as is any other place that is not known.
    String home = launch.home().isEmpty() ? "~" : launch.home();
    List<String> logs =
        StorePaths.of(read(file).properties(), launch.image().version(), home).log().stream()
            .map(log -> log.replaceFirst("/dledger-[^/]*/data$", "/dledger"))
            .map(log -> log.matches("/.+") && !PropertyValues.isPlaceholder(log) ? log : "")
            .toList();
    return logs.stream().filter(volumes::loseLog).findFirst().orElse(logs.getFirst());
  }

  /** Returns whether several pods read a file, and nothing names their groups. */
  static boolean groupsAreGuessed(PropertyLines file) {
    return brokers(file).size() > 1
        && file.pods().stream().anyMatch(pods -> !pods.inCompose() && !isNamed(pods.read(file)));
  }

  /** Returns a file as each of its pods reads it; once where their number is not known. */
  public static List<PropertyLines> brokers(PropertyLines file) {
    if (file.pods().stream().allMatch(pods -> pods.replicas.isEmpty())) {
      return List.of(readByAny(file));
    }
    List<PropertyLines> brokers = new ArrayList<>();
    for (BrokerPods pods : file.pods()) {
      PropertyLines read = pods.read(file);
      for (int ordinal = 0; ordinal < pods.replicas.orElse(0); ordinal++) {
        String group = pods.group(read, ordinal);
        boolean open = PropertyValues.isPlaceholder(read.value("dLegerGroup", ""));
        brokers.add(
            read.with(
                open
                    ? Map.of("brokerName", group, "dLegerGroup", group)
                    : Map.of("brokerName", group)));
      }
    }
    return brokers;
  }

  /** Replaces a value by a placeholder where the pods that may read a file disagree about it. */
  private static PropertyLines readByAny(PropertyLines file) {
    Map<String, String> settings = new TreeMap<>();
    for (BrokerPods pods : file.pods()) {
      pods.settings(file)
          .forEach(
              (key, value) ->
                  settings.merge(key, value, (a, b) -> a.equals(b) ? a : "${" + key + "}"));
    }
    settings.keySet().removeAll(IDENTITY);
    boolean unread = file.pods().stream().anyMatch(pods -> pods.launch.ignoresFile());
    return (unread ? file.emptied() : file).with(settings);
  }

  /** Returns the effective configuration of these brokers. */
  public PropertyLines read(PropertyLines file) {
    return (launch.ignoresFile() ? file.emptied() : file).with(settings(file));
  }

  private static boolean isNamed(PropertyLines read) {
    return !read.group().isEmpty() && !PropertyValues.isPlaceholder(read.group());
  }

  /**
   * Names the group of a pod as charts do: either the pods of a set elect among themselves, or the
   * first pods of all sets are one group, the second another.
   */
  private String group(PropertyLines read, int ordinal) {
    boolean named = isNamed(read);
    if (inCompose()) {
      return named ? read.group() : name();
    }
    boolean ownGroup =
        read.isTrue("enableDLegerCommitLog")
            || (read.isTrue("enableControllerMode") && (named || read.pods().size() == 1));
    if (ownGroup && replicas.orElse(0) > 1) {
      return named ? read.group() : name();
    }
    return (named ? read.group() : "broker") + (ordinal == 0 ? "" : "-" + ordinal);
  }
}
