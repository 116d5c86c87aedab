package org.ordeal.broker.send;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.ordeal.broker.delay.DelayedDelivery;
import org.ordeal.broker.delay.Transactions;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.BrokerSettings;
import org.ordeal.broker.node.SubscriptionGroups;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.TopicConfig;

/** Takes messages: 10, 310 and 320. */
record SendHandler(BrokerContext node, DelayedDelivery delayed) {
  private static final int COMPRESSED = 1;
  private static final int MULTI_TAGS = 2;
  private static final int TRANSACTION_BITS = 12;
  private static final int DRAFT_BYTES = 256;

  /** The header of a send or a reply, whichever of its two spellings came. */
  record Header(
      String topic,
      String defaultTopic,
      int defaultQueues,
      int queueId,
      int sysFlag,
      long bornTimestamp,
      InetSocketAddress bornHost,
      int flag,
      String properties,
      int reconsumeTimes,
      int maxReconsumeTimes,
      boolean batch) {

    static Header read(Exchange exchange) throws BadRequestException {
      var request = exchange.request();
      var fields = exchange.fields();
      boolean brief = isBrief(request);
      return new Header(
          fields.required(brief ? "b" : "topic"),
          fields.text(brief ? "c" : "defaultTopic", Topics.AUTO_CREATE_KEY),
          fields.number(brief ? "d" : "defaultTopicQueueNums", 4),
          fields.number(brief ? "e" : "queueId"),
          fields.number(brief ? "f" : "sysFlag"),
          fields.large(brief ? "g" : "bornTimestamp"),
          exchange.peer().address(),
          fields.number(brief ? "h" : "flag"),
          fields.text(brief ? "i" : "properties", ""),
          fields.number(brief ? "j" : "reconsumeTimes", 0),
          fields.number(brief ? "l" : "maxReconsumeTimes", -1),
          fields.flag(brief ? "m" : "batch") || request.code() == RequestCode.SEND_BATCH_MESSAGE);
    }

    static boolean isBrief(Command request) {
      return request.code() != RequestCode.SEND_MESSAGE
          && request.code() != RequestCode.SEND_REPLY_MESSAGE;
    }

    /** Returns a message of this sender. */
    MessageDraft draft(String to, int queue, int ownFlag, int flags, byte[] body, String text) {
      return new MessageDraft(
          to, queue, ownFlag, flags, bornTimestamp, bornHost, reconsumeTimes, 0, body, text);
    }

    /** Returns the queue that the sender has named, or else a random queue of the topic. */
    int queueIn(TopicConfig config) throws BadRequestException {
      if (queueId >= Math.max(config.writeQueueNums(), config.readQueueNums())) {
        throw new BadRequestException(
            ResponseCode.INVALID_PARAMETER,
            "request queueId[%d] is illegal, topic %s has %d queues to write"
                .formatted(queueId, topic, config.writeQueueNums()));
      }
      if (queueId < 0 && config.writeQueueNums() <= 0) {
        throw new BadRequestException("The topic " + topic + " has no queue to write.");
      }
      return queueId >= 0 ? queueId : ThreadLocalRandom.current().nextInt(config.writeQueueNums());
    }
  }

  /** Takes the messages of a request. Refusals prove that nothing was stored. */
  void send(Exchange exchange) {
    try {
      var header = Header.read(exchange);
      if (!node.leads()) {
        refuse(exchange, node.notLeader());
        return;
      }
      if ((node.settings().permission() & Topics.PERM_WRITE) == 0) {
        throw node.forbidden(ResponseCode.NO_PERMISSION, "sending message is forbidden");
      }
      node.topics().checkSendable(header.topic());
      var topic = node.topics().find(header.topic());
      if (topic != null) {
        append(exchange, header, topic);
      } else {
        create(exchange, header);
      }
    } catch (BadRequestException e) {
      refuse(exchange, e);
    }
  }

  private void refuse(Exchange exchange, BadRequestException cause) {
    node.counters().putFailed.increment();
    var refusal = AppendResponses.refusal(cause.code(), cause.message());
    exchange.reply(refusal.answer(MessageProperties.REGION_AND_TRACE));
  }

  private void refuse(Exchange exchange, Command answer) {
    node.counters().putFailed.increment();
    exchange.reply(answer.withFields(MessageProperties.REGION_AND_TRACE));
  }

