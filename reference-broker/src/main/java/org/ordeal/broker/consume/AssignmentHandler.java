package org.ordeal.broker.consume;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.BrokerSettings.RequestMode;
import org.ordeal.broker.node.Clients;
import org.ordeal.broker.node.NameServerQueries;
import org.ordeal.broker.node.SubscriptionGroups;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.ConsumerOffset;
import tools.jackson.databind.JsonNode;

/**
 * Tells a push consumer its queues of a topic, on all brokers, and whether it pulls or pops them
 * (400). An operator sets that mode for a group and a topic (401); it is committed like an offset,
 * so every member knows it.
 */
record AssignmentHandler(BrokerContext node, NameServerQueries nameServers) {
  private static final String PREFIX = SubscriptionGroups.MODE_PREFIX;
  private static final String IN_BLOCKS = "AVG";
  private static final String IN_TURN = "AVG_BY_CIRCLE";

  /** Anybody can register a route at a NameServer, with any number of queues. */
  private static final int MAX_ANSWER_BYTES = 4 << 20;

  /** Bytes of an assignment besides its names. */
  private static final long QUEUE_BYTES = 80;

  /** A queue; with the id -1, all queues of its broker. */
  private record Queue(String broker, int id) {}

  void setMode(Exchange exchange) throws BadRequestException {
    var body = Bodies.read(exchange.request().body());
    var group = Bodies.required(body, "consumerGroup");
    var topic = Bodies.required(body, "topic");
    var mode = body.path("mode").asString("").equals("POP") ? RequestMode.POP : RequestMode.PULL;
    if (topic.startsWith(Topics.RETRY_PREFIX)) {
      throw AppendResponses.refusal(
          ResponseCode.NO_PERMISSION, "retry topic is not allowed to set mode");
    }
    node.topics().require(topic);
    if (node.groups().find(group) == null) {
      throw AppendResponses.refusal(
          ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST, "subscription group does not exist");
    }
    node.requireLeader();
    int shared = Math.max(0, body.path("popShareQueueNum").asInt(0));
    var entry = new ConsumerOffset(PREFIX + group, topic, 0, shared, mode.name());
    AppendResponses.reply(exchange, node.replica().commitOffsets(List.of(entry)));
  }

  /** Answers without assignments where it cannot tell: the client then keeps what it has. */
  void assign(Exchange exchange) throws BadRequestException {
    var body = Bodies.read(exchange.request().body());
    var group = Bodies.required(body, "consumerGroup");
    var topic = Bodies.required(body, "topic");
    body.retain("strategyName", "messageModel", "clientId").removeIf(JsonNode::isContainer);
    var request =
        Command.request(
            RequestCode.GET_ROUTEINFO_BY_TOPIC,
            Map.of("topic", topic, "acceptStandardJsonOnly", "true"));
    var _ =
        nameServers
            .ask(request, route -> route.path("queueDatas"))
            .thenAccept(
                route -> BrokerContext.answer(exchange, () -> answer(body, group, topic, route)));
  }

  private Command answer(JsonNode asked, String group, String topic, JsonNode route)
      throws BadRequestException {
    var clients =
        node.clients().consumers(group).stream().map(Clients.Client::id).sorted().toList();
    var strategy = asked.path("strategyName").asString("");
    boolean all = asked.path("messageModel").asString("").equals("BROADCASTING");
    boolean known = strategy.equals(IN_BLOCKS) || strategy.equals(IN_TURN);
    var body = Bodies.object();
    // A follower may be catching up, and would turn a group that pops into one that pulls.
    boolean unsure =
        !node.replica().role().leads()
            && node.replica().consumerMetadata(PREFIX + group, topic, 0).isEmpty();
    if (unsure || route.isMissingNode() || (!all && (clients.isEmpty() || !known))) {
      return Command.success(body);
    }
    var mode = mode(group, topic);
    var queues = queues(topic, route);
    int client = clients.indexOf(asked.path("clientId").asString(""));
    if (!all && mode == RequestMode.POP) {
      long set = node.replica().consumerOffset(PREFIX + group, topic, 0);
      int shared = set < 0 ? node.settings().polling().sharedWith() : (int) set;
      queues = toPop(queues, strategy, client, clients.size(), shared);
    } else if (!all) {
      queues = share(queues, strategy, client, clients.size());
    }
    var assignments = body.putArray("messageQueueAssignments");
    for (var each : queues) {
      var queue = node.queue(topic, each.id()).put("brokerName", each.broker());
      assignments.addObject().put("mode", mode.name()).set("messageQueue", queue);
    }
    return Command.success(body);
  }

  private RequestMode mode(String group, String topic) {
    var set = node.replica().consumerMetadata(PREFIX + group, topic, 0);
    if (!set.isEmpty()) {
      return RequestMode.valueOf(set);
    }
    return topic.startsWith(Topics.RETRY_PREFIX)
        ? RequestMode.PULL
        : node.settings().polling().mode();
  }

  private static List<Queue> queues(String topic, JsonNode route) throws BadRequestException {
    var bytes = 0L;
    var queues = new ArrayList<Queue>();
    for (var each : route) {
      boolean readable = (each.path("perm").asInt(0) & Topics.PERM_READ) != 0;
      for (int id = 0; readable && id < each.path("readQueueNums").asInt(0); id++) {
        queues.add(new Queue(each.path("brokerName").asString(""), id));
        bytes += QUEUE_BYTES + topic.length() + queues.getLast().broker().length();
        if (bytes > MAX_ANSWER_BYTES) {
          throw new BadRequestException("The route of the topic has too many queues.");
        }
      }
    }
    queues.sort(Comparator.comparing(Queue::broker).thenComparingInt(Queue::id));
    return queues;
  }

  /** Returns the queues that one of several clients has alone; none for the client -1. */
  private static List<Queue> share(List<Queue> queues, String strategy, int client, int clients) {
    int each = queues.size() / clients;
    int more = queues.size() % clients; // So many clients get one more.
    int first = client * each + Math.min(client, more);
    int end = first + each + (client < more ? 1 : 0);
    return IntStream.range(0, client < 0 ? 0 : queues.size())
        .filter(i -> strategy.equals(IN_TURN) ? i % clients == client : i >= first && i < end)
        .mapToObj(queues::get)
        .toList();
  }

  /** Returns a client's own queues and those of the next {@code shared} clients; 0 for all. */
  private static List<Queue> toPop(
      List<Queue> queues, String strategy, int client, int clients, int shared) {
    if (shared <= 0 || shared >= clients - 1) {
      return queues.stream().map(queue -> new Queue(queue.broker(), -1)).distinct().toList();
    }
    if (client < 0 || queues.isEmpty()) {
      return List.of();
    }
    if (clients > queues.size()) {
      return List.of(queues.get(client % queues.size()));
    }
    return IntStream.rangeClosed(client, client + shared)
        .boxed()
        .flatMap(next -> share(queues, strategy, next % clients, clients).stream())
        .toList();
  }
}
