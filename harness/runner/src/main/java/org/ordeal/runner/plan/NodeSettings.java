package org.ordeal.runner.plan;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.history.NodeKind;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ShellWords;

/**
 * Decides the properties of each server. Later sources win: the settings of the run, the node's own
 * file, the limits of this machine, the command line.
 *
 * @param added the broker properties that the run brings
 */
public record NodeSettings(Servers servers, SystemTraits system, Map<String, String> added) {

  static final String FLUSH = "flushDiskType";

  /**
   * Returns the cluster.
   *
   * @throws UsageException where no cluster can have its size
   */
  public ClusterSpec cluster(int clients, JvmProfile jvms) {
    Map<String, NodeFile> files = new TreeMap<>(servers.files());
    Map<String, Map<String, String>> told = new TreeMap<>();
    files.keySet().forEach(node -> told.put(node, told(node)));
    files.replaceAll(
        (_, file) ->
            file.with(
                Maps.filterEntries(
                    file.properties(),
                    line ->
                        !GivenProperties.decided(line.getKey())
                            || file.identity().entrySet().contains(line))));
    Map<String, String> brokers = told(servers.master());
    if (servers.topology() == Topology.SYNC_MASTER && system.release().startsWith("4.")) {
      brokers.putAll(Topology.SYNC_MASTER.hardened()); // 4.x has no such key, and always waits.
    }
    try {
      ClusterSpec.checkSize(servers.topology(), servers.groups(), servers.groupSize());
      return new ClusterSpec(
          servers.topology(),
          servers.flush(),
          servers.brokers(),
          servers.nameServers(),
          servers.proxies(),
          clients,
          brokers,
          GivenProperties.ofNameServers(overlaid(servers.settings(), servers.properties())),
          jvms,
          files,
          told,
          servers.defaults());
    } catch (IllegalArgumentException impossible) {
      throw new UsageException(String.valueOf(impossible.getMessage()), impossible);
    }
  }

  /**
   * Refuses files on which no verdict could rest. Another value would test another cluster, so only
   * the user may choose it.
   *
   * @throws ImpossibleException naming the first such line
   */
  void check(Duration time) {
    for (Map.Entry<String, NodeFile> file : servers.files().entrySet()) {
      Map<String, String> told = told(file.getKey());
      told.remove(FLUSH);
      for (Map.Entry<String, String> line : told.entrySet()) {
        Optional<String> why =
            GivenProperties.refusal(
                line.getKey(), line.getValue(), servers.topology(), servers.flush(), added, time);
        String key = line.getKey();
        if (why.isEmpty()
            && added.containsKey(key)
            && !servers.properties().containsKey(key)
            && file.getValue().properties().containsKey(key)
            && servers.files().values().stream()
                .anyMatch(
                    other ->
                        other.group().equals(file.getValue().group())
                            && !other.properties().containsKey(key))) {
          why = Optional.of("a replica lacks this line, and the workload needs it in all.");
        }
        if (why.isPresent() && !NodeKind.PROXY.names(file.getKey())) {
          throw new ImpossibleException(
              "%s has %s: %s To test another value, add --property %s=%s."
                  .formatted(
                      file.getValue().name(),
                      line,
                      why.get(),
                      key,
                      ShellWords.quoted(added.getOrDefault(key, GivenProperties.testable(key)))));
        }
      }
    }
  }

  /** Returns the file of a node; empty if it has none. */
  static Map<String, String> file(Servers servers, String node) {
    NodeFile file = servers.files().get(node);
    return file == null ? Map.of() : file.properties();
  }

  private Map<String, String> told(String node) {
    Map<String, String> file = file(servers, node);
    if (!NodeKind.BROKER.names(node)) {
      return overlaid(
          file,
          NodeKind.PROXY.names(node)
              ? Map.of()
              : GivenProperties.ofNameServers(servers.properties()));
    }
    Map<String, String> told = new TreeMap<>(added);
    told.putAll(file);
    if (servers.files().containsKey(node)) {
      Configuration own = Configuration.of(servers.topology(), file);
      List<Configuration> all =
          servers.files().keySet().stream()
              .filter(NodeKind.BROKER::names)
              .map(broker -> Configuration.of(servers.topology(), file(servers, broker)))
              .toList();
      boolean pool = all.stream().anyMatch(one -> one.on("transientStorePoolEnable"));
      HarnessSetting limits = pool ? HarnessSetting.MEMORY_POOL : HarnessSetting.COMMIT_LOG_FILES;
      limits.settings().keySet().forEach(key -> told.put(key, limited(limits, key, own, all)));
      // The cluster has its master's flush mode, unless an option or a fix has changed it for all.
      Flush first = Configuration.of(servers.topology(), file(servers, servers.master())).flush();
      told.put(FLUSH, (first == servers.flush() ? own.flush() : servers.flush()).property());
    }
    return overlaid(told, KnownKeys.spelling("", GivenProperties.ofBrokers(servers.properties())));
  }

  /** Returns a broker's size within its limit. Sizes that differ between brokers still differ. */
  private static String limited(
      HarnessSetting row, String key, Configuration own, List<Configuration> all) {
    int usual = Integer.parseInt(row.apacheDefaults().get(key));
    int limit = Integer.parseInt(row.settings().get(key));
    TreeSet<Integer> sizes =
        new TreeSet<>(all.stream().map(one -> one.number(key, usual)).toList());
    int size = limit + 1;
    for (int larger : sizes.tailSet(own.number(key, usual), true).reversed()) {
      size = larger < size ? larger : size > limit ? limit : size - Math.max(1, limit / 32);
    }
    return String.valueOf(size);
  }

  /** Returns the lines of a file that a run can keep, with given properties laid over them. */
  private static Map<String, String> overlaid(Map<String, String> file, Map<String, String> given) {
    Map<String, String> kept = new TreeMap<>(file);
    kept.keySet()
        .removeIf(
            key ->
                GivenProperties.decided(key)
                    || (Secrets.isSecret(key, file.getOrDefault(key, ""))
                        && !AccessSettings.isAccount(key))
                    || HarnessSetting.leavingOut(key).isPresent());
    kept.putAll(given);
    return kept;
  }
}
