package org.ordeal.replication.api;

import java.util.Map;

/**
 * A topic, with RocketMQ's fields.
 *
 * @param readQueueNums queues that consumers see
 * @param writeQueueNums queues that producers see
 * @param perm RocketMQ's bits: 4 read, 2 write, 1 inherit
 * @param topicFilterType {@code SINGLE_TAG} or {@code MULTI_TAG}
 * @param attributes RocketMQ 5's attributes
 */
public record TopicConfig(
    String topicName,
    int readQueueNums,
    int writeQueueNums,
    int perm,
    String topicFilterType,
    int topicSysFlag,
    boolean order,
    Map<String, String> attributes) {
  /** Most queues of a topic: several answers have a row for each. */
  public static final int MAX_QUEUES = 8192;

  /** Estimated bytes in memory for one queue in a table. */
  public static final int QUEUE_BYTES = 256;

  public TopicConfig {
    attributes = Map.copyOf(attributes);
  }

  /** Returns the number of queues that can be read or written; 0 if both counts are negative. */
  public int queues() {
    return Math.max(0, Math.max(readQueueNums, writeQueueNums));
  }
}
