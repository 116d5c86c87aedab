package org.ordeal.broker.admin;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ordeal.broker.delay.PopReceipt;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.SubscriptionGroups;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.Fields;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.SubscriptionGroup;
import org.ordeal.replication.api.TopicConfig;
import tools.jackson.databind.JsonNode;

/**
 * Creates, deletes and shows topics (17, 18, 21, 215, 305, 351) and groups (200, 201, 207, 352).
 *
 * @param publish tells the NameServers of the topics; completes when they know
 */
record TopicHandler(
    BrokerContext node, Supplier<CompletableFuture<Void>> publish, LeaderForwarding leader) {

  /** Attributes that a topic can have. */
  private static final List<String> ATTRIBUTES =
      List.of("cleanup.policy", "message.type", "queue.type");

  void put(Exchange exchange) throws BadRequestException {
    putAll(exchange, List.of(topic(exchange.fields())));
  }

  /** Several topics at once: {"topicConfigList":[..]}. */
  void putList(Exchange exchange) throws BadRequestException {
    var topics = new ArrayList<TopicConfig>();
    for (var each : Bodies.read(exchange.request().body()).path("topicConfigList")) {
      var fields = new HashMap<>(defaults());
      each.properties().forEach(field -> fields.put(field.getKey(), fieldText(field.getValue())));
      fields.put("topic", fieldText(each.path("topicName")));
      fields.put(
          "attributes",
          each.path("attributes").properties().stream()
              .map(attribute -> attribute.getKey() + "=" + fieldText(attribute.getValue()))
              .collect(Collectors.joining(",")));
      topics.add(topic(new Fields(fields)));
    }
    putAll(exchange, topics);
  }

  /** Keeps a null apart from an empty text, for which a number would get its default. */
  private static String fieldText(JsonNode value) {
    return value.isNull() ? "null" : value.asString("");
  }

  /** Returns what a topic of a list has unless it says otherwise. */
  private Map<String, String> defaults() {
    var queues = Integer.toString(node.settings().defaultQueues());
    return Map.of(
        "readQueueNums",
        queues,
        "writeQueueNums",
        queues,
        "perm",
        Integer.toString(Topics.PERM_READ | Topics.PERM_WRITE),
        "topicFilterType",
        "SINGLE_TAG");
  }

  private void putAll(Exchange exchange, List<TopicConfig> topics) throws BadRequestException {
    node.requireLeader();
    answerPublished(exchange, AppendOutcome.inTurn(topics, node.replica()::putTopic));
  }

  /** Reads a topic that is to be created or changed. */
  private TopicConfig topic(Fields fields) throws BadRequestException {
    var name = fields.required("topic");
    var objection = node.topics().objection(name);
    if (objection != null) {
      throw AppendResponses.refusal(ResponseCode.INVALID_PARAMETER, objection);
    }
    if (node.topics().systemNames().contains(name)) {
      throw AppendResponses.refusal(
          ResponseCode.INVALID_PARAMETER, "The topic[" + name + "] is conflict with system topic.");
    }
    int read = fields.number("readQueueNums");
    int write = fields.number("writeQueueNums");
    int perm = fields.number("perm");
    if (read > TopicConfig.MAX_QUEUES || write > TopicConfig.MAX_QUEUES) {
      throw AppendResponses.refusal(
          ResponseCode.INVALID_PARAMETER,
          "A topic has at most " + TopicConfig.MAX_QUEUES + " queues.");
    }
    return new TopicConfig(
        name,
        read,
        write,
        perm,
        fields.required("topicFilterType"),
        fields.number("topicSysFlag", 0),
        fields.flag("order"),
        attributes(name, fields.text("attributes", "")));
  }

  /** Answers once the NameServers know, since who has the answer asks for the route next. */
  private void answerPublished(Exchange exchange, CompletableFuture<AppendOutcome> change) {
    var _ =
        change.thenAccept(
            outcome -> {
              var told =
                  outcome instanceof AppendOutcome.NotStored
                      ? CompletableFuture.<Void>completedFuture(null)
                      : publish.get();
              var _ = told.thenRun(() -> exchange.reply(AppendResponses.answer(outcome)));
            });
  }

  /** {@code +key=value,-key} on top of what the topic has. */
  private Map<String, String> attributes(String name, String text) throws BadRequestException {
    var known = node.topics().find(name);
    var attributes = new HashMap<>(known == null ? Map.<String, String>of() : known.attributes());
    for (var each : text.split(",")) {
      if (each.isBlank()) {
        continue;
      }
      int equals = each.indexOf('=');
      var attribute = each.substring(1, equals < 1 ? each.length() : equals);
      if (each.matches("[+-].*") && !ATTRIBUTES.contains(attribute)) {
        throw AppendResponses.refusal(
            ResponseCode.SYSTEM_ERROR,
            "unsupported key: %s; a topic has the attributes %s."
                .formatted(attribute, String.join(", ", ATTRIBUTES)));
      }
      if (each.startsWith("+") && equals > 1) {
        attributes.put(each.substring(1, equals), each.substring(equals + 1));
      } else if (each.startsWith("-") && equals < 0 && attributes.containsKey(attribute)) {
        attributes.remove(each.substring(1));
      } else {
        throw AppendResponses.refusal(
            ResponseCode.SYSTEM_ERROR,
            "The attribute \"" + each + "\" is neither +key=value nor -key of a key that is set.");
      }
    }
    var type = attributes.getOrDefault("message.type", "NORMAL");
    if (!"SimpleCQ".equals(attributes.getOrDefault("queue.type", "SimpleCQ"))
        || "COMPACTION".equals(attributes.get("cleanup.policy"))
        || !Set.of("UNSPECIFIED", "NORMAL", "FIFO", "DELAY", "TRANSACTION", "MIXED")
            .contains(type)) {
      throw AppendResponses.refusal(
          ResponseCode.SYSTEM_ERROR, "Batch queues and compaction are not served here.");
    }
    return attributes;
  }

  void delete(Exchange exchange) throws BadRequestException {
    var name = exchange.fields().text("topic", "");
    if (name.isBlank()) {
      throw AppendResponses.refusal(ResponseCode.INVALID_PARAMETER, "The request names no topic.");
    }
    if (node.topics().systemNames().contains(name) || !node.topics().forClients(name)) {
      throw AppendResponses.refusal(
          ResponseCode.INVALID_PARAMETER, "The topic[" + name + "] is conflict with system topic.");
    }
    if (!node.leads()) {
      leader.forward(exchange);
      return;
    }
    // Else a new topic of this name would deliver the retries of the old one (rocketmq#7208).
    var retries =
        node.replica().consumerOffsets().stream()
            .filter(offset -> offset.topic().equals(name))
            .map(offset -> PopReceipt.retryTopic(offset.group(), name))
            .filter(retry -> !retry.equals(name) && node.topics().find(retry) != null)
            .distinct()
            .map(node.replica()::deleteTopic)
            .toArray(CompletableFuture[]::new);
    answerPublished(
        exchange,
        CompletableFuture.allOf(retries)
            .thenCompose(_ -> node.commits().earlier())
            .thenCompose(_ -> node.replica().deleteTopic(name)));
  }

  /** One topic: TopicConfigAndQueueMapping. */
  void show(Exchange exchange) throws BadRequestException {
    var name = exchange.fields().required("topic");
    var topic = node.topics().require(name);
    exchange.reply(Command.success(Topics.json(topic)));
  }

  /** All topics: TopicConfigSerializeWrapper. */
  void showAll(Exchange exchange) {
    list(exchange, this::allTopics);
  }

  /** A leader that was replaced during a pause would otherwise list what it knew before. */
  private void list(Exchange exchange, BrokerContext.AnswerSource answer) {
    if (node.leads()) {
      node.readCaughtUp(exchange, answer);
    } else {
      node.read(exchange, answer);
    }
  }

  private Command allTopics() {
    var body = Bodies.object();
    body.set("dataVersion", node.version(node.replica().topicVersion()));
    var table = body.putObject("topicConfigTable");
    node.topics().all().forEach((name, topic) -> table.set(name, Topics.json(topic)));
    return Command.success(body).withField("totalTopicNum", Integer.toString(table.size()));
  }

  /** The topics that every broker has. */
  void systemTopics(Exchange exchange) {
    exchange.reply(
        Command.success(Bodies.object().putPOJO("topicList", node.topics().systemNames())));
  }

  void putGroup(Exchange exchange) throws BadRequestException {
    var body = exchange.request().body();
    putGroups(exchange, body == null ? List.of() : List.of(group(Bodies.read(body))));
  }

  /** Several groups at once: {"groupConfigList":[..]}. */
  void putGroupList(Exchange exchange) throws BadRequestException {
    var groups = new ArrayList<SubscriptionGroup>();
    for (var each : Bodies.read(exchange.request().body()).path("groupConfigList")) {
      groups.add(group(each));
    }
    putGroups(exchange, groups);
  }

  private static SubscriptionGroup group(JsonNode body) throws BadRequestException {
    var name = body.path("groupName").asString("");
    if (!SubscriptionGroups.isValid(name)) {
      throw AppendResponses.refusal(ResponseCode.INVALID_PARAMETER, SubscriptionGroups.NAME_RULE);
    }
    var settings = SubscriptionGroups.json(name);
    body.properties().forEach(setting -> settings.set(setting.getKey(), setting.getValue()));
    return new SubscriptionGroup(name, Bodies.text(settings));
  }

  private void putGroups(Exchange exchange, List<SubscriptionGroup> groups)
      throws BadRequestException {
    node.requireLeader();
    AppendResponses.reply(
        exchange, AppendOutcome.inTurn(groups, node.replica()::putSubscriptionGroup));
  }

  void deleteGroup(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var name = fields.required("groupName");
    SubscriptionGroups.checkChangeable(name);
    if (!node.leads()) {
      leader.forward(exchange);
      return;
    }
    boolean clean = fields.flag("cleanOffset");
    AppendResponses.reply(
        exchange,
        node.commits()
            .earlier()
            .thenCompose(_ -> node.replica().deleteSubscriptionGroup(name, clean)));
  }

  void showGroup(Exchange exchange) throws BadRequestException {
    var name = exchange.fields().required("group");
    var stored = node.replica().subscriptionGroups().get(name);
    if (stored != null) {
      exchange.reply(Command.success(stored.json().getBytes(StandardCharsets.UTF_8)));
    } else {
      var _ = node.groups().require(name);
      exchange.reply(Command.success(SubscriptionGroups.json(name)));
    }
  }

  /** All groups: SubscriptionGroupWrapper. */
  void showAllGroups(Exchange exchange) {
    list(exchange, this::allGroups);
  }

  private Command allGroups() throws BadRequestException {
    var body = Bodies.object();
    body.set("dataVersion", node.version(node.replica().subscriptionGroupVersion()));
    body.putObject("forbiddenTable");
    var table = body.putObject("subscriptionGroupTable");
    SubscriptionGroups.BUILT_IN.forEach(group -> table.set(group, SubscriptionGroups.json(group)));
    for (var each : new TreeMap<>(node.replica().subscriptionGroups()).values()) {
      table.set(each.groupName(), Bodies.readAny(each.json().getBytes(StandardCharsets.UTF_8)));
    }
    return Command.success(body).withField("totalGroupNum", Integer.toString(table.size()));
  }
}
