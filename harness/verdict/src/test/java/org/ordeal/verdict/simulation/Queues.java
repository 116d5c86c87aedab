package org.ordeal.verdict.simulation;

import java.util.List;
import org.ordeal.history.messaging.MessageType;

/** Names of queues. As in RocketMQ, a broker keeps its pending work in queues of its own. */
final class Queues {
  static final String BROKER_GROUP = "g0";
  static final String PLAIN = of(MessageType.NORMAL);
  static final String SECOND_PLAIN = "ordeal0-g0-1";

  static final String HALF_MESSAGES = "%half";
  static final String DECISIONS = "%decisions";
  static final String SENT_BACK = "%sent-back";
  static final String PUSH_RETRIES = "%retries";
  static final String DEAD_LETTERS = "%dead-letters";
  static final String POP_CHECKPOINTS = "%checkpoints";
  static final String POP_ACKS = "%acks";
  static final List<String> DELAYED = List.of(delayedBy(1_000), delayedBy(5_000));

  private Queues() {}

  static String of(MessageType type) {
    return type.topic("ordeal0") + "-g0-0";
  }

  static String delayedBy(long millis) {
    return "%delayed-" + millis;
  }

  static String popRetries(String queue) {
    return "%pop-retries-" + topic(queue);
  }

  static boolean isInternal(String queue) {
    return queue.startsWith("%");
  }

  static boolean isHeld(String queue) {
    return MessageType.of(queue).isHeld();
  }

  /** Returns whether the entries of a queue are messages, and not only references to messages. */
  static boolean hasBodies(String queue) {
    return !List.of(DECISIONS, POP_CHECKPOINTS, POP_ACKS).contains(queue);
  }

  static String topic(String queue) {
    return queue.substring(0, queue.indexOf('-'));
  }

  /** Returns the place that a consumer records if it does not know the queue of a message. */
  static String anyOfTopic(String queue) {
    return topic(queue) + "-" + BROKER_GROUP;
  }

  /** Returns the name of a group's offset in a broker's progress. */
  static String offsetKey(String group, String queue) {
    return isInternal(queue)
        ? queue + "@" + group
        : topic(queue) + "@" + group + "/" + queue.charAt(queue.length() - 1);
  }
}
