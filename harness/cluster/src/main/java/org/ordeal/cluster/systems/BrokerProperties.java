package org.ordeal.cluster.systems;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.PlannedBroker;
import org.ordeal.model.configuration.Topology;

/**
 * Writes the property files of brokers and NameServers, as RocketMQ reads them.
 *
 * <p>Files carry names, not addresses, unless the program is told plain ones; {@code bindAddress},
 * which says where to listen, is always one. A peer's port may differ from file to file, since it
 * is the port of the proxy that stands between the two.
 *
 * @param ports the ports of each broker and NameServer, by name
 * @param plain whether peers and NameServers are written as addresses, for programs that cannot use
 *     a custom hosts file
 * @param apache whether the brokers are Apache RocketMQ, which gets every {@link HarnessSetting}
 */
record BrokerProperties(ApachePorts ports, boolean plain, boolean apache) {

  BrokerProperties(ApachePorts ports, boolean apache) {
    this(ports, false, apache);
  }

  private static final String CONTROLLER_GROUP = "OrdealController";

  /** Returns the properties of a broker, a NameServer or a controller. */
  Map<String, String> of(ClusterSpec spec, PlannedNode node, Addresses addresses) {
    return switch (node.kind()) {
      case BROKER -> broker(spec, node, addresses);
      case NAMESERVER -> nameServer(spec, node, addresses);
      case CONTROLLER -> controller(spec, node, addresses);
      case PROXY, CLIENT -> throw new IllegalArgumentException(node.name() + " has no such file.");
    };
  }

  /** Returns Apache's name for the program of a node, which its file has too. */
  static String module(PlannedNode node) {
    return node.kind() == NodeKind.NAMESERVER
        ? "namesrv"
        : node.kind().name().toLowerCase(Locale.ROOT);
  }

  /** Returns the properties of one broker, in the order in which they are written. */
  Map<String, String> broker(ClusterSpec spec, PlannedNode broker, Addresses addresses) {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("brokerClusterName", PlannedBroker.CLUSTER);
    properties.put("brokerName", broker.group());
    properties.put("brokerId", spec.topology() == Topology.CONTROLLER ? "-1" : "0");
    properties.put("listenPort", Integer.toString(addresses.bound(broker, ports.listen())));
    properties.put("bindAddress", addresses.bindAddress(broker));
    properties.put("brokerIP1", broker.name());
    properties.put("brokerIP2", broker.name());
    properties.put("namesrvAddr", nameServers(spec, broker, addresses));
    properties.put("storePathRootDir", addresses.store(broker).toString());
    properties.put("storePathCommitLog", addresses.store(broker).resolve("commitlog").toString());
    properties.put("haListenPort", Integer.toString(addresses.bound(broker, ports.ha())));
    properties.putAll(new TreeMap<>(spec.identity(broker)));
    if (spec.topology() == Topology.DLEDGER) {
      properties.put("dLegerGroup", broker.group());
      properties.put(
          "dLegerPeers", peers(spec, group(spec, broker), broker, ports.raft(), addresses));
    } else if (spec.topology() == Topology.CONTROLLER) {
      properties.put(
          "controllerAddr",
          String.join(";", controllers(spec, broker, ports.controller(), addresses)));
    }

    properties.putAll(
        spec.files().containsKey(broker.name()) ? spec.properties(broker) : settings(spec));
    properties.putAll(new ClusterSecurity(spec).accounts(broker));
    return properties;
  }

  /** Returns what a broker without a file is told beside its role, names, addresses and paths. */
  Map<String, String> settings(ClusterSpec spec) {
    Map<String, String> settings = new TreeMap<>();
    settings.put("flushDiskType", spec.flush().property());
    settings.putAll(HarnessSetting.COMMIT_LOG_FILES.settings());
    if (spec.tuned()) {
      settings.putAll(HarnessSetting.DISK_RATIO.settings());
      if (apache || (plain && spec.nodes() > 1)) {
        settings.putAll(HarnessSetting.SLAVE_READS.settings());
      }
      // A spinning thread costs the simulation little, and each write of the metrics much.
      if (apache && spec.jvms() != ClusterSpec.JvmProfile.SIMULATED) {
        settings.putAll(HarnessSetting.TRANSACTION_METRICS.settings());
      }
    }
    settings.putAll(spec.brokerProperties());
    return settings;
  }

