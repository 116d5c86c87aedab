package org.ordeal.model.configuration;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One broker of a cluster, from a user's file or from {@link Topology#brokers}. Its position in a
 * list says nothing about its role. Immutable.
 *
 * @param host its name in a run, such as {@code n0}
 * @param group its {@code brokerName}
 * @param identity the lines of its file that give its ids, its role and its kind of replication
 */
public record PlannedBroker(String host, String group, Map<String, String> identity) {

  /** Name of the cluster in a run. */
  public static final String CLUSTER = "OrdealCluster";

  /** Returns whether it is the slave of a fixed master. */
  public boolean slave() {
    return !Configuration.of(Configuration.topologyOf(List.of(identity), false), identity)
        .mayLead();
  }

  /** Returns the hosts of each group, with slaves after their master. */
  public static List<List<String>> groups(List<PlannedBroker> brokers) {
    var groups =
        brokers.stream().collect(groupingBy(one -> one.group, LinkedHashMap::new, toList()));
    return groups.values().stream()
        .map(group -> group.stream().sorted(Comparator.comparing(PlannedBroker::slave)))
        .map(group -> group.map(PlannedBroker::host).toList())
        .toList();
  }
}
