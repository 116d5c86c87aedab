package org.ordeal.lint.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.deployment.Assumptions;
import org.ordeal.lint.deployment.BrokerPods;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.KnownKeys.ServerKind;

/** Members of a replication group that do not fit each other. */
final class GroupRules implements Rule {

  /** Keys that decide what a master in controller mode acknowledges, with their defaults. */
  private static final Map<String, String> DURABILITY_KEYS =
      Map.of(
          "flushDiskType", "ASYNC_FLUSH",
          "allAckInSyncStateSet", "false",
          "inSyncReplicas", "1",
          "minInSyncReplicas", "1");

  @Override
  public void check(List<PropertyLines> files, Reporter report) {
    List<PropertyLines> brokers =
        files.stream().filter(f -> f.kind() == ServerKind.BROKER).toList();
    Map<String, PropertyLines> firstOfGroup = new HashMap<>();
    for (PropertyLines broker : brokers) {
      PropertyLines first = firstOfGroup.computeIfAbsent(broker.group(), _ -> broker);
      for (String key : List.of("mappedFileSizeCommitLog", "mapedFileSizeCommitLog")) {
        if (!broker.group().isEmpty()
            && broker.number(key, 1 << 30) != first.number(key, 1 << 30)) {
          report.error(
              broker.at(key),
              "differs from that of %s: replication breaks at the end of the smaller file."
                  .formatted(first.name()),
              "Use one size in a group.");
        }
      }
      if (broker.isTrue("enableControllerMode")) {
        compare(first, broker, report);
      } else if (lacksMaster(broker, brokers)) {
        report.add(
            // Plain files may be those of one machine, with a master and another one's slave.
            brokers.stream().map(one -> one.text("brokerIP1")).distinct().count() == 1
                    && broker.pods().stream()
                        .allMatch(
                            pods -> pods.inCompose() || pods.variables().containsKey("brokerName"))
                ? Severity.NOTE
                : Severity.WARNING,
            broker.at("brokerName"),
            "is '%s', and none of these files is the master of that name: a slave copies from no other."
                .formatted(broker.group()),
            "Give it the brokerName of its master, or name the master's file too.");
      }
      replicationAddress(broker, brokers, report);
      name(broker, brokers.size(), report);
      epochFile(broker, report);
    }
    mixedModes(brokers, report);
    files.forEach(file -> embeddedController(file, report));
    files.forEach(file -> twoPeers(file, report));
    unusedControllers(files, brokers, report);
    files.forEach(file -> loopbackController(file, brokers, report));
  }

  /** Finds groups that mix modes: each mode replicates by its own protocol. */
  private static void mixedModes(List<PropertyLines> files, Reporter report) {
    List<PropertyLines> brokers =
        files.stream()
            .flatMap(file -> BrokerPods.brokers(file).stream())
            .filter(broker -> broker.get("brokerName") != null)
            .filter(broker -> !PropertyValues.isPlaceholder(broker.group()))
            .toList();
    for (String key : Assumptions.MODES) {
      for (PropertyLines broker : brokers) {
        if (broker.isTrue(key) || PropertyValues.isPlaceholder(broker.value(key, ""))) {
          continue;
        }
        brokers.stream()
            .filter(other -> other.group().equals(broker.group()) && other.isTrue(key))
            .findFirst()
            .ifPresent(
                other ->
                    report.warning(
                        broker.at(key),
                        "is not true here, but in %s of the same group: this broker cannot replicate with the others."
                            .formatted(other.name()),
                        "Use one mode in a group, or leave out a file that is not in use."));
      }
    }
  }

  private static boolean lacksMaster(PropertyLines slave, List<PropertyLines> brokers) {
    List<String> masters =
        brokers.stream().filter(PropertyLines::mayLead).map(PropertyLines::group).toList();
    return !slave.mayLead()
        && !masters.isEmpty()
        && !masters.contains(slave.group())
        && !PropertyValues.isPlaceholder(slave.group() + masters);
  }

  private static void twoPeers(PropertyLines file, Reporter report) {
    for (String key : List.of("dLegerPeers", "controllerDLegerPeers", "jRaftInitConf")) {
      if (file.text(key).split("[;,]").length == 2) {
        report.note(
            file.at(key),
            "has two members, and a majority needs both: nobody is elected while one is down.",
            "Use three.");
      }
    }
  }

