package org.ordeal.broker.send;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.delay.TimedDelivery;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;

/** Recalls messages that wait for an exact time (370), by the handle that the sender was given. */
record RecallHandler(BrokerContext node, TimedDelivery timed) {
  /**
   * Names a message: {@code v1 topic brokerName time UNIQ_KEY}, in Base64.
   *
   * @param timeMillis shortly before the message is delivered
   */
  record Handle(String topic, String brokerName, long timeMillis, String id) {
    private static final String VERSION = "v1";

    String encode() {
      var text = String.join(" ", VERSION, topic, brokerName, Long.toString(timeMillis), id);
      return Base64.getUrlEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    static Handle decode(String handle) throws BadRequestException {
      try {
        var text = new String(Base64.getUrlDecoder().decode(handle), StandardCharsets.UTF_8);
        var parts = text.split(" ");
        if (parts.length >= 5 && parts[0].equals(VERSION)) {
          return new Handle(parts[1], parts[2], Long.parseLong(parts[3]), parts[4]);
        }
      } catch (IllegalArgumentException e) {
        // Answered like every other handle that is none.
      }
      throw new BadRequestException(ResponseCode.ILLEGAL_OPERATION, "recall handle is invalid");
    }
  }

  /** Fields that every answer has. */
  static final Map<String, String> PLACE =
      Map.of(MessageProperties.MSG_REGION, MessageProperties.REGION);

  /** Returns the handle of a message that was held back; null for one that was not. */
  static @Nullable String handle(String brokerName, Map<String, String> properties) {
    var out = properties.get(MessageProperties.TIMER_OUT);
    var topic = properties.get(MessageProperties.REAL_TOPIC);
    if (out == null || topic == null || topic.startsWith(Topics.RETRY_PREFIX)) {
      return null;
    }
    var id = properties.getOrDefault(MessageProperties.UNIQ_KEY, "null");
    return new Handle(topic, brokerName, Long.parseLong(out) + 1, id).encode();
  }

  void recall(Exchange exchange) throws BadRequestException {
    var topic = exchange.fields().required("topic");
    if (!node.settings().timers().recall()) {
      throw AppendResponses.refusal(
          ResponseCode.NO_PERMISSION, "recall failed, operation is forbidden");
    }
    node.requireLeader();
    if (node.topics().find(topic) == null) {
      throw new BadRequestException(
          ResponseCode.TOPIC_NOT_EXIST, "recall failed, the topic[" + topic + "] not exist");
    }
    var handle = Handle.decode(exchange.fields().text("recallHandle", ""));
    if (!handle.topic().equals(topic)) {
      throw illegal("topic not match");
    }
    if (!handle.brokerName().equals(node.settings().brokerName())) {
      throw illegal("broker service not available");
    }
    long left = handle.timeMillis() - node.clock().millis();
    if (left <= 0 || left >= node.settings().timers().maxDelay().toMillis()) {
      throw illegal("timestamp invalid");
    }
    node.confirm(
        exchange,
        () -> {
          var _ =
              timed
                  .recall(topic, handle.id(), TimedDelivery.outMillis(handle.timeMillis()))
                  .thenAccept(outcome -> exchange.reply(answer(outcome, handle)));
        });
  }

  private static Command answer(AppendOutcome outcome, Handle handle) {
    return outcome instanceof AppendOutcome.Appended
        ? Command.success(PLACE).withField("msgId", handle.id())
        : AppendResponses.answer(outcome);
  }

  private static BadRequestException illegal(String why) {
    return new BadRequestException(ResponseCode.ILLEGAL_OPERATION, "recall failed, " + why);
  }
}
