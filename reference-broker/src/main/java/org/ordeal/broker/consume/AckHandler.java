package org.ordeal.broker.consume;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.ordeal.broker.delay.PopReceipt;
import org.ordeal.broker.delay.TimedDelivery;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.OffsetLocks;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.ResponseCode;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Serves what pop consumers do with a message: acknowledge it (200051, several: 200151), or have it
 * come back at another time (200053). Late ones change nothing: the message has come back already.
 */
record AckHandler(BrokerContext node, TimedDelivery timed, PopHandler pops) {

  private static final int MAX_ACKS = 16_384;

  /** An ack with longer names counts as several: each message gets a copy of them. */
  private static final int ACK_BYTES = 512;

  void acknowledge(Exchange exchange) throws BadRequestException {
    var receipt = receipt(exchange);
    node.requireLeader();
    if (isOrdered(exchange)) {
      reply(exchange, List.of(endOrdered(receipt)), Command.success());
      return;
    }
    reply(exchange, List.of(end(receipt)), Command.success());
  }

  private CompletableFuture<Command> end(PopReceipt receipt) {
    return timed.acknowledge(receipt).thenApply(AppendResponses::answer);
  }

  /** Ends one of many receipts, which then share entries of the log. */
  private CompletableFuture<Command> endInBatch(PopReceipt receipt) {
    return timed.recall(receipt.retryTopic(), receipt.id()).thenApply(AppendResponses::answer);
  }

  private static boolean isOrdered(Exchange exchange) throws BadRequestException {
    var parts = exchange.fields().required("extraInfo").split(" ");
    return parts.length > 3 && parts[3].equals(Integer.toString(OrderedBatch.REVIVE_QUEUE));
  }

  private CompletableFuture<Command> endOrdered(PopReceipt receipt) {
    return change(receipt, batch -> batch.acknowledged(receipt.offset()));
  }

  /** Changes the batch of an ordered pop, unless another pop or a reset has replaced it. */
  private CompletableFuture<Command> change(PopReceipt receipt, UnaryOperator<OrderedBatch> how) {
    var queue = new OffsetLocks.GroupQueue(receipt.group(), receipt.topic(), receipt.queueId());
    return node.offsetLocks()
        .lock(queue)
        .thenCompose(
            _ -> {
              var batch = OrderedBatch.of(node.replica(), queue);
              boolean current =
                  batch.popMillis() == receipt.popMillis()
                      && batch.messages().containsKey(receipt.offset());
              // An empty commit proves that this member leads, and so knew the batch.
              return node.replica()
                  .commitOffsets(current ? List.of(how.apply(batch).offset(queue)) : List.of());
            })
        .whenComplete((_, _) -> pops.unlock(queue))
        .thenApply(AppendResponses::answer);
  }

  private PopReceipt receipt(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var group = fields.text("consumerGroup", "");
    var proof = fields.required("extraInfo");
    var name = fields.required("topic");
    int queueId = fields.number("queueId");
    long offset = fields.large("offset");
    var topic = node.topics().require(name);
    if (queueId < 0 || queueId >= topic.readQueueNums()) {
      throw new BadRequestException(
          ResponseCode.MESSAGE_ILLEGAL,
          "queueId[%d] is illegal, topic:[%s] topicConfig.readQueueNums:[%d]"
              .formatted(queueId, name, topic.readQueueNums()));
    }
    long min = node.replica().minOffset(name, queueId);
    long max = node.replica().maxOffset(name, queueId);
    if (offset < min || offset >= max) {
      throw new BadRequestException(
          ResponseCode.NO_MESSAGE,
          "offset is illegal, key:%s@%d, commit:%d, store:%d~%d"
              .formatted(name, queueId, offset, min, max));
    }
    return PopReceipt.of(group, name, queueId, offset, proof);
  }

