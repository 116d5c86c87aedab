package org.ordeal.broker.send;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.send.SendHandler.Header;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.AppendOutcome.Cause;
import org.ordeal.replication.api.MessageDraft;

/**
 * Passes the answer to a message on to the producer that waits for it (324, 325), and stores it in
 * the cluster's reply topic.
 */
record ReplyHandler(BrokerContext node) {
  private static final Duration PUSH_TIMEOUT = Duration.ofSeconds(10);
  private static final String REPLY_TO = "REPLY_TO_CLIENT";
  private static final String PUSH_TIME_PROPERTY = "PUSH_REPLY_TIME";

  /** Header fields that the producer is sent: their names, and how 325 abbreviates them. */
  private static final Map<String, String> HEADER =
      Map.ofEntries(
          Map.entry("producerGroup", "a"),
          Map.entry("topic", "b"),
          Map.entry("defaultTopic", "c"),
          Map.entry("defaultTopicQueueNums", "d"),
          Map.entry("queueId", "e"),
          Map.entry("sysFlag", "f"),
          Map.entry("bornTimestamp", "g"),
          Map.entry("flag", "h"),
          Map.entry("reconsumeTimes", "j"),
          Map.entry("unitMode", "k"));

  void reply(Exchange exchange) throws BadRequestException {
    node.requireLeader();
    var request = exchange.request();
    boolean brief = Header.isBrief(request);
    var properties =
        MessageProperties.decode(exchange.fields().text(brief ? "i" : "properties", ""));
    var header = new TreeMap<String, String>();
    HEADER.forEach(
        (name, abbreviated) -> {
          var value = exchange.fields().text(brief ? abbreviated : name);
          if (value != null) {
            header.put(name, value);
          }
        });
    properties.putAll(MessageProperties.REGION_AND_TRACE);
    properties.put(PUSH_TIME_PROPERTY, Long.toString(node.clock().millis()));
    header.put("properties", MessageProperties.encode(properties));
    header.put("bornHost", exchange.peer().addressText());
    header.put("storeHost", node.settings().address());
    header.put("storeTimestamp", Long.toString(node.clock().millis()));
    node.topics().checkSendable(header.getOrDefault("topic", ""));
    var draft = draft(exchange, MessageProperties.encode(properties));
    var id = properties.get(REPLY_TO);
    if (id == null) {
      store(exchange, draft, "reply message properties[" + REPLY_TO + "] is null");
      return;
    }
    var waiting = node.clients().producer(id);
    if (waiting.isEmpty()) {
      store(exchange, draft, "push reply message fail, channel of <" + id + "> not found.");
      return;
    }
    var _ =
        waiting
            .get()
            .peer()
            .ask(
                Command.request(RequestCode.PUSH_REPLY_MESSAGE_TO_CLIENT, header)
                    .withBody(request.body()),
                PUSH_TIMEOUT)
            .whenComplete(
                (answer, failure) ->
                    store(
                        exchange,
                        draft,
                        failure == null && answer.code() == ResponseCode.SUCCESS
                            ? null
                            : "push reply message to " + id + "fail."));
  }

  private MessageDraft draft(Exchange exchange, String properties) throws BadRequestException {
    var header = Header.read(exchange);
    var topic = node.topics().find(header.topic());
    if (topic == null) {
      topic =
          node.topics().forMessage(header.topic(), header.defaultTopic(), header.defaultQueues());
      var _ = node.topics().ensure(topic); // The log keeps the order: the topic comes first.
    }
    var body = Objects.requireNonNullElse(exchange.request().body(), new byte[0]);
    int queueId = header.queueIn(topic);
    return header.draft(header.topic(), queueId, header.flag(), header.sysFlag(), body, properties);
  }

  /**
   * Stores the reply, and answers whether the producer has got it. As with Apache's broker, a reply
   * above {@code maxMessageSize} is only passed on: no client could pull it, or anything behind it.
   *
   * @param failure why the producer has not got it, or null
   */
  private void store(Exchange exchange, MessageDraft draft, @Nullable String failure) {
    int code = failure == null ? ResponseCode.SUCCESS : ResponseCode.SYSTEM_ERROR;
    CompletableFuture<AppendOutcome> appended =
        draft.body().length <= node.settings().maxMessageBytes()
            ? node.appendSent(List.of(draft))
            : completedFuture(new AppendOutcome.NotStored(Cause.ILLEGAL, "It is too large."));
    var _ =
        appended.thenAccept(
            outcome -> {
              var stored =
                  outcome instanceof AppendOutcome.Appended(var positions, _)
                      ? positions.getFirst()
                      : null;
              exchange.reply(
                  Command.answer(code, failure)
                      .withFields(MessageProperties.REGION_AND_TRACE)
                      .withField(
                          "msgId", stored == null ? "0" : node.messageId(stored.commitLogOffset()))
                      .withField("queueId", Integer.toString(draft.queueId()))
                      .withField(
                          "queueOffset",
                          stored == null ? "0" : Long.toString(stored.queueOffset())));
            });
  }
}
