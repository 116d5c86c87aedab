package org.ordeal.live.manual;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.admin.OffsetWrapper;
import org.apache.rocketmq.remoting.protocol.admin.TopicOffset;
import org.ordeal.live.manual.ClusterState.QueueView;
import org.ordeal.live.manual.ClusterState.TopicView;
import org.ordeal.workloads.client.BrokerWire;

/**
 * Asks the groups' leaders for topics, the ends of their queues and the offsets of consumers. A
 * group without a leader keeps its last numbers. Sampled by one thread; read by any.
 */
final class StoredQueues {

  private static final long ASK_MILLIS = 1_000;
  private static final long NAMES_MILLIS = 2_000;
  private static final int MAX_TOPICS = 100;

  private final BrokerWire wire;
  private final Map<String, ListedNames> names = new HashMap<>();
  private final Map<String, Map<String, List<QueueView>>> queuesByGroup =
      new ConcurrentSkipListMap<>();
  private final Map<String, Long> ends = new HashMap<>();
  private final Map<String, List<ClusterState.Consumer>> consumers = new ConcurrentHashMap<>();

  /** Topics and consumer groups of a leader, and when they were asked for. */
  private record ListedNames(String address, long at, List<String> topics, List<String> groups) {}

  StoredQueues(BrokerWire wire) {
    this.wire = wire;
  }

  List<TopicView> topics() {
    Map<String, List<QueueView>> byTopic = new TreeMap<>();
    for (Map<String, List<QueueView>> ofGroup : queuesByGroup.values()) {
      ofGroup.forEach(
          (topic, some) -> byTopic.computeIfAbsent(topic, _ -> new ArrayList<>()).addAll(some));
    }
    return byTopic.entrySet().stream()
        .map(topic -> new TopicView(topic.getKey(), List.copyOf(topic.getValue())))
        .toList();
  }

  List<ClusterState.Consumer> consumers() {
    Map<String, ClusterState.Consumer> together = new TreeMap<>();
    for (List<ClusterState.Consumer> ofGroup : consumers.values()) {
      ofGroup.forEach(
          one -> together.merge(one.name() + "\n" + one.topic(), one, StoredQueues::sum));
    }
    return List.copyOf(together.values());
  }

  /**
   * Asks each leader once.
   *
   * @param leaders address of the leader of each group that has one
   * @param now the moment, in milliseconds
   * @return how many messages were stored since the last sample
   */
  long sample(Map<String, String> leaders, long now) throws InterruptedException {
    long more = 0;
    for (Map.Entry<String, String> leader : leaders.entrySet()) {
      try {
        more += sample(leader.getKey(), leader.getValue(), now);
      } catch (RemotingException | MQBrokerException | RuntimeException unanswered) {
        // Deposed or unreachable, probably because of a fault: keep its last numbers.
      }
    }

    return more;
  }

  private static ClusterState.Consumer sum(ClusterState.Consumer a, ClusterState.Consumer b) {
    return new ClusterState.Consumer(
        a.name(), a.topic(), a.consumed() + b.consumed(), a.lag() + b.lag());
  }

  private long sample(String group, String address, long now)
      throws RemotingException, MQBrokerException, InterruptedException {
    ListedNames known = names.get(group);
    if (known == null || !known.address().equals(address) || now - known.at() >= NAMES_MILLIS) {
      known =
          new ListedNames(
              address,
              now,
              wire.topics(address, ASK_MILLIS).stream()
                  .filter(topic -> isUserTopic(topic, group))
                  .sorted()
                  .limit(MAX_TOPICS)
                  .toList(),
              wire.groups(address, ASK_MILLIS));
      names.put(group, known);
      consumers(group, address, known.groups());
    }
    Map<String, List<QueueView>> queues = new TreeMap<>();
    long more = 0;
    for (String topic : known.topics()) {
      List<QueueView> found = new ArrayList<>();
      for (Map.Entry<MessageQueue, TopicOffset> end :
          wire.ends(address, topic, ASK_MILLIS).entrySet()) {
        MessageQueue queue = end.getKey();
        TopicOffset offsets = end.getValue();
        found.add(
            new QueueView(
                group, queue.getQueueId(), offsets.getMinOffset(), offsets.getMaxOffset()));
        Long before =
            ends.put(group + "/" + topic + "/" + queue.getQueueId(), offsets.getMaxOffset());
        more += before == null ? 0 : Math.max(0, offsets.getMaxOffset() - before);
      }
      found.sort(Comparator.comparingInt(QueueView::id));
      queues.put(topic, found);
    }
    queuesByGroup.put(group, queues);
    return more;
  }

  private void consumers(String group, String address, List<String> named)
      throws InterruptedException {
    List<ClusterState.Consumer> ofQueues = new ArrayList<>();
    for (String consumer : named) {
      try {
        for (Map.Entry<MessageQueue, OffsetWrapper> queue :
            wire.consumed(address, consumer, ASK_MILLIS).entrySet()) {
          String topic = queue.getKey().getTopic();
          if (isUserTopic(topic, group)) {

            OffsetWrapper offsets = queue.getValue();
            long consumed = Math.max(0, offsets.getConsumerOffset());
            long lag = Math.max(0, offsets.getBrokerOffset() - consumed);
            ofQueues.add(new ClusterState.Consumer(consumer, topic, consumed, lag));
          }
        }
      } catch (RemotingException | MQBrokerException | RuntimeException nothingConsumed) {
        // Brokers refuse the question about a group that never consumed.
      }
    }
    consumers.put(group, ofQueues);
  }

  private static boolean isUserTopic(String topic, String group) {
    return !TopicValidator.isSystemTopic(topic)
        && !topic.equals(group)
        && !topic.startsWith("%RETRY%")
        && !topic.startsWith("rmq_sys_")
        && !topic.equals("OrdealCluster")
        && !topic.endsWith("_REPLY_TOPIC");
  }
}