  /** Answers when all have ended; with the first that has failed, if any has. */
  private static void reply(
      Exchange exchange, List<CompletableFuture<Command>> outcomes, Command success) {
    if (outcomes.size() == 1) {
      var _ =
          outcomes
              .getFirst()
              .thenAccept(
                  outcome ->
                      exchange.reply(outcome.code() == ResponseCode.SUCCESS ? success : outcome));
      return;
    }
    var _ =
        CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
            .thenRun(
                () ->
                    exchange.reply(
                        outcomes.stream()
                            .map(CompletableFuture::join)
                            .filter(outcome -> outcome.code() != ResponseCode.SUCCESS)
                            .findFirst()
                            .orElse(success)));
  }

  /** BatchAckMessageRequestBody: for each pop of a queue, bits from its first offset on. */
  void acknowledgeMany(Exchange exchange) throws BadRequestException {
    var outcomes = new ArrayList<CompletableFuture<Command>>();
    var acks = Bodies.read(exchange.request().body()).path("acks");
    if (acks.isEmpty()) {
      throw new BadRequestException(ResponseCode.NO_MESSAGE, "The request has no acks.");
    }
    node.requireLeader();
    long count = 0;
    for (var each : acks) {
      count +=
          bits(field(each, "b", "bitSet")).cardinality()
              * (1L + each.toString().length() / ACK_BYTES);
    }
    if (count > MAX_ACKS) {
      throw new BadRequestException("A request takes at most " + MAX_ACKS + " acks.");
    }
    exchange.reserve(2 * count * ACK_BYTES);
    for (var each : acks) {
      var group = field(each, "c", "consumerGroup").asString("");
      var topic = field(each, "t", "topic").asString("");
      if (!field(each, "r", "retry").asString("0").equals("0")) {
        topic = PopReceipt.retryTopic(group, topic);
      }
      int queueId = field(each, "q", "queueId").asInt(0);
      long start = field(each, "so", "startOffset").asLong(0);
      long time = field(each, "pt", "popTime").asLong(0);
      boolean ordered = field(each, "rq", "reviveQueueId").asInt(0) == OrderedBatch.REVIVE_QUEUE;
      var bits = bits(field(each, "b", "bitSet"));
      for (int bit = bits.nextSetBit(0); bit >= 0; bit = bits.nextSetBit(bit + 1)) {
        var receipt = new PopReceipt(group, topic, queueId, start + bit, time);
        outcomes.add(ordered ? endOrdered(receipt) : endInBatch(receipt));
      }
    }
    reply(exchange, outcomes, Command.success());
  }

  private static JsonNode field(JsonNode ack, String brief, String name) {
    return ack.has(brief) ? ack.path(brief) : ack.path(name);
  }

  private static BitSet bits(JsonNode text) throws BadRequestException {
    try {
      return text.isString() ? BitSet.valueOf(text.binaryValue()) : new BitSet();
    } catch (JacksonException e) {
      throw new BadRequestException("The bits of an ack are no Base64.");
    }
  }

  void changeInvisibleTime(Exchange exchange) throws BadRequestException {
    var old = receipt(exchange);
    long invisible = Math.max(1, exchange.fields().large("invisibleTime"));
    node.requireLeader();
    if (isOrdered(exchange)) {
      long visible = node.clock().millis() + invisible;
      reply(
          exchange,
          List.of(change(old, batch -> batch.hidden(old.offset(), visible))),
          changed(old.popMillis(), visible - old.popMillis(), OrderedBatch.REVIVE_QUEUE));
      return;
    }
    // Never the time of the old one: both would have one id.
    long now = Math.max(node.clock().millis(), old.popMillis() + 1);
    var next = new PopReceipt(old.group(), old.topic(), old.queueId(), old.offset(), now);
    var outcome =
        timed.replace(
            old.retryTopic(),
            old.id(),
            waiting -> next.pointer(PopReceipt.source(waiting), invisible, node));
    reply(
        exchange, List.of(outcome.thenApply(AppendResponses::answer)), changed(now, invisible, 0));
  }

  /** Returns the fields from which the client makes its new receipt. */
  private static Command changed(long popMillis, long invisibleMillis, int reviveQueue) {
    return Command.success(
        Map.of(
            "popTime", Long.toString(popMillis),
            "invisibleTime", Long.toString(invisibleMillis),
            "reviveQid", Integer.toString(reviveQueue)));
  }
}
