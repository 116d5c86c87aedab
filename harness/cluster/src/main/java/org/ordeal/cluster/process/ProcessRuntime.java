package org.ordeal.cluster.process;

import java.io.IOException;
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
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.BrokerJvm;
import org.ordeal.cluster.runtime.Disks;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.runtime.NodeClock;
import org.ordeal.cluster.runtime.NodeSoftware;
import org.ordeal.cluster.runtime.ProxyLinks.ProxyServer;
import org.ordeal.cluster.runtime.ServingCluster;
import org.ordeal.cluster.runtime.Teardown;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.toxiproxy.EmbeddedToxiproxy;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.run.RunInfo;

/** The runtime {@code process}: every node is a JVM on this machine. */
public final class ProcessRuntime implements ClusterRuntime {

  private final Path slots = Machine.cache("slots");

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
          "Clusters need Linux, and this is %s. Run Ordeal in its container: the install.sh of a release sets that up, and in JUnit OrdealContainer does. By hand: docker run --rm -it --init --pull never --user 0 --device /dev/fuse --cap-add SYS_ADMIN --security-opt apparmor=unconfined -p 127.0.0.1:8137-8160:8137-8160 -v ordeal:/data -v \"$PWD:/project\" -w /project ordeal/harness:%s test"
              .formatted(
                  System.getProperty("os.name"),
                  RunInfo.class.getPackage().getImplementationVersion()));
    }
    return Optional.empty();
  }

  /** Stops and reports the leftovers of killed runs on this machine. */
  public static void sweep(Consumer<String> progress) {
    Slot.sweep(Machine.cache("slots"), progress);
  }

  @Override
  public RunningCluster launch(Launch launch) throws ClusterException, InterruptedException {
    check(launch);
    SystemUnderTest system = launch.system().trained(launch.progress());
    SystemUnderTest upgrade = launch.provisions().upgrade();
    upgrade = upgrade == null ? null : upgrade.trained(launch.progress());
    Slot.sweep(slots, launch.progress());
    Slot slot = Slot.reserve(slots, launch.progress());
    Teardown teardown = new Teardown();
    teardown.add(slot::close);
    try {
      SlotAddresses addresses =
          new SlotAddresses(
              slot.number(),
              launch.spec(),
              launch.directory().toAbsolutePath().normalize(),
              launch.provisions().direct());
      Capacity.check(launch.system(), launch.spec(), addresses, launch.directory());
      EmbeddedToxiproxy toxiproxy = EmbeddedToxiproxy.start("127.0.0.1", 0);
      teardown.add(toxiproxy::close);
      Disks disks = Disks.mount(launch, addresses::store, teardown);
      if (disks != null) {
        ProcStat.read(disks.daemonPid().orElseThrow())
            .ifPresent(stat -> slot.register().process(stat, "the daemon of the fault disks"));
      }
      Spawner spawner = new Spawner();
      teardown.add(spawner::close);
      List<ClusterNode> nodes = new ArrayList<>();
      for (PlannedNode member : launch.spec().members()) {
        nodes.add(node(launch, system, upgrade, member, addresses, spawner, slot.register()));
      }
      ProxyServer proxies = new LoopbackProxies(toxiproxy, addresses);
      RunningCluster cluster =
          new ServingCluster(launch, addresses, proxies, disks, nodes, teardown).start();
      if (launch.spec().nodes() > 1
          && nodes.getFirst() instanceof NodeProcess broker
          && broker.lacksNames()) {
        launch
            .progress()
            .accept(
                "The broker has not loaded Ordeal's library: it is linked statically, or Ordeal was built without a C compiler. It cannot resolve peers such as n0, unless it reads the file 'hosts' in its working directory.");
      }
      return cluster;
    } catch (IOException e) {
      teardown.run();
      throw new EnvironmentException(
          "The nodes and proxies in %s could not be prepared: %s.".formatted(launch.directory(), e),
          e);
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      teardown.run();
      throw e;
    }
  }

  /** Creates a node and writes its directory. */
  private static ClusterNode node(
      Launch launch,
      SystemUnderTest system,
      @Nullable SystemUnderTest upgrade,
      PlannedNode member,
      SlotAddresses addresses,
      Spawner spawner,
      ProcessRegister register)
      throws IOException {
    Path directory = Files.createDirectories(addresses.directory(member));
    boolean client = member.kind() == NodeKind.CLIENT;
    if (client && launch.clients().outside(member)) {
      return new OutsideClient(member, directory);
    }
    BrokerJvm jvm = BrokerJvm.chosen();
    NodeSoftware software =
        NodeSoftware.install(
            launch,
            system,
            upgrade,
            member,
            addresses,
            program -> jvm.adapt(program, member, directory, directory));
    return new NodeProcess(
        member,
        software,
        directory,
        Files.createDirectories(addresses.store(member)),
        launch.ports(member, addresses),
        spawner,
        register,
        NodeClock.of(launch, member, directory));
  }
}
