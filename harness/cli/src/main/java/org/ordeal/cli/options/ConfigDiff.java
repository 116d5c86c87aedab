package org.ordeal.cli.options;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.RocketmqProvider;
import org.ordeal.history.NodeKind;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.deployment.Deployment.Component;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec.Servers;
import picocli.CommandLine.ParseResult;

/**
 * The cluster of the files of {@code --like}, and how its shape differs from theirs.
 *
 * @param messages what the cluster has in common with the files
 * @param caveats the reasons why a verdict may not hold for the cluster of the files
 */
record ConfigDiff(Servers servers, List<String> messages, List<String> caveats) {
  static final String ERRORS =
      "Your files have errors, so your cluster may not work where this one does: see 'ordeal lint' on ";

  /**
   * Sets the options of a cluster, its system too, to what files describe.
   *
   * @param given the command line
   * @param grpc whether the workload can go through a proxy
   * @param oneGroup whether the command tests only the weakest group
   * @throws UsageException where the files cannot be read, or the command line contradicts them
   */
  static ConfigDiff adopt(
      List<Path> paths,
      SystemOptions tested,
      SizeOptions size,
      ParseResult given,
      boolean grpc,
      boolean oneGroup) {
    if (given.hasMatchedOption("--topology")) {
      throw new UsageException(
          "--topology cannot be combined with files: they already describe the cluster.");
    }
    if (given.hasMatchedOption("--flush")) {
      overrideFlush(tested);
    }
    List<String> caveats = new ArrayList<>();
    if (!given.hasMatchedOption("--system")) {
      Optional<String> release = Deployment.release(paths);
      tested.system = RocketmqProvider.nameOf(release.orElse(KnownKeys.load().newest()));
      if (release.isEmpty()) {
        caveats.add("The files name no release, so the newest is tested; --system chooses yours.");
      }
    }
    SystemTraits system = Systems.traits(tested.system);
    int wanted = Objects.requireNonNullElse(size.nodes, 0);
    Deployment files = Deployment.read(paths, system.release(), wanted);
    tested.topology = files.topology();
    tested.flush =
        tested.single.containsKey("flushDiskType")
            ? Configuration.of(tested.topology, tested.single).flush()
            : files.flush();
    size.nodes = files.sizes().getFirst();
    size.groups =
        oneGroup || given.hasMatchedOption("--groups") ? size.groups : files.sizes().size();
    boolean sizable = given.commandSpec().findOption("--groups") != null;
    Map<String, NodeFile> nodes = files.files(size.groups, sizable);
    if (wanted != 0 && wanted < size.nodes) {
      throw new UsageException("Each file becomes a broker: drop --nodes, or name fewer files.");
    }
    // A run has as many NameServers as controllers, whose number decides what they survive.
    int servers = files.controllerCount() > 0 ? files.controllerCount() : files.nameServers();

    if (system.lineage() == Lineage.REFERENCE) {
      caveats.add(
          "This is Ordeal's reference broker, which keeps more than Apache RocketMQ; a system such as rocketmq:5.5.0 is closer to yours.");
    }
    if (!given.hasMatchedOption("--nameservers")) {
      if (servers > 0) {
        size.nameServers = Math.min(servers, ClusterSpec.MAX_NAME_SERVERS);
      } else {
        caveats.add(
            "The files do not tell the number of NameServers; here there are %d."
                .formatted(size.nameServers));
      }
    }
    for (NodeKind kind : List.of(NodeKind.NAMESERVER, NodeKind.CONTROLLER)) {
      NodeFile spare = nodes.get(kind.node(Math.max(0, size.nameServers)));
      if (spare != null && sizable && !given.hasMatchedOption("--nameservers")) {
        throw new UsageException(
            "Cannot run %s: the brokers dial only %d such servers. Give them its address too, leave its file out, or add --nameservers %<d."
                .formatted(spare.name(), size.nameServers));
      }
    }
    caveats.addAll(otherSizes(files, size.nameServers));
    if (files.features().contains(Component.PROXY)) {
      size.proxies = grpc && !given.hasMatchedOption("--proxies") ? 1 : size.proxies;
      caveats.add(
          size.proxies == 0
              ? "Your proxy is left out: clients dial the brokers here, with the remoting protocol. Nothing is shown of the proxy or of gRPC clients."
              : "Your proxies' number and mode are not taken over: here %d run%s in cluster mode (--proxies)."
                  .formatted(size.proxies, size.proxies == 1 ? "s" : ""));
    }
    caveats.addAll(assumptions(files, size.groups));
    errors(paths, system.release()).ifPresent(caveats::add);

    String summary =
        "From your files: %s with %s, %d of %d groups of %d brokers%s.%s"
            .formatted(
                files.topology(),
                files.flush().property(),
                size.groups,
                files.sizes().size(),
                size.nodes,
                servers == 0 ? "" : ", %d NameServers".formatted(size.nameServers),
                tested.single.containsKey("flushDiskType")
                    ? " The command line sets the flush mode."
                    : "");
    Map<String, String> properties = tested.properties();
    if (Configuration.standaloneControllers(files.master().controllers())) {
      properties.putIfAbsent(Configuration.EMBEDDED_CONTROLLERS, "false");
    }
    Servers cluster = size.cluster(tested, properties).withFiles(nodes, tested.defaults);
    String hosts =
        nodes.keySet().stream()
            .filter(NodeKind.BROKER::names)
            .map(host -> cluster.names().in(host) + " in nodes/" + host)
            .collect(
                joining(
                    ", ",
                    "Ordeal sets addresses, ports, paths and the cluster's name. Brokers: ",
                    "."));
    return new ConfigDiff(cluster, List.of(summary, hosts), caveats);
  }

