package org.ordeal.cluster.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;

/** Refuses a cluster that this machine cannot carry, before anything is started. */
final class Capacity {

  // Resident sizes seen with the heaps that systems are given.
  private static final int BROKER_MEBIBYTES = 300;
  private static final int NAME_SERVER_MEBIBYTES = 90;
  private static final int CLIENT_MEBIBYTES = 200;

  // Commit log, consume queues and index of a broker that has just started.
  private static final int STORE_MEBIBYTES = 100;

  private Capacity() {}

  /**
   * Checks memory, disk space and ports.
   *
   * @throws EnvironmentException with a sentence, for the first resource that is insufficient
   */
  static void check(
      SystemUnderTest system, ClusterSpec spec, SlotAddresses addresses, Path directory) {
    memory(spec, Machine.availableMebibytes());
    room(spec, directory);
    for (PlannedNode member : spec.members()) {
      for (Port port : system.ports(spec, member)) {
        free(member, port, addresses);
      }
    }
  }

  static void memory(ClusterSpec spec, Optional<Long> available) {
    int broker = spec.jvms() == JvmProfile.SPEED ? 2_048 : BROKER_MEBIBYTES;
    long needed =
        (long) spec.brokers().size() * broker
            + (long) (spec.nameServers() + spec.members(NodeKind.CONTROLLER).size())
                * NAME_SERVER_MEBIBYTES
            + (long) spec.proxies() * broker
            + (long) spec.clients() * CLIENT_MEBIBYTES;

    if (available.isPresent() && available.get() < needed) {
      throw new EnvironmentException(
          "A cluster of %d brokers, %d NameServers and %d client nodes needs about %,d MiB of memory, and this machine has %,d MiB available: stop other programs, or use fewer nodes."
              .formatted(
                  spec.brokers().size(),
                  spec.nameServers(),
                  spec.clients(),
                  needed,
                  available.get()));
    }
  }

  private static void room(ClusterSpec spec, Path directory) {
    try {
      Files.createDirectories(directory);
      long usable = directory.toFile().getUsableSpace() >> 20;
      long needed = (long) spec.brokers().size() * STORE_MEBIBYTES;
      if (usable < needed) {
        throw new EnvironmentException(
            "The stores of %d brokers need at least %,d MiB, and %s has %,d MiB left: name another place with --store."
                .formatted(spec.brokers().size(), needed, directory, usable));
      }
    } catch (IOException e) {
      throw new EnvironmentException(
          "The directory %s cannot be written: %s. Name another place with --store."
              .formatted(directory, e),
          e);
    }
  }

  private static void free(PlannedNode member, Port port, SlotAddresses addresses) {
    InetSocketAddress wanted = addresses.real(member, port);
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(
          port.wildcard()
              ? new InetSocketAddress(InetAddress.ofLiteral("0.0.0.0"), wanted.getPort())
              : wanted);
    } catch (IOException e) {
      throw new EnvironmentException(
          "The %s %s needs the port %d (%s) at %s, which is not available: %s. Another program may hold it; 'ss -ltnp' shows which."
              .formatted(
                  member.kind().describe(),
                  member.name(),
                  wanted.getPort(),
                  port.name(),
                  port.wildcard() ? "every address" : addresses.bindAddress(member),
                  e.getMessage()),
          e);
    }
  }
}
