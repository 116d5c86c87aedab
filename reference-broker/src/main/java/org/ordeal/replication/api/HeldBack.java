package org.ordeal.replication.api;

/**
 * Topics in which messages wait for the broker itself. Its progress through each is the consumer
 * offset of a group that no client may change. Messages beyond that offset do not expire.
 */
public enum HeldBack {
  /** Messages with a delay level, retries among them; a queue for each level. */
  DELAYED("SCHEDULE_TOPIC_XXXX", "CID_RMQ_SYS_SCHEDULE"),
  /** Messages with an exact time, and the receipts of pops. */
  TIMED(Replica.TIMER_TOPIC, "CID_RMQ_SYS_TIMER"),
  /** Half messages of transactions. */
  HALF("RMQ_SYS_TRANS_HALF_TOPIC", "CID_RMQ_SYS_TRANS");

  private final String topic;
  private final String group;

  HeldBack(String topic, String group) {
    this.topic = topic;
    this.group = group;
  }

  /** Returns the name of the topic. */
  public String topic() {
    return topic;
  }

  /** Returns the consumer group whose offsets are the progress. */
  public String group() {
    return group;
  }
}
