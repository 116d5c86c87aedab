package org.ordeal.runner.plan;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.history.NodeKind;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec.Servers;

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
    files.replaceAll((node, file) -> file.with(told(node)));
    Map<String, String> brokers = told(NodeKind.BROKER.node(0));
    if (servers.topology() == Topology.SYNC_MASTER && system.release().startsWith("4.")) {
      brokers.putAll(Topology.SYNC_MASTER.hardened()); // 4.x has no such key, and always waits.
    }
    try {
      return new ClusterSpec(
          servers.topology(),
          servers.flush(),
          servers.groups(),
          servers.groupSize(),
          servers.nameServers(),
          servers.proxies(),
          clients,
          brokers,
          GivenProperties.ofNameServers(overlaid(servers.settings(), servers.properties())),
          jvms,
          files,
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
        if (why.isPresent() && !NodeKind.PROXY.names(file.getKey())) {
          throw new ImpossibleException(
              "%s has %s: %s To test another value, add --property %s=VALUE."
                  .formatted(file.getValue().name(), line, why.get(), line.getKey()));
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
      Configuration own = Configuration.of(servers.topology(), told);
      (own.on("transientStorePoolEnable")
              ? HarnessSetting.MEMORY_POOL
              : HarnessSetting.COMMIT_LOG_FILES)
          .settings()
          .forEach(
              (key, max) ->
                  told.put(
                      key,
                      String.valueOf(
                          Math.min(own.number(key, Integer.MAX_VALUE), Integer.parseInt(max)))));
      // The cluster has the flush mode of n0, unless an option or a fix has changed it for all.
      Flush first =
          Configuration.of(servers.topology(), file(servers, NodeKind.BROKER.node(0))).flush();
      told.put(FLUSH, (first == servers.flush() ? own.flush() : servers.flush()).property());
    }
    return overlaid(told, GivenProperties.ofBrokers(servers.properties()));
  }

  /** Returns the lines of a file that a run can keep, with given properties laid over them. */
  private static Map<String, String> overlaid(Map<String, String> file, Map<String, String> given) {
    Map<String, String> kept = new TreeMap<>(file);
    kept.keySet()
        .removeIf(
            key ->
                GivenProperties.decided(key)
                    || (Secrets.isSecret(key) && !AccessSettings.isAccount(key))
                    || HarnessSetting.leavingOut(key).isPresent());
    kept.putAll(given);
    return kept;
  }
}
