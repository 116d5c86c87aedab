package org.ordeal.live.audit;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.ordeal.live.audit.AuditRequest.AuditLoad;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.clock.RunClock;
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

  /** Brokers register a topic within 30 s, and slaves of a fixed master ask for it every 60 s. */
  private static final Duration KNOWN_TIMEOUT = Duration.ofSeconds(75);

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Returns the topic that the user named, or else a new name. */
  static String topic(AuditLoad load, RunClock clock) {
    String fresh = "ordeal-audit-" + STAMP.format(Instant.ofEpochMilli(clock.startMillis()));
    return Objects.requireNonNullElse(load.topic(), fresh);
  }

  /**
   * Creates what is missing.
   *
   * @param look at the cluster, which is healthy
   * @throws UsageException where the topic that the user named cannot be used
   * @throws EnvironmentException where the cluster refuses
   */
  static TopicPlan prepare(AuditContext context, ClusterSnapshot look, AuditLoad load)
      throws InterruptedException {
    LiveCluster cluster = context.cluster();
    String topic = topic(load, context.clock());
    String group = Objects.requireNonNullElse(load.group(), GROUP);
    List<String> writable = look.writableGroups();
    if (writable.isEmpty()) {
      throw new EnvironmentException(
          "Every group of the cluster %s is read-only (brokerPermission)."
              .formatted(cluster.name()));
    }
    try {
      Map<String, Integer> queues = cluster.routes(topic);
      if (queues.isEmpty()) {
        TopicPlan fresh = new TopicPlan(new Layout(List.of(topic), writable, QUEUES - 1), group);
        fresh.create(context, look, writable);
        return fresh;
      } else if (!look.groups().containsAll(queues.keySet())) {
        throw new UsageException(
            "The topic %s is on %s, and the cluster %s has only %s. An audit writes to no other cluster: name another topic, or none."
                .formatted(
                    topic,
                    String.join(", ", queues.keySet()),
                    cluster.name(),
                    String.join(", ", look.groups())));
      } else if (look.brokers().stream()
          .flatMap(broker -> broker.ends().orElseThrow().stream())
          .anyMatch(end -> end > 0)) {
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
      for (String name : open.keySet()) {
        cluster.createGroup(look.leader(name).orElseThrow(), group);
      }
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

  String topic() {
    return layout.topics().getFirst();
  }

  /** Returns whether a broker said that it lacks the topic, or some of its queues. */
  boolean isLackedBy(Broker broker) {
    return broker.ends().filter(ends -> ends.size() <= layout.queuesPerGroup()).isPresent();
  }

  /**
   * Creates both names on the masters of some groups. Waits until the topic is routed and, within a
   * bound, until every broker knows it: a topic that only a master knows is lost with that master.
   */
  void create(AuditContext context, ClusterSnapshot look, List<String> groups)
      throws IOException, InterruptedException {
    LiveCluster cluster = context.cluster();
    for (String name : groups) {
      Broker master = look.leader(name).orElseThrow();
      // First: a replica that has copied the topic has then copied the group too.
      cluster.createGroup(master, group);
      cluster.createTopic(master, topic(), layout.queuesPerGroup() + 1);
    }
    Set<String> routed =
        context
            .clock()
            .poll(
                KNOWN_TIMEOUT,
                () -> cluster.routes(topic()).keySet(),
                in -> in.containsAll(groups));
    if (!routed.containsAll(groups)) {
      throw new IOException(
          "The topic %s was created, and after %d s the NameServers know it in %s only."
              .formatted(topic(), KNOWN_TIMEOUT.toSeconds(), routed));
    }
    context
        .clock()
        .poll(
            KNOWN_TIMEOUT,
            () -> cluster.look(topic()),
            now ->
                groups.stream()
                    .flatMap(name -> now.of(name).stream())
                    .allMatch(one -> one.ends().isPresent() && !isLackedBy(one)));
  }
}
