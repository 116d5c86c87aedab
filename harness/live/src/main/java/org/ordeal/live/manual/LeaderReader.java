package org.ordeal.live.manual;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.workloads.client.BrokerWire;
import org.ordeal.workloads.client.QueueReader;
import org.ordeal.workloads.control.Layout;

/**
 * Reads queues to their ends from the groups' leaders. Thread-safe.
 *
 * @param groups names of all groups
 * @param leaders address of the leader of each group that has one, without a proxy
 */
record LeaderReader(
    BrokerWire wire, Collection<String> groups, Supplier<Map<String, String>> leaders) {
  private static final long TIMEOUT_MILLIS = 3_000;
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(20);

  /** Returns the leaders, after the moment that a group needs to elect one after a fault. */
  Map<String, String> awaitLeaders() throws InterruptedException {
    return RunClock.startingNow()
        .poll(ELECTION_TIMEOUT, leaders::get, found -> found.size() >= groups.size());
  }

  /** Appends the messages of a queue, from its first to its last. */
  private void read(String leader, Layout.Queue queue, List<MessageExt> into)
      throws RemotingException, MQBrokerException, InterruptedException {
    long offset = wire.minOffset(leader, queue, TIMEOUT_MILLIS);
    long end = wire.maxOffset(leader, queue, TIMEOUT_MILLIS);
    QueueReader reader =
        new QueueReader((from, max) -> wire.pull(leader, queue, from, max, TIMEOUT_MILLIS));
    while (offset < end) {
      offset = reader.read(into, offset, end, Integer.MAX_VALUE);
    }
  }

  /**
   * Returns all messages of a topic; none where no group has it.
   *
   * @throws EnvironmentException where a group has no leader or does not answer
   */
  List<LiveView.Stored> messages(String topic) throws InterruptedException {
    Map<String, String> addresses = awaitLeaders();
    List<MessageExt> messages = new ArrayList<>();
    for (String group : groups) {
      String leader = addresses.get(group);
      if (leader == null) {
        throw new EnvironmentException(
            "The topic %s cannot be read: %s has no leader.".formatted(topic, group));
      }
      try {
        if (wire.topics(leader, TIMEOUT_MILLIS).contains(topic)) {
          for (MessageQueue queue : wire.ends(leader, topic, TIMEOUT_MILLIS).keySet()) {
            read(leader, new Layout.Queue(topic, group, queue.getQueueId()), messages);
          }
        }
      } catch (RemotingException | MQBrokerException e) {
        throw new EnvironmentException(
            "The topic %s cannot be read from %s: %s.".formatted(topic, group, e.getMessage()), e);
      }
    }
    return messages.stream().map(LeaderReader::stored).toList();
  }

  private static LiveView.Stored stored(MessageExt message) {
    return new LiveView.Stored(
        message.getMsgId(),
        message.getBody(),
        message.getBornTimestamp(),
        message.getStoreTimestamp());
  }
}
