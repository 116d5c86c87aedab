package org.ordeal.cluster.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.process.LoopbackProxies;
import org.ordeal.cluster.process.SlotAddresses;
import org.ordeal.cluster.runtime.Disks;
import org.ordeal.cluster.runtime.NodeSoftware;
import org.ordeal.cluster.runtime.ServingCluster;
import org.ordeal.cluster.runtime.Teardown;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.toxiproxy.EmbeddedToxiproxy;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.patch.JdkPatch;

/**
 * The runtime {@code simulation}: every node is a simulated process, with the addresses and proxies
 * of the runtime {@code process}. Only a harness that is itself simulated can launch a cluster.
 */
public final class SimulationRuntime implements ClusterRuntime {

  /** Returns the digest of this build of Ordeal. Any change of it can change what a seed does. */
  public static String digest() {
    return Digests.ofClassPath(System.getProperty("java.class.path"));
  }

  @Override
  public String name() {
    return RunSpec.Servers.SIMULATION;
  }

  @Override
  public String description() {
    return "the whole cluster in one JVM under virtual time; fast, and the same for the same seed";
  }

  @Override
  public Set<FaultRequirement> offers() {
    return EnumSet.complementOf(EnumSet.of(FaultRequirement.DISK_LINK));
  }

  @Override
  public Optional<String> missing() {
    return JdkPatch.refusal(Runtime.version(), System.getProperty("os.name"));
  }

  @Override
  public String obtainToxiproxy(Consumer<String> progress) {
    return "Ordeal's embedded Toxiproxy, simulated";
  }

  @Override
  public RunningCluster launch(Launch launch) throws ClusterException, InterruptedException {
    if (!Runtimes.simulating()) {
      throw new ImpossibleException(
          "A simulated cluster exists only within a run: this command needs --runtime process or container.");
    }
    check(launch);
    Teardown teardown = new Teardown();
    try {
      var addresses = new SlotAddresses(nextSlot(), launch.spec(), launch.directory(), false);
      EmbeddedToxiproxy toxiproxy = EmbeddedToxiproxy.start("127.0.0.1", 0);
      teardown.add(toxiproxy::close);
      Disks disks = Disks.simulate(launch, addresses::store, SimulatedDisk::new, teardown);
      List<ClusterNode> nodes = new ArrayList<>();
      for (PlannedNode member : launch.spec().members()) {
        Files.createDirectories(addresses.store(member));
        NodeSoftware software =
            NodeSoftware.install(
                launch,
                launch.system(),
                launch.provisions().upgrade(),
                member,
                addresses,
                UnaryOperator.identity());
        nodes.add(new SimulatedNode(member, software, addresses, launch.ports(member, addresses)));
      }
      var proxies = new LoopbackProxies(toxiproxy, addresses);
      return new ServingCluster(launch, addresses, proxies, disks, nodes, teardown).start();
    } catch (IOException e) {
      teardown.run();
      throw new EnvironmentException("The simulated nodes could not be prepared: " + e + ".", e);
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      teardown.run();
      throw e;
    }
  }

  /** Gives each cluster of a trial addresses of its own. */
  private static int nextSlot() {
    return SimulatedProcess.current()
        .service(AtomicInteger.class, AtomicInteger::new)
        .getAndIncrement();
  }
}
