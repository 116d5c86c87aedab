package org.ordeal.cluster.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.Disks;
import org.ordeal.cluster.runtime.NodeClock;
import org.ordeal.cluster.runtime.Readiness;
import org.ordeal.cluster.runtime.ServingCluster;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;

/** The runtime {@code process}: every node is a JVM on this machine. */
public final class ProcessRuntime implements ClusterRuntime {

  private final Path slots;

  /** Keeps slots in the user's cache directory. */
  public ProcessRuntime() {
    this(Slot.standardDirectory());
  }

  ProcessRuntime(Path slots) {
    this.slots = slots;
  }

  @Override
  public String name() {
    return "process";
  }

  @Override
  public String description() {
    return "every node a process on this machine; nothing to install";
  }

  @Override
  public Set<FaultRequirement> offers() {
    Set<FaultRequirement> offered = ServingCluster.offered();
    offered.add(FaultRequirement.UPGRADE);
    return offered;
  }

  @Override
  public Optional<String> missing() {
    if (!System.getProperty("os.name").equals("Linux")) {
      return Optional.of(
          "The process runtime needs Linux, where every address of 127.0.0.0/8 answers and /proc tells of processes; this is %s. Take --runtime container."
              .formatted(System.getProperty("os.name")));
    }
    return Optional.empty();
  }

  /** Stops what runs that were killed left on this machine, and says so. */
  public static void sweep(Consumer<String> progress) {
    Slot.sweep(Slot.standardDirectory(), progress);
  }

  @Override
  public RunningCluster launch(Launch launch) throws ClusterException, InterruptedException {
    check(launch);
    Slot.sweep(slots, launch.progress());
    Slot slot = Slot.reserve(slots, launch.progress());
    @Nullable ProxyLinks links = null;
    @Nullable Disks disks = null;
    ProcessCluster cluster;
    try {
      SlotAddresses addresses =
          new SlotAddresses(
              slot.number(), launch.spec(), launch.directory().toAbsolutePath().normalize());
      Capacity.check(launch.system(), launch.spec(), addresses, launch.directory());
      links = ProxyLinks.open(launch.system(), launch.spec(), addresses);
      if (launch.disks() != null) {
        disks = Disks.mount(launch, addresses::store);
        ProcStat.read(disks.daemon().pid())
            .ifPresent(stat -> slot.register().process(stat, "the daemon of the fault disks"));
      }
      Spawner spawner = new Spawner();
      cluster =
          new ProcessCluster(
              launch,
              slot,
              addresses,
              links,
              disks,
              spawner,
              nodes(launch, addresses, spawner, slot.register()));
    } catch (RuntimeException e) {
      if (disks != null) {
        disks.close();
      }
      if (links != null) {
        links.close();
      }
      slot.close();
      throw e;
    }
    new Readiness(launch, cluster).startOrClose();
    return cluster;
  }

  private static List<ClusterNode> nodes(
      Launch launch, SlotAddresses addresses, Spawner spawner, Register register) {
    List<ClusterNode> nodes = new ArrayList<>();
    for (PlannedNode member : launch.spec().members()) {
      if (member.kind() == NodeKind.CLIENT && launch.clients().outside()) {
        OutsideClient client = new OutsideClient(member, addresses.directory(member));
        prepare(member, () -> client.prepare(hosts(launch, member, addresses)));
        nodes.add(client);
        continue;
      }
      boolean client = member.kind() == NodeKind.CLIENT;
      NodeProgram program =
          client
              ? launch.clients().program(member, addresses)
              : launch.system().program(launch.spec(), member, addresses);
      SystemUnderTest upgrade = launch.upgrade();
      NodeProcess.Software other =
          client || upgrade == null
              ? null
              : new NodeProcess.Software(
                  upgrade.name(), upgrade.program(launch.spec(), member, addresses));
      List<InetSocketAddress> ports =
          launch.system().ports(launch.spec(), member).stream()
              .map(port -> addresses.real(member, port))
              .toList();
      NodeProcess node =
          new NodeProcess(
              member,
              new NodeProcess.Software(launch.system().name(), program),
              other,
              addresses.directory(member),
              addresses.store(member),
              ports,
              spawner,
              register,
              NodeClock.of(launch, member, addresses.directory(member)));
      prepare(member, () -> node.prepare(hosts(launch, member, addresses)));
      nodes.add(node);
    }
    return nodes;
  }

  private interface Preparation {
    void run() throws IOException;
  }

  private static void prepare(PlannedNode member, Preparation files) {
    try {
      files.run();
    } catch (IOException e) {
      throw new EnvironmentException(
          "The directory of %s could not be written: %s.".formatted(member.name(), e), e);
    }
  }

  private static String machineName() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException e) {
      return "";
    }
  }

  /** A node's own view of names: itself where it is, everybody else at a proxy. */
  private static String hosts(Launch launch, PlannedNode viewer, SlotAddresses addresses) {
    StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
    // RocketMQ's clients look this machine's own name up, which may be in no hosts file and no DNS.
    String machine = machineName();
    if (!machine.isEmpty()) {
      hosts.append("127.0.0.1 ").append(machine).append('\n');
    }
    for (PlannedNode member : launch.spec().members()) {
      hosts
          .append(
              member.equals(viewer)
                  ? addresses.bindAddress(member)
                  : addresses.viewAddress(viewer, member))
          .append(' ')
          .append(member.name())
          .append('\n');
    }
    return hosts.toString();
  }
}
