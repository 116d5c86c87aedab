package org.ordeal.faults;

import eu.rekawek.toxiproxy.Proxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.StoreLayout;

/**
 * A running cluster as faults see it.
 *
 * <p>Safe for use by several threads: several faults may be active at once, on the same nodes and
 * links.
 */
public interface FaultEnvironment {

  /** Which needs of faults it meets. */
  Set<FaultRequirement> offers();

  /** Every node, brokers first, then NameServers, then clients, each by number. */
  List<? extends TargetNode> targets();

  /**
   * The node of that name.
   *
   * @throws IllegalArgumentException where there is none
   */
  default TargetNode target(String name) {
    return targets().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("No node is called '" + name + "'."));
  }

  /**
   * Every link that {@code from} dials to {@code to}, one for each port; empty where it never dials
   * it.
   */
  List<NetworkLink> links(String from, String to);

  /**
   * Lets a node's name lead to another address from now on, and closes the former address.
   *
   * @return the evidence, a line for each link that has moved
   * @throws FaultException where a peer could not follow, or the change was not seen
   */
  default List<String> changeAddress(String node) throws FaultException {
    throw new FaultException("This runtime cannot give %s another address.".formatted(node));
  }

  /**
   * Kills a node as a loss of power does: until {@link #powerOn}, its peers get no close on their
   * connections, and no refusal of new ones. May be repeated. An environment without links only
   * kills the node.
   */
  default void powerOff(String node) throws FaultException, InterruptedException {
    target(node).kill();
  }

  /**
   * Gives a node's machine its power back, which resets the connections of its peers. Starts no
   * process, and does nothing to a machine that has power.
   */
  default void powerOn(String node) throws FaultException {}

  /**
   * Returns who leads a group now, by asking its nodes over the wire; empty where nobody claims to,
   * or where several do in the same term.
   */
  Optional<String> leader(String group) throws InterruptedException;

  /**
   * The NameServer whose controller leads, by asking them over the wire; empty where there are no
   * controllers, or none claims to lead.
   */
  default Optional<String> controllerLeader() throws InterruptedException {
    return Optional.empty();
  }

  /**
   * Sends a message to a broker, and returns its words if it answers that it takes no writes; empty
   * if it takes the message, gives another answer or none, or cannot be asked.
   */
  default Optional<String> refusesWrites(String broker) {
    return Optional.empty();
  }

  /**
   * Returns whether a controller says that every SyncStateSet is complete; empty without
   * controllers.
   */
  default Optional<Boolean> allInSync() {
    return Optional.empty();
  }

  /** Sends a message to a broker, and returns whether it is acknowledged. */
  default boolean acknowledges(String broker) {
    return refusesWrites(broker).isEmpty();
  }

  /** Takes the permission to write from a broker until its next start, as an operator does. */
  default void forbidWrites(String broker) {}

  /**
   * Returns how many of a broker's messages a consumer group has not committed; empty if unknown.
   */
  default OptionalLong backlog(String broker, String consumers) {
    return OptionalLong.empty();
  }

  /**
   * Reads the settings back from a node that now runs the system of {@link
   * FaultRequirement#UPGRADE}.
   *
   * @throws FaultException if a setting of the harness or of the guarantee is not in force
   */
  default void confirmUpgrade(String node) throws FaultException {}

  /** Returns whether a node is the slave of a fixed master. */
  default boolean isSlave(PlannedNode node) {
    return false;
  }

  /** Returns whether the upgrade makes a slave of a fixed master, or a master of a slave. */
  default boolean upgradeChangesRole(PlannedNode node) {
    return false;
  }

  /** Asks a broker where its commit log ends, in bytes; empty if it does not tell in a second. */
  default OptionalLong logEnd(String broker) {
    return OptionalLong.empty();
  }

  /** Returns the files of a broker's commit log, as this process can reach them. */
  default List<Path> logFiles(String broker) throws IOException {
    return List.of();
  }

  /** Which faults hold which nodes; one object for the life of the environment. */
  NodeClaims claims();

  /**
   * The fault disks, one under each broker's store and called as the broker; empty where {@link
   * #offers} has no {@link FaultRequirement#DISK}.
   */
  default Optional<DiskControl> disks() {
    return Optional.empty();
  }

  /** Returns the classes of the files on the brokers' disks. */
  default StoreLayout layout() {
    return StoreLayout.ROCKETMQ;
  }

  /**
   * The proxy between a node's fault disk and its storage; empty where {@link #offers} has no
   * {@link FaultRequirement#DISK_LINK}, and for a node that has no disk.
   */
  default Optional<Proxy> diskLink(String node) {
    return Optional.empty();
  }

  /**
   * Commands to the broker groups; empty where {@link #offers} has no {@link
   * FaultRequirement#COMMANDS}.
   */
  default Optional<GroupCommands> commands() {
    return Optional.empty();
  }

  /** Returns how long a fault waits for a leader: as long as the cluster may take to recover. */
  default Duration recoveryTimeout() {
    return Duration.ofSeconds(15);
  }

  /** Nanoseconds since the start of the run. */
  long nanos();

  /** Lets time pass on the clock of {@link #nanos}. */
  default void sleep(Duration time) throws InterruptedException {
    Thread.sleep(time);
  }
}
