package org.ordeal.live.manual;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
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

/** Reads queues to their ends from the groups' leaders. Thread-safe. */
final class LeaderReader {

  private static final long TIMEOUT_MILLIS = 3_000;
  private static final Duration ELECTION_BOUND = Duration.ofSeconds(20);
  private static final int READ_AT_ONCE = 1_024;

  private final BrokerWire wire;
  private final Collection<String> groups;
  private final Supplier<Map<String, String>> leaders;

  /**
   * @param groups names of all groups
   * @param leaders address of the leader of each group that has one, without a proxy
   */
  LeaderReader(BrokerWire wire, Collection<String> groups, Supplier<Map<String, String>> leaders) {
    this.wire = wire;
    this.groups = List.copyOf(groups);
    this.leaders = leaders;
  }

  /** Returns the leaders, after the moment that a group needs to elect one after a fault. */
  Map<String, String> awaitLeaders() throws InterruptedException {
    return RunClock.startingNow()
        .poll(ELECTION_BOUND, leaders::get, found -> found.size() >= groups.size());
  }

  /** Reads a queue from its first message to its last. */
  private void read(String leader, Layout.Queue queue, Consumer<MessageExt> each)
      throws RemotingException, MQBrokerException, InterruptedException {
    long offset = wire.minOffset(leader, queue, TIMEOUT_MILLIS);
    long end = wire.maxOffset(leader, queue, TIMEOUT_MILLIS);
    QueueReader reader =
        new QueueReader((from, most) -> wire.pull(leader, queue, from, most, TIMEOUT_MILLIS));
    while (offset < end) {
      List<MessageExt> messages = new ArrayList<>();
      offset = reader.read(messages, offset, end, READ_AT_ONCE);
      messages.forEach(each);
    }
  }

  /**
   * Returns all messages of a topic; none where no group has it.
   *
   * @throws EnvironmentException where a group has no leader or does not answer
   */
  List<LiveView.Stored> messages(String topic) throws InterruptedException {
    Map<String, String> addresses = awaitLeaders();
    List<LiveView.Stored> messages = new ArrayList<>();
    for (String group : groups) {
      String leader = addresses.get(group);
      if (leader == null) {
        throw new EnvironmentException(
            "The topic %s cannot be read: %s has no leader.".formatted(topic, group));
      }
      try {
        if (wire.topics(leader, TIMEOUT_MILLIS).contains(topic)) {
          for (MessageQueue queue : wire.ends(leader, topic, TIMEOUT_MILLIS).keySet()) {
            read(
                leader,
                new Layout.Queue(topic, group, queue.getQueueId()),
                message -> messages.add(stored(message)));
          }
        }
      } catch (RemotingException | MQBrokerException e) {
        throw new EnvironmentException(
            "The topic %s cannot be read from %s: %s.".formatted(topic, group, e.getMessage()), e);
      }
    }
    return messages;
  }

  private static LiveView.Stored stored(MessageExt message) {
    return new LiveView.Stored(
        message.getMsgId(),
        message.getBody(),
        message.getBornTimestamp(),
        message.getStoreTimestamp());
  }
}