  private static void unusedControllers(
      List<PropertyLines> files, List<PropertyLines> brokers, Reporter report) {
    boolean configured =
        files.stream()
            .anyMatch(
                f -> f.kind() == ServerKind.CONTROLLER || f.isTrue("enableControllerInNamesrv"));
    boolean used =
        brokers.stream()
            .flatMap(file -> BrokerPods.brokers(file).stream())
            .anyMatch(b -> !b.value("enableControllerMode", "false").equalsIgnoreCase("false"));
    if (configured && !used && !brokers.isEmpty()) {
      report.note(
          brokers.getFirst().at("enableControllerMode"),
          "is true for no broker, although controllers are configured: these elect nobody.",
          "For a fail-over, set it to true, set controllerAddr, and remove enableDLegerCommitLog.");
    }
  }

  /** Checks {@code brokerName}, by which replicas find each other; its default is the host name. */
  private static void name(PropertyLines broker, int brokers, Reporter report) {
    boolean replica =
        !broker.mayLead()
            || broker.isTrue("enableControllerMode")
            || broker.isTrue("enableDLegerCommitLog");
    if (replica && broker.get("brokerName") == null) {
      report.add(
          // A single file may be a template, to which a start script adds the name.
          brokers > 1 ? Severity.WARNING : Severity.NOTE,
          broker.at("brokerName"),
          "is not set, so it is the name of the host: replicas on different hosts register as different groups.",
          "Give all members of a group one brokerName.");
    }
  }

  /** Checks the epoch file: a broker that cannot write it logs that and runs without epochs. */
  private static void epochFile(PropertyLines broker, Reporter report) {
    String file = broker.text("storePathEpochFile");
    boolean directory =
        file.endsWith("/")
            || Stream.of("storePathRootDir", "storePathCommitLog")
                .anyMatch(key -> (broker.text(key) + "/").startsWith(file + "/"));
    if (broker.isTrue("enableControllerMode") && !file.isEmpty() && directory) {
      report.error(
          broker.at("storePathEpochFile"),
          "is a directory: the broker cannot save its epochs, by which it finds what to truncate after a restart.",
          "Name a file, or remove the line.");
    }
  }

  /** Checks {@code brokerIP2}, from which slaves copy; its default is not {@code brokerIP1}. */
  private static void replicationAddress(
      PropertyLines master, List<PropertyLines> brokers, Reporter report) {
    String address = master.text("brokerIP1");
    boolean remoteSlave =
        brokers.stream()
            .filter(slave -> !slave.mayLead() && slave.group().equals(master.group()))
            .filter(slave -> slave.value("haMasterAddress", "").isBlank())
            .anyMatch(slave -> !slave.text("brokerIP1").equals(address));
    if (master.mayLead() && !address.isEmpty() && master.get("brokerIP2") == null && remoteSlave) {
      report.note(
          master.at("brokerIP1"),
          "is for clients only: slaves copy from brokerIP2, by default an address that the broker finds itself, such as that of its container.",
          "Set brokerIP2 to an address that the slaves reach.");
    }
  }

  /** Finds loopback addresses among controller peers: brokers dial the leader at that address. */
  private static void loopbackController(
      PropertyLines file, List<PropertyLines> brokers, Reporter report) {
    String key = "controllerDLegerPeers";
    boolean remote =
        brokers.stream()
            .filter(broker -> broker.isTrue("enableControllerMode"))
            .map(broker -> broker.text("controllerAddr"))
            .filter(list -> list.contains(":") && !PropertyValues.isPlaceholder(list))
            .anyMatch(
                list -> !PropertyValues.isLoopback(ProcessHost.hostOf(list.split(";", -1)[0])));
    if (remote
        && new ProcessHost(file)
            .ownPeer(key, "controllerDLegerSelfId")
            .filter(peer -> PropertyValues.isLoopback(ProcessHost.hostOf(peer)))
            .isPresent()) {
      report.warning(
          file.at(key),
          "has a loopback address, which the controller names as its leader's: brokers elsewhere cannot dial it.",
          "Write the address that the brokers have in controllerAddr.");
    }
  }

  private static void embeddedController(PropertyLines file, Reporter report) {
    if (file.kind() == ServerKind.CONTROLLER
        && file.name().matches("(?i).*name(srv|server)[^/]*")) {
      report.warning(
          file.at("enableControllerInNamesrv"),
          "is not set: a NameServer that reads this file starts no controller.",
          "Set it to true, unless the file is for mqcontroller.");
    }
  }

  private static void compare(PropertyLines first, PropertyLines file, Reporter report) {
    new TreeMap<>(DURABILITY_KEYS)
        .forEach(
            (key, otherwise) -> {
              String here = file.value(key, otherwise).strip();
              String there = first.value(key, otherwise).strip();
              if (!here.equalsIgnoreCase(there)) {
                report.warning(
                    file.at(key),
                    "is '%s' here and '%s' in %s: a fail-over changes what the group guarantees."
                        .formatted(here, there, first.name()),
                    "Use one value, since a controller may elect any of them.");
              }
            });
  }
}
