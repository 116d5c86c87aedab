package org.ordeal.broker.delay;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.Replica;

/**
 * Names one delivery of a message to a pop consumer, which is invisible to others until it is
 * acknowledged or its time ends.
 *
 * <p>Meanwhile a message without a body waits in the timer queue ({@link TimedDelivery}). It points
 * to the popped one, and is delivered to the group's retry topic as that one if nobody ends it.
 *
 * @param topic the topic that it was taken from, which may be the retry topic itself
 * @param offset its offset in the queue
 */
public record PopReceipt(String group, String topic, int queueId, long offset, long popMillis) {
  /** The offset of the popped message in the commit log. */
  private static final String SOURCE = "ORDEAL_POP_SOURCE";

  private static final Pattern MILLIS = Pattern.compile("\\d{1,18}");
  private static final String POP_TIME = "ORDEAL_POP_TIME";
  private static final String FIRST_POP_TIME = "1ST_POP_TIME";

  /** Reads {@code startOffset popTime invisibleTime reviveQueue retry broker queue offset}. */
  public static PopReceipt of(
      String group, String topic, int queueId, long offset, String extraInfo)
      throws BadRequestException {
    var parts = extraInfo.split(" ");
    if (parts.length < 6 || !MILLIS.matcher(parts[1]).matches()) {
      throw new BadRequestException("The extraInfo \"" + extraInfo + "\" is no receipt of a pop.");
    }
    return new PopReceipt(group, topic, queueId, offset, Long.parseLong(parts[1]));
  }

  /** The topic to which a group's unacknowledged messages of a topic go. */
  public static String retryTopic(String group, String topic) {
    return topic.startsWith(Topics.RETRY_PREFIX)
        ? topic
        : Topics.RETRY_PREFIX + group + "_" + topic;
  }

  public String retryTopic() {
    return retryTopic(group, topic);
  }

  /** The key under which the message that waits is found. */
  public String id() {
    return String.join(
        "@", group, topic, Integer.toString(queueId), offset + "", Long.toString(popMillis));
  }

  /**
   * Returns the message that waits.
   *
   * @param source the popped message's offset in the commit log
   */
  public MessageDraft pointer(long source, long invisibleMillis, BrokerContext node) {
    var properties =
        Map.of(
            MessageProperties.UNIQ_KEY,
            id(),
            MessageProperties.REAL_TOPIC,
            retryTopic(),
            MessageProperties.REAL_QUEUE_ID,
            "0",
            MessageProperties.TIMER_OUT,
            Long.toString(TimedDelivery.outMillis(popMillis + invisibleMillis)),
            SOURCE,
            Long.toString(source),
            POP_TIME,
            Long.toString(popMillis));
    return node.ownMessage(Replica.TIMER_TOPIC, new byte[0], properties);
  }

  /**
   * Returns where the popped message lies; -1 for a message that is no pointer.
   *
   * <p>A producer can set any property. But its message enters the timer queue only by asking for a
   * delay, which a pointer never does.
   */
  public static long source(StoredMessage waiting) {
    var source = waiting.properties().get(SOURCE);
    return source == null || DelayedDelivery.isWanted(waiting.properties())
        ? -1
        : Long.parseLong(source);
  }

  /** Returns the popped message for the retry topic, with its group and first pop if they fit. */
  static MessageDraft comeBack(StoredMessage pointer, StoredMessage popped)
      throws BadRequestException {
    var properties = new LinkedHashMap<>(popped.properties());
    properties.putIfAbsent(FIRST_POP_TIME, pointer.properties().getOrDefault(POP_TIME, "0"));
    var id = pointer.properties().getOrDefault(MessageProperties.UNIQ_KEY, "");
    properties.put("ORIGIN_GROUP", id.split("@", 2)[0]);
    if (MessageProperties.encodedBytes(properties) > MessageDraft.MAX_PROPERTIES_BYTES) {
      properties = new LinkedHashMap<>(popped.properties());
    }
    return popped.movedTo(
        pointer.realTopic(),
        pointer.realQueueId(),
        properties,
        popped.sysFlag(),
        popped.reconsumeTimes() + 1,
        0);
  }
}
