package org.ordeal.runner.program;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.history.messaging.Feature;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.workloads.client.BrokerCalls;
import org.ordeal.workloads.client.BrokerWire;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.client.ClusterAccess.Credentials;
import org.ordeal.workloads.client.Outcomes;
import org.ordeal.workloads.client.QueueReader;
import org.ordeal.workloads.control.HostPort;
import org.ordeal.workloads.control.Layout;

/**
 * Creates and reads the user's topics on the masters of a cluster, past all links. Each method
 * throws {@link EnvironmentException} if a group has no master that answers. Thread-safe.
 */
public final class MasterQueues implements AutoCloseable {
  private static final long TIMEOUT_MILLIS = 3_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The topics of Ordeal's own load, and those that brokers and proxies make for themselves. */
  private static final Pattern OTHER_TOPICS =
      Pattern.compile(
          "ordeal(\\d+(__\\w+)?|-probe|-live|-past)|(%RETRY%|%DLQ%|rmq_sys_|OrdealCluster).*|DefaultHeartBeatSyncerTopic|");

  private static final Set<String> OWN_GROUPS =
      Set.of(ClusterAccess.OWN.readerGroup(), Feature.PUSH.group(), Feature.BACKLOG.group());

  private final RunningCluster cluster;
  private final BrokerWire wire;

  public MasterQueues(RunningCluster cluster) {
    this.cluster = cluster;
    Credentials account = new ClusterSecurity(cluster.spec()).account();
    wire =
        new BrokerWire(new ClusterAccess(false, account, ClusterAccess.OWN.readerGroup(), "", 0));
  }

  static boolean isUserTopic(String topic) {
    return topic.equals(TopicValidator.RMQ_SYS_BENCHMARK_TOPIC)
        || (!TopicValidator.isSystemTopic(topic) && !OTHER_TOPICS.matcher(topic).matches());
  }

  static boolean isUserGroup(String group) {
    return !OWN_GROUPS.contains(group)
        && !MixAll.isSysConsumerGroup(group)
        && !group.equals(MixAll.TOOLS_CONSUMER_GROUP)
        && !group.equals("CID_DefaultHeartBeatSyncerTopic");
  }

  private interface GroupQuery<T> {
    List<T> on(String group, String address)
        throws RemotingException, MQBrokerException, InterruptedException;
  }

  /** Calls the master of each group, again and again while the group elects one. */
  private <T> List<T> onEach(String what, GroupQuery<T> call) throws InterruptedException {
    List<T> all = new ArrayList<>();
    try {
      for (String group : cluster.groups()) {
        all.addAll(
            BrokerCalls.retrying(
                System.nanoTime() + TIMEOUT.toNanos(),
                () ->
                    call.on(
                        group,
                        address(
                            cluster
                                .leader(group)
                                .orElseThrow(
                                    () -> new RemotingException(group + " has no leader"))))));
      }
      return all;
    } catch (RemotingException | MQBrokerException e) {
      throw new EnvironmentException("%s: %s.".formatted(what, Outcomes.text(e)), e);
    }
  }

  private String address(String node) {
    return HostPort.text(cluster.node(node).address().orElseThrow());
  }

  /**
   * Creates a topic in every group, and waits until the running NameServers name it. A retry topic
   * comes with its consumer group.
   *
   * @param attributes as {@code mqadmin updateTopic -a} takes them; empty for none
   * @param replace whether to change a topic that exists
   */
  public void create(String topic, int queues, String attributes, boolean replace)
      throws InterruptedException {
    String what = "The topic %s was not created".formatted(topic);
    onEach(
        what,
        (_, master) -> {
          String group = topic.replaceFirst("^%RETRY%", "");
          if (!group.equals(topic) && !wire.groups(master, TIMEOUT_MILLIS).containsKey(group)) {
            wire.createGroup(master, group, TIMEOUT_MILLIS);
          }
          if (replace || !wire.topics(master, TIMEOUT_MILLIS).containsKey(topic)) {
            wire.createTopic(
                master, topic, queues, attributes.isEmpty() ? null : attributes, TIMEOUT_MILLIS);
          }
          return List.of();
        });
    onEach(
        what,
        (_, _) -> {
          for (PlannedNode server : cluster.spec().members(NodeKind.NAMESERVER)) {
            if (cluster.node(server.name()).state() == NodeState.RUNNING
                && wire.route(address(server.name()), topic, TIMEOUT_MILLIS).getQueueDatas().size()
                    < cluster.groups().size()) {
              throw new RemotingException("its route lacks a group");
            }
          }
          return List.of();
        });
  }

  /**
   * Reads every queue of some topics to its end, and returns what a function keeps of each message.
   */
  public <T> List<T> read(Predicate<String> topics, BiFunction<Layout.Queue, MessageExt, T> keep)
      throws InterruptedException {
    return onEach(
        "The topics cannot be read",
        (group, master) -> {
          List<T> kept = new ArrayList<>();
          for (TopicConfig topic : wire.topics(master, TIMEOUT_MILLIS).values()) {
            for (int id = 0;
                id < topic.getReadQueueNums() && topics.test(topic.getTopicName());
                id++) {
              Layout.Queue queue = new Layout.Queue(topic.getTopicName(), group, id);
              QueueReader reader =
                  new QueueReader(
                      (from, max) -> wire.pull(master, queue, from, max, TIMEOUT_MILLIS));
              long end = wire.maxOffset(master, queue, TIMEOUT_MILLIS);
              for (long offset = Math.max(0, wire.minOffset(master, queue, TIMEOUT_MILLIS));
                  offset < end; ) {
                List<MessageExt> some = new ArrayList<>();
                offset = reader.read(some, offset, end, Integer.MAX_VALUE);
                some.forEach(message -> kept.add(keep.apply(queue, message)));
              }
            }
          }
          return kept;
        });
  }

  @Override
  public void close() {
    wire.close();
  }
}
