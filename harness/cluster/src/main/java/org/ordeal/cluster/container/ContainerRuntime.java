package org.ordeal.cluster.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.image.Images;
import org.ordeal.cluster.runtime.BrokerJvm;
import org.ordeal.cluster.runtime.Disks;
import org.ordeal.cluster.runtime.HostsFile;
import org.ordeal.cluster.runtime.NodeClock;
import org.ordeal.cluster.runtime.ServingCluster;
import org.ordeal.cluster.runtime.Teardown;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.PlannedNode;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/** The runtime {@code container}: every node is a container on a network of its own. */
public final class ContainerRuntime implements ClusterRuntime {

  @Override
  public String name() {
    return "container";
  }

  @Override
  public String description() {
    return "every node a container, alone with Toxiproxy on its network; needs a container engine";
  }

  @Override
  public Set<FaultRequirement> offers() {
    return ServingCluster.offered();
  }

  @Override
  public Optional<String> missing() {
    return Engine.missing();
  }

  @Override
  public String obtainToxiproxy(Consumer<String> progress) {
    return switch (ToxiproxyServer.chosen(
        () -> NodeImages.obtainToxiproxy(Engine.connect().client(), progress))) {
      case ORIGINAL -> "Shopify's Toxiproxy";
      case EMBEDDED -> ClusterRuntime.super.obtainToxiproxy(progress);
    };
  }

  /** Removes and reports the leftovers of killed runs in the engine, if there is an engine. */
  public static void sweep(Consumer<String> progress) {
    if (Engine.unfit().isEmpty()) {
      Engine.connect().sweep().ifPresent(progress);
    }
  }

  @Override
  public RunningCluster launch(Launch launch) throws ClusterException, InterruptedException {
    check(launch);
    Engine engine = Engine.connect();
    sweep(launch.progress());
    Disks.sweep(launch.progress());
    String run =
        Long.toString(ProcessHandle.current().pid(), 36)
            + "-"
            + Long.toString(System.nanoTime() & 0xffffffffL, 36);
    NodeImages images = new NodeImages(engine.client(), Images.standard(), launch.progress());
    ToxiproxyServer server = ToxiproxyServer.chosen(() -> NodeImages.hasToxiproxy(engine.client()));
    String image = server.image(images);
    GenericContainer<?> toxiproxy = server.container(image);
    engine.describe(toxiproxy, image, "toxiproxy", "ordeal-%s-toxiproxy".formatted(run));
    Teardown teardown = atExit();
    try {
      ToxiproxyGateway proxies = new ToxiproxyGateway(engine, toxiproxy, launch.spec(), run);
      teardown.add(proxies::close);
      ContainerNetworks networks = proxies.start();
      List<ClusterNode> nodes = new ArrayList<>();
      for (PlannedNode member : launch.spec().members()) {
        nodes.add(node(launch, member, engine, images, networks, run));
      }
      // A bind mount takes along what is mounted below it when the container is started.
      Disks disks = Disks.mount(launch, node -> launch.directory(node).resolve("store"), teardown);
      return new ServingCluster(launch, networks.addresses(), proxies, disks, nodes, teardown)
          .start();
    } catch (IOException e) {
      teardown.run();
      throw new EnvironmentException(
          "The nodes in %s could not be prepared: %s.".formatted(launch.directory(), e), e);
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      teardown.run();
      throw e;
    }
  }

  /** Returns a teardown that runs at JVM shutdown at the latest: containers would outlive it. */
  private static Teardown atExit() {
    Teardown teardown = new Teardown();
    Thread hook = Thread.ofPlatform().unstarted(teardown::run);
    Runtime.getRuntime().addShutdownHook(hook);
    teardown.add(
        () -> {
          try {
            Runtime.getRuntime().removeShutdownHook(hook);
          } catch (IllegalStateException goingDown) {
            // The hook is running, or about to.
          }
        });
    return teardown;
  }

  /** Describes a node's container and writes its directory. */
  @SuppressWarnings("resource") // removed by ContainerNode.destroy
  private static ContainerNode node(
      Launch launch,
      PlannedNode member,
      Engine engine,
      NodeImages images,
      ContainerNetworks networks,
      String run)
      throws IOException {
    Path directory = launch.directory(member);
    NodeProgram program =
        BrokerJvm.chosen()
            .adapt(
                launch.program(member, networks.addresses()),
                member,
                directory,
                ContainerAddresses.MOUNT);
    if (program.isForeign()) {
      throw new UsageException(
          "Only Java programs can run in containers: drop --runtime container.");
    }
    Files.createDirectories(directory.resolve("store"));
    program.writeFiles(directory);
    String image =
        images.java(
            member.kind().isClientOfBrokers() ? member.group() : launch.system().name(),
            program.classPath(),
            program.javaHome().orElse(null));
    GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(image));
    engine.describe(container, image, "node", ContainerNetworks.name(run, member));
    NodeClock clock = NodeClock.of(launch, member, directory);
    if (clock != null) {
      container.withEnv(NodeClock.environment(ContainerAddresses.MOUNT));
    }
    container.withEnv(program.environment());
    List<String> command = new ArrayList<>(HostsFile.jvmFlags(member, ContainerAddresses.MOUNT));
    command.addAll(
        program.javaArguments(ContainerAddresses.MOUNT, Images.classPath(program.classPath())));
    container.withCommand(command.toArray(String[]::new));
    Engine.bind(container, directory);
    container.withNetworkMode(networks.id(member));
    container.withCreateContainerCmdModifier(
        create ->
            create
                .withHostName(member.name())
                .withIpv4Address(networks.addresses().bindAddress(member)));
    return new ContainerNode(
        member, directory, launch.ports(member, networks.addresses()), container, engine, clock);
  }
}
