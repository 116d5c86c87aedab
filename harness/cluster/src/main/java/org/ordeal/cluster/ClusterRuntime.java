package org.ordeal.cluster;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;

/**
 * A way to make nodes, found by {@link java.util.ServiceLoader}: {@code process} or {@code
 * container}. Has a public constructor without parameters and holds no state.
 */
public interface ClusterRuntime {

  /** Returns its name on the command line. */
  String name();

  /** Returns a description in one clause. */
  String description();

  /** Returns the requirements of faults that its clusters can meet on this machine. */
  Set<FaultRequirement> offers();

  /**
   * Returns why this machine lacks what the runtime needs, as a sentence; empty where it has it.
   */
  Optional<String> missing();

  /**
   * Fetches the Toxiproxy server for the links between nodes, if that is needed, and returns its
   * name for reports.
   *
   * @param progress takes a line for each download
   */
  default String obtainToxiproxy(Consumer<String> progress) {
    return "Ordeal's embedded Toxiproxy";
  }

  /**
   * Refuses a launch that cannot succeed here.
   *
   * @throws UsageException where the system cannot be run in this way
   * @throws EnvironmentException where the machine lacks what the runtime needs
   */
  default void check(Launch launch) {
    requireAvailable();
    Systems.requireSupport(launch.system(), launch.spec());
  }

  /** Throws an {@link EnvironmentException} if this machine lacks something. */
  default void requireAvailable() {
    Optional<String> missing = missing();
    if (missing.isPresent()) {
      throw new EnvironmentException(missing.get());
    }
  }

  /**
   * Starts a cluster and returns once every node serves and every group has a route with a leader.
   *
   * @throws UsageException where the system cannot be run in this way
   * @throws EnvironmentException where the machine lacks something: an address, a port, memory,
   *     room
   * @throws ClusterException where a node ended, or the cluster was not ready within the bound; the
   *     message has the node's last log lines. Everything that was started has been stopped
   */
  RunningCluster launch(Launch launch) throws ClusterException, InterruptedException;

  /**
   * Everything that a launch needs.
   *
   * @param system what to run
   * @param spec how
   * @param clients what client nodes run; unused where the specification has none
   * @param directory the run's directory; each node gets {@code nodes/<name>/} below it
   * @param originNanos {@link System#nanoTime} at the start of the run
   * @param provisions what faults will need
   * @param progress takes a line for whoever waits
   */
  record Launch(
      SystemUnderTest system,
      ClusterSpec spec,
      ClientPrograms clients,
      Path directory,
      long originNanos,
      Provisions provisions,
      Consumer<String> progress) {

    /** Returns this launch with the system and the settings that an upgrade leads to, if any. */
    public Launch upgraded() {
      SystemUnderTest next = Objects.requireNonNullElse(provisions.upgrade(), system);
      ClusterSpec changed = Objects.requireNonNullElse(provisions.upgraded(), spec);
      return new Launch(next, changed, clients, directory, originNanos, provisions, progress);
    }

    /** Returns the directory of a node on this machine. */
    public Path directory(PlannedNode node) {
      return directory.toAbsolutePath().normalize().resolve("nodes").resolve(node.name());
    }

    /** Returns the program of a node. */
    public NodeProgram program(PlannedNode node, Addresses addresses) {
      return node.kind() == NodeKind.CLIENT
          ? clients.program(node, addresses)
          : system.program(spec, node, addresses);
    }

    /** Returns where the harness dials the ports of a node; the port for clients first. */
    public List<InetSocketAddress> ports(PlannedNode node, Addresses addresses) {
      return system.ports(spec, node).stream().map(port -> addresses.real(node, port)).toList();
    }
  }
}
