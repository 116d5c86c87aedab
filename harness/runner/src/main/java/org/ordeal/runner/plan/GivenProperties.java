package org.ordeal.runner.plan;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.ControllerType;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;

/**
 * Properties that a user gives with {@code --property}. What is checked here is what the brokers
 * are told.
 */
public final class GivenProperties {

  /** Keys of names, addresses, ports and paths. */
  private static final Pattern LAYOUT =
      Pattern.compile(
          "listenPort|haListenPort|haMasterAddress|bindAddress|broker(IP[12]|Id|Name|ClusterName)"
              + "|namesrv(Addr|Domain.*)|rmqAddressServer.*|fetch.*AddrBy(AddressServer|DnsLookup)"
              + "|storePath.*|storeCheckpoint|abortFile|readOnlyCommitLogStorePaths|rocketmqHome"
              + "|authConfigPath|tls(Cert|Key)Path"
              + "|(broker|kv)ConfigPath|(config|controller)StorePath|controllerAddr"
              + "|(d|controllerD)Leger(Group|Peers|SelfId)"
              + "|jRaft(GroupId|ServerId|InitConf|ControllerRPCAddr)"
              + "|(rocketMQ|heartbeatSyncerTopic)ClusterName|proxy(Mode|Name)|localServeAddr"
              + "|grpcServerPort|remoting(ListenPort|AccessAddr)");

  private static final Set<String> TOPOLOGY =
      Set.of("brokerRole", "enableControllerMode", "enableDLegerCommitLog");

  private GivenProperties() {}

  /**
   * Checks that a verdict can rest on a cluster with these properties.
   *
   * @param workload the properties that the workload's checks rest on
   * @param time length of the load
   * @throws UsageException that names every property which must be removed
   */
  public static void check(
      Map<String, String> given,
      Topology topology,
      Flush flush,
      Map<String, String> workload,
      Duration time) {
    List<String> lacking =
        given.keySet().stream()
            .filter(name -> lacksSecret(name, given.getOrDefault(name, "")))
            .filter(name -> !AccessSettings.isAccount(name))
            .sorted()
            .toList();
    if (!lacking.isEmpty()) {
      throw new UsageException(
          "The run needs secret properties, whose values Ordeal never stores. Give them again: %s"
              .formatted(
                  lacking.stream().map("--property %s=VALUE"::formatted).collect(joining(" "))));
    }
    List<String> refused = new ArrayList<>();
    Secrets.hidden(given)
        .forEach(
            (name, value) ->
                refusal(name, value, topology, flush, workload, time)
                    .ifPresent(why -> refused.add("%s=%s: %s".formatted(name, value, why))));
    if (!refused.isEmpty()) {
      throw new UsageException(
          "The broker properties have %s that no verdict could rest on; take %s out.%n  %s"
              .formatted(
                  refused.size() == 1 ? "a line" : refused.size() + " lines",
                  refused.size() == 1 ? "it" : "them",
                  String.join("\n  ", refused)));
    }
  }

  /** Returns whether names, addresses, paths or the topology decide a property. */
  public static boolean decided(String name) {
    return LAYOUT.matcher(name).matches() || TOPOLOGY.contains(name);
  }