  private void create(Exchange exchange, Header header) throws BadRequestException {
    var config =
        node.topics().forMessage(header.topic(), header.defaultTopic(), header.defaultQueues());
    var _ =
        node.topics()
            .ensure(config)
            .thenAccept(
                outcome -> {
                  if (!(outcome instanceof AppendOutcome.Appended)) {
                    // Nothing of the message itself was tried, whatever became of the topic.
                    refuse(
                        exchange,
                        AppendResponses.refused(
                            ResponseCode.SYSTEM_BUSY,
                            "The topic " + header.topic() + " could not be created: " + outcome));
                    return;
                  }
                  try {
                    var topic = node.topics().find(header.topic());
                    append(exchange, header, topic == null ? config : topic);
                  } catch (BadRequestException e) {
                    refuse(exchange, e);
                  }
                });
  }

  private void append(Exchange exchange, Header header, TopicConfig topic)
      throws BadRequestException {
    int queueId = header.queueIn(topic);
    var request = exchange.request();
    var body = request.body() == null ? new byte[0] : request.body();
    var properties = MessageProperties.decode(header.properties());
    var drafts =
        header.batch()
            ? batch(exchange, header, topic, queueId, body)
            : List.of(draft(header, topic, queueId, body, properties));
    var _ =
        node.appendSent(drafts)
            .thenAccept(outcome -> answer(exchange, outcome, queueId, properties, body.length));
  }

  private MessageDraft draft(
      Header header, TopicConfig topic, int queueId, byte[] body, Map<String, String> properties)
      throws BadRequestException {
    checkBody(body, header);
    stamp(properties);
    // Consumers know a message by this id; clients that are not Apache's may send none.
    properties.computeIfAbsent(MessageProperties.UNIQ_KEY, _ -> newId());
    var target = topic.topicName();
    int targetQueue = queueId;
    if (target.startsWith(Topics.RETRY_PREFIX)) {
      var group = target.substring(Topics.RETRY_PREFIX.length());
      var settings = node.groups().require(group);
      int max =
          header.maxReconsumeTimes() >= 0 ? header.maxReconsumeTimes() : settings.retryMaxTimes();
      // Orderly consumers up to 5.1.0 count one attempt less (rocketmq#6163).
      if (header.reconsumeTimes() > max || (header.reconsumeTimes() == max && locksQueues(group))) {
        target = Topics.DEAD_LETTER_PREFIX + group;
        targetQueue = 0;
        properties.remove(MessageProperties.DELAY);
        // The dead-letter topic is created on the way, and needs no permission of its own.
        var _ = node.topics().ensure(target, 1);
      }
    }
    int sysFlag = sysFlag(header, topic);
    boolean half = Boolean.parseBoolean(properties.get(MessageProperties.TRANSACTION_PREPARED));
    if (half && !(header.reconsumeTimes() > 0 && properties.containsKey(MessageProperties.DELAY))) {
      if (node.settings().transactions().refused()) {
        throw node.forbidden(
            ResponseCode.NO_PERMISSION, "sending transaction message is forbidden");
      }
      properties.remove(MessageProperties.DELAY);
      properties.put(
          MessageProperties.TRANSACTION_ID,
          properties.getOrDefault(MessageProperties.UNIQ_KEY, ""));
      properties.put(MessageProperties.REAL_TOPIC, target);
      properties.put(MessageProperties.REAL_QUEUE_ID, Integer.toString(targetQueue));
      checkCommittable(target, targetQueue, properties);
      Transactions.requireRoom(node.replica());
      target = Topics.HALF;
      targetQueue = 0;
      sysFlag &= ~TRANSACTION_BITS;
    } else {
      if (properties.containsKey(MessageProperties.TIMER_DELETE)) {
        throw new BadRequestException(
            ResponseCode.MESSAGE_ILLEGAL,
            "A message that recalls another ("
                + MessageProperties.TIMER_DELETE
                + ") is not served here; the request to recall one (370) is.");
      }
      var diverted = delayed.divert(target, targetQueue, properties);
      if (diverted != null) {
        target = diverted.topic();
        targetQueue = diverted.queueId();
      }
    }
    return header.draft(target, targetQueue, header.flag(), sysFlag, body, encode(properties));
  }

  /** Refuses a half message whose commit would be refused: producers never see that answer. */
  private void checkCommittable(String topic, int queueId, Map<String, String> properties)
      throws BadRequestException {
    var committed = new HashMap<>(properties);
    if (delayed.divert(topic, queueId, committed) != null) {
      var _ = encode(committed);
    }
  }

