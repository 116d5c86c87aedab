package org.ordeal.conformance;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.Nullable;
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
import org.ordeal.cluster.runtime.MountTrial;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.conformance.CaseFiles.Area;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.workloads.control.HostPort;
import tools.jackson.databind.JsonNode;

/** Finds or starts the broker that is tested. */
public final class Targets {

  /** Id of a broker that accepts writes. */
  private static final String MASTER = "0";

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /**
   * Settings under which the answers are recorded: no case waits for minutes, and Apache's threads,
   * each of which has buffers for the largest message, fit into a small JVM.
   */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "maxMessageSize", "262144",
          "transactionCheckInterval", "1000",
          "transactionTimeOut", "1000",
          "recallMessageEnable", "true",
          "enablePropertyFilter", "true");

  private Targets() {}

  /**
   * Starts a broker and a NameServer.
   *
   * @param properties of the broker, beside the usual settings and in place of them
   * @param directory where their files go
   * @param progress takes a line for whoever waits
   * @throws ClusterException where they do not serve in time
   */
  public static RunningCluster launch(
      SystemUnderTest system,
      Map<String, String> properties,
      Path directory,
      Consumer<String> progress)
      throws ClusterException, InterruptedException {
    return launch(system, properties, Restart.STOP, directory, progress);
  }

  /** Returns why brokers with these properties get no faults of disks; empty if they get them. */
  static Optional<String> whyNoDisks(Map<String, String> properties) {
    if (Flush.ASYNC.property().equalsIgnoreCase(properties.get("flushDiskType"))) {
      return Optional.of("ASYNC_FLUSH may lose what is not synced.");
    }
    FuseSupport fuse = MountTrial.fuse();
    return fuse.available() ? Optional.empty() : Optional.of(fuse.reason());
  }

  static Path directory(RunningCluster cluster) {
    return cluster.node("n0").directory().resolve("../..").normalize();
  }

  /** Starts another cluster like one that runs, with its files below those of that one. */
  static RunningCluster launchLike(RunningCluster model, Area area, Restart restart)
      throws ClusterException, InterruptedException {
    Map<String, String> properties = new TreeMap<>(model.spec().brokerProperties());
    if (area.expires()) {
      properties.putAll(AreaCluster.smallFiles(Systems.traits(model.system().name())));
    }
    properties.putAll(area.properties());
    try {
      Path directory =
          Files.createTempDirectory(
              directory(model), "%s-%s-".formatted(area.name(), restart).toLowerCase(Locale.ROOT));
      return launch(model.system(), properties, restart, directory, _ -> {});
    } catch (IOException e) {
      throw new EnvironmentException(
          "The area %s has no cluster: %s".formatted(area.name(), e.getMessage()), e);
    }
  }

  static RunningCluster launch(
      SystemUnderTest system,
      Map<String, String> properties,
      Restart restart,
      Path directory,
      Consumer<String> progress)
      throws ClusterException, InterruptedException {
    int brokers = restart.brokers();
    boolean disks = restart.usesDisks() && whyNoDisks(properties).isEmpty();
    Flush flush = disks ? Flush.SYNC : Flush.ASYNC;
    Topology topology = brokers == 1 ? Topology.SINGLE : Topology.DLEDGER;
    Map<String, String> settings = new TreeMap<>(SETTINGS);
    if (brokers > 1) {
      // On a busy machine, an election that no case expects would look like a difference.
      settings.put("ordealElectionTimeoutMillis", "3000");
    }
    settings.putAll(properties);
    settings.keySet().removeIf(AccessSettings::isSwitch); // The cases are unsigned, byte for byte.
    return Runtimes.local()
        .launch(
            new Launch(
                system,
                new ClusterSpec(topology, flush, 1, brokers, 1, 0, 0, settings, Map.of(), true),
                ClientPrograms.ofTheUser(),
                directory,
                System.nanoTime(),
                disks ? new Provisions(StoreDisks.PLAIN, false, null) : Provisions.NONE,
                progress));
  }

  /** Returns the leader of a cluster that {@link #launch} started. */
  public static Target of(RunningCluster cluster) {
    InetSocketAddress first = cluster.node("n0").address().orElseThrow();
    Target told =
        discover(cluster.system().name(), cluster.node("ns0").address().orElseThrow(), first);
    InetSocketAddress leader =
        cluster.nodes().stream()
            .filter(node -> told.announced().startsWith(node.name() + ":"))
            .findAny()
            .flatMap(ClusterNode::address)
            .orElse(first);
    return new Target(
        told.system(),
        told.nameServer(),
        leader,
        told.announced(),
        told.brokerName(),
        told.clusterName(),
        cluster);
  }

  /**
   * Asks a NameServer for its broker.
   *
   * @param system name of the system, possibly empty
   * @param broker where the broker is dialled; null for the address that the NameServer tells
   * @throws EnvironmentException where the NameServer does not answer, or there is no broker
   */
  public static Target discover(
      String system, InetSocketAddress nameServer, @Nullable InetSocketAddress broker) {
    try {
      WireCommand answer =
          WireConnection.call(
              WireEndpoint.plain(nameServer), RequestCode.GET_BROKER_CLUSTER_INFO, TIMEOUT);
      for (JsonNode found : answer.json().path("brokerAddrTable")) {
        String announced = found.path("brokerAddrs").path(MASTER).asString("");
        if (announced.lastIndexOf(':') > 0) {
          InetSocketAddress told = HostPort.parse(announced);
          if (broker == null && told.isUnresolved()) {
            throw new EnvironmentException(
                "The broker announces the address %s, which this machine cannot resolve; name one with --broker."
                    .formatted(announced));
          }
          return new Target(
              system,
              nameServer,
              broker == null ? told : broker,
              announced,
              found.path("brokerName").asString(""),
              found.path("cluster").asString(""),
              null);
        }
      }
      throw new EnvironmentException(
          "The NameServer at %s knows no master broker.".formatted(nameServer));
    } catch (IOException | IllegalArgumentException e) {
      throw new EnvironmentException(
          "The NameServer at %s did not say which brokers there are: %s.".formatted(nameServer, e),
          e);
    }
  }
}
