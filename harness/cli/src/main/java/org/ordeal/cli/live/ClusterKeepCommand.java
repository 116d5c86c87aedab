package org.ordeal.cli.live;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cluster.ClientPrograms;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Provisions;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.StoreDisks;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.cluster.runtime.NodeClock;
import org.ordeal.cluster.systems.ProxiedSystem;
import org.ordeal.cluster.wire.PublishedPorts;
import org.ordeal.cluster.wire.RouteGateway;
import org.ordeal.faults.disk.WriteBackPolicy;
import org.ordeal.history.NodeKind;
import org.ordeal.live.manual.ClusterFile;
import org.ordeal.live.manual.ClusterFile.NodeEntry;
import org.ordeal.live.manual.LiveServer;
import org.ordeal.live.manual.ManualCluster;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.workloads.control.HostPort;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordeal cluster keep}: keeps a cluster until it is told to end; what {@code up} starts. */
@Command(
    name = "keep",
    description = "Starts a cluster and keeps it in the foreground until Ctrl-C.",
    footer = "  ordeal cluster keep --system rocketmq:5.1.0")
final class ClusterKeepCommand extends Subcommand {

  @Option(
      names = "--attached",
      description = "End when standard input does, as when the process that started this one ends.")
  boolean attached;

  @Mixin ClusterOptions options;
  @Mixin ClusterDirectory place;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = out();
    PrintWriter err = err();
    Path directory = place.path();
    // The Apache client of the live page must not log into the user's home.
    System.setProperty(ClusterCommand.CLIENT_LOG, "rmq.client.logback.xml");
    System.setProperty("rocketmq.log.root", directory.resolve("client").toString());
    System.setProperty("rocketmq.log.level", "WARN");
    ClusterSpec asked = options.spec(); // may choose the system
    SystemUnderTest system = Systems.resolve(options.tested.system, err::println);
    try (ClusterNodeFiles files = claim(system, asked);
        RunningCluster cluster = launch(system, asked, files.path(), err);
        PublishedPorts ports = PublishedPorts.open();
        RouteGateway own = gateway(cluster, address -> address);
        RouteGateway gateway = gateway(cluster, ports::publish);
        ManualCluster live =
            new ManualCluster(
                cluster,
                FaultCatalogue.ofClassPath(),
                own.address(),
                gateway.address(),
                options.rate,
                directory.resolve("client/operations"));
        LiveServer page = LiveServer.start(live, options.port)) {
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> end(page, live, cluster, files, directory)));
      ClusterFile file = describe(cluster, gateway, page.address());
      file.write(directory);
      ClusterCommand.explain(file, out);
      if (attached) {
        System.in.transferTo(OutputStream.nullOutputStream());
        System.exit(ExitCode.PASS.number());
      }
      new CountDownLatch(1).await();
      return ExitCode.PASS.number();
    } catch (ClusterException e) {
      err.println(e.getMessage());
      return ExitCode.ENVIRONMENT.number();
    } catch (IOException e) {
      throw new EnvironmentException(
          "The cluster's files in %s could not be written: %s.".formatted(directory, e), e);
    }
  }

  private ClusterNodeFiles claim(SystemUnderTest system, ClusterSpec cluster) throws IOException {
    place.claim(system.name(), cluster.topology());
    Map<String, String> properties = new HashMap<>();
    cluster.members().forEach(node -> properties.putAll(cluster.properties(node)));
    return new ClusterNodeFiles(place.path(), properties);
  }

  private RunningCluster launch(
      SystemUnderTest system, ClusterSpec cluster, Path directory, PrintWriter err)
      throws ClusterException, IOException, InterruptedException {
    return Runtimes.named("process")
        .launch(
            new Launch(
                ProxiedSystem.of(system, cluster, err::println),
                cluster,
                ClientPrograms.ofTheUser(),
                directory,
                System.nanoTime(),
                new Provisions(
                    options.faultDisks() ? new StoreDisks(WriteBackPolicy.LINUX, true) : null,
                    NodeClock.available(),
                    null),
                err::println));
  }

  /** Opens a gateway through the client node's links, so that their faults reach clients. */
  private static RouteGateway gateway(RunningCluster cluster, UnaryOperator<String> publish)
      throws IOException {
    ClusterNode client =
        cluster.nodes().stream()
            .filter(node -> node.member().kind() == NodeKind.CLIENT)
            .findFirst()
            .orElseThrow();
    return RouteGateway.open(
        client.directory().resolve("hosts"), cluster.nameServerAddresses(), publish);
  }

  private static void end(
      LiveServer page,
      ManualCluster live,
      RunningCluster cluster,
      ClusterNodeFiles files,
      Path directory) {
    page.close();
    live.close();
    cluster.close();
    try {
      files.close();
    } catch (IOException e) {
      System.err.println("The files of the nodes were not kept: " + e.getMessage());
    }
    try {
      ClusterFile.remove(directory);
    } catch (IOException e) {
      System.err.println("The file that names the cluster could not be removed: " + e.getMessage());
    }
  }

  private static ClusterFile describe(RunningCluster cluster, RouteGateway gateway, String page) {
    // Every node gets its port now, so that a cluster with too many of them does not start.
    List<String> proxies = new ArrayList<>();
    for (ClusterNode node : cluster.nodes()) {
      NodeKind kind = node.member().kind();
      if (kind == NodeKind.BROKER || kind == NodeKind.PROXY) {
        String address = gateway.address(node.name(), node.address().orElseThrow().getPort());
        if (kind == NodeKind.PROXY) {
          proxies.add(address);
        }
      }
    }
    ProcessHandle self = ProcessHandle.current();
    return new ClusterFile(
        cluster.system().name(),
        cluster.spec().topology(),
        self.pid(),
        self.info().startInstant().map(Instant::toEpochMilli).orElse(0L),
        gateway.address(),
        String.join(";", proxies),
        page,
        entries(cluster),
        new ClusterSecurity(cluster.spec()).account());
  }

  private static List<NodeEntry> entries(RunningCluster cluster) {
    return cluster.nodes().stream()
        .map(
            node ->
                new NodeEntry(
                    node.name(),
                    node.member().kind().name(),
                    node.member().group(),
                    node.address().map(HostPort::text).orElse(""),
                    node.pid().orElse(0),
                    node.directory().toString()))
        .toList();
  }
}
