package org.ordeal.cli.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.cluster.systems.RocketmqProvider;
import org.ordeal.history.NodeKind;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Rollout;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.suite.Testbed;
import picocli.CommandLine.Option;

/** The option {@code --to} of {@code ordeal test}. */
final class RolloutOption {

  /** Ways to tell the brokers of a group apart beside their address, the most reliable first. */
  private static final List<Function<NodeFile, String>> MACHINE =
      List.of(_ -> "", file -> file.properties().getOrDefault("listenPort", ""), NodeFile::name);

  @Option(
      names = "--to",
      paramLabel = "NEW",
      description =
          "Test a rolling change, and the way back: to other files, or to a release such as 5.5.1. Give it twice for both.")
  List<String> targets = List.of();

  private static boolean isSystem(String target) {
    return SpecFile.systemName(target).contains(":") && !Files.exists(Path.of(target));
  }

  /** Returns the new files, or else the present ones. */
  List<Path> files(List<Path> present) {
    List<Path> files = targets.stream().filter(one -> !isSystem(one)).map(Path::of).toList();
    return files.isEmpty() ? present : files;
  }

  /**
   * Returns a run with its rollout, if one was asked for.
   *
   * @param present the files of the run
   * @param size as {@code --nodes} gives it; else 0
   * @param someGroups whether {@code --groups} has chosen among the groups
   * @throws UsageException if the new files describe a cluster that no rolling change leads to
   */
  RunSpec addTo(RunSpec run, List<Path> present, int size, boolean someGroups) {
    if (targets.isEmpty()) {
      return run;
    }
    List<Path> paths = files(present);
    String system =
        targets.stream()
            .filter(RolloutOption::isSystem)
            .reduce((_, last) -> last)
            .map(SpecFile::systemName)
            .or(() -> named(paths))
            .orElse(run.system());
    Servers servers =
        paths.isEmpty()
            ? run.cluster()
            : changed(
                run.cluster(),
                Deployment.read(paths, Systems.traits(system).release(), size),
                someGroups);
    if (system.equals(run.system()) && servers.equals(run.cluster())) {
      throw new UsageException("--to changes nothing: the release and the files are the same.");
    }
    RunPlan plan = Testbed.plan(run.withRollout(new Rollout(system, servers)));
    ClusterSecurity before = new ClusterSecurity(plan.spec());
    ClusterSecurity after = new ClusterSecurity(plan.upgraded());
    if ((after.signed() && !before.signed()) || after.tls().isEmpty() != before.tls().isEmpty()) {
      throw new UsageException(
          "--to cannot switch access control on, or TLS on or off: clients would have to change too. Test the new files alone.");
    }
    HarnessSetting pool = HarnessSetting.MEMORY_POOL;
    if (!Objects.equals(
            plan.spec().brokerProperties().get(pool.key()),
            plan.upgraded().brokerProperties().get(pool.key()))
        && !paths.isEmpty()) {
      throw new UsageException(
          "A memory pool needs smaller files here, before and after the change: add --property %s=%s."
              .formatted(pool.key(), pool.value()));
    }
    return plan.request();
  }

  private static Optional<String> named(List<Path> paths) {
    try {
      return Deployment.release(paths).map(RocketmqProvider::nameOf);
    } catch (UsageException unclear) {
      throw new UsageException(
          String.valueOf(unclear.getMessage()).replace("--system", "--to"), unclear);
    }
  }

  /** Gives each broker the new file of its machine, whatever role that file has. */
  private static Servers changed(Servers old, Deployment next, boolean someGroups) {
    Map<String, NodeFile> given =
        next.files(someGroups ? old.groups() : next.sizes().size(), false);
    boolean fixed = old.topology().hasFixedMaster() && next.topology().hasFixedMaster();
    Map<String, NodeFile> files = new TreeMap<>(old.files());
    files.putAll(given);
    for (Function<NodeFile, String> machine : MACHINE) {
      Map<String, String> hosts = hosts(old.files(), machine);
      Map<String, String> nextHosts = hosts(given, machine);
      if (!hosts.isEmpty()
          && hosts.keySet().equals(nextHosts.keySet())
          && (fixed || old.topology() == next.topology())) {
        hosts.forEach((name, host) -> files.put(host, given.get(nextHosts.get(name))));
        old.files().forEach((host, file) -> keepsStore(file, files.getOrDefault(host, file)));
        Servers servers = old.withFiles(files, old.defaults());
        return servers.withMode(
            next.topology(), Configuration.of(next.topology(), servers.settings()).flush());
      }
    }
    throw new UsageException(
        "A rolling change keeps the brokers and their kind of replication. Give each new file the brokerName and brokerIP1 of an old file, and its name if these do not tell the brokers apart.");
  }

  private static void keepsStore(NodeFile old, NodeFile next) {
    for (String key :
        List.of("storePathRootDir", "storePathCommitLog", "mappedFileSizeCommitLog")) {
      if (!Objects.equals(old.properties().get(key), next.properties().get(key))) {
        throw new UsageException(
            "--to cannot test a change of %s, which Ordeal sets itself. A broker may not load its old messages after it."
                .formatted(key));
      }
    }
  }

  /**
   * Returns the hosts of the brokers by their machine; none if two brokers cannot be told apart.
   */
  private static Map<String, String> hosts(
      Map<String, NodeFile> files, Function<NodeFile, String> machine) {
    Map<String, String> hosts = new TreeMap<>();
    for (var node : files.entrySet()) {
      NodeFile file = node.getValue();
      String key =
          String.join(" ", file.group(), file.properties().get("brokerIP1"), machine.apply(file));
      if (NodeKind.BROKER.names(node.getKey()) && hosts.put(key, node.getKey()) != null) {
        return Map.of();
      }
    }
    return hosts;
  }
}
