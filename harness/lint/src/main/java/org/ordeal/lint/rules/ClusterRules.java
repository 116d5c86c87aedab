package org.ordeal.lint.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.lint.deployment.BrokerPods;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.PropertyLines.Entry;
import org.ordeal.lint.rules.Finding.Severity;
import org.ordeal.model.configuration.KnownKeys.Kind;

/** Mistakes that show only between keys, or between the files of one cluster. */
public final class ClusterRules implements Rule {

  private record Peer(String id, String address) {
    boolean collidesWith(Peer other) {
      return id.strip().equals(other.id.strip()) || address.strip().equals(other.address.strip());
    }

    int port() {
      int colon = address.lastIndexOf(':');
      try {
        return colon < 0 ? -1 : Integer.parseInt(address.substring(colon + 1).strip());
      } catch (NumberFormatException e) {
        return -1;
      }
    }
  }

  @Override
  public void check(List<PropertyLines> files, Consumer<Finding> report) {
    for (PropertyLines file : files) {
      if (file.isTrue("enableDLegerCommitLog")) {
        for (String key : List.of("dLegerGroup", "dLegerPeers", "dLegerSelfId")) {
          if (file.get(key) == null) {
            report.accept(missing(file, key));
          }
        }
      }
      peers(file, "dLegerPeers", "dLegerSelfId", report);
      Peer self = peers(file, "controllerDLegerPeers", "controllerDLegerSelfId", report);
      if (self != null && file.kind() == Kind.NAMESRV) {
        controllerPort(file, self, report);
      }
      if (file.kind() == Kind.BROKER
          && BrokerPods.brokers(file).stream().anyMatch(read -> read.get("namesrvAddr") == null)) {
        report.accept(
            new Finding(
                Severity.NOTE,
                file.name(),
                0,
                "namesrvAddr",
                "is not set: the broker registers nowhere unless -n or NAMESRV_ADDR says where.",
                "Name every NameServer, separated by ';'."));
      }
    }
    between(files, report);
  }

  private static Finding missing(PropertyLines file, String key) {
    Entry mode = Objects.requireNonNull(file.get("enableDLegerCommitLog"));
    return ValueRules.finding(
        Severity.ERROR,
        file,
        mode,
        "needs %s: the broker does not start without it.".formatted(key),
        "Set dLegerGroup, dLegerPeers and dLegerSelfId.");
  }

  /** Checks a list of peers; gives the file's own entry in it. */
  private static @Nullable Peer peers(
      PropertyLines file, String listKey, String selfKey, Consumer<Finding> report) {
    Entry list = file.get(listKey);
    boolean unused =
        list != null && list.value().isBlank() && !file.isTrue("enableDLegerCommitLog");
    if (list == null
        || unused
        || PropertyLines.placeholder(list.value())
        || PropertyLines.placeholder(file.value(selfKey, ""))) {
      return null;
    }
    List<Peer> peers = new ArrayList<>();
    for (String part : list.value().strip().split(";")) {
      int dash = part.indexOf('-');
      Peer peer = dash <= 0 ? null : new Peer(part.substring(0, dash), part.substring(dash + 1));
      if (peer == null || peer.port() <= 0) {
        report.accept(
            ValueRules.finding(
                Severity.ERROR,
                file,
                list,
                "has the entry '%s', which is not ID-HOST:PORT.".formatted(part),
                "Write for example n0-127.0.0.1:40911."));
      } else {
        if (peers.stream().anyMatch(peer::collidesWith)) {
          report.accept(
              ValueRules.finding(
                  Severity.ERROR,
                  file,
                  list,
                  "has the entry '%s', whose id or address an earlier one has too: the group has a member less than it seems."
                      .formatted(part),
                  "Give each member its own id and its own HOST:PORT."));
        }
        peers.add(peer);
      }
    }
    Entry self = file.get(selfKey);
    if (self == null && file.isTrue("enableDLegerCommitLog")) {
      return null; // told already
    }
    if (self == null) {
      report.accept(
          ValueRules.finding(
              Severity.ERROR,
              file,
              list,
              "needs %s, this node's own id in the list.".formatted(selfKey),
              "Set %s.".formatted(selfKey)));
      return null;
    }
    for (Peer peer : peers) {
      if (peer.id().equals(self.value().strip())) {
        return peer;
      }
    }
    report.accept(
        ValueRules.finding(
            Severity.ERROR,
            file,
            self,
            "is '%s', which is not in %s.".formatted(self.value(), listKey),
            "Use one of the ids of the list."));
    return null;
  }

