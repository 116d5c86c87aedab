package org.ordeal.verdict.simulation;

import org.ordeal.history.LogOperations;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MessageType;

/**
 * A message of the load.
 *
 * @param queue the queue in which consumers are to find it
 * @param sender the process that sent it
 */
record Message(String value, String queue, int sender, long sentMillis) {

  Message withValue(String other) {
    return new Message(other, queue, sender, sentMillis);
  }

  Message altered() {
    return withValue(value + LogOperations.DIFFERS_IN + "body");
  }

  long delayMillis() {
    return Math.max(0, DeliveryOperations.delayMillis(value));
  }

  boolean isTransactional() {
    return MessageType.of(queue) == MessageType.TRANSACTION;
  }

  boolean rollsBack() {
    return value.contains(DeliveryOperations.ROLLBACK);
  }

  /** Returns the queue in which a broker stores the message when it is sent. */
  String firstQueue() {
    return isTransactional()
        ? Queues.HALF_MESSAGES
        : delayMillis() > 0 ? Queues.delayedBy(delayMillis()) : queue;
  }
}