  private static int sysFlag(Header header, TopicConfig topic) {
    return "MULTI_TAG".equals(topic.topicFilterType())
        ? header.sysFlag() | MULTI_TAGS
        : header.sysFlag();
  }

  private void checkBody(byte[] body, Header header) throws BadRequestException {
    if (body.length == 0) {
      throw new BadRequestException("the message is illegal: it has no body");
    }
    // The client checks the size before it compresses, which makes random bytes a little larger.
    int max =
        node.settings().maxMessageBytes()
            + ((header.sysFlag() & COMPRESSED) == 0 ? 0 : BrokerSettings.COMPRESSION_SLACK_BYTES);
    if (body.length > max) {
      throw new BadRequestException(
          header.batch() ? ResponseCode.SYSTEM_ERROR : ResponseCode.MESSAGE_ILLEGAL,
          "the message is illegal: its body has %d bytes, at most %d are taken (maxMessageSize)"
              .formatted(body.length, max));
    }
  }

  private static String encode(Map<String, String> properties) throws BadRequestException {
    var text = MessageProperties.encode(properties);
    int bytes = text.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MessageDraft.MAX_PROPERTIES_BYTES) {
      throw new BadRequestException(
          ResponseCode.MESSAGE_ILLEGAL,
          "the message is illegal: its properties have %d bytes, at most %d are taken"
              .formatted(bytes, MessageDraft.MAX_PROPERTIES_BYTES));
    }
    return text;
  }

  /** Returns an id in the form that Apache's clients give: 32 hexadecimal digits. */
  private static String newId() {
    var random = ThreadLocalRandom.current();
    return "%016X%016X".formatted(random.nextLong(), random.nextLong());
  }

  private void stamp(Map<String, String> properties) {
    properties.putAll(MessageProperties.REGION_AND_TRACE);
    properties.put(MessageProperties.CLUSTER, node.settings().cluster());
  }

  private List<MessageDraft> batch(
      Exchange exchange, Header header, TopicConfig topic, int queueId, byte[] body)
      throws BadRequestException {
    if (topic.topicName().startsWith(Topics.RETRY_PREFIX)) {
      throw new BadRequestException(
          ResponseCode.MESSAGE_ILLEGAL,
          "batch request does not support retry group " + topic.topicName());
    }
    checkBody(body, header);
    var inner = MessageBatch.read(body);
    var drafts = new ArrayList<MessageDraft>(inner.size());
    exchange.reserve(body.length + (long) inner.size() * DRAFT_BYTES);
    for (var each : inner) {
      var text = encode(MessageProperties.decode(each.properties()));
      int sysFlag = sysFlag(header, topic);
      drafts.add(header.draft(header.topic(), queueId, each.flag(), sysFlag, each.body(), text));
    }
    return drafts;
  }

  private void answer(
      Exchange exchange,
      AppendOutcome outcome,
      int queueId,
      Map<String, String> properties,
      int bytes) {
    switch (outcome) {
      case AppendOutcome.Appended(var positions, _) -> {
        node.counters().putMessages.add(positions.size());
        node.counters().putBytes.add(bytes);
        var fields = new TreeMap<String, String>();
        fields.put(
            "msgId",
            positions.stream()
                .map(each -> node.messageId(each.commitLogOffset()))
                .collect(Collectors.joining(",")));
        fields.put("queueId", Integer.toString(queueId));
        fields.put("queueOffset", Long.toString(positions.get(0).queueOffset()));
        var unique = properties.get(MessageProperties.UNIQ_KEY);
        if (unique != null) {
          fields.put("transactionId", unique);
        }
        var handle = RecallHandler.handle(node.settings().brokerName(), properties);
        if (handle != null && positions.size() == 1) {
          fields.put("recallHandle", handle);
        }
        fields.putAll(MessageProperties.REGION_AND_TRACE);
        exchange.reply(Command.success(fields));
      }
      case AppendOutcome.NotStored not -> refuse(exchange, AppendResponses.answer(not));
      case AppendOutcome.Unknown unknown -> {
        node.counters().putFailed.increment();
        exchange.reply(AppendResponses.answer(unknown));
      }
    }
  }

  private boolean locksQueues(String group) {
    return node.replica().consumerOffsets().stream()
        .anyMatch(
            lock ->
                lock.group().equals(SubscriptionGroups.LOCK_PREFIX + group) && lock.offset() != 0);
  }
}
