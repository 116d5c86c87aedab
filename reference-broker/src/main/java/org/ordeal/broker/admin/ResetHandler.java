package org.ordeal.broker.admin;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.OffsetLocks;
import org.ordeal.broker.node.SubscriptionGroups;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.Fields;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.TopicConfig;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/** Moves a group's offsets at an operator's wish: 222 by time, 314 from another group. */
record ResetHandler(BrokerContext node) {
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);

  /** Bytes that all clients together may answer to one request 223: about 20,000 queues. */
  private static final int MAX_STATUS_BYTES = 2 << 20;

  /** Estimated bytes of a request that waits for a client. */
  private static final int ASKED_BYTES = 1024;

  /**
   * Commits the new offsets, then tells the group's clients, and answers with a ResetOffsetBody.
   */
  void byTime(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var name = fields.required("topic");
    var group = fields.required("group");
    long time = fields.large("timestamp", -1);
    int onlyQueue = fields.number("queueId", -1);
    long exact = fields.large("offset", -1);
    SubscriptionGroups.checkChangeable(group);
    var topic = node.topics().require(name);
    node.readAfterCommits(
        exchange,
        () -> {
          exchange.reserve((long) topic.queues() * TopicConfig.QUEUE_BYTES);
          node.groups().checkCreated(group);
          var offsets = new ArrayList<ConsumerOffset>();
          for (int i = 0; i < topic.readQueueNums(); i++) {
            if (onlyQueue >= 0 && i != onlyQueue) {
              continue;
            }
            long wanted = exact >= 0 ? checked(name, i, exact) : at(name, i, time);
            offsets.add(new ConsumerOffset(group, name, i, Math.max(0, wanted)));
          }
          commit(exchange, group, offsets);
          return null;
        });
  }

  private long at(String topic, int queueId, long time) {
    return time < 0
        ? node.replica().maxOffset(topic, queueId)
        : node.replica().offsetByTime(topic, queueId, time);
  }

  private long checked(String topic, int queueId, long offset) throws BadRequestException {
    long min = node.replica().minOffset(topic, queueId);
    long max = node.replica().maxOffset(topic, queueId);
    if (offset < min || offset > max) {
      throw AppendResponses.refusal(
          ResponseCode.SYSTEM_ERROR,
          "Queue %d of %s has the offsets %d to %d, not %d."
              .formatted(queueId, topic, min, max, offset));
    }
    return offset;
  }

  private void commit(Exchange exchange, String group, List<ConsumerOffset> offsets) {
    // A pop that is under way would else commit over the reset. In order of the queues' ids, so
    // that two resets do not wait for each other.
    var queues =
        offsets.stream()
            .map(e -> new OffsetLocks.GroupQueue(group, e.topic(), e.queueId()))
            .toList();
    CompletableFuture<Void> locked = CompletableFuture.completedFuture(null);
    for (var queue : queues) {
      locked = locked.thenCompose(_ -> node.offsetLocks().lock(queue));
    }
    var _ =
        locked
            .thenCompose(_ -> node.replica().commitOffsets(offsets))
            .thenAccept(
                outcome -> {
                  queues.forEach(node.offsetLocks()::unlock);
                  if (!(outcome instanceof AppendOutcome.Appended)) {
                    exchange.reply(AppendResponses.answer(outcome));
                    return;
                  }
                  var body = body(offsets);
                  tell(group, offsets, body);
                  exchange.reply(Command.success(body));
                });
  }

  private byte[] body(List<ConsumerOffset> offsets) {
    var table = new LinkedHashMap<ObjectNode, LongNode>();
    for (var each : offsets) {
      table.put(node.queue(each.topic(), each.queueId()), LongNode.valueOf(each.offset()));
    }
    var body = Bodies.object();
    Bodies.putUnquoted(body, "offsetTable", table);
    return Bodies.write(body);
  }

  private void tell(String group, List<ConsumerOffset> offsets, byte[] body) {
    if (offsets.isEmpty()) {
      return;
    }
    var request =
        Command.request(
                RequestCode.RESET_CONSUMER_CLIENT_OFFSET,
                Map.of(
                    "topic",
                    offsets.get(0).topic(),
                    "group",
                    group,
                    "timestamp",
                    Long.toString(node.clock().millis()),
                    "isForce", // no client reads it, and all of them demand it
                    "false"))
            .withBody(body);
    node.clients().consumers(group).forEach(each -> each.peer().tell(request));
  }

  /** Gives one group the offsets of another. */
  void cloneOffsets(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var from = fields.required("srcGroup");
    var to = fields.required("destGroup");
    SubscriptionGroups.checkChangeable(to);
    var only = fields.text("topic", "");
    node.readAfterCommits(
        exchange,
        () -> {
          var offsets =
              node.replica().consumerOffsets().stream()
                  .filter(each -> each.group().equals(from))
                  .filter(each -> each.topic().equals(only))
                  .map(each -> new ConsumerOffset(to, each.topic(), each.queueId(), each.offset()))
                  .toList();
          if (offsets.isEmpty()) {
            return Command.answer(ResponseCode.SUCCESS, "No offsets in the topic '" + only + "'.");
          }
          AppendResponses.reply(exchange, node.replica().commitOffsets(offsets));
          return null;
        });
  }

  /** The offsets that the group's clients have reached: asked of each of them (223). */
  void clientOffsets(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var topic = fields.required("topic");
    var group = fields.required("group");
    var only = fields.text("clientAddr", "");
    var members = node.clients().consumers(group);
    if (members.isEmpty()) {
      throw new BadRequestException(
          "No Any Consumer online in the consumer group: [" + group + "]");
    }
    var request =
        Command.request(
            RequestCode.GET_CONSUMER_STATUS_FROM_CLIENT, Map.of("topic", topic, "group", group));
    exchange.reserve(2L * MAX_STATUS_BYTES + (long) members.size() * ASKED_BYTES);
    var room = new AtomicLong(MAX_STATUS_BYTES);
    var tables = new ConcurrentSkipListMap<String, RawValue>();
    var asked = new ArrayList<CompletableFuture<?>>();
    for (var each : members) {
      if (only.isEmpty() || each.id().equals(only)) {
        var answer = each.peer().ask(request, CLIENT_TIMEOUT).thenApply(Command::body);
        asked.add(
            answer.thenAccept(
                json -> {
                  if (json != null && room.addAndGet(-json.length) >= 0) {
                    tables.put(each.id(), new RawValue(table(json)));
                  }
                }));
      }
    }
    var _ =
        CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
            .whenComplete((_, _) -> exchange.reply(consumerStatus(tables, room.get() >= 0)));
  }

  /** Gathers the answers of clients, leaving out those that did not answer. */
  private static Command consumerStatus(Map<String, RawValue> tables, boolean complete) {
    if (!complete) {
      return Command.answer(ResponseCode.SYSTEM_ERROR, "The clients' answers exceed 2 MiB.");
    }
    var body = Bodies.object();
    tables.forEach(body.putObject("consumerTable")::putRawValue);
    body.putObject("messageQueueTable");
    return Command.success(body);
  }

  /** The value of messageQueueTable in a client's answer, whose keys are objects. */
  private static String table(byte[] answer) {
    var json = new String(answer, StandardCharsets.UTF_8);
    int name = json.indexOf("\"messageQueueTable\"");
    int at = name < 0 ? -1 : json.indexOf('{', name);
    int depth = 0;
    for (int i = at; i >= 0 && i < json.length(); i++) {
      if (json.charAt(i) == '{') {
        depth++;
      } else if (json.charAt(i) == '}' && --depth == 0) {
        return json.substring(at, i + 1);
      }
    }
    return "{}";
  }

  /**
   * Answers with the lowest offset of each queue among a topic's groups but {@code filterGroups}
   * (308); with {@link Long#MAX_VALUE} where {@code compareGroup} is behind all of them.
   */
  Command correction(Fields fields) throws BadRequestException {
    var topic = fields.required("topic");
    var compare = fields.required("compareGroup");
    var excluded = List.of(fields.text("filterGroups", "").split(","));
    var lowest = new TreeMap<Integer, Long>();
    for (var each : node.replica().consumerOffsets()) {
      if (each.topic().equals(topic)
          && !excluded.contains(each.group())
          && each.offset() >= node.replica().minOffset(topic, each.queueId())) {
        lowest.merge(each.queueId(), each.offset(), Math::min);
      }
    }
    var body = Bodies.object();
    lowest.replaceAll(
        (queueId, offset) -> {
          long compared = node.replica().consumerOffset(compare, topic, queueId);
          return compared >= 0 && compared < offset ? Long.MAX_VALUE : offset;
        });
    Bodies.putUnquoted(body, "correctionOffsets", lowest);
    return Command.success(body);
  }
}
