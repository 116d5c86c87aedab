package org.ordeal.conformance;

import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.Systems;
import org.ordeal.model.configuration.Profile;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.workloads.control.HostPort;

/**
 * A broker and its NameServer.
 *
 * @param system name of the system, such as {@code rocketmq:5.5.0}; may be empty
 * @param nameServer where the NameServer is dialled
 * @param broker where the broker is dialled
 * @param announced the broker's address as the NameServer tells it
 * @param brokerName name of the broker
 * @param clusterName name of its cluster
 * @param cluster null where Ordeal has not started the broker, and so cannot start others like it
 */
public record Target(
    String system,
    InetSocketAddress nameServer,
    InetSocketAddress broker,
    String announced,
    String brokerName,
    String clusterName,
    @Nullable RunningCluster cluster) {

  /** Returns the {@link Profile} switches of an Apache broker as sorted {@code key=value}. */
  List<String> switches() {
    if (cluster == null || Systems.traits(system).lineage() != Lineage.APACHE) {
      return List.of();
    }
    var properties = cluster.spec().brokerProperties().entrySet();
    return properties.stream().filter(Profile::isSwitch).map(String::valueOf).sorted().toList();
  }

  /** Returns the NameServer's address as tools take it. */
  public String nameServerText() {
    return nameServer.getHostString() + ":" + nameServer.getPort();
  }

  /**
   * Returns the address at which the broker is dialled, which may differ from the announced one.
   */
  String brokerText() {
    return broker.isUnresolved()
        ? broker.getHostString() + ":" + broker.getPort()
        : HostPort.text(broker);
  }
}
