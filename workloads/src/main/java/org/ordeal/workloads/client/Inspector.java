package org.ordeal.workloads.client;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.commons.lang3.math.NumberUtils;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.constant.ConsumeInitMode;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.common.message.MessageClientIDSetter;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.route.TopicRouteData;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.history.LogOperations.Lookup;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.workloads.client.BrokerWire.Pulled;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Leadership;
import org.ordeal.workloads.control.Reply.NodeRead;
import org.ordeal.workloads.control.Reply.ReadResult;
import org.ordeal.workloads.control.Reply.ReadStatus;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * Asks what a client that has just started would ask: each NameServer for every route, and each
 * broker for a sample of its messages by key, id and time. Running clients keep their routes and
 * read by offset, so they notice none of this. Records the answers, as {@link LogOperations#ROUTES}
 * and {@link LogOperations#LOOKUP}. For one use, by one thread.
 */
record Inspector(BrokerWire wire, RecordedProcess process, FinalRead cluster, long startNanos) {

  private static final long REQUEST_MILLIS = 3_000;
  private static final long RETRY_MILLIS = 200;
  private static final int TRIES = 4;

  /** Apache's brokers register no more often, whatever their setting. */
  private static final long MIN_REGISTRATION_MILLIS = 10_000;

  /** Time that a broker's index may lag behind its queues, which hold still. */
  private static final long INDEX_LAG_NANOS = 3_000_000_000L;

  /** Messages that are looked up on each broker, but at least both ends of each queue. */
  private static final int SAMPLE = 24;

  /** Start of the names of the topics that workloads make. */
  private static final String OWN_TOPICS = "ordeal";

  /** Waits, within the request's bound, until each NameServer has every route. */
  ReadResult routes(List<String> nameServers) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(cluster.timeoutMillis());
    List<NodeRead> answers = new ArrayList<>();
    for (String address : nameServers) {
      String node = ClientEnvironment.nodeAt(address);
      process.invoke(LogOperations.ROUTES, null, node, null);
      String problem = null;
      long wrongSince = System.nanoTime();
      while (process.isOpen()) {
        boolean last = System.nanoTime() > deadline;
        try {
          List<String> wrong = new ArrayList<>();
          problem = missingRoute(address, wrong);
          wrongSince = problem == null ? wrongSince : System.nanoTime();
          if (problem == null && (wrong.isEmpty() || last || haveRegistered(wrongSince))) {
            process.ok(node, wrong.isEmpty() ? null : wrong);
          } else if (problem != null && last) {
            process.fail(node, null, problem);
          }
        } catch (RemotingException | MQBrokerException unanswered) {
          problem = Outcomes.text(unanswered);
          wrongSince = System.nanoTime();
          if (last) {
            process.fail(node, null, LogOperations.UNANSWERED + problem);
          }
        }
        Thread.sleep(process.isOpen() ? RETRY_MILLIS : 0);
      }
      ReadStatus outcome = problem == null ? ReadStatus.COMPLETE : ReadStatus.UNRECOVERED;
      answers.add(new NodeRead(node, outcome, problem));
    }
    return new ReadResult(answers);
  }

  /** Returns whether each broker has had two periods of registration to correct its routes. */
  private boolean haveRegistered(long sinceNanos)
      throws RemotingException, MQBrokerException, InterruptedException {
    long millis = MIN_REGISTRATION_MILLIS;
    for (ServingNode node : cluster.nodes()) {
      Properties settings = wire.brokerConfig(node.address(), REQUEST_MILLIS);
      String period = settings.getProperty(HarnessSetting.REGISTRATION_PERIOD.key(), "");
      millis = Math.max(millis, NumberUtils.toLong(period, cluster.timeoutMillis()));
    }
    return System.nanoTime() - sinceNanos > TimeUnit.MILLISECONDS.toNanos(2 * millis);
  }

  /**
   * Names a topic of a leader that a NameServer does not route to that group's leader.
   *
   * @param wrong gets the topics whose routes have other queues or permissions than the leader
   */
  private @Nullable String missingRoute(String nameServer, List<String> wrong)
      throws RemotingException, MQBrokerException, InterruptedException {
    for (String group : cluster.layout().groups()) {
      List<ServingNode> leaders = new ArrayList<>();
      for (ServingNode node : cluster.nodes()) {
        if (node.group().equals(group)
            && Leadership.claimedIn(wire.brokerConfig(node.address(), REQUEST_MILLIS))) {
          leaders.add(node);
        }
      }
      if (leaders.isEmpty()) {
        throw new RemotingException("No broker of %s claims to lead.".formatted(group));
      }
      for (TopicConfig settings :
          wire.topics(leaders.getFirst().address(), REQUEST_MILLIS).values()) {
        String topic = settings.getTopicName();
        if (topic.startsWith(OWN_TOPICS) || cluster.layout().topics().contains(topic)) {
          TopicRouteData route = route(nameServer, topic);
          Optional<String> master = master(route, group);
          if (leaders.stream().noneMatch(leader -> master.equals(Optional.of(leader.node())))) {
            return "routes the topic %s to %s of %s, which %s leads"
                .formatted(topic, master.orElse("no master"), group, leaders.getFirst().node());
          }
          if (route.getQueueDatas().stream()
              .noneMatch(
                  queues ->
                      group.equals(queues.getBrokerName())
                          && queues.getReadQueueNums() == settings.getReadQueueNums()
                          && queues.getWriteQueueNums() == settings.getWriteQueueNums()
                          && PermName.isWriteable(queues.getPerm())
                              == PermName.isWriteable(settings.getPerm()))) {
            wrong.add(topic);
          }
        }
      }
    }
    return null;
  }

  private static Optional<String> master(TopicRouteData route, String group) {
    return route.getBrokerDatas().stream()
        .filter(brokers -> group.equals(brokers.getBrokerName()))
        .map(brokers -> brokers.getBrokerAddrs().get(MixAll.MASTER_ID))
        .filter(Objects::nonNull)
        .map(ClientEnvironment::nodeAt)
        .findFirst();
  }

  private TopicRouteData route(String nameServer, String topic)
      throws RemotingException, MQBrokerException, InterruptedException {
    try {
      return wire.route(nameServer, topic, REQUEST_MILLIS);
    } catch (MQBrokerException refused) {
      if (refused.getResponseCode() != ResponseCode.TOPIC_NOT_EXIST) {
        throw refused;
      }
      return new TopicRouteData();
    }
  }

  /** Looks up messages that are spread evenly over each queue of each broker. */
  void messages() throws InterruptedException {
    for (ServingNode node : cluster.nodes()) {
      List<Layout.Queue> queues =
          cluster.layout().queues().stream().filter(q -> q.group().equals(node.group())).toList();
      try {
        Properties settings = wire.brokerConfig(node.address(), REQUEST_MILLIS);
        boolean indexed = Boolean.parseBoolean(settings.getProperty("messageIndexEnable", "true"));
        for (Layout.Queue queue : queues) {
          sample(node, queue, Math.max(1, SAMPLE / queues.size() - 1), indexed);
        }
        if (!Boolean.parseBoolean(settings.getProperty("offsetCheckInSlave"))
            && !Leadership.claimedIn(settings)) {
          pullAhead(node, queues.getFirst());
        } else if (Leadership.claimedIn(settings)) {
          readBehind(node);
        }
      } catch (RemotingException | MQBrokerException unanswered) {
        process.invoke(LogOperations.LOOKUP, null, node.node(), null);
        process.fail(node.node(), null, LogOperations.UNANSWERED + Outcomes.text(unanswered));
      }
    }
  }

  /** Acts as a consumer that comes from the master to a follower which lags. */
  private void pullAhead(ServingNode node, Layout.Queue queue)
      throws RemotingException, MQBrokerException, InterruptedException {
    long ahead = wire.maxOffset(node.address(), queue, REQUEST_MILLIS) + SAMPLE;
    long next;
    try {
      next = wire.pull(node.address(), queue, ahead, 1, REQUEST_MILLIS).next();
    } catch (MQBrokerException refused) {
      next = ahead;
    }
    if (!Leadership.claimedIn(wire.brokerConfig(node.address(), REQUEST_MILLIS))) {
      process.invoke(LogOperations.PULL_AHEAD, queue.key(), node.node(), ahead);
      process.ok(node.node(), List.of(ahead, next));
    }
  }

  /** Acts as consumers that were away until the messages at their offset had expired. */
  private void readBehind(ServingNode node)
      throws RemotingException, MQBrokerException, InterruptedException {
    Layout.Queue past = new Layout.Queue(LogOperations.PAST, node.group(), 0);
    if (!wire.topics(node.address(), REQUEST_MILLIS).containsKey(past.topic())) {
      return;
    }
    long oldest = wire.minOffset(node.address(), past, REQUEST_MILLIS);
    if (oldest <= 0) {
      return;
    }
    Map<String, Long> got = new TreeMap<>();
    got.put("pull", firstPulled(node, past));
    if (wire.groups(node.address(), REQUEST_MILLIS).containsKey(Feature.POP.group())) {
      got.put("pop", firstPopped(node, past));
    }
    // More may expire at any time.
    if (at(node, past, oldest).isPresent()) {
      got.forEach(
          (request, offset) -> {
            process.invoke(LogOperations.READ_BEHIND, null, node.node(), request);
            process.ok(node.node(), List.of(request, oldest, offset));
          });
    }
  }

  private long firstPulled(ServingNode node, Layout.Queue queue)
      throws RemotingException, MQBrokerException, InterruptedException {
    long offset = 0;
    for (int tries = 0; tries < TRIES; tries++) {
      Pulled pulled = wire.pull(node.address(), queue, offset, 1, REQUEST_MILLIS);
      if (!pulled.messages().isEmpty()) {
        return pulled.messages().getFirst().getQueueOffset();
      }
      offset = pulled.next();
    }
    return -1;
  }

  private long firstPopped(ServingNode node, Layout.Queue queue)
      throws RemotingException, MQBrokerException, InterruptedException {
    String group = Feature.POP.group();
    wire.updateConsumerOffset(node.address(), group, queue, 1, REQUEST_MILLIS);
    for (int tries = 0; tries < TRIES; tries++) {
      Map<String, Object> pop =
          Map.of(
              "consumerGroup",
              group,
              "queueId",
              queue.id(),
              "maxMsgNums",
              1,
              "invisibleTime",
              TimeUnit.HOURS.toMillis(1),
              "pollTime",
              1_000,
              "bornTime",
              System.currentTimeMillis(),
              "initMode",
              ConsumeInitMode.MIN);
      try {
        byte[] body = call(node, queue, RequestCode.POP_MESSAGE, pop).getBody();
        if (body != null && body.length > 0) {
          return MessageDecoder.decode(ByteBuffer.wrap(body)).getQueueOffset();
        }
      } catch (MQBrokerException refused) {
        if (refused.getResponseCode() != ResponseCode.POLLING_TIMEOUT) {
          throw refused;
        }
      }
    }
    return -1;
  }

  private void sample(ServingNode node, Layout.Queue queue, int steps, boolean indexed)
      throws RemotingException, MQBrokerException, InterruptedException {
    long first = Math.max(0, wire.minOffset(node.address(), queue, REQUEST_MILLIS));
    long span = wire.maxOffset(node.address(), queue, REQUEST_MILLIS) - 1 - first;
    for (long offset :
        LongStream.rangeClosed(0, steps).map(i -> first + span * i / steps).distinct().toArray()) {
      MessageExt message = at(node, queue, offset).orElse(null);
      String value = message == null ? null : WholeMessage.read(message, queue);
      // Only a damaged message has a colon in its value, and other checks judge it.
      if (message != null && value != null && !value.contains(":")) {
        for (Lookup path : Lookup.values()) {
          if (indexed || !path.usesKeyIndex()) {
            lookUp(node, queue, message, value, path);
          }
        }
      }
    }
  }

  private void lookUp(
      ServingNode node, Layout.Queue queue, MessageExt message, String value, Lookup path)
      throws RemotingException, MQBrokerException, InterruptedException {
    Object wanted = path == Lookup.TIME ? message.getStoreTimestamp() : value;
    List<?> found = ask(node, queue, message, path);
    while (found != null
        && path.usesKeyIndex()
        && !found.contains(value)
        && System.nanoTime() < startNanos + INDEX_LAG_NANOS) {
      Thread.sleep(RETRY_MILLIS);
      found = ask(node, queue, message, path);
    }
    // A message may expire at any time.
    if (found != null
        && (found.contains(value) || at(node, queue, message.getQueueOffset()).isPresent())) {
      process.invoke(LogOperations.LOOKUP, queue.key(), node.node(), message.getQueueOffset());
      process.ok(node.node(), List.of(path.name(), wanted, found));
    }
  }

  /** Returns the time at which the message at an offset was stored; -1 if there is none. */
  private long storeTime(ServingNode node, Layout.Queue queue, long offset)
      throws RemotingException, MQBrokerException, InterruptedException {
    try {
      return at(node, queue, offset).map(MessageExt::getStoreTimestamp).orElse(-1L);
    } catch (MQBrokerException refused) {
      // For an offset that has expired, Apache's slave asks the reader to try again.
      if (offset >= wire.minOffset(node.address(), queue, REQUEST_MILLIS)) {
        throw refused;
      }
      return -1;
    }
  }

  /** Returns what a path leads to; null if the message or the broker lacks the path. */
  private @Nullable List<?> ask(
      ServingNode node, Layout.Queue queue, MessageExt message, Lookup path)
      throws RemotingException, MQBrokerException, InterruptedException {
    try {
      return switch (path) {
        case KEY -> byKey(node, queue, message.getKeys(), false);
        case UNIQUE_KEY -> byKey(node, queue, MessageClientIDSetter.getUniqID(message), true);
        case ID -> {
          Map<String, Object> id = Map.of("offset", message.getCommitLogOffset());
          yield values(call(node, queue, RequestCode.VIEW_MESSAGE_BY_ID, id));
        }
        case TIME -> {
          Map<String, Object> time =
              Map.of("queueId", queue.id(), "timestamp", message.getStoreTimestamp());
          long offset =
              wire.ask(
                  node.address(),
                  request(queue, RequestCode.SEARCH_OFFSET_BY_TIMESTAMP, time),
                  REQUEST_MILLIS,
                  answer -> BrokerWire.number(answer, "offset"));
          yield List.of(storeTime(node, queue, offset - 1), storeTime(node, queue, offset));
        }
      };
    } catch (MQBrokerException refused) {
      return switch (refused.getResponseCode()) {
        case ResponseCode.REQUEST_CODE_NOT_SUPPORTED -> null;
        case ResponseCode.QUERY_NOT_FOUND, ResponseCode.SYSTEM_ERROR -> List.of();
        default -> throw refused;
      };
    }
  }

  private @Nullable List<String> byKey(
      ServingNode node, Layout.Queue queue, @Nullable String keys, boolean unique)
      throws RemotingException, MQBrokerException, InterruptedException {
    if (keys == null) {
      return null;
    }
    Map<String, Object> query =
        new HashMap<>(Map.of("beginTimestamp", 0, "endTimestamp", Long.MAX_VALUE));
    query.put("key", keys.substring(keys.lastIndexOf(' ') + 1));
    query.put("maxNum", BrokerWire.PULL_MESSAGES);
    // Clients sign this field and 4.9.7 does not (PlainAccessValidator).
    if (wire.access().credentials() == null) {
      query.put(MixAll.UNIQUE_MSG_QUERY_FLAG, unique);
    } else if (unique) {
      query.put("indexType", MessageConst.INDEX_UNIQUE_TYPE);
    }
    return values(call(node, queue, RequestCode.QUERY_MESSAGE, query));
  }

  private RemotingCommand call(
      ServingNode node, Layout.Queue queue, int code, Map<String, Object> fields)
      throws RemotingException, MQBrokerException, InterruptedException {
    return wire.invoke(node.address(), request(queue, code, fields), REQUEST_MILLIS);
  }

  private static RemotingCommand request(Layout.Queue queue, int code, Map<String, Object> fields) {
    RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
    request.addExtField("topic", queue.topic());
    fields.forEach((name, value) -> request.addExtField(name, value.toString()));
    return request;
  }

  private static List<String> values(RemotingCommand answer) {
    byte[] body = Objects.requireNonNullElse(answer.getBody(), new byte[0]);
    return MessageDecoder.decodes(ByteBuffer.wrap(body)).stream().map(WholeMessage::read).toList();
  }

  private Optional<MessageExt> at(ServingNode node, Layout.Queue queue, long offset)
      throws RemotingException, MQBrokerException, InterruptedException {
    return offset < 0
        ? Optional.empty()
        : wire.pull(node.address(), queue, offset, 1, REQUEST_MILLIS).at(offset);
  }
}