  /** Returns why a verdict could not rest on a cluster with a property; empty where it can. */
  public static Optional<String> refusal(
      String name,
      String value,
      Topology topology,
      Flush flush,
      Map<String, String> workload,
      Duration time) {
    String rest = workload.get(name);
    if (LAYOUT.matcher(name).matches()) {
      return Optional.of(
          "Ordeal lays out names, addresses and paths, to put a fault disk under each store and a"
              + " proxy before each port.");
    }
    if (TOPOLOGY.contains(name)) {
      return Optional.of("--topology %s decides this.".formatted(topology.label()));
    }
    boolean untested =
        name.equals("duplicationEnable")
            || (name.equals(Configuration.ACTING_MASTER) && topology.elects());
    if (untested && Boolean.parseBoolean(value)) {
      return Optional.of(
          "Ordeal cannot test this mode, in which a cluster may lose messages that it keeps otherwise.");
    }
    if (rest != null && !rest.equals(value)) {
      return Optional.of("the checks of this workload rest on '%s'.".formatted(rest));
    }
    return switch (name) {
      case "flushDiskType" ->
          value.equals(flush.property())
              ? Optional.empty()
              : Optional.of(
                  "--flush says %s; make them agree, or drop the line.".formatted(flush.label()));
      case ControllerType.KEY ->
          ControllerType.named(value).isPresent()
              ? Optional.empty()
              : Optional.of(
                  "write DLedger or jRaft; RocketMQ takes any other spelling for DLedger.");
      case Configuration.EMBEDDED_CONTROLLERS ->
          value.equals("false") || (value.equals("true") && topology == Topology.CONTROLLER)
              ? Optional.empty()
              : Optional.of("write false, or true with --topology controller.");

      case "inSyncReplicas", "minInSyncReplicas" ->
          value.matches("[1-9]\\d?")
              ? Optional.empty()
              : Optional.of("a number of at least 1 is needed.");
      case "fileReservedTime" ->
          value.matches("\\d{1,6}") && Long.parseLong(value) > time.plusMinutes(45).toHours()
              ? Optional.empty()
              : Optional.of(
                  "the broker would delete messages before they are counted; give at least %d hours."
                      .formatted(time.plusMinutes(45).toHours() + 1));
      default -> Optional.empty();
    };
  }

  /** Returns a value that {@link #refusal} accepts, for a key that the workload does not set. */
  static String testable(String name) {
    return switch (name) {
      case "fileReservedTime" -> "720";
      case "inSyncReplicas", "minInSyncReplicas" -> "1";
      case ControllerType.KEY -> "DLedger";
      default -> "false";
    };
  }

  /** Returns the properties that NameServers or controllers know, and brokers do not. */
  public static Map<String, String> ofNameServers(Map<String, String> given) {
    KnownKeys keys = KnownKeys.load();
    Map<String, String> theirs = new TreeMap<>(given);
    theirs
        .keySet()
        .removeIf(
            name -> keys.knows(ServerKind.BROKER, name) || !keys.knows(ServerKind.NAMESRV, name));
    return theirs;
  }

  /** Returns all properties but those {@linkplain #ofNameServers of NameServers}. */
  public static Map<String, String> ofBrokers(Map<String, String> given) {
    Map<String, String> theirs = new TreeMap<>(given);
    theirs.keySet().removeAll(ofNameServers(given).keySet());
    return theirs;
  }

  /**
   * Returns a sentence for each property that no release of Apache RocketMQ knows. Forks have keys
   * of their own, so these are not errors.
   */
  public static List<String> unknown(Map<String, String> given) {
    KnownKeys keys = KnownKeys.load();
    return new TreeMap<>(given)
        .keySet().stream()
            .filter(name -> !AccessSettings.isExternal(name))
            .filter(
                name ->
                    !keys.knows(ServerKind.BROKER, name) && !keys.knows(ServerKind.NAMESRV, name))
            .map(
                name ->
                    "%s is no property of Apache RocketMQ %s to %s.%s"
                        .formatted(
                            name,
                            keys.oldest(),
                            keys.newest(),
                            keys.nearest(ServerKind.BROKER, name, "")
                                .map(near -> " Did you mean %s?".formatted(near))
                                .orElse("")))
            .toList();
  }

  /**
   * Returns the properties with the hardened settings of a topology.
   *
   * @throws UsageException where a given property contradicts them
   */
  public static Map<String, String> hardened(Topology topology, Map<String, String> given) {
    Map<String, String> all = new TreeMap<>(given);
    for (Map.Entry<String, String> setting : topology.hardened().entrySet()) {
      String other = all.putIfAbsent(setting.getKey(), setting.getValue());
      if (other != null && !other.equals(setting.getValue())) {
        throw new UsageException(
            "--hardened sets %s and --property sets %s; drop one of the two."
                .formatted(setting, other));
      }
    }
    return all;
  }

  /** A stored specification hides a whole value, and a stored command the password inside it. */
  private static boolean lacksSecret(String name, String value) {
    return value.equals(Secrets.HIDDEN)
        || (!Secrets.isSecret(name)
            && Secrets.isSecret(name, value)
            && value.contains(Secrets.HIDDEN));
  }
}
