package org.ordeal.live.audit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.workloads.control.Leadership;
import org.ordeal.workloads.control.ServingNode;

/**
 * The state of a cluster at one moment, as its members told it.
 *
 * @param nanos when they were asked, in nanoseconds since the start of the audit
 * @param nameServers by address: why it did not answer, or an empty text where it did
 * @param brokers every broker that ought to be there
 */
record ClusterSnapshot(long nanos, Map<String, String> nameServers, List<Broker> brokers) {

  ClusterSnapshot {
    nameServers = new TreeMap<>(nameServers);
    brokers = List.copyOf(brokers);
  }

  /**
   * One broker.
   *
   * @param name its name in the history: the host, or the whole address where hosts are shared
   * @param group its {@code brokerName}
   * @param address where it was dialled
   * @param answer what it told; null where it did not answer
   * @param silence why it did not answer; empty where it did
   */
  record Broker(
      String name, String group, String address, @Nullable Answer answer, String silence) {

    boolean answers() {
      return answer != null;
    }

    boolean serves() {
      Answer told = answer;
      return told != null
          && (leads() || !"false".equals(told.settings().getProperty("slaveReadEnable")));
    }

    boolean leads() {
      Answer told = answer;
      return told != null && Leadership.claimedIn(told.settings());
    }
  }

  /**
   * Answer of a broker.
   *
   * @param settings its configuration of this moment
   * @param bootMillis when its process began, in milliseconds since 1970; 0 where it does not tell
   */
  record Answer(Properties settings, long bootMillis) {
    /** Returns whether it may belong to a group: brokers of other groups may reuse an address. */
    boolean mayBeOf(String group) {
      return settings.getProperty("brokerName", group).strip().equals(group.strip());
    }

    /** Returns whether {@code brokerPermission} has the bit for writing. */
    boolean takesMessages() {
      return !settings.getProperty("brokerPermission", "").strip().matches("[0145]");
    }
  }

  /** Returns the names of all groups. */
  Set<String> groups() {
    Set<String> groups = new LinkedHashSet<>();
    brokers.forEach(broker -> groups.add(broker.group()));
    return groups;
  }

  /** Returns the groups that are not read-only, as one is before it is taken out of service. */
  List<String> writableGroups() {
    return groups().stream()
        .filter(group -> leader(group).map(Broker::answer).map(Answer::takesMessages).orElse(true))
        .toList();
  }

  List<Broker> of(String group) {
    return brokers.stream().filter(broker -> broker.group().equals(group)).toList();
  }

  /** Returns the one broker that claims to lead a group; empty where none or several do. */
  Optional<Broker> leader(String group) {
    List<Broker> claims = of(group).stream().filter(Broker::leads).toList();
    return claims.size() == 1 ? Optional.of(claims.getFirst()) : Optional.empty();
  }

  /**
   * Returns the brokers of some groups that serve reads: Apache's slaves do only where {@code
   * slaveReadEnable} says so.
   */
  List<ServingNode> serving(Collection<String> groups) {
    return brokers.stream()
        .filter(broker -> groups.contains(broker.group()) && broker.serves())
        .map(broker -> new ServingNode(broker.name(), broker.group(), broker.address()))
        .toList();
  }

  /** Returns the brokers that consumers of a group read from: its master, if it has one. */
  List<ServingNode> consumed(String group) {
    return leader(group)
        .map(master -> List.of(new ServingNode(master.name(), group, master.address())))
        .orElseGet(() -> serving(List.of(group)));
  }

  /**
   * Refuses a cluster in which every broker denies the account: waiting would not help.
   *
   * @throws EnvironmentException if they all do
   */
  ClusterSnapshot requireAccess() {
    // ACL 2.0 answers NO_PERMISSION, ACL 1.0 a system error that names its exception.
    if (!brokers.isEmpty()
        && brokers.stream()
            .map(Broker::silence)
            .allMatch(words -> words.startsWith("code 16,") || words.contains("AclException"))) {
      throw new EnvironmentException(
          "The brokers deny access (%s): set ORDEAL_ACCESS_KEY and ORDEAL_SECRET_KEY to an account that may read their configuration."
              .formatted(brokers.getFirst().silence()));
    }
    return this;
  }

  /** Returns whether there are brokers, every member answers, and every group has a master. */
  boolean whole() {
    return !brokers.isEmpty() && problems().isEmpty();
  }

  /** Returns what is missing for the cluster to be whole, a sentence each; empty for nothing. */
  List<String> problems() {
    List<String> problems = new ArrayList<>(problems(groups()));
    nameServers.forEach(
        (address, silence) -> {
          if (!silence.isEmpty()) {
            problems.add("NameServer %s does not answer: %s.".formatted(address, silence));
          }
        });
    return problems;
  }

  /** Returns the problems of some groups of brokers. */
  List<String> problems(Collection<String> groups) {
    List<String> problems = new ArrayList<>();
    for (String group : groups) {
      if (of(group).isEmpty()) {
        problems.add("No broker of %s is known.".formatted(group));
        continue;
      }
      of(group).stream()
          .filter(broker -> !broker.answers())
          .forEach(
              broker ->
                  problems.add(
                      "Broker %s of %s does not answer: %s."
                          .formatted(broker.name(), group, broker.silence())));
      if (leader(group).isEmpty()) {
        problems.add("No broker of %s claims to be its master.".formatted(group));
      }
    }
    return problems;
  }
}