  /** Returns the properties of one NameServer. */
  Map<String, String> nameServer(ClusterSpec spec, PlannedNode server, Addresses addresses) {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("listenPort", Integer.toString(addresses.bound(server, ports.nameServer())));
    properties.put("bindAddress", addresses.bindAddress(server));
    if (spec.controllers().contains(server)) {
      properties.put(Configuration.EMBEDDED_CONTROLLERS, "true");
      properties.putAll(controller(spec, server, addresses));
    }
    properties.putAll(spec.properties(server));
    return properties;
  }

  /** Returns the properties of one controller, standalone or in a NameServer. */
  Map<String, String> controller(ClusterSpec spec, PlannedNode self, Addresses addresses) {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("bindAddress", addresses.bindAddress(self));
    properties.put("controllerStorePath", addresses.store(self).toString());
    switch (spec.controllerType()) {
      case DLEDGER -> {
        properties.put("controllerDLegerGroup", CONTROLLER_GROUP);
        properties.put(
            "controllerDLegerPeers",
            peers(spec, spec.controllers(), self, ports.controller(), addresses));
        properties.put("controllerDLegerSelfId", spec.raftId(self));
        properties.putAll(HarnessSetting.CONTROLLER_FILES.settings());
      }
      case JRAFT -> {
        properties.put("jRaftGroupId", CONTROLLER_GROUP);
        properties.put("jRaftServerId", address(self, self, ports.controllerRaft(), addresses));
        properties.put(
            "jRaftInitConf",
            String.join(",", controllers(spec, self, ports.controllerRaft(), addresses)));
        properties.put(
            "jRaftControllerRPCAddr",
            String.join(",", controllers(spec, self, ports.controller(), addresses)));
      }
    }
    properties.putAll(spec.properties(self));
    return properties;
  }

  /**
   * Returns the text of a property file that {@link java.util.Properties#load} reads back as the
   * same map. The text is ASCII, since RocketMQ reads Latin-1.
   */
  static String text(Map<String, String> properties) {
    StringBuilder text = new StringBuilder();
    properties.forEach(
        (key, value) -> {
          escape(key, true, text);
          text.append('=');
          escape(value, false, text);
          text.append('\n');
        });
    return text.toString();
  }

  private static void escape(String word, boolean key, StringBuilder text) {
    for (int i = 0; i < word.length(); i++) {
      char letter = word.charAt(i);
      if (letter < ' ' || letter > '~') {
        text.append("\\u%04x".formatted((int) letter));
      } else {
        if (letter == '\\'
            || (letter == ' ' && (key || i == 0))
            || (key && "=:#!".indexOf(letter) >= 0)) {
          text.append('\\');
        }
        text.append(letter);
      }
    }
  }

  private List<String> controllers(
      ClusterSpec spec, PlannedNode from, Port port, Addresses addresses) {
    return spec.controllers().stream().map(to -> address(from, to, port, addresses)).toList();
  }

  private String nameServers(ClusterSpec spec, PlannedNode from, Addresses addresses) {
    return spec.members(NodeKind.NAMESERVER).stream()
        .map(server -> address(from, server, ports.nameServer(), addresses))
        .collect(joining(";"));
  }

  /** Returns a DLedger member list, {@code n0-n0:40911;n1-n1:40911}; ids must begin with n. */
  private String peers(
      ClusterSpec spec,
      List<PlannedNode> members,
      PlannedNode self,
      Port port,
      Addresses addresses) {
    return members.stream()
        .map(peer -> spec.raftId(peer) + "-" + address(self, peer, port, addresses))
        .collect(joining(";"));
  }

  private String address(PlannedNode from, PlannedNode to, Port port, Addresses addresses) {
    int number = from.equals(to) ? addresses.bound(to, port) : addresses.seen(from, to, port);
    return (plain ? addresses.host(from, to) : to.name()) + ":" + number;
  }

  private static List<PlannedNode> group(ClusterSpec spec, PlannedNode broker) {
    return spec.members(NodeKind.BROKER).stream()
        .filter(member -> member.group().equals(broker.group()))
        .toList();
  }
}
