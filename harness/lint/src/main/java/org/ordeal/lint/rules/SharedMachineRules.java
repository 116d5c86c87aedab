package org.ordeal.lint.rules;

import static java.util.stream.Collectors.toSet;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.ordeal.lint.deployment.BrokerPods;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.configuration.StorePaths;

/**
 * Ports and directories that two processes of one machine both want. Files that do not name the
 * same machine may agree in everything: one broker a machine is the usual deployment.
 */
final class SharedMachineRules implements Rule {

  private static final String DEFAULT_STORE = "~/store";
  private static final String RAFT = "its own port in the list of peers";

  @Override
  public void check(List<PropertyLines> files, Reporter report) {
    for (int i = 0; i < files.size(); i++) {
      ProcessHost machine = new ProcessHost(files.get(i));
      ownPorts(machine, report);
      // The worst clash of each key: six brokers of one machine would make fifteen pairs.
      Map<String, LintIssue> byKey = new TreeMap<>();
      Reporter clash =
          found ->
              byKey.merge(
                  found.key(),
                  found,
                  BinaryOperator.minBy(Comparator.comparing(LintIssue::severity)));
      for (int j = 0; j < i; j++) {
        ProcessHost other = new ProcessHost(files.get(j));
        boolean inContainers = !machine.file().pods().isEmpty() && !other.file().pods().isEmpty();
        if (inContainers) {
          volumes(machine.file(), other.file(), clash);
        }
        if (machine.address().isPresent() && machine.address().equals(other.address())) {
          ports(machine, other, clash);
          if (!inContainers
              && machine.file().kind() == ServerKind.BROKER
              && other.file().kind() == ServerKind.BROKER) {
            stores(machine, other, clash);
          }
        }
      }
      byKey.values().forEach(report::add);
    }
  }

  /** Returns the lesser of the two severities. */
  private static Severity ofSharing(ProcessHost one, ProcessHost other) {
    return Collections.max(List.of(one.ofSharing(), other.ofSharing()));
  }

  private static String unless(Severity severity) {
    return severity == Severity.ERROR ? "" : ", unless each runs in a container of its own";
  }

  private static void ownPorts(ProcessHost machine, Reporter report) {
    PropertyLines file = machine.file();
    Integer raft = machine.raftPort().orElse(null);
    String use = raft == null ? null : machine.ports().get(raft);
    if (use != null && file.kind() == ServerKind.BROKER) {
      report.error(
          file.at("dLegerPeers"),
          "gives this broker the port %d, which is also %s: it does not start."
              .formatted(raft, use),
          "Give the peers ports that nothing else uses.");
    }
  }

  private static void ports(ProcessHost machine, ProcessHost other, Reporter report) {
    if (differentAddresses(machine.file(), other.file())) {
      return;
    }
    Map<Integer, String> taken = allPorts(other);
    Map<Integer, String> wanted = allPorts(machine);
    int listen = machine.listenPort();
    List<Integer> clashes =
        wanted.keySet().stream()
            .filter(taken::containsKey)
            .sorted(Comparator.comparing(port -> port != listen))
            .toList();
    if (!clashes.isEmpty()) {
      // One clash explains the others.
      Integer port = clashes.getFirst();
      // Clients cannot tell two brokers of one address and port apart, not in containers either.
      Severity severity =
          port == listen && listen == other.listenPort()
              ? Severity.ERROR
              : ofSharing(machine, other);
      boolean raft = RAFT.equals(wanted.get(port));
      // Peers that dial the machine need a port of the machine, also in containers.
      boolean published = raft && dialsMachine(machine);
      if (severity != Severity.ERROR
          && !published
          && (hasOwnPorts(machine.file()) || hasOwnPorts(other.file()))) {
        return;
      }
      String peers =
          machine.file().kind() == ServerKind.BROKER ? "dLegerPeers" : "controllerDLegerPeers";
      report.add(
          severity,
          machine.file().at(raft ? peers : "listenPort"),
          "leads to a clash on port %d: %s here, %s in %s, on the same machine%s."
              .formatted(
                  port, wanted.get(port), taken.get(port), other.file().name(), unless(severity)),
          raft
              ? "Give the peers ports that nothing else uses."
              : "Leave ten ports between two brokers.");
    }
  }

  private static boolean dialsMachine(ProcessHost machine) {
    return machine
        .ownPeer("dLegerPeers", "dLegerSelfId")
        .map(ProcessHost::hostOf)
        .equals(machine.address());
  }

  private static boolean hasOwnPorts(PropertyLines file) {
    return !file.pods().isEmpty()
        && file.pods().stream().allMatch(pods -> pods.inCompose() && pods.hosts().isIsolated());
  }

  private static Map<Integer, String> allPorts(ProcessHost machine) {
    Map<Integer, String> ports = new TreeMap<>(machine.ports());
    machine.raftPort().ifPresent(port -> ports.putIfAbsent(port, RAFT));
    return ports;
  }

  /** Two processes may share a port where each is bound to an address of its own. */
  private static boolean differentAddresses(PropertyLines one, PropertyLines other) {
    String first = one.text("bindAddress");
    String second = other.text("bindAddress");
    return !first.isEmpty()
        && !second.isEmpty()
        && !first.equals(second)
        && !Set.of(first, second).contains("0.0.0.0");
  }

  private static void stores(ProcessHost machine, ProcessHost other, Reporter report) {
    Severity severity = ofSharing(machine, other);
    String unless = unless(severity);
    PropertyLines file = machine.file();
    if (root(file).equals(root(other.file()))) {
      report.add(
          severity,
          file.at("storePathRootDir"),
          "is %s%s, the store of %s on the same machine too: the second broker does not start%s."
              .formatted(
                  root(file),
                  file.get("storePathRootDir") == null ? " by default" : "",
                  other.file().name(),
                  unless),
          "Give each broker a directory of its own.");
      return;
    }
    Set<String> shared = new TreeSet<>(commitLogs(file));
    shared.retainAll(commitLogs(other.file()));
    if (!shared.isEmpty()) {
      String logKey = StorePaths.logKey(file.properties());
      report.add(
          severity,
          file.at(file.get(logKey) == null ? "storePathRootDir" : logKey),
          "makes %s the commit log, which is that of %s on the same machine too: the two brokers write into each other's messages%s."
              .formatted(String.join(", ", shared), other.file().name(), unless),
          "Give each broker a directory of its own.");
    }
  }

  /** Finds two services of one Compose file that have their commit logs in one directory. */
  private static void volumes(PropertyLines file, PropertyLines other, Reporter report) {
    for (BrokerPods one : file.pods()) {
      String source = one.volumes().sourceOf(one.log(file));
      other.pods().stream()
          .filter(two -> two.manifest().equals(one.manifest()) && !two.name().equals(one.name()))
          .filter(two -> !source.isEmpty() && source.equals(two.volumes().sourceOf(two.log(other))))
          .forEach(
              two ->
                  report.warning(
                      file.at("storePathRootDir"),
                      "is on the same volume in %s and %s: the second broker does not start."
                          .formatted(two.name(), one.name()),
                      "Give each broker a volume of its own."));
    }
  }

  private static String root(PropertyLines file) {
    return normal(file.value("storePathRootDir", DEFAULT_STORE));
  }

  /** Returns the directories of a commit log; there may be several, separated by commas. */
  private static Set<String> commitLogs(PropertyLines file) {
    return StorePaths.of(file.properties(), "", "~").log().stream()
        .map(SharedMachineRules::normal)
        .collect(toSet());
  }

  private static String normal(String path) {
    return Path.of(path.strip()).normalize().toString();
  }
}
