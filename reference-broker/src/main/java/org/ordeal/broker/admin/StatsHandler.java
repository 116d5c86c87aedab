package org.ordeal.broker.admin;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.SubscriptionGroups;
import org.ordeal.broker.statistics.TrafficMeter;
import org.ordeal.broker.statistics.TrafficStatistics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.Fields;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.TopicConfig;
import tools.jackson.databind.node.ObjectNode;

/** Serves the numbers that operators look at: 202, 208, 300, 303, 315, 317, 343. */
record StatsHandler(BrokerContext node) {

  /** BrokerStatsData: one statistic over the last minute, hour and day. */
  void traffic(Exchange exchange) throws BadRequestException {
    var name = exchange.fields().required("statsName");
    var key = exchange.fields().required("statsKey");
    var meter = node.counters().find(name, key);
    if (meter == null) {
      throw new BadRequestException("The stats <" + name + "> <" + key + "> not exist");
    }
    long now = node.clock().nanos();
    var body = Bodies.object();
    body.set("statsMinute", json(meter.lastMinute(now)));
    body.set("statsHour", json(meter.lastHour(now)));
    body.set("statsDay", json(meter.lastDay(now)));
    exchange.reply(Command.success(body));
  }

  private static ObjectNode json(TrafficMeter.Amount amount) {
    return Bodies.object()
        .put("sum", amount.sum())
        .put("tps", amount.perSecond())
        .put("avgpt", amount.perCall());
  }

  /** TopicStatsTable. */
  Command topicStats(Fields fields) throws BadRequestException {
    var name = fields.required("topic");
    var topic = node.topics().require(name);
    var table = new LinkedHashMap<ObjectNode, ObjectNode>();
    for (int i = 0; i < Math.max(topic.readQueueNums(), topic.writeQueueNums()); i++) {
      long max = node.replica().maxOffset(name, i);
      long last = max > 0 ? node.replica().storeTimeAt(name, i, max - 1) : 0;
      table.put(
          node.queue(name, i),
          Bodies.object()
              .put("lastUpdateTimestamp", Math.max(0, last))
              .put("maxOffset", max)
              .put("minOffset", node.replica().minOffset(name, i)));
    }
    var body = Bodies.object();
    Bodies.putUnquoted(body, "offsetTable", table);
    body.put("topicPutTps", node.counters().perSecond(TrafficStatistics.Name.TOPIC_PUT_NUMS, name));
    return Command.success(body);
  }

  /** ConsumeStats of a group. */
  Command consumeStats(Fields fields) throws BadRequestException {
    var group = fields.required("consumerGroup");
    var topic = fields.text("topic");
    return Command.success(groupStats(group, topic == null || topic.isBlank() ? null : topic));
  }

  private ObjectNode groupStats(String group, @Nullable String only) throws BadRequestException {
    var topics = only == null ? topicsOf(group) : Set.of(only);
    var table = new LinkedHashMap<ObjectNode, ObjectNode>();
    var perSecond = 0.0;
    for (var name : topics) {
      var topic = node.topics().find(name);
      if (topic == null) {
        continue;
      }
      requireRows(table.size() + topic.readQueueNums());
      perSecond +=
          node.counters()
              .perSecond(TrafficStatistics.Name.GROUP_GET_NUMS, TrafficStatistics.key(name, group));
      for (int i = 0; i < topic.readQueueNums(); i++) {
        long broker = node.replica().maxOffset(name, i);
        long consumer = Math.max(0, node.replica().consumerOffset(group, name, i));
        long last = consumer > 0 ? node.replica().storeTimeAt(name, i, consumer - 1) : 0;
        table.put(
            node.queue(name, i),
            Bodies.object()
                .put("brokerOffset", broker)
                .put("consumerOffset", consumer)
                .put("lastTimestamp", Math.max(0, last))
                .put("pullOffset", consumer));
      }
    }
    var body = Bodies.object();
    body.put("consumeTps", perSecond);
    Bodies.putUnquoted(body, "offsetTable", table);
    return body;
  }

  private static void requireRows(int rows) throws BadRequestException {
    if (rows > 2 * TopicConfig.MAX_QUEUES) {
      throw new BadRequestException(
          "The answer would have too many queues: name a group and a topic.");
    }
  }

