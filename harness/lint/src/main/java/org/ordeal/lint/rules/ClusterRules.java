package org.ordeal.lint.rules;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.deployment.BrokerPods;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.PropertyLines.Property;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;

/** Mistakes that show only between keys, or between the files of one cluster. */
final class ClusterRules implements Rule {

  /** Keys that all members of a DLedger group must agree on, and why. */
  private static final Map<String, String> SHARED =
      Map.of(
          "brokerName",
          "Use one name: each leader registers under its own, so a fail-over renames all queues.",
          "brokerClusterName",
          "Members of one group are in one cluster.",
          "dLegerPeers",
          "Members that count different peers can elect two leaders.");

  /** An entry of a list of peers: id, address, and the port in that. */
  private static final Pattern PEER = Pattern.compile("([^-]+)-(.*:\\s*(0*[1-9]\\d{0,8})\\s*)");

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
        numberedIds(file, report);
      }
      peers(file, "dLegerPeers", "dLegerSelfId", report);
      peers(file, "controllerDLegerPeers", "controllerDLegerSelfId", report);
      controllerPort(file, report);
      if (file.kind() == ServerKind.BROKER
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

  /** Checks a controller's commented-out settings too: a user may enable them. */
  private void commentedOut(PropertyLines file, Reporter report) {
    List<Property> entries =
        file.comments().stream()
            .filter(comment -> comment.text().matches("[A-Za-z0-9]+\\s*=.*"))
            .map(comment -> PropertyLines.parse(file.name(), comment.text(), comment.line()))
            .flatMap(parsed -> parsed.entries().stream())
            .toList();
    PropertyLines uncommented =
        new PropertyLines(file.name(), file.kind(), entries, List.of(), List.of());
    if (uncommented.get("controllerDLegerPeers") != null) {
      check(
          List.of(uncommented),
          found ->
              report.warning(
                  uncommented.at(found.key()), "(commented out) " + found.what(), found.advice()));
    }
  }

  private static void peers(PropertyLines file, String listKey, String selfKey, Reporter report) {
    Property list = file.get(listKey);
    boolean dledger = file.isTrue("enableDLegerCommitLog");
    if (list == null
        || (list.value().isBlank() && !dledger)
        || PropertyValues.isPlaceholder(list.value())
        || PropertyValues.isPlaceholder(file.text(selfKey))) {
      return;
    }
    Set<String> ids = new HashSet<>();
    Set<String> addresses = new HashSet<>();
    for (String part : list.value().strip().split(";")) {
      Matcher peer = PEER.matcher(part);
      if (!peer.matches()) {
        report.error(
            list,
            "has the entry '%s', which is not ID-HOST:PORT.".formatted(part),
            "Write for example n0-127.0.0.1:40911.");
        continue;
      }
      boolean newId = ids.add(peer.group(1).strip());
      if (!addresses.add(peer.group(2).strip()) || !newId) {
        report.error(
            list,
            "has the entry '%s', whose id or address an earlier one has too: the group has a member less than it seems."
                .formatted(part),
            "Give each member its own id and its own HOST:PORT.");
      }
    }
    Property self = file.get(selfKey);
    if (self == null && !dledger) { // already reported in DLedger mode
      report.error(
          list,
          "needs %s, this node's own id in the list.".formatted(selfKey),
          "Set %s.".formatted(selfKey));
    }
    // RocketMQ does not trim the entries: an id with a blank before it is another id.
    if (self != null
        && !(ids.contains(file.text(selfKey))
            && (";" + list.value().strip()).contains(";" + file.text(selfKey) + "-"))) {
      report.error(
          self,
          "is '%s', which is not in %s.".formatted(self.value(), listKey),
          "Use one of the ids of the list.");
    }
  }

  /** Checks the ids of DLedger: {@code DLedgerCommitLog} makes the brokerId from their numbers. */
  private static void numberedIds(PropertyLines file, Reporter report) {
    String advice = "Write n0, n1 and n2, in dLegerSelfId and in dLegerPeers.";
    String self = file.text("dLegerSelfId");
    if (!self.isEmpty() && !isNumbered(self) && !isFilledInLater(file, self)) {
      report.error(
          file.at("dLegerSelfId"),
          "is '%s', but an id must be one character and a number: the broker does not start."
              .formatted(self),
          advice);
      return;
    }
    Map<String, String> byNumber = new HashMap<>();
    for (String part : file.text("dLegerPeers").split(";")) {
      Matcher peer = PEER.matcher(part);
      String id = peer.matches() ? peer.group(1).strip() : "";
      if (id.isEmpty() || isFilledInLater(file, id)) {
        continue;
      }
      String other = isNumbered(id) ? byNumber.putIfAbsent(id.substring(1), id) : null;
      if (!isNumbered(id)) {
        report.error(
            file.at("dLegerPeers"),
            "has the id '%s', which is not one character and a number: that broker does not start."
                .formatted(id),
            advice);
      } else if (other != null && !other.equals(id)) {
        report.warning(
            file.at("dLegerPeers"),
            "has the ids '%s' and '%s' with one number: as followers they register with one brokerId."
                .formatted(other, id),
            advice);
      }
    }
  }

  private static boolean isNumbered(String id) {
    return id.length() > 1 && KnownKeys.Type.INT.parses(id.substring(1));
  }

  /** A container's start script may also replace a word such as {@code SELF_ID}. */
  private static boolean isFilledInLater(PropertyLines file, String id) {
    return PropertyValues.isPlaceholder(id)
        || (!file.pods().isEmpty() && AddressRules.isFillIn(id));
  }

  private static void controllerPort(PropertyLines file, Reporter report) {
    String listen = file.value("listenPort", "9876").strip();
    if (file.kind() == ServerKind.NAMESRV
        && new ProcessHost(file)
            .raftPort()
            .map(String::valueOf)
            .filter(listen::equals)
            .isPresent()) {
      report.error(
          file.at("controllerDLegerPeers"),
          "gives the controller port %s, which is the NameServer's own listenPort: it prints 'boot success' and then dies with 'Failed to bind'."
              .formatted(listen),
          "Give the controllers ports of their own, and list those in the brokers' controllerAddr.");
    }
  }

  private static void between(List<PropertyLines> files, Reporter report) {
    Map<String, PropertyLines> bySelf = new HashMap<>();
    Map<String, PropertyLines> byId = new HashMap<>();
    Map<String, PropertyLines> byGroup = new LinkedHashMap<>();
    for (PropertyLines file : files) {
      if (file.kind() != ServerKind.BROKER) {
        continue;
      }
      Property group = file.get("dLegerGroup");
      if (group == null || !file.isTrue("enableDLegerCommitLog")) {
        brokerId(file, byId, report);
        continue;
      }
      selfId(file, group.value(), bySelf, report);
      PropertyLines first = byGroup.putIfAbsent(group.value(), file);
      if (first != null) {
        SHARED.forEach((key, why) -> same(first, file, key, report, why));
      }
    }
  }

  /** Finds brokers with the same name and id, which replace each other at the name servers. */
  private static void brokerId(
      PropertyLines file, Map<String, PropertyLines> seen, Reporter report) {
    Property name = file.get("brokerName");
    if (name == null
        || file.isTrue("enableControllerMode")
        || PropertyValues.isPlaceholder(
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
          "Give each master a brokerName of its own, and the slaves of one name the ids 1, 2, ...");
    }
  }

  private static void selfId(
      PropertyLines file, String group, Map<String, PropertyLines> seen, Reporter report) {
    Property id = file.get("dLegerSelfId");
    if (id == null || PropertyValues.isPlaceholder(id.value())) {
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
    if (file.get(key) != null
        && first.get(key) != null
        && !file.text(key).equals(first.text(key))) {
      report.error(
          file.at(key),
          "is '%s' here and '%s' in %s, but both are in the group '%s'. %s"
              .formatted(
                  file.text(key), first.text(key), first.name(), file.text("dLegerGroup"), why),
          "Use one value.");
    }
  }
}
