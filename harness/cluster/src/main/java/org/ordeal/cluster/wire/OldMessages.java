package org.ordeal.cluster.wire;

import static org.apache.rocketmq.remoting.protocol.RequestCode.SEND_BATCH_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.SEND_MESSAGE_V2;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_AND_CREATE_TOPIC;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_CONSUMER_OFFSET;
import static org.apache.rocketmq.remoting.protocol.ResponseCode.MESSAGE_ILLEGAL;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.ordeal.history.LogOperations;
import org.ordeal.workloads.client.ClusterAccess;

/** Fills a log with messages that no client reads. */
public final class OldMessages {

  private static final String TOPIC = LogOperations.PAST;
  private static final int MESSAGES = 32;
  private static final int BODY_BYTES = 3 << 10;

  /** Bytes that one {@link #send} adds to a log, at least. */
  public static final int BATCH_BYTES = MESSAGES * BODY_BYTES;

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private OldMessages() {}

  /**
   * Sends one batch to a leader, and returns whether it was acknowledged.
   *
   * @param number of the batch; the first, 0, creates the topic and is alone in its queue, which
   *     will expire as a whole
   */
  public static boolean send(WireEndpoint leader, int number) {
    Map<String, String> topic = WireRequests.topic(TOPIC, 3, 2);
    try {
      if (number == 0) {
        WireConnection.call(leader, UPDATE_AND_CREATE_TOPIC, topic, TIMEOUT);
      } else if (number == 1) {
        createGroup(leader);
      } else if (number == 2) {
        commit(leader);
      }
      return send(leader, TOPIC, number == 0 ? 1 : 0, number);
    } catch (IOException silent) {
      return false;
    }
  }

  /**
   * Adds three pages of entries to the probe queue, and returns whether all were acknowledged.
   * RocketMQ syncs a consume queue within a second once two pages are dirty ({@code
   * flushConsumeQueueLeastPages}), and otherwise once a minute.
   */
  public static boolean burst(WireEndpoint leader) {
    int batches = 3 * 4096 / 20 / MESSAGES + 1;
    return IntStream.range(0, 2 * batches) // A busy broker refuses some.
            .filter(i -> send(leader, ClusterAccess.OWN.probeTopic(), 0, i))
            .limit(batches)
            .count()
        == batches;
  }

  private static boolean send(WireEndpoint leader, String topic, int queue, int number) {
    Map<String, String> header = WireRequests.send(topic, topic, queue, "WAIT\1true");
    header.put("m", "true"); // a batch
    try {
      WireCommand answer =
          WireConnection.call(leader, SEND_BATCH_MESSAGE, header, batch(number), TIMEOUT);
      // DLedger takes no batch before 4.8.0, and maxMessageSize may forbid this batch.
      int singles = answer.code() == MESSAGE_ILLEGAL ? MESSAGES : 0;
      header.remove("m");
      for (int i = 0; i < singles; i++) {
        answer = WireConnection.call(leader, SEND_MESSAGE_V2, header, body(), TIMEOUT);
      }
      return answer.succeeded();
    } catch (IOException silent) {
      return false;
    }
  }

  /** Creates a group with settings of its own. */
  private static void createGroup(WireEndpoint leader) throws IOException {
    String group =
        "{\"groupName\":\"%s\",\"retryMaxTimes\":5,\"consumeBroadcastEnable\":false}"
            .formatted(TOPIC);
    WireConnection.call(
        leader,
        UPDATE_AND_CREATE_SUBSCRIPTIONGROUP,
        Map.of(),
        group.getBytes(StandardCharsets.UTF_8),
        TIMEOUT);
  }

  private static void commit(WireEndpoint leader) throws IOException {
    Map<String, String> offset =
        Map.of("consumerGroup", TOPIC, "topic", TOPIC, "queueId", "1", "commitOffset", "7");
    WireConnection.call(leader, UPDATE_CONSUMER_OFFSET, offset, TIMEOUT);
  }

  private static byte[] body() {
    // No zeros, which a search of the files takes for the end of a log.
    return "x".repeat(BODY_BYTES).getBytes(StandardCharsets.US_ASCII);
  }

  private static byte[] batch(int number) {
    byte[] message = WireRequests.forBatch(0, body(), "KEYS\1past-%06d\2".formatted(number));
    ByteBuffer batch = ByteBuffer.allocate(MESSAGES * message.length);
    while (batch.hasRemaining()) {
      batch.put(message);
    }
    return batch.array();
  }
}
