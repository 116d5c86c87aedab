package org.ordeal.cluster;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.history.NodeKind;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.ControllerType;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.PlannedBroker;
import org.ordeal.model.configuration.Topology;

/**
 * Specification of a cluster.
 *
 * @param topology how brokers replicate
 * @param flush when brokers force to disk
 * @param brokers 1 to 20, in groups of one size
 * @param nameServers 1 to 9; also the number of controllers, where the topology has any
 * @param proxies Apache's proxies in front of the brokers, 0 to 9
 * @param clients client nodes, 0 to 20
 * @param brokerProperties properties laid over every broker's own
 * @param nameServerProperties properties laid over every NameServer's and controller's own
 * @param jvms the flags of brokers, proxies and clients
 * @param files the user's files by node, without addresses and paths
 * @param told the properties of the nodes that have a file, in place of the common properties
 * @param defaults whether servers and clients go without the tuning of the harness
 */
public record ClusterSpec(
    Topology topology,
    Flush flush,
    List<PlannedBroker> brokers,
    int nameServers,
    int proxies,
    int clients,
    Map<String, String> brokerProperties,
    Map<String, String> nameServerProperties,
    JvmProfile jvms,
    Map<String, NodeFile> files,
    Map<String, Map<String, String>> told,
    boolean defaults) {

  /** Sets of JVM flags. */
  public enum JvmProfile {
    /** Small heaps, and a load so light that an optimizing compiler costs more than it gains. */
    LIGHT_LOAD,
    /** Small heaps, and an optimizing compiler that begins late. */
    HEAVY_LOAD,
    /** G1, large heaps and all compilers, as in production. */
    SPEED,
    /** No flags that matter: all nodes run in the JVM of the simulation. */
    SIMULATED
  }

  /** Most brokers that one cluster can have, in all groups together. */
  public static final int MAX_BROKERS = 20;

  /** Most NameServers that one cluster can have. */
  public static final int MAX_NAME_SERVERS = 9;

  /** Most proxies that one cluster can have. */
  public static final int MAX_PROXIES = 9;

  /** Most client nodes that one cluster can have. */
  public static final int MAX_CLIENTS = 20;

  public ClusterSpec {
    checkArgument(
        nameServers >= 1 && nameServers <= MAX_NAME_SERVERS,
        "A cluster has 1 to %d NameServers, not %d.".formatted(MAX_NAME_SERVERS, nameServers));
    checkArgument(
        proxies >= 0 && proxies <= MAX_PROXIES,
        "A cluster has 0 to %d proxies, not %d.".formatted(MAX_PROXIES, proxies));
    checkArgument(
        clients >= 0 && clients <= MAX_CLIENTS,
        "A cluster has 0 to %d client nodes, not %d.".formatted(MAX_CLIENTS, clients));
    brokers = List.copyOf(brokers);
    told = Map.copyOf(told);
    brokerProperties = Map.copyOf(brokerProperties);
    nameServerProperties = Map.copyOf(nameServerProperties);
    files = Map.copyOf(files);
  }

  /** Makes a tuned cluster in which no node has a file of its own. */
  public ClusterSpec(
      Topology topology,
      Flush flush,
      int groups,
      int nodes,
      int nameServers,
      int proxies,
      int clients,
      Map<String, String> brokers,
      Map<String, String> servers,
      boolean lightLoad) {
    this(
        topology,
        flush,
        topology.brokers(groups, nodes, Map.of()),
        nameServers,
        proxies,
        clients,
        brokers,
        servers,
        lightLoad ? JvmProfile.LIGHT_LOAD : JvmProfile.HEAVY_LOAD,
        Map.of(),
        Map.of(),
        false);
    checkSize(topology, groups, nodes);
  }

  /**
   * Throws {@link IllegalArgumentException} if no cluster has so many groups and brokers in each.
   */
  public static void checkSize(Topology topology, int groups, int nodes) {
    checkArgument(groups >= 1, "A cluster needs at least one group, not %s.", groups);
    checkArgument(nodes >= 1, "A group needs at least one broker, not %s.", nodes);
    checkArgument(
        (long) groups * nodes <= MAX_BROKERS,
        "A cluster has at most %d brokers, not %d groups of %d."
            .formatted(MAX_BROKERS, groups, nodes));
    checkArgument(
        topology != Topology.SINGLE || nodes == 1,
        "The topology single has one broker a group, not %s; take --groups for several brokers.",
        nodes);
    checkArgument(
        !topology.hasFixedMaster() || nodes >= 2,
        "The topology %s needs a master and a slave: at least 2 brokers.",
        topology.label());
  }

  /** Returns the number of broker groups. */
  public int groups() {
    return PlannedBroker.groups(brokers).size();
  }

  /** Returns the number of brokers in each group. */
  public int nodes() {
    return brokers.size() / groups();
  }

  /** Returns whether the servers get the tuning of the harness. */
  public boolean tuned() {
    return !defaults && files.isEmpty();
  }

  /** Returns the brokers that can be slaves and then serve no reads. */
  public List<PlannedNode> withoutSlaveReads() {
    String key = HarnessSetting.SLAVE_READS.key();
    String unset = String.valueOf(tuned());
    return members(NodeKind.BROKER).stream()
        .filter(
            one -> nodes() > 1 && !Boolean.parseBoolean(properties(one).getOrDefault(key, unset)))
        .toList();
  }

  /** Returns the properties of a node, to which its system adds addresses, paths and the role. */
  public Map<String, String> properties(PlannedNode node) {
    Map<String, String> common =
        switch (node.kind()) {
          case BROKER -> brokerProperties;
          case NAMESERVER, CONTROLLER -> nameServerProperties;
          case PROXY, CLIENT -> told.getOrDefault(node.kind().node(0), Map.of());
        };
    return told.getOrDefault(node.name(), common);
  }

  /** Returns all nodes by number: brokers, then NameServers, controllers, proxies and clients. */
  public List<PlannedNode> members() {
    List<PlannedNode> members = new ArrayList<>();
    brokers.forEach(one -> members.add(new PlannedNode(one.host(), NodeKind.BROKER, one.group())));
    add(members, NodeKind.NAMESERVER, nameServers, "nameserver");
    add(members, NodeKind.CONTROLLER, standaloneControllers() ? nameServers : 0, "controller");
    add(members, NodeKind.PROXY, proxies, "proxy");
    add(members, NodeKind.CLIENT, clients, "client");
    return List.copyOf(members);
  }

  /** Returns the members of one kind, by number. */
  public List<PlannedNode> members(NodeKind kind) {
    return members().stream().filter(member -> member.kind() == kind).toList();
  }

  private static void add(List<PlannedNode> members, NodeKind kind, int count, String group) {
    IntStream.range(0, count).forEach(i -> members.add(new PlannedNode(kind.node(i), kind, group)));
  }

  /** Returns the members in which a controller runs; empty where the topology has none. */
  public List<PlannedNode> controllers() {
    return topology == Topology.CONTROLLER ? Selection.controllers(members()) : List.of();
  }

  /** Returns how the controllers agree, where the topology has any. */
  public ControllerType controllerType() {
    return ControllerType.of(nameServerProperties);
  }

  private boolean standaloneControllers() {
    return topology == Topology.CONTROLLER
        && Configuration.standaloneControllers(nameServerProperties);
  }

  /** Returns the {@link PlannedBroker#identity} of a broker; nothing for other nodes. */
  public Map<String, String> identity(PlannedNode node) {
    return node.kind() == NodeKind.BROKER ? brokers.get(node.number()).identity() : Map.of();
  }

  /** Returns whether a node is the slave of a fixed master. */
  public boolean isSlave(PlannedNode node) {
    return node.kind() == NodeKind.BROKER && brokers.get(node.number()).slave();
  }

  /** Returns the id of a broker or controller in its Raft group. */
  public String raftId(PlannedNode node) {
    return identity(node).getOrDefault("dLegerSelfId", "n" + node.number());
  }
}
