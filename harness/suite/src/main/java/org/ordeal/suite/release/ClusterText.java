package org.ordeal.suite.release;

import static java.util.stream.Collectors.joining;
import static org.ordeal.history.text.Plurals.counted;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.suite.trial.Scenario;

/** Describes the cluster of a rule. */
final class ClusterText {

  /** Apache's defaults of the properties that {@link Topology#hardened} names. */
  private static final Map<String, String> DEFAULTS =
      Map.of("allAckInSyncStateSet", "false", "minInSyncReplicas", "1", "inSyncReplicas", "1");

  private ClusterText() {}

  static String mode(Servers cluster) {
    return Scenario.cluster(cluster.topology(), cluster.flush());
  }

  static String size(Servers cluster) {
    return "%s, %s, %s"
        .formatted(
            cluster.topology(),
            counted(cluster.brokers().size(), "broker"),
            counted(cluster.nameServers(), "NameServer"));
  }

  /** Returns the rule's own properties, and all that decide durability, as {@code key=value}. */
  static List<String> settings(Servers cluster) {
    Map<String, String> all =
        new TreeMap<>(Maps.filterKeys(cluster.settings(), Configuration.DURABILITY_KEYS::contains));
    all.putAll(Secrets.hidden(cluster.properties()));
    all.put("flushDiskType", cluster.flush().property());
    cluster
        .topology()
        .hardened()
        .keySet()
        .forEach(key -> all.putIfAbsent(key, DEFAULTS.get(key) + " (default)"));
    return all.entrySet().stream().map(Object::toString).toList();
  }

  /**
   * Returns the settings with which an acknowledgement would wait for a second copy; empty if it
   * does.
   */
  static String safer(Servers cluster) {
    return new TreeMap<>(cluster.topology().hardened())
        .entrySet().stream()
            .filter(
                one ->
                    !cluster.settings().containsKey(one.getKey())
                        || Objects.equals(
                            cluster.settings().get(one.getKey()), DEFAULTS.get(one.getKey())))
            .map(Object::toString)
            .collect(joining(" and "));
  }
}
