package org.ordeal.lint.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.lint.container.Values;
import org.ordeal.lint.deployment.BrokerPods;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.PropertyLines.Entry;
import org.ordeal.model.configuration.KnownKeys.Kind;

/** Mistakes that show only between keys, or between the files of one cluster. */
final class ClusterRules implements Rule {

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
  public void check(List<PropertyLines> files, Reporter report) {
    for (PropertyLines file : files) {
      if (file.isTrue("enableDLegerCommitLog")) {
        for (String key : List.of("dLegerGroup", "dLegerPeers", "dLegerSelfId")) {
          if (file.get(key) == null) {
            report.error(
                file.at("enableDLegerCommitLog"),
                "needs %s: the broker does not start without it.".formatted(key),
                "Set dLegerGroup, dLegerPeers and dLegerSelfId.");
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
        report.note(
            file.at("namesrvAddr"),
            "is not set: the broker registers nowhere unless -n or NAMESRV_ADDR says where.",
            "Name every NameServer, separated by ';'.");
      }
    }
    between(files, report);
    files.forEach(file -> commentedOut(file, report));
  }

  /** Whoever removes the comment marks from a controller's settings gets their mistakes too. */
  private void commentedOut(PropertyLines file, Reporter report) {
    List<Entry> entries =
        file.comments().stream()
            .filter(comment -> comment.text().matches("[A-Za-z0-9]+\\s*=.*"))
            .map(comment -> PropertyLines.parse(file.name(), comment.text(), comment.line()))
            .flatMap(parsed -> parsed.entries().stream())
            .toList();
    PropertyLines uncommented = new PropertyLines(file.name(), file.kind(), entries, List.of());
    if (uncommented.get("controllerDLegerPeers") != null) {
      check(
          List.of(uncommented),
          found ->
              report.warning(
                  uncommented.at(found.key()), "(commented out) " + found.what(), found.advice()));
    }
  }

  /** Checks a list of peers; gives the file's own entry in it. */
  private static @Nullable Peer peers(
      PropertyLines file, String listKey, String selfKey, Reporter report) {
    Entry list = file.get(listKey);
    boolean unused =
        list != null && list.value().isBlank() && !file.isTrue("enableDLegerCommitLog");
    if (list == null
        || unused
        || Values.isPlaceholder(list.value())
        || Values.isPlaceholder(file.value(selfKey, ""))) {
      return null;
    }
    List<Peer> peers = new ArrayList<>();
    for (String part : list.value().strip().split(";")) {
      int dash = part.indexOf('-');
      Peer peer = dash <= 0 ? null : new Peer(part.substring(0, dash), part.substring(dash + 1));
      if (peer == null || peer.port() <= 0) {
        report.error(
            list,
            "has the entry '%s', which is not ID-HOST:PORT.".formatted(part),
            "Write for example n0-127.0.0.1:40911.");
      } else {
        if (peers.stream().anyMatch(peer::collidesWith)) {
          report.error(
              list,
              "has the entry '%s', whose id or address an earlier one has too: the group has a member less than it seems."
                  .formatted(part),
              "Give each member its own id and its own HOST:PORT.");
        }
        peers.add(peer);
      }
    }
    Entry self = file.get(selfKey);
    if (self == null && file.isTrue("enableDLegerCommitLog")) {
      return null; // told already
    }
    if (self == null) {
      report.error(
          list,
          "needs %s, this node's own id in the list.".formatted(selfKey),
          "Set %s.".formatted(selfKey));
      return null;
    }
    for (Peer peer : peers) {
      if (peer.id().equals(self.value().strip())) {
        return peer;
      }
    }
    report.error(
        self,
        "is '%s', which is not in %s.".formatted(self.value(), listKey),
        "Use one of the ids of the list.");
    return null;
  }

  private static void controllerPort(PropertyLines file, Peer self, Reporter report) {
    String listen = file.value("listenPort", "9876").strip();
    Entry list = file.get("controllerDLegerPeers");
    if (list != null && listen.equals(Integer.toString(self.port()))) {
      report.error(
          list,
          "gives the controller port %s, which is the NameServer's own listenPort: it prints"
                  .formatted(listen)
              + " 'boot success' and then dies with 'Failed to bind'.",
          "Give the controllers ports of their own, and list those in the brokers'"
              + " controllerAddr.");
    }
  }

  private static void between(List<PropertyLines> files, Reporter report) {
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
      selfId(file, group.value(), bySelf, report);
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
            "Members that count different peers can elect two leaders.");
      }
    }
  }

  /** Two brokers of one name and id take each other's place at the name servers. */
  private static void brokerId(
      PropertyLines file, Map<String, PropertyLines> seen, Reporter report) {
    Entry name = file.get("brokerName");
    if (name == null
        || file.isTrue("enableControllerMode")
        || Values.isPlaceholder(
            name.value() + file.value("brokerRole", "") + file.value("brokerId", ""))) {
      return; // a controller gives out the ids
    }
    // A broker that is no slave registers with 0, whatever its brokerId says.
    String id = file.value("brokerRole", "").equals("SLAVE") ? file.value("brokerId", "0") : "0";
    String cluster = file.value("brokerClusterName", "DefaultCluster").strip();
    PropertyLines other = seen.putIfAbsent(cluster + "|" + name.value().strip() + "|" + id, file);
    if (other != null) {
      report.error(
          name,
          "is that of %s too, and both have brokerId %s: %s."
              .formatted(
                  other.name(),
                  id,
                  id.equals("0")
                      ? "two masters of one name take each other's messages"
                      : "only one of the two slaves is seen"),
          "Give each master a brokerName of its own, and the slaves of one name the ids 1, 2,"
              + " ...");
    }
  }

  private static void selfId(
      PropertyLines file, String group, Map<String, PropertyLines> seen, Reporter report) {
    Entry id = file.get("dLegerSelfId");
    if (id == null || Values.isPlaceholder(id.value())) {
      return;
    }
    PropertyLines other = seen.putIfAbsent(group + "|" + id.value().strip(), file);
    if (other != null) {
      report.error(
          id,
          "is the id of %s too, in the same group: one of the two will not be counted."
              .formatted(other.name()),
          "Give each member its own id.");
    }
  }

  private static void same(
      PropertyLines first, PropertyLines file, String key, Reporter report, String why) {
    Entry entry = file.get(key);
    Entry expected = first.get(key);
    if (entry != null
        && expected != null
        && !Objects.equals(entry.value().strip(), expected.value().strip())) {
      report.error(
          entry,
          "is '%s' here and '%s' in %s, but both are in the group '%s'. %s"
              .formatted(
                  entry.value(),
                  expected.value(),
                  first.name(),
                  file.value("dLegerGroup", ""),
                  why),
          "Use one value.");
    }
  }
}
