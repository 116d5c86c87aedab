package org.ordeal.live.audit;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.control.Layout;

/**
 * The names that an audit uses in a cluster: one topic and one consumer group. The last queue of
 * the topic is for probes.
 *
 * @param layout the queues of the load
 * @param group the consumer group
 */
record TopicPlan(Layout layout, String group) {

  /** Name of the consumer group where the user names none. */
  static final String GROUP = "ordeal-audit";

  private static final int QUEUES = 5;

  /** Apache's brokers register a new topic at once, or at the latest every 30 s. */
  private static final Duration ROUTE_BOUND = Duration.ofSeconds(60);

  /** Apache's slaves ask for topics every 10 s, and those of a fixed master every 60 s. */
  private static final Duration REPLICAS_BOUND = Duration.ofSeconds(75);

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * Creates what is missing, and waits until every broker knows it.
   *
   * @param look at the cluster, which is whole
   * @throws UsageException where the topic that the user named cannot be used
   * @throws EnvironmentException where the cluster refuses
   */
  static TopicPlan prepare(
      LiveCluster cluster, ClusterSnapshot look, AuditRequest.Load load, RunClock clock)
      throws InterruptedException {
    String named = load.topic();
    String topic =
        named == null
            ? "ordeal-audit-" + STAMP.format(Instant.ofEpochMilli(clock.startMillis()))
            : named;
    String wanted = load.group();
    String group = wanted == null ? GROUP : wanted;
    List<String> writable = look.writableGroups();
    if (writable.isEmpty()) {
      throw new EnvironmentException(
          "Every group of the cluster %s is read-only (brokerPermission)."
              .formatted(cluster.name()));
    }
    try {
      Map<String, Integer> queues = cluster.queues(topic);
      if (queues.isEmpty()) {
        // First: a replica that has copied the topic has then copied the group too.
        cluster.createGroup(group, writable);
        cluster.createTopic(topic, QUEUES, writable);
        queues = awaitTopic(cluster, writable, topic, clock);
      } else if (!look.groups().containsAll(queues.keySet())) {
        throw new UsageException(
            "The topic %s is on %s, and the cluster %s has only %s. An audit writes to no other cluster: name another topic, or none."
                .formatted(
                    topic,
                    String.join(", ", queues.keySet()),
                    cluster.name(),
                    String.join(", ", look.groups())));
      } else if (cluster.messages(topic, cluster.storedQueues(topic)) > 0) {
        throw new UsageException(
            "The topic %s has messages already, or has had some: it is in use, and an audit must know each message in it. Name a new one, or none."
                .formatted(topic));
      }
      Map<String, Integer> open = new TreeMap<>(queues);
      open.keySet().retainAll(writable);
      if (open.isEmpty()) {
        throw new UsageException(
            "The topic %s is only on read-only groups (%s): name another, or none."
                .formatted(topic, String.join(", ", queues.keySet())));
      }
      cluster.createGroup(group, open.keySet());
      return new TopicPlan(layout(topic, open), group);
    } catch (IOException refused) {
      throw new EnvironmentException(
          "%s An audit needs a topic and a consumer group; if the account may not create them, create an empty topic with %d queues and name both with --topic and --group."
              .formatted(refused.getMessage(), QUEUES),
          refused);
    }
  }

  private static Layout layout(String topic, Map<String, Integer> queues) {
    int fewest = queues.values().stream().mapToInt(Integer::intValue).min().orElse(0);
    if (fewest < 2) {
      throw new UsageException(
          "The topic %s has %d queues in a group of brokers, and an audit needs 2 or more."
              .formatted(topic, fewest));
    }
    return new Layout(List.of(topic), List.copyOf(new TreeMap<>(queues).keySet()), fewest - 1);
  }

  /**
   * Waits until the topic is routed and, within a bound, until every broker knows it: a topic that
   * only a master knows is lost with that master, which would not happen to an older topic.
   */
  private static Map<String, Integer> awaitTopic(
      LiveCluster cluster, List<String> groups, String topic, RunClock clock)
      throws IOException, InterruptedException {
    Map<String, Integer> queues =
        clock.poll(
            ROUTE_BOUND,
            () -> cluster.queues(topic),
            routed -> routed.keySet().containsAll(groups));
    if (!queues.keySet().containsAll(groups)) {
      throw new IOException(
          "The topic %s was created, and after %d s the NameServers know it in %s only."
              .formatted(topic, ROUTE_BOUND.toSeconds(), queues.keySet()));
    }
    clock.poll(REPLICAS_BOUND, () -> cluster.unawareOf(topic, groups), List::isEmpty);
    return queues;
  }

  /** Returns the access of a client that uses these names and no others. */
  ClusterAccess access(AuditRequest.Target target) {
    return new ClusterAccess(
        target.tls(),
        target.credentials(),
        group,
        layout.topics().getFirst(),
        layout.queuesPerGroup());
  }
}
