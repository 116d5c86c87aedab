package org.ordeal.replication.api;

/**
 * Offset of a group in a queue.
 *
 * @param offset the next one that the group wants
 * @param metadata the broker's state that belongs to this offset, not looked into; the next commit
 *     replaces both. Empty for none
 */
public record ConsumerOffset(
    String group, String topic, int queueId, long offset, String metadata) {
  /** Creates an offset without metadata. */
  public ConsumerOffset(String group, String topic, int queueId, long offset) {
    this(group, topic, queueId, offset, "");
  }
}
