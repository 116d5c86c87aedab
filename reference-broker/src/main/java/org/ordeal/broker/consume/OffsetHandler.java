package org.ordeal.broker.consume;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.SubscriptionGroups;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.Fields;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.ConsumerOffset;

/** Serves offsets: of consumers (14, 15, 43), and of queues (29, 30, 31, 32). */
record OffsetHandler(BrokerContext node) {

  void queryConsumer(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var group = fields.required("consumerGroup");
    var topic = fields.required("topic");
    int queueId = fields.number("queueId");
    boolean zero = !"false".equals(fields.text("setZeroIfNotFound"));
    node.readAsLeader(
        exchange,
        () -> {
          long offset = node.replica().consumerOffset(group, topic, queueId);
          if (offset >= 0) {
            return offset(offset);
          }
          // As Apache's: a new group whose queue still has its first message starts there,
          // wherever it says that it wants to start.
          if (zero
              && node.replica().minOffset(topic, queueId) == 0
              && node.replica().maxOffset(topic, queueId) > 0) {
            return offset(0);
          }
          return Command.answer(
              ResponseCode.QUERY_NOT_FOUND, "Not found, maybe this group consumer boot first");
        });
  }

  void updateConsumer(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var group = fields.text("consumerGroup", "");
    var topic = fields.required("topic");
    SubscriptionGroups.checkChangeable(group);
    node.requireLeader();
    node.groups().checkCreated(group);
    if (node.topics().find(topic) == null) {
      throw AppendResponses.refusal(ResponseCode.TOPIC_NOT_EXIST, "Topic " + topic + " not exist!");
    }
    int queueId = fields.number("queueId", -1);
    if (queueId < 0 || fields.text("commitOffset") == null) {
      throw AppendResponses.refusal(
          ResponseCode.INVALID_PARAMETER, "A commit needs a queueId from 0 and a commitOffset.");
    }
    long offset = fields.large("commitOffset");
    var committed = new ConsumerOffset(group, topic, queueId, offset);
    if (holds(committed)) {
      // By what this member has: a deposed leader must not take for done what others have undone.
      node.confirm(
          exchange,
          () -> {
            if (holds(committed)) {
              exchange.reply(Command.success());
            } else {
              AppendResponses.reply(exchange, node.commits().commit(committed));
            }
          });
    } else {
      AppendResponses.reply(exchange, node.commits().commit(committed));
    }
  }

  private boolean holds(ConsumerOffset offset) {
    return !node.commits().isPending(offset)
        && node.replica().consumerOffset(offset.group(), offset.topic(), offset.queueId())
            == offset.offset();
  }

  void maxOffset(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var topic = fields.required("topic");
    int queueId = fields.number("queueId");
    node.readCaughtUp(
        exchange,
        () ->
            BrokerContext.markLinearizable(
                exchange, offset(node.replica().maxOffset(topic, queueId)), true));
  }

  Command minOffset(Fields fields) throws BadRequestException {
    var topic = fields.required("topic");
    int queueId = fields.number("queueId");
    return offset(node.replica().minOffset(topic, queueId));
  }

  void searchOffset(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var topic = fields.required("topic");
    int queueId = fields.number("queueId");
    long time = fields.large("timestamp");
    boolean upper = "upper".equalsIgnoreCase(fields.text("boundaryType"));
    node.readCaughtUp(
        exchange,
        () ->
            offset(
                upper
                    ? lastUntil(topic, queueId, time)
                    : node.replica().offsetByTime(topic, queueId, time)));
  }

  /** Returns the offset of the last message that was stored at that time or before. */
  private long lastUntil(String topic, int queueId, long time) {
    return Math.max(
        node.replica().minOffset(topic, queueId),
        node.replica().offsetByTime(topic, queueId, Math.min(time, Long.MAX_VALUE - 1) + 1) - 1);
  }

  Command earliestStoreTime(Fields fields) throws BadRequestException {
    var topic = fields.required("topic");
    int queueId = fields.number("queueId");
    long min = node.replica().minOffset(topic, queueId);
    return Command.success(
        Map.of("timestamp", Long.toString(node.replica().storeTimeAt(topic, queueId, min))));
  }

  /**
   * ConsumerOffsetSerializeWrapper: {"offsetTable":{"topic@group":{0:12}},
   * "groupTopicMap":{"group":["topic"]}}. One at a time, since it takes more heap than the table.
   */
  synchronized Command allConsumerOffsets() {
    var body = Bodies.object();
    body.set("dataVersion", node.version(node.replica().consumerOffsetVersion()));
    var table = body.putObject("offsetTable");
    var topics = new TreeMap<String, Set<String>>();
    var offsets = new TreeMap<String, Map<Integer, Long>>();
    for (var each : node.replica().consumerOffsets()) {
      if (!SubscriptionGroups.isInternal(each.group())) {
        offsets
            .computeIfAbsent(each.topic() + "@" + each.group(), _ -> new TreeMap<>())
            .put(each.queueId(), each.offset());
        topics.computeIfAbsent(each.group(), _ -> new TreeSet<>()).add(each.topic());
      }
    }
    offsets.forEach((name, queues) -> Bodies.putUnquoted(table, name, queues));
    body.putPOJO("groupTopicMap", topics);
    return Command.success(body);
  }

  private static Command offset(long offset) {
    return Command.success(Map.of("offset", Long.toString(offset)));
  }
}
