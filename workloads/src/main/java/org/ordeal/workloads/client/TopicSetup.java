package org.ordeal.workloads.client;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.route.QueueData;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.workloads.client.SendOutcome.Certainty;
import org.ordeal.workloads.client.Sender.Sent;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Request;

/**
 * Creates topics and consumer groups on the groups' masters, waits until every NameServer routes
 * them, and finds out whether groups take messages. Topics are created beforehand because a
 * producer that meets a topic under automatic creation while faults are on can be left without a
 * route for half a minute.
 */
record TopicSetup(
    BrokerWire wire,
    List<String> nameServers,
    ClientEnvironment.Masters masters,
    Sender sender,
    ClusterAccess access) {

  /** Topic that probes are sent to; no check looks at it. */
  static final String PROBE_TOPIC = "ordeal-probe";

  private static final long REQUEST_MILLIS = 3_000;
  private static final long PAUSE_MILLIS = 100;

  /**
   * Creates the topics of a layout, the probe topic and consumer groups.
   *
   * @param consumers names of the consumer groups
   * @throws IOException if they do not exist in time; the message says which step failed last
   */
  void create(Layout layout, List<String> consumers, long timeoutMillis)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    Map<String, Integer> topics = new LinkedHashMap<>();
    layout.topics().forEach(topic -> topics.put(topic, layout.queuesPerGroup()));
    topics.put(PROBE_TOPIC, 1);
    boolean typed = layout.topics().stream().anyMatch(t -> MessageType.of(t) != MessageType.NORMAL);
    for (String group : layout.groups()) {
      // Before the topics: a replica that has copied these has copied the groups too.
      retry(deadline, () -> createReaders(group));
      for (String consumer : consumers) {
        retry(deadline, () -> wire.createGroup(masters.require(group), consumer, REQUEST_MILLIS));
      }
      for (Map.Entry<String, Integer> topic : topics.entrySet()) {
        retry(deadline, () -> create(group, topic.getKey(), topic.getValue(), typed));
      }
      for (String consumer : consumers) {
        retry(deadline, () -> commits(group, consumer));
      }
    }
    for (String nameServer : nameServers) {
      for (Map.Entry<String, Integer> topic : topics.entrySet()) {
        retry(
            deadline, () -> routed(nameServer, topic.getKey(), topic.getValue(), layout.groups()));
      }
    }
    Reply.Probed probed = probe(layout.groups(), Duration.ofNanos(deadline - System.nanoTime()));
    if (!probed.refused().isEmpty()) {
      throw new IOException(
          "The topics exist, but no message was acknowledged: " + probed.refused());
    }
  }

  private void create(String group, String topic, int queues, boolean typed)
      throws RemotingException, MQBrokerException, InterruptedException {
    String attributes = typed ? "+message.type=" + MessageType.of(topic) : null;
    wire.createTopic(masters.require(group), topic, queues, attributes, REQUEST_MILLIS);
  }

  /** Creates the group that every read names: not every broker creates groups by itself. */
  private void createReaders(String group)
      throws RemotingException, MQBrokerException, InterruptedException {
    try {
      wire.createGroup(masters.require(group), access.readerGroup(), REQUEST_MILLIS);
    } catch (MQBrokerException refused) {
      if (refused.getResponseCode() != ResponseCode.REQUEST_CODE_NOT_SUPPORTED) {
        throw refused;
      }
      // A broker without groups needs none.
    }
  }

  /** Commits an offset of the probe topic and reads it back: the group can be used. */
  private void commits(String group, String consumer)
      throws RemotingException, MQBrokerException, InterruptedException {
    String master = masters.require(group);
    Layout.Queue queue = new Layout.Queue(PROBE_TOPIC, group, 0);
    wire.updateConsumerOffset(master, consumer, queue, 0, REQUEST_MILLIS);
    long read = wire.consumerOffset(master, consumer, queue, REQUEST_MILLIS);
    if (read != 0) {
      throw new RemotingException(
          "%s committed offset 0 of %s and read back %d".formatted(consumer, queue.key(), read));
    }
  }

  private void routed(String nameServer, String topic, int queues, List<String> groups)
      throws RemotingException, MQBrokerException, InterruptedException {
    Map<String, Integer> found = new HashMap<>();
    for (QueueData data : wire.route(nameServer, topic, REQUEST_MILLIS).getQueueDatas()) {
      found.put(data.getBrokerName(), data.getWriteQueueNums());
    }
    for (String group : groups) {
      if (found.getOrDefault(group, 0) != queues) {
        throw new RemotingException(
            "NameServer %s routes topic %s to %s, not to %d queues of group %s"
                .formatted(nameServer, topic, found, queues, group));
      }
    }
  }

  private interface AdminCall {
    void run() throws RemotingException, MQBrokerException, InterruptedException;
  }

  private static void retry(long deadline, AdminCall attempt)
      throws IOException, InterruptedException {
    try {
      BrokerCalls.retrying(
          deadline,
          () -> {
            attempt.run();
            return true;
          });
    } catch (RemotingException | MQBrokerException e) {
      throw new IOException(
          "The topics could not be created in time: " + Outcomes.text(e) + ".", e);
    }
  }

  /** Sends to the probe topic of each group until it has acknowledged one message. */
  Reply.Probed probe(List<String> groups, Duration timeout) throws InterruptedException {

    Map<String, String> refused = new ConcurrentHashMap<>();
    BrokerCalls.inParallel(groups, group -> probe(group, timeout, refused));
    return new Reply.Probed(refused);
  }

  private void probe(String group, Duration timeout, Map<String, String> refused) {
    long start = System.nanoTime();
    while (true) {
      Sent sent =
          sender.send(
              new Layout.Queue(access.probeTopic(), group, access.probeQueue()),
              new Message(access.probeTopic(), MessageBody.of(Request.Probe.VALUE, 0)),
              REQUEST_MILLIS);

      if (sent.outcome().kind() == Certainty.ACKNOWLEDGED) {

        return;
      }
      if (System.nanoTime() - start > timeout.toNanos()) {
        refused.put(
            group,
            "Group %s acknowledged no message; the last answer was: %s"
                .formatted(group, sent.outcome().reason()));
        return;
      }
      try {
        Thread.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        refused.put(group, "The probe of group " + group + " was interrupted.");
        return;
      }
    }
  }
}
