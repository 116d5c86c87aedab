package org.ordeal.cluster;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.ordeal.faults.GroupCommands;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.disk.StoreLayout;
import org.ordeal.history.NodeKind;

/** One build of one piece of broker software, ready to be started. Immutable. */
public interface SystemUnderTest {

  /** Returns its name on the command line, such as {@code rocketmq:5.1.0}. */
  String name();

  /** Returns the SHA-256 over all files of the build, in hexadecimal; empty if they are unknown. */
  String digest();

  /** Returns the release of Apache RocketMQ that it is built from; empty if none is known. */
  default String release() {
    return "";
  }

  /** Returns why it cannot be run in this way, as a sentence; empty where it can. */
  Optional<String> refusal(ClusterSpec spec);

  /** Returns whether a property switches on a feature that it lacks, and so is refused. */
  default boolean lacksSwitch(Map.Entry<String, String> property) {
    return false;
  }

  /** Returns the ports that a server of such a cluster listens on; clients dial the first. */
  List<Port> ports(ClusterSpec spec, PlannedNode node);

  /** Returns the program of a broker or NameServer of such a cluster. */
  NodeProgram program(ClusterSpec spec, PlannedNode node, Addresses addresses);

  /**
   * Returns the same system, prepared to start fast as processes of this machine. The first call
   * for a build may take many seconds; a failure only costs time.
   *
   * @param progress takes a line for whoever waits
   */
  default SystemUnderTest trained(Consumer<String> progress) throws InterruptedException {
    return this;
  }

  /** Returns what the first broker is told beside its role, names, addresses and paths. */
  default Map<String, String> settings(ClusterSpec spec) {
    return spec.brokerProperties();
  }

  /** Returns what a server is told beside its role, names, addresses and paths. */
  default Map<String, String> settings(ClusterSpec spec, PlannedNode node) {
    return node.kind() == NodeKind.BROKER && !spec.files().containsKey(node.name())
        ? settings(spec)
        : spec.properties(node);
  }

  /** Returns the classes of the files in a broker's store. */
  default StoreLayout layout() {
    return StoreLayout.ROCKETMQ;
  }

  /**
   * Returns the commands to the broker groups of such a cluster; empty where they take none.
   *
   * @param addresses where the harness dials a port of a node
   */
  default Optional<GroupCommands> commands(
      ClusterSpec spec, BiFunction<PlannedNode, Port, InetSocketAddress> addresses) {
    return Optional.empty();
  }
}
