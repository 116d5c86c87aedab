package org.ordeal.broker.consume;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ordeal.broker.message.MessageFilter;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.Clients;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.ResponseCode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves heartbeats and questions about clients: 34, 35, 38, 46, 203, 204, 328, 345, and what is
 * passed on to a client: 307 and 309.
 */
record ClientHandler(BrokerContext node) {

  // The enums of a heartbeat, in the order of their numbers.
  private static final String TYPES = "ACTIVELY PASSIVELY POP";
  private static final String MODELS = "BROADCASTING CLUSTERING";
  private static final String STARTS =
      "LAST_OFFSET LAST_OFFSET_AND_FROM_MIN_WHEN_BOOT_FIRST MIN_OFFSET MAX_OFFSET FIRST_OFFSET TIMESTAMP";

  /** {@code IS_SUB_CHANGE} makes clients send their subscriptions in every heartbeat. */
  private static final Command HEARD =
      Command.success(Map.of("IS_SUPPORT_HEART_BEAT_V2", "true", "IS_SUB_CHANGE", "true"));

  private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(10);

  /** Longest time for which a heartbeat waits until what it creates is there. */
  private static final long CREATION_MILLIS = 1_000;

  void heartbeat(Exchange exchange) throws BadRequestException {
    var body = Bodies.read(exchange.request().body());
    var id = body.path("clientID").asString("");
    var client =
        new Clients.Client(
            id,
            exchange.peer(),
            exchange.request().language(),
            exchange.request().version(),
            node.clock().nanos());
    var created = new ArrayList<CompletableFuture<?>>();
    for (var each : body.path("consumerDataSet")) {
      var group = each.path("groupName").asString("");
      created.add(node.groups().ensure(group));
      var settings = node.groups().find(group);
      if (settings == null) {
        continue; // As with Apache's: the client's other groups are none the worse for it.
      }
      if (node.leads()) {
        created.add(
            node.topics().ensure(Topics.RETRY_PREFIX + group, Math.max(1, settings.retryQueues())));
      }
      node.clients()
          .consumer(
              group,
              client,
              new Clients.ConsumeMode(
                  constant(each.path("consumeType"), "CONSUME_", TYPES, 1),
                  constant(each.path("messageModel"), "", MODELS, 1),
                  constant(each.path("consumeFromWhere"), "CONSUME_FROM_", STARTS, 0)),
              subscriptions(each.path("subscriptionDataSet")),
              settings.membersTold());
    }
    for (var each : body.path("producerDataSet")) {
      node.clients().producer(each.path("groupName").asString(""), client);
    }
    // The client asks for the retry topic next. Without a majority it shall not wait for one.
    var _ =
        CompletableFuture.allOf(created.toArray(CompletableFuture[]::new))
            .completeOnTimeout(null, CREATION_MILLIS, TimeUnit.MILLISECONDS)
            .whenComplete((_, _) -> exchange.reply(HEARD));
  }

  private static List<Clients.Subscription> subscriptions(JsonNode set) {
    var subscriptions = new ArrayList<Clients.Subscription>();
    for (var each : set) {
      subscriptions.add(
          new Clients.Subscription(
              each.path("topic").asString(""),
              each.path("subString").asString("*"),
              each.path("expressionType").asString("TAG"),
              each.path("subVersion").asLong(0)));
    }
    return subscriptions;
  }

  void unregister(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var producer = fields.text("producerGroup");
    if (producer != null) {
      node.clients().unregisterProducer(producer, exchange.peer());
    }
    var consumer = fields.text("consumerGroup");
    if (consumer != null) {
      node.clients().unregisterConsumer(consumer, exchange.peer());
    }
    exchange.reply(Command.success());
  }

  void consumerIds(Exchange exchange) throws BadRequestException {
    var group = exchange.fields().required("consumerGroup");
    var members = node.clients().consumers(group);
    if (members.isEmpty()) {
      throw new BadRequestException("no consumer for this group, " + group);
    }
    var body = Bodies.object();
    var list = body.putArray("consumerIdList");
    members.stream().map(Clients.Client::id).distinct().forEach(list::add);
    exchange.reply(Command.success(body));
  }

  /** Checks a subscription that a client is about to make. */
  void checkConfig(Exchange exchange) throws BadRequestException {
    var subscription = Bodies.read(exchange.request().body()).path("subscriptionData");
    MessageFilter.parse(
        subscription.path("subString").asString("*"),
        subscription.path("expressionType").asString("TAG"),
        node.settings().polling().selectors());
    exchange.reply(Command.success());
  }

