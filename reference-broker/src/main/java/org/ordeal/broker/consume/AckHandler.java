package org.ordeal.broker.consume;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.ordeal.broker.delay.PopReceipt;
import org.ordeal.broker.delay.TimedDelivery;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;

/**
 * Serves what pop consumers do with a message: acknowledge it (200051, several: 200151), or have it
 * come back at another time (200053). Late ones change nothing: the message has come back already.
 */
final class AckHandler {
  private final BrokerContext node;
  private final TimedDelivery timed;

  AckHandler(BrokerContext node, TimedDelivery timed) {
    this.node = node;
    this.timed = timed;
  }

  void acknowledge(Exchange exchange) throws BadRequestException {
    var receipt = receipt(exchange);
    node.requireLeader();
    reply(exchange, List.of(end(receipt)), Command.success());
  }

  private CompletableFuture<AppendOutcome> end(PopReceipt receipt) {
    return timed.recall(receipt.retryTopic(), receipt.id());
  }

  private PopReceipt receipt(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var group = fields.required("consumerGroup");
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
      Exchange exchange, List<CompletableFuture<AppendOutcome>> outcomes, Command success) {
    var _ =
        CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
            .thenRun(
                () ->
                    exchange.reply(
                        outcomes.stream()
                            .map(CompletableFuture::join)
                            .filter(outcome -> !(outcome instanceof AppendOutcome.Appended))
                            .findFirst()
                            .map(AppendResponses::answer)
                            .orElse(success)));
  }

  /** BatchAckMessageRequestBody: for each pop of a queue, bits from its first offset on. */
  void acknowledgeMany(Exchange exchange) throws BadRequestException {
    var outcomes = new ArrayList<CompletableFuture<AppendOutcome>>();
    var acks = Bodies.read(exchange.request().body()).path("acks");
    if (acks.isEmpty()) {
      throw new BadRequestException(ResponseCode.NO_MESSAGE, "The request has no acks.");
    }
    node.requireLeader();
    for (var each : acks) {
      var group = field(each, "c", "consumerGroup").asText();
      var topic = field(each, "t", "topic").asText();
      if (!field(each, "r", "retry").asText("0").equals("0")) {
        topic = PopReceipt.retryTopic(group, topic);
      }
      int queueId = field(each, "q", "queueId").asInt();
      long start = field(each, "so", "startOffset").asLong();
      long time = field(each, "pt", "popTime").asLong();
      var bits = bits(field(each, "b", "bitSet"));
      for (int bit = bits.nextSetBit(0); bit >= 0; bit = bits.nextSetBit(bit + 1)) {
        outcomes.add(end(new PopReceipt(group, topic, queueId, start + bit, time)));
      }
    }
    reply(exchange, outcomes, Command.success());
  }

  private static JsonNode field(JsonNode ack, String brief, String name) {
    return ack.has(brief) ? ack.path(brief) : ack.path(name);
  }

  private static BitSet bits(JsonNode text) throws BadRequestException {
    try {
      var bytes = text.binaryValue();
      return bytes == null ? new BitSet() : BitSet.valueOf(bytes);
    } catch (IOException e) {
      throw new BadRequestException("The bits of an ack are no Base64.");
    }
  }

  void changeInvisibleTime(Exchange exchange) throws BadRequestException {
    var old = receipt(exchange);
    long invisible = Math.max(1, exchange.fields().large("invisibleTime"));
    node.requireLeader();
    // Never the time of the old one: both would have one id.
    long now = Math.max(node.clock().millis(), old.popMillis() + 1);
    var next = new PopReceipt(old.group(), old.topic(), old.queueId(), old.offset(), now);
    var outcome =
        timed.replace(
            old.retryTopic(),
            old.id(),
            waiting -> {
              long source = PopReceipt.source(waiting);
              // A producer's message with the id of a receipt keeps waiting unchanged.
              return source < 0
                  ? waiting.movedTo(Topics.TIMER, 0, waiting.properties())
                  : next.pointer(source, invisible, node);
            });
    reply(
        exchange,
        List.of(outcome),
        Command.success(
            Map.of(
                "popTime",
                Long.toString(now),
                "invisibleTime",
                Long.toString(invisible),
                "reviveQid",
                "0")));
  }
}