  /** Lays {@code --flush} over every broker's file, as the property does. */
  private static void overrideFlush(SystemOptions tested) {
    Map<String, String> properties = new TreeMap<>(tested.single);
    String other = properties.put("flushDiskType", tested.flush.property());
    if (other != null && !other.strip().equals(tested.flush.property())) {
      throw new UsageException(
          "--flush %s contradicts --property flushDiskType=%s: give one of them."
              .formatted(tested.flush, other));
    }
    tested.single = properties;
  }

  /** Returns what a run assumes because the files do not say it, a sentence each. */
  private static List<String> assumptions(Deployment files, int groups) {
    List<String> assumed = new ArrayList<>(files.assumptions());
    if (files.features().contains(Component.PASSING_STORE)) {
      assumed.add(
          "Your stores are deleted with their pods; here a killed broker keeps its own. The fault disk-loss is like that.");
    }
    if (!files.alike() || groups < files.sizes().size()) {
      assumed.add(
          "The run has %d of your %d groups, and the guarantee of the weakest, %s. Test the files of the others too."
              .formatted(groups, files.sizes().size(), files.master().file().group()));
    }
    if (files.topology() == Topology.CONTROLLER
        && files.master().controllers().keySet().stream()
            .noneMatch(key -> key.matches("controller.*|jRaft.*|enable(Elect|Controller).*"))) {
      assumed.add(
          "No file is a controller's: they run in the NameServers here, with DLedger and clean elections.");
    }
    return assumed;
  }

  private static List<String> otherSizes(Deployment files, int servers) {
    List<String> caveats = new ArrayList<>();
    if (files.controllerCount() > 0 && files.controllerCount() != servers) {
      caveats.add(
          "You have %d controllers; here there are %d."
              .formatted(files.controllerCount(), servers));
    }
    if (files.nameServers() > 0 && files.nameServers() != servers) {
      caveats.add(
          "You have %d NameServers; here there are %d.".formatted(files.nameServers(), servers));
    }

    return caveats;
  }

  /** Returns the errors that a run would hide, since it replaces names, addresses and paths. */
  private static Optional<String> errors(List<Path> paths, String release) {
    return LikeOption.lint(paths, release)
        .filter(issue -> issue.severity() == Severity.ERROR)
        .map(LintIssue::key)
        .distinct()
        .reduce((some, other) -> some + ", " + other)
        .map(keys -> ERRORS + keys + ".");
  }
}