  void consumerConnections(Exchange exchange) throws BadRequestException {
    var group = exchange.fields().required("consumerGroup");
    var found = node.clients().consumerGroup(group);
    if (found.isEmpty()) {
      throw new BadRequestException(
          ResponseCode.CONSUMER_NOT_ONLINE, "the consumer group[" + group + "] not online");
    }
    var view = found.get();
    var body = Bodies.object();
    body.set("connectionSet", connections(view.clients()));
    body.put("consumeFromWhere", view.mode().fromWhere());
    body.put("consumeType", view.mode().type());
    body.put("messageModel", view.mode().model());
    var table = body.putObject("subscriptionTable");
    for (var each : view.subscriptions()) {
      table.set(each.topic(), json(each));
    }
    exchange.reply(Command.success(body));
  }

  /** SubscriptionData. */
  private static ObjectNode json(Clients.Subscription subscription) {
    var node = Bodies.object();
    node.put("classFilterMode", false);
    var codes = node.putArray("codeSet");
    node.put("expressionType", subscription.type());
    node.put("subString", subscription.expression());
    node.put("subVersion", subscription.version());
    var tags = node.putArray("tagsSet");
    if (!subscription.expression().equals("*")) {
      for (var tag : MessageFilter.tagNames(subscription.expression())) {
        tags.add(tag);
        codes.add(tag.hashCode());
      }
    }
    return node.put("topic", subscription.topic());
  }

  /** QuerySubscriptionResponseBody: what a group has subscribed of a topic, if anything. */
  void subscription(Exchange exchange) throws BadRequestException {
    var group = exchange.fields().required("group");
    var topic = exchange.fields().required("topic");
    var body = Bodies.object().put("group", group).put("topic", topic);
    node.clients()
        .subscription(group, topic)
        .ifPresent(subscription -> body.set("subscriptionData", json(subscription)));
    exchange.reply(Command.success(body));
  }

  void producerConnections(Exchange exchange) throws BadRequestException {
    var group = exchange.fields().required("producerGroup");
    var found = node.clients().producerGroup(group);
    if (found.isEmpty()) {
      throw new BadRequestException("the producer group[" + group + "] not exist");
    }
    var body = Bodies.object();
    body.set("connectionSet", connections(found));
    exchange.reply(Command.success(body));
  }

  /** ProducerTableInfo. */
  void allProducers(Exchange exchange) {
    var body = Bodies.object();
    var data = body.putObject("data");
    node.clients()
        .producerGroups()
        .forEach(
            (group, members) -> {
              var list = data.putArray(group);
              for (var each : members) {
                list.addObject()
                    .put("clientId", each.id())
                    .put("language", each.language().name())
                    .put(
                        "lastUpdateTimestamp",
                        node.clock().millis()
                            - (node.clock().nanos() - each.lastHeard()) / 1_000_000)
                    .put("remoteIP", each.peer().addressText())
                    .put("version", each.version());
              }
            });
    exchange.reply(Command.success(body));
  }

  private static ArrayNode connections(Collection<Clients.Client> clients) {
    var set = Bodies.array();
    for (var each : clients) {
      ObjectNode node = set.addObject();
      node.put("clientAddr", each.peer().addressText());
      node.put("clientId", each.id());
      node.put("language", each.language().name());
      node.put("version", each.version());
    }
    return set;
  }

  /** Passes a request on to the one consumer that it names, and its answer back. */
  void forward(Exchange exchange) throws BadRequestException {
    forward(exchange, exchange.request());
  }

  /** Has one consumer consume a message now: it gets the message itself, not only its id. */
  void consumeNow(Exchange exchange) throws BadRequestException {
    var id = exchange.fields().required("msgId");
    long offset = StoredMessage.offsetOf(id);
    node.read(
        exchange,
        () -> {
          var message = node.replica().messageAt(offset);
          if (message == null) {
            return Command.answer(
                ResponseCode.SYSTEM_ERROR, "There is no message with the id " + id + " here.");
          }
          forward(
              exchange,
              exchange
                  .request()
                  .withField("brokerName", node.settings().brokerName())
                  .withField("groupSysFlag", "0")
                  .withBody(message));
          return null;
        });
  }

  private void forward(Exchange exchange, Command request) throws BadRequestException {
    var fields = exchange.fields();
    var group = fields.required("consumerGroup");
    var id = fields.required("clientId");
    var target =
        node.clients().consumers(group).stream().filter(each -> each.id().equals(id)).findAny();
    if (target.isEmpty()) {
      throw new BadRequestException("The Consumer <" + group + "> <" + id + "> not online");
    }
    var passed = Command.request(request.code(), request.fields()).withBody(request.body());
    AppendResponses.relay(
        exchange, target.get().peer().ask(passed, FORWARD_TIMEOUT), "The consumer " + id);
  }

  /** Returns the name of an enum constant, for which the C++ client sends the number. */
  private static String constant(JsonNode value, String prefix, String names, int usual) {
    String[] all = names.split(" ", -1);
    boolean numbered = value.isInt() && value.asInt(0) >= 0 && value.asInt(0) < all.length;
    return numbered ? prefix + all[value.asInt(0)] : value.asString(prefix + all[usual]);
  }
}