  private Set<String> topicsOf(String group) {
    return offsets().stream()
        .filter(each -> each.group().equals(group))
        .map(ConsumerOffset::topic)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private List<ConsumerOffset> offsets() {
    return node.replica().consumerOffsets().stream()
        .filter(
            each ->
                !SubscriptionGroups.isInternal(each.group())
                    && !each.group().equals(HeldBack.DELAYED.group())
                    && !each.group().equals(HeldBack.TIMED.group()))
        .toList();
  }

  /** GroupList: who consumes a topic. */
  void groupsOfTopic(Exchange exchange) throws BadRequestException {
    var topic = exchange.fields().required("topic");
    var groups = new TreeSet<>(node.clients().groupsOf(topic));
    for (var each : offsets()) {
      if (each.topic().equals(topic)) {
        groups.add(each.group());
      }
    }
    exchange.reply(Command.success(Bodies.object().putPOJO("groupList", groups)));
  }

  /** TopicList: what a group consumes. */
  void topicsOfGroup(Exchange exchange) throws BadRequestException {
    var group = exchange.fields().required("group");
    var topics = topicsOf(group);
    node.clients()
        .consumerGroup(group)
        .ifPresent(view -> view.subscriptions().forEach(each -> topics.add(each.topic())));
    var body = Bodies.object().put("brokerAddr", node.settings().address());
    body.putPOJO("topicList", topics);
    exchange.reply(Command.success(body));
  }

  /** ConsumeStatsList of all groups. */
  Command allConsumeStats(Fields fields) throws BadRequestException {
    boolean ordered = fields.flag("isOrder");
    var body = Bodies.object();
    body.put("brokerAddr", node.settings().address());
    var list = body.putArray("consumeStatsList");
    long total = 0;
    int rows = 0;
    var groups = new TreeSet<String>(node.replica().subscriptionGroups().keySet());
    offsets().forEach(each -> groups.add(each.group()));
    for (var group : groups) {
      var stats = Bodies.array();
      for (var name : topicsOf(group)) {
        var topic = node.topics().find(name);
        if (topic != null && (!ordered || topic.order())) {
          rows += topic.queues();
          requireRows(rows);
          stats.add(groupStats(group, name));
          for (int i = 0; i < topic.readQueueNums(); i++) {
            total +=
                node.replica().maxOffset(name, i)
                    - Math.max(0, node.replica().consumerOffset(group, name, i));
          }
        }
      }
      if (!stats.isEmpty()) {
        list.addObject().set(group, stats);
      }
    }
    body.put("totalDiff", total);
    body.put("totalInflightDiff", 0);
    return Command.success(body);
  }

  private static void putTime(ObjectNode span, String name, long millis) {
    span.put(name, millis).put(name + "Str", "%1$tF#%1$tT:%1$tL".formatted(millis));
  }

  /** QueryConsumeTimeSpanBody. */
  Command timeSpan(Fields fields) throws BadRequestException {
    var name = fields.required("topic");
    var group = fields.required("group");
    var topic = node.topics().require(name);
    var body = Bodies.object();
    var list = body.putArray("consumeTimeSpanSet");
    for (int i = 0; i < topic.writeQueueNums(); i++) {
      var replica = node.replica();
      long max = replica.maxOffset(name, i);
      long consumed = replica.consumerOffset(group, name, i);
      long consumedTime = consumed > 0 ? replica.storeTimeAt(name, i, consumed - 1) : -1;
      long oldestTime = replica.storeTimeAt(name, i, replica.minOffset(name, i));
      long reached = consumedTime >= 0 ? consumedTime : oldestTime;
      var span = list.addObject();
      span.set("messageQueue", node.queue(name, i));
      putTime(span, "minTimeStamp", oldestTime);
      putTime(span, "maxTimeStamp", max > 0 ? replica.storeTimeAt(name, i, max - 1) : -1);
      putTime(span, "consumeTimeStamp", reached);
      span.put("delayTime", consumed >= max || reached < 0 ? 0 : node.clock().millis() - reached);
    }
    return Command.success(body);
  }
}
