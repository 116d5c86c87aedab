package org.ordeal.live.audit;

import static java.util.stream.Collectors.toMap;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.SystemTraits;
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
   * @param denied whether it refused to answer this account
   */
  record Broker(
      String name,
      String group,
      String address,
      @Nullable BrokerStatus answer,
      String silence,
      boolean denied) {

    Stream<BrokerStatus> answered() {
      return Stream.ofNullable(answer);
    }

    boolean answers() {
      return answer != null;
    }

    /** Returns whether it serves reads: Apache's slaves do only with {@code slaveReadEnable}. */
    boolean serves() {
      return leads()
          || answered()
              .anyMatch(told -> !"false".equals(told.settings().getProperty("slaveReadEnable")));
    }

    boolean leads() {
      return answered().anyMatch(told -> Leadership.claimedIn(told.settings()));
    }

    /** Returns the end of each of its queues of the topic; empty where it did not tell. */
    Optional<List<Long>> ends() {
      return Optional.ofNullable(answer).map(BrokerStatus::ends);
    }

    ServingNode node() {
      return new ServingNode(name, group, address, false);
    }
  }

  /**
   * Answer of a broker.
   *
   * @param settings its configuration of this moment, and whether its controllers elect uncleanly
   * @param figures its runtime information
   * @param ends of each queue of the topic: none without the topic, null where it did not tell
   */
  record BrokerStatus(Properties settings, Map<String, String> figures, @Nullable List<Long> ends) {

    /** Returns a new map of its settings. */
    Map<String, String> properties() {
      return settings.stringPropertyNames().stream()
          .collect(toMap(name -> name, settings::getProperty));
    }

    /** Returns when its process began; empty where it does not tell. */
    String boot() {
      return figures.getOrDefault("bootTimestamp", "");
    }

    /** Returns the traits of the system that it says it is. A fork says what Apache's does. */
    SystemTraits system() {
      if (figures.containsKey("ordealNode")) {
        return SystemTraits.reference(
            "a running cluster of Ordeal's own broker, not Apache RocketMQ");
      }
      String version = figures.getOrDefault("brokerVersionDesc", "");
      if (!version.matches("V\\d{1,3}(_\\d{1,3}){2}")) {
        return SystemTraits.undeclared("a running cluster of brokers that name no release");
      }
      String release = version.substring(1).replace('_', '.');
      return SystemTraits.apache(
          "a running cluster that reports Apache RocketMQ " + release, release);
    }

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
  List<String> groups() {
    return brokers.stream().map(Broker::group).distinct().toList();
  }

  /** Returns the groups that are not read-only, as one is before it is taken out of service. */
  List<String> writableGroups() {
    return groups().stream()
        .filter(
            group ->
                leader(group).map(Broker::answer).map(BrokerStatus::takesMessages).orElse(true))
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
   * Refuses a cluster in which every broker denies the account: waiting would not help.
   *
   * @throws EnvironmentException if they all do
   */
  ClusterSnapshot requireAccess() {
    if (!brokers.isEmpty() && brokers.stream().allMatch(Broker::denied)) {
      throw new EnvironmentException(
          "The brokers deny access (%s): set ORDEAL_ACCESS_KEY and ORDEAL_SECRET_KEY to an account that has Get on the cluster, and Get, Pub and Sub on the topic."
              .formatted(brokers.getFirst().silence()));
    }
    return this;
  }

  /** Returns whether there are brokers, all tell of the topic, and nothing is missing. */
  boolean ready() {
    return !brokers.isEmpty()
        && problems().isEmpty()
        && brokers.stream().allMatch(broker -> broker.ends().isPresent());
  }

  /** Returns what is missing for the cluster to be healthy, a sentence each; empty for nothing. */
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
