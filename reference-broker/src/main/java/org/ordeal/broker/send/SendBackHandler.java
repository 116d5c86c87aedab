package org.ordeal.broker.send;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.delay.DelayedDelivery;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.TopicConfig;

/** Takes back messages that a consumer could not use (36): to be tried later, or never again. */
record SendBackHandler(BrokerContext node, DelayedDelivery delayed) {
  /** The first retry waits as long as this level. */
  private static final int FIRST_DELAY_LEVEL = 3;

  void takeBack(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var group = fields.required("group");
    long offset = fields.large("offset");
    int level = fields.number("delayLevel");
    node.requireLeader();
    var settings = node.groups().require(group);
    if (settings.retryQueues() <= 0) {
      exchange.reply(Command.success());
      return;
    }
    var retries = node.topics().find(Topics.RETRY_PREFIX + group);
    if (retries != null && (retries.perm() & Topics.PERM_WRITE) == 0) {
      throw AppendResponses.refusal(
          ResponseCode.NO_PERMISSION,
          "the topic[" + retries.topicName() + "] sending message is forbidden");
    }
    int limit = fields.number("maxReconsumeTimes", settings.retryMaxTimes());
    node.read(
        exchange,
        () -> {
          var bytes = node.replica().messageAt(offset);
          if (bytes == null) {
            return AppendResponses.refused(
                ResponseCode.SYSTEM_ERROR, "look message by offset failed, " + offset);
          }
          exchange.reserve(2L * bytes.length); // It waits here while its topic is created.
          var message = StoredMessage.decode(bytes);
          node.counters().givenBack(message.topic(), group);
          boolean dead = message.reconsumeTimes() >= limit || level < 0;
          var target = (dead ? Topics.DEAD_LETTER_PREFIX : Topics.RETRY_PREFIX) + group;
          int queues = dead ? 1 : settings.retryQueues();
          var _ =
              node.topics()
                  .ensure(target, queues)
                  .thenAccept(
                      outcome ->
                          BrokerContext.answer(
                              exchange, () -> append(exchange, outcome, message, target, level)));
          return null;
        });
  }

  private MessageDraft draft(StoredMessage message, TopicConfig retryTopic, int level)
      throws BadRequestException {
    var target = retryTopic.topicName();
    // The group's retryQueueNums may have been raised since the topic was made.
    int queues = Math.min(retryTopic.readQueueNums(), retryTopic.writeQueueNums());
    var properties = new LinkedHashMap<>(message.properties());
    properties.putIfAbsent(MessageProperties.RETRY_TOPIC, message.topic());
    properties.putIfAbsent(MessageProperties.ORIGIN_MESSAGE_ID, message.messageId());
    properties.put(MessageProperties.WAIT, "false");
    var topic = target;
    int queueId = ThreadLocalRandom.current().nextInt(Math.max(1, queues));
    if (target.startsWith(Topics.DEAD_LETTER_PREFIX)) {
      properties.put(MessageProperties.DELAY, "0");
    } else {
      int wait = level > 0 ? level : FIRST_DELAY_LEVEL + message.reconsumeTimes();
      properties.put(MessageProperties.DELAY, Integer.toString(wait));
      var place = delayed.divert(target, queueId, properties);
      if (place != null) {
        topic = place.topic();
        queueId = place.queueId();
      }
    }
    return message.movedTo(
        topic, queueId, properties, message.sysFlag(), message.reconsumeTimes() + 1, 0);
  }

  private @Nullable Command append(
      Exchange exchange, AppendOutcome made, StoredMessage message, String target, int level)
      throws BadRequestException {
    var topic = node.topics().find(target);
    if (!(made instanceof AppendOutcome.Appended) || topic == null) {
      return AppendResponses.refused(
          ResponseCode.SYSTEM_BUSY, "The topic " + target + " could not be created: " + made);
    }
    AppendResponses.reply(exchange, node.append(List.of(draft(message, topic, level))));
    return null;
  }
}
