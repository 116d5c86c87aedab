package org.ordeal.cluster;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.disk.daemon.DiskSelfTest;
import org.ordeal.faults.toxiproxy.link.LinkTap;
import org.ordeal.history.NodeKind;

/**
 * A running cluster. Safe for use by several threads. It ends with {@link #close}, with the JVM,
 * or, where that was killed, with the next command.
 */
public interface RunningCluster extends FaultEnvironment, AutoCloseable {

  SystemUnderTest system();

  ClusterSpec spec();

  /** Returns every node, brokers first, then NameServers, then clients, each by number. */
  List<ClusterNode> nodes();

  /** Returns the brokers among {@link #nodes}. */
  default List<ClusterNode> brokerNodes() {
    return nodes().stream().filter(node -> node.member().kind() == NodeKind.BROKER).toList();
  }

  @Override
  default List<ClusterNode> targets() {
    return nodes();
  }

  default ClusterNode node(String name) {
    return (ClusterNode) target(name);
  }

  /** Returns the NameServers as a client node must be told: {@code ns0:9876;ns1:9876}. */
  String nameServerAddresses();

  /** Returns the address of a server as a client node must be told: {@code n0:10911}. */
  String namedAddress(PlannedNode node);

  /** Returns the roles that the brokers report now, in order of {@link #nodes}. */
  List<RoleReport> roles() throws InterruptedException;

  /**
   * Has fixed masters register now, and then their slaves. Only for brokers that the harness has
   * started together, never after a fault. From an AOT cache, Apache's broker can be ready before
   * its first scan for NameServers, and registers only 10 s later. A slave that registers before
   * its master learns the master's address after another 30 s.
   */
  default void urgeRegistration() throws InterruptedException {}

  /**
   * Has the followers of a recovered cluster register now, as they would within 30 s. Only from the
   * answer does Apache's DLedger follower learn whose offsets and topics it must copy.
   */
  default void registerFollowers() throws InterruptedException {}

  /** Sets {@link #recoveryTimeout}. */
  default void setRecoveryTimeout(Duration timeout) {}

  /** Waits until every NameServer names a leader of every group, or until the bound is over. */
  default void awaitRoutes(Duration timeout) throws InterruptedException {}

  /** Returns the brokers that lack one of these topics, or do not answer within a second. */
  default List<String> unawareOf(Collection<String> topics) throws InterruptedException {
    return List.of();
  }

  /**
   * Tries to create topics on the slaves that replicate from a fixed master, as the master has
   * them. {@link #unawareOf} tells whether it worked.
   */
  default void copyToSlaves(Collection<String> topics) {}

  /**
   * Lets slaves serve reads although {@code slaveReadEnable} is false, or withdraws that. Does
   * nothing in other clusters, and passes over a broker that does not answer.
   */
  default void openSlaves(boolean open) {}

  /**
   * Appends at least so many bytes of messages to the log of each group, in a topic of their own.
   *
   * @return false where a group kept refusing them
   */
  default boolean fillLogs(long bytes) throws InterruptedException {
    return false;
  }

  /** Sends 2 MB to a queue that no check reads, and returns whether the leader took them. */
  default boolean burst(String leader) {
    return false;
  }

  /** Returns the ids of the cluster's processes on this machine, by name. */
  default Map<String, Long> processes() {
    return Map.of();
  }

  /**
   * Returns by how many bytes the shortest log of a group trails the longest, as far as brokers
   * tell. It is negative if a slave is ahead of its fixed master.
   */
  default long replicationLag(String group) {
    return 0;
  }

  /** Gives each connection from one node to another a tap, and closes those that have none. */
  default void tap(String from, String to, Supplier<LinkTap> taps) {
    throw new UnsupportedOperationException("This cluster cannot show its traffic.");
  }

  /** Returns the names of the groups. */
  List<String> groups();

  /**
   * Returns the result of the canary on each fault disk before anything started; empty without
   * disks.
   */
  default List<DiskSelfTest> selfTests() {
    return List.of();
  }

  /** Stops every node and proxy, and releases addresses. Harmless when called again. */
  @Override
  void close();
}