  private static void controllerPort(PropertyLines file, Peer self, Consumer<Finding> report) {
    String listen = file.value("listenPort", "9876").strip();
    Entry list = file.get("controllerDLegerPeers");
    if (list != null && listen.equals(Integer.toString(self.port()))) {
      report.accept(
          ValueRules.finding(
              Severity.ERROR,
              file,
              list,
              "gives the controller port %s, which is the NameServer's own listenPort: it prints"
                      .formatted(listen)
                  + " 'boot success' and then dies with 'Failed to bind'.",
              "Give the controllers ports of their own, and list those in the brokers'"
                  + " controllerAddr."));
    }
  }

  private static void between(List<PropertyLines> files, Consumer<Finding> report) {
    Map<String, PropertyLines> bySelf = new HashMap<>();
    Map<String, PropertyLines> byId = new HashMap<>();
    Map<String, PropertyLines> byGroup = new LinkedHashMap<>();
    for (PropertyLines file : files) {
      if (file.kind() != Kind.BROKER) {
        continue;
      }
      Entry group = file.get("dLegerGroup");
      if (group == null || !file.isTrue("enableDLegerCommitLog")) {
        brokerId(file, byId, report);
        continue;
      }
      clash(
          file,
          "dLegerSelfId",
          group.value() + "|",
          bySelf,
          report,
          "is the id of %s too, in the same group: one of the two will not be counted.",
          "Give each member its own id.");
      PropertyLines first = byGroup.putIfAbsent(group.value(), file);
      if (first != null) {
        same(
            first,
            file,
            "brokerName",
            report,
            "Use one name: each leader registers under its own, so a fail-over renames all queues.");
        same(first, file, "brokerClusterName", report, "Members of one group are in one cluster.");
        same(
            first,
            file,
            "dLegerPeers",
            report,
            "Members that count different peers can elect two" + " leaders.");
      }
    }
  }

  /** Two brokers of one name and id take each other's place at the name servers. */
  private static void brokerId(
      PropertyLines file, Map<String, PropertyLines> seen, Consumer<Finding> report) {
    Entry name = file.get("brokerName");
    if (name == null
        || file.isTrue("enableControllerMode")
        || PropertyLines.placeholder(
            name.value() + file.value("brokerRole", "") + file.value("brokerId", ""))) {
      return; // a controller gives out the ids
    }
    // A broker that is no slave registers with 0, whatever its brokerId says.
    String id = file.value("brokerRole", "").equals("SLAVE") ? file.value("brokerId", "0") : "0";
    String cluster = file.value("brokerClusterName", "DefaultCluster").strip();
    PropertyLines other = seen.putIfAbsent(cluster + "|" + name.value().strip() + "|" + id, file);
    if (other != null) {
      report.accept(
          ValueRules.finding(
              Severity.ERROR,
              file,
              name,
              "is that of %s too, and both have brokerId %s: %s."
                  .formatted(
                      other.name(),
                      id,
                      id.equals("0")
                          ? "two masters of one name take each other's messages"
                          : "only one of the two slaves is seen"),
              "Give each master a brokerName of its own, and the slaves of one name the ids 1, 2,"
                  + " ..."));
    }
  }

  private static void clash(
      PropertyLines file,
      String key,
      String scope,
      Map<String, PropertyLines> seen,
      Consumer<Finding> report,
      String what,
      String advice) {
    Entry entry = file.get(key);
    if (entry == null || PropertyLines.placeholder(entry.value())) {
      return;
    }
    PropertyLines other = seen.putIfAbsent(scope + entry.value().strip(), file);
    if (other != null) {
      report.accept(
          ValueRules.finding(Severity.ERROR, file, entry, what.formatted(other.name()), advice));
    }
  }

  private static void same(
      PropertyLines first, PropertyLines file, String key, Consumer<Finding> report, String why) {
    Entry entry = file.get(key);
    Entry expected = first.get(key);
    if (entry != null
        && expected != null
        && !Objects.equals(entry.value().strip(), expected.value().strip())) {
      report.accept(
          ValueRules.finding(
              Severity.ERROR,
              file,
              entry,
              "is '%s' here and '%s' in %s, but both are in the group '%s'. %s"
                  .formatted(
                      entry.value(),
                      expected.value(),
                      first.name(),
                      file.value("dLegerGroup", ""),
                      why),
              "Use one value."));
    }
  }
}
