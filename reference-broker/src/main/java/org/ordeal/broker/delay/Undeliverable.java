package org.ordeal.broker.delay;

import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.replication.api.MessageDraft;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets aside due messages that can never be stored in their topic.
 *
 * <p>Due messages are appended in batches, and a failed batch is tried again. One message that the
 * log always refuses would block all others. Requests that lead to such a message are refused, but
 * the store of an older version may hold one.
 */
final class Undeliverable {
  private static final Logger log = LoggerFactory.getLogger(Undeliverable.class);

  /** Created with its first message, like other dead-letter topics. */
  static final String TOPIC = Topics.DEAD_LETTER_PREFIX + "ORDEAL_UNDELIVERABLE";

  /** Prepares a message for its topic. */
  @FunctionalInterface
  interface Delivery {
    MessageDraft draft() throws BadRequestException;
  }

  private Undeliverable() {}

  /** Returns the delivery's draft or, if it has no valid place, the message for {@link #TOPIC}. */
  static MessageDraft draftOrSetAside(Topics topics, StoredMessage message, Delivery delivery) {
    try {
      var draft = delivery.draft();
      Topics.checkStorable(draft.topic());
      return draft;
    } catch (BadRequestException e) {
      log.error(
          "The message {} cannot be delivered and goes to {}: {}",
          message.messageId(),
          TOPIC,
          e.message());
      var _ = topics.ensure(TOPIC, 1);
      return message.movedTo(TOPIC, 0, message.properties());
    }
  }
}
