package org.ordeal.workloads.client;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.apache.rocketmq.remoting.protocol.RequestCode.DELETE_SUBSCRIPTIONGROUP;
import static org.apache.rocketmq.remoting.protocol.RequestCode.DELETE_TOPIC_IN_BROKER;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_ALL_TOPIC_CONFIG;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_BROKER_CONFIG;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_BROKER_RUNTIME_INFO;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_CONTROLLER_CONFIG;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_MAX_OFFSET;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_MIN_OFFSET;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_TOPIC_STATS_INFO;
import static org.apache.rocketmq.remoting.protocol.RequestCode.PULL_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.QUERY_CONSUMER_OFFSET;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_AND_CREATE_TOPIC;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_CONSUMER_OFFSET;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.CommandCustomHeader;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.admin.TopicOffset;
import org.apache.rocketmq.remoting.protocol.admin.TopicStatsTable;
import org.apache.rocketmq.remoting.protocol.body.ClusterInfo;
import org.apache.rocketmq.remoting.protocol.body.KVTable;
import org.apache.rocketmq.remoting.protocol.body.SubscriptionGroupWrapper;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigSerializeWrapper;
import org.apache.rocketmq.remoting.protocol.header.CreateTopicRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.DeleteSubscriptionGroupRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.DeleteTopicRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.GetMaxOffsetRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.GetMinOffsetRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.GetTopicStatsInfoRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.PullMessageRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.QueryConsumerOffsetRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.UpdateConsumerOffsetRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.namesrv.GetRouteInfoRequestHeader;
import org.apache.rocketmq.remoting.protocol.route.BrokerData;
import org.apache.rocketmq.remoting.protocol.route.TopicRouteData;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.jspecify.annotations.Nullable;
import org.ordeal.workloads.control.Layout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Single requests to one given node, by its address, through the Apache client's own remoting: what
 * its consumers cannot do, because they choose the node themselves. Thread-safe.
 *
 * <p>Errors: {@link MQBrokerException} where the node answered with an error code, {@link
 * RemotingException} where it did not answer, or its answer was garbled; see {@link AnswerGuard}.
 * Times are in milliseconds.
 */
public final class BrokerWire implements AutoCloseable {

  /**
   * Most messages that are asked for in one pull; Apache's broker returns at most 32 by default.
   */
  public static final int PULL_MESSAGES = 32;

  static final String ALL_TAGS = "*";

  /**
   * Field in which the reference broker is asked whether it vouches for its answer, and says so.
   */
  private static final String LINEARIZABLE = "linearizable";

  private static final Logger log = LoggerFactory.getLogger(BrokerWire.class);

  private final NettyRemotingClient remoting;
  private final ClusterAccess access;
  private final AnswerGuard guard;

  /** Starts a remoting client that only logs garbled answers. */
  public BrokerWire(ClusterAccess access) {
    this(access, answer -> log.warn("An answer could not be decoded: {}", answer));
  }

  /** Starts a remoting client that reports garbled answers, from any thread. */
  BrokerWire(ClusterAccess access, Consumer<GarbledAnswer> garbled) {
    this(access, new AnswerGuard(access.signer(), garbled));
  }

  private BrokerWire(ClusterAccess access, AnswerGuard guard) {
    this.access = access;
    this.guard = guard;
    NettyClientConfig config = new NettyClientConfig();
    config.setUseTLS(access.tls());
    config.setConnectTimeoutMillis(2_000);
    // A peer that swallowed a request must not swallow the next one on the same connection.
    config.setClientCloseSocketIfTimeout(true);
    // No handler or callback of this client waits for the network, so none needs another thread.
    config.setDisableCallbackExecutor(true);
    config.setDisableNettyWorkerGroup(true);
    this.remoting = new GuardedRemoting(config, guard);
    this.remoting.start();
  }

  /** Starts another remoting client, which reports garbled answers as this one does. */
  public BrokerWire withNewConnections() {
    return new BrokerWire(access, guard);
  }

  /** Returns the hook that each of Apache's producers and consumers of this cluster needs. */
  public RPCHook hook() {
    return guard;
  }

  /** Returns the access that every other client of the same cluster needs too. */
  public ClusterAccess access() {
    return access;
  }

  /**
   * Result of one pull.
   *
   * @param code the response code
   * @param next the offset at which the broker would go on
   * @param min first offset that it holds
   * @param max one past its last offset
   * @param messages in order of offset; maybe none
   * @param linearizable see {@link QueueEnd#linearizable()}
   */
  public record Pulled(
      int code,
      long next,
      long min,
      long max,
      List<MessageExt> messages,
      @Nullable Boolean linearizable) {

    /** Returns whether the broker found messages. */
    public boolean found() {
      return code == ResponseCode.SUCCESS;
    }

    /** Returns the message at an offset, if it is among those found. */
    Optional<MessageExt> at(long offset) {
      return messages.stream().filter(message -> message.getQueueOffset() == offset).findFirst();
    }
  }

  /**
   * End of a queue, as one node told it.
   *
   * @param offset one past the last
   * @param linearizable whether the node vouches that no newer answer had been given before; null
   *     if it does not say, as Apache's brokers. What a leader answered that was deposed a moment
   *     later can be judged only by this.
   */
  public record QueueEnd(long offset, @Nullable Boolean linearizable) {}

  /** All clusters and brokers that a NameServer knows. */
  public ClusterInfo cluster(String nameServer, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    return ask(
        nameServer, request(GET_BROKER_CLUSTER_INFO, null), timeoutMillis, this::decodeCluster);
  }

  private ClusterInfo decodeCluster(RemotingCommand answer) {
    ClusterInfo cluster = json(answer, ClusterInfo.class);
    cluster.setBrokerAddrTable(requireNonNullElse(cluster.getBrokerAddrTable(), Map.of()));
    cluster
        .getBrokerAddrTable()
        .forEach((group, brokers) -> addresses(brokers).forEach(node -> guard.know(node, group)));
    return cluster;
  }

  private static List<String> addresses(BrokerData brokers) {
    return List.copyOf(brokers.getBrokerAddrs().values());
  }

  /** A NameServer's route of a topic. */
  public TopicRouteData route(String nameServer, String topic, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    GetRouteInfoRequestHeader header = new GetRouteInfoRequestHeader();
    header.setTopic(topic);
    return ask(
        nameServer, request(GET_ROUTEINFO_BY_TOPIC, header), timeoutMillis, this::decodeRoute);
  }

  private TopicRouteData decodeRoute(RemotingCommand answer) {
    TopicRouteData route = json(answer, TopicRouteData.class);
    route.getQueueDatas().forEach(queues -> requireNonNull(queues.getBrokerName()));
    route.getBrokerDatas().forEach(brokers -> addresses(brokers).forEach(guard::know));
    return route;
  }

  /** Creates a topic without attributes, or changes it, on one broker. */
  public void createTopic(String address, String topic, int queues, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    createTopic(address, topic, queues, null, timeoutMillis);
  }

  /**
   * Creates a topic, or changes it, on one broker.
   *
   * @param attributes such as {@code +message.type=NORMAL}; null for none
   */
  public void createTopic(
      String address, String topic, int queues, @Nullable String attributes, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    invoke(address, topicCreation(topic, queues, attributes), timeoutMillis);
  }

  /** Returns the request of {@link #createTopic}. */
  public static RemotingCommand topicCreation(
      String topic, int queues, @Nullable String attributes) {
    CreateTopicRequestHeader header = new CreateTopicRequestHeader();
    header.setAttributes(attributes);
    header.setTopic(topic);
    header.setDefaultTopic("TBW102");
    header.setReadQueueNums(queues);
    header.setWriteQueueNums(queues);
    header.setPerm(6);
    header.setTopicFilterType("SINGLE_TAG");
    header.setTopicSysFlag(0);
    header.setOrder(false);
    return RemotingCommand.createRequestCommand(UPDATE_AND_CREATE_TOPIC, header);
  }

  /** Creates a consumer group, or changes it, on one broker. */
  public void createGroup(String address, String group, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    SubscriptionGroupConfig config = new SubscriptionGroupConfig();
    config.setGroupName(group);
    createGroup(address, config, timeoutMillis);
  }

  /** Does the same with settings other than the defaults. */
  public void createGroup(String address, SubscriptionGroupConfig config, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    invoke(address, groupCreation(config), timeoutMillis);
  }

  /** Returns the request of {@link #createGroup}. */
  public static RemotingCommand groupCreation(SubscriptionGroupConfig config) {
    RemotingCommand request =
        RemotingCommand.createRequestCommand(UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null);
    request.setBody(RemotingSerializable.encode(config));
    return request;
  }

  /** Deletes a topic on one broker. */
  public void deleteTopic(String address, String topic, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    DeleteTopicRequestHeader header = new DeleteTopicRequestHeader();
    header.setTopic(topic);
    invoke(address, DELETE_TOPIC_IN_BROKER, header, timeoutMillis);
  }

  /** Deletes a consumer group on one broker. */
  public void deleteGroup(String address, String group, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    DeleteSubscriptionGroupRequestHeader header = new DeleteSubscriptionGroupRequestHeader();
    header.setGroupName(group);
    invoke(address, DELETE_SUBSCRIPTIONGROUP, header, timeoutMillis);
  }

  /** Returns all topics that a broker knows, by name. */
  public Map<String, TopicConfig> topics(String address, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    return ask(
        address,
        request(GET_ALL_TOPIC_CONFIG, null),
        timeoutMillis,
        answer -> {
          var topics = json(answer, TopicConfigSerializeWrapper.class).getTopicConfigTable();
          topics.values().forEach(topic -> requireNonNull(topic.getTopicName()));
          return topics;
        });
  }

  /** Returns all consumer groups that a broker knows, by name. */
  public Map<String, SubscriptionGroupConfig> groups(String address, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    return ask(
        address,
        request(GET_ALL_SUBSCRIPTIONGROUP_CONFIG, null),
        timeoutMillis,
        answer ->
            requireNonNull(
                json(answer, SubscriptionGroupWrapper.class).getSubscriptionGroupTable()));
  }

  /** First and last offsets of each queue of a topic on one node. */
  public Map<MessageQueue, TopicOffset> ends(String address, String topic, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    GetTopicStatsInfoRequestHeader header = new GetTopicStatsInfoRequestHeader();
    header.setTopic(topic);
    return ask(
        address,
        request(GET_TOPIC_STATS_INFO, header),
        timeoutMillis,
        answer -> requireNonNull(json(answer, TopicStatsTable.class).getOffsetTable()));
  }

  /** One past the last offset of a queue on one node. */
  public long maxOffset(String address, Layout.Queue queue, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    return end(address, queue, timeoutMillis).offset();
  }

  /** The end of a queue on one node. */
  QueueEnd end(String address, Layout.Queue queue, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    GetMaxOffsetRequestHeader header = new GetMaxOffsetRequestHeader();
    header.setTopic(queue.topic());
    header.setQueueId(queue.id());
    RemotingCommand request = RemotingCommand.createRequestCommand(GET_MAX_OFFSET, header);
    request.addExtField(LINEARIZABLE, "?");
    return ask(
        address,
        request,
        timeoutMillis,
        answer -> new QueueEnd(number(answer, "offset"), linearizable(answer)));
  }

  private static @Nullable Boolean linearizable(RemotingCommand response) {
    Map<String, String> fields = response.getExtFields();
    String told = fields == null ? null : fields.get(LINEARIZABLE);
    return told == null ? null : Boolean.valueOf(told);
  }

  /** The first offset of a queue on one node. */
  public long minOffset(String address, Layout.Queue queue, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    GetMinOffsetRequestHeader header = new GetMinOffsetRequestHeader();
    header.setTopic(queue.topic());
    header.setQueueId(queue.id());
    return ask(
        address,
        request(GET_MIN_OFFSET, header),
        timeoutMillis,
        answer -> number(answer, "offset"));
  }

  /** Pulls from one node, at once: without waiting for a message to come. */
  public Pulled pull(
      String address, Layout.Queue queue, long offset, int messages, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    return pull(address, queue, ALL_TAGS, offset, messages, timeoutMillis);
  }

  /** Pulls as a consumer that has subscribed to a tag, or to {@link #ALL_TAGS}. */
  Pulled pull(
      String address, Layout.Queue queue, String tag, long offset, int messages, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    PullMessageRequestHeader header = new PullMessageRequestHeader();
    header.setConsumerGroup(access.readerGroup());
    header.setTopic(queue.topic());
    header.setQueueId(queue.id());
    header.setQueueOffset(offset);
    header.setMaxMsgNums(messages);
    header.setSysFlag(PullSysFlag.buildSysFlag(false, false, true, false));
    header.setCommitOffset(0L);
    header.setSuspendTimeoutMillis(0L);
    header.setSubscription(tag);
    header.setSubVersion(0L);
    header.setExpressionType("TAG");
    RemotingCommand request = RemotingCommand.createRequestCommand(PULL_MESSAGE, header);
    request.addExtField(LINEARIZABLE, "?");
    guard.know(address, queue.group());
    RemotingCommand response = exchange(address, request, timeoutMillis);
    switch (response.getCode()) {
      case ResponseCode.SUCCESS,
          ResponseCode.PULL_NOT_FOUND,
          ResponseCode.PULL_RETRY_IMMEDIATELY,
          ResponseCode.PULL_OFFSET_MOVED -> {}
      default -> throw refused(address, response);
    }
    Pulled pulled = decode(address, request, response, BrokerWire::decodePull);
    if (pulled.code == ResponseCode.PULL_RETRY_IMMEDIATELY
        && pulled.next == offset
        && offset < pulled.max) {
      // Flow control: the node neither denies that there are messages, nor skips any.
      throw new MQBrokerException(response.getCode(), "The broker asks to try again.", address);
    }
    return pulled;
  }

  /** The guard has left only whole messages in the body. */
  private static Pulled decodePull(RemotingCommand answer) {
    byte[] body = answer.getBody();
    return new Pulled(
        answer.getCode(),
        number(answer, "nextBeginOffset"),
        number(answer, "minOffset"),
        number(answer, "maxOffset"),
        answer.getCode() == ResponseCode.SUCCESS && body != null
            ? MessageDecoder.decodes(ByteBuffer.wrap(body))
            : List.of(),
        linearizable(answer));
  }

  /** Figures of a broker that change while it runs, such as {@code bootTimestamp}. */
  public Map<String, String> runtimeInfo(String address, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    return ask(
        address,
        request(GET_BROKER_RUNTIME_INFO, null),
        timeoutMillis,
        answer -> Map.copyOf(json(answer, KVTable.class).getTable()));
  }

  /** A controller's configuration. */
  public Properties controllerConfig(String address, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    return config(address, GET_CONTROLLER_CONFIG, timeoutMillis);
  }

  /** A broker's configuration as it is at this moment, role included. */
  public Properties brokerConfig(String address, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    return config(address, GET_BROKER_CONFIG, timeoutMillis);
  }

  private Properties config(String address, int code, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    Properties properties =
        MixAll.string2Properties(
            ask(
                address,
                request(code, null),
                timeoutMillis,
                answer -> new String(answer.getBody(), StandardCharsets.UTF_8)));
    return properties == null ? new Properties() : properties;
  }

  /**
   * A group's committed offset on one node.
   *
   * @return the offset, or -1 where none was ever committed
   */
  public long consumerOffset(String address, String group, Layout.Queue queue, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    QueryConsumerOffsetRequestHeader header = new QueryConsumerOffsetRequestHeader();
    header.setConsumerGroup(group);
    header.setTopic(queue.topic());
    header.setQueueId(queue.id());
    header.setSetZeroIfNotFound(false);
    RemotingCommand request = RemotingCommand.createRequestCommand(QUERY_CONSUMER_OFFSET, header);
    RemotingCommand response = exchange(address, request, timeoutMillis);
    return switch (response.getCode()) {
      case ResponseCode.QUERY_NOT_FOUND -> -1;
      case ResponseCode.SUCCESS ->
          decode(address, request, response, answer -> number(answer, "offset"));
      default -> throw refused(address, response);
    };
  }

  /** Commits a group's offset on one node. */
  public void updateConsumerOffset(
      String address, String group, Layout.Queue queue, long offset, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    UpdateConsumerOffsetRequestHeader header = new UpdateConsumerOffsetRequestHeader();
    header.setConsumerGroup(group);
    header.setTopic(queue.topic());
    header.setQueueId(queue.id());
    header.setCommitOffset(offset);
    invoke(address, UPDATE_CONSUMER_OFFSET, header, timeoutMillis);
  }

  /**
   * Sends a request, and decodes its answer; any answer but a success is thrown.
   *
   * @param decoder throws any unchecked exception for an answer that is garbled
   */
  public <T> T ask(
      String address,
      RemotingCommand request,
      long timeoutMillis,
      Function<RemotingCommand, T> decoder)
      throws RemotingException, MQBrokerException, InterruptedException {
    return decode(address, request, invoke(address, request, timeoutMillis), decoder);
  }

  private <T> T decode(
      String address,
      RemotingCommand request,
      RemotingCommand answer,
      Function<RemotingCommand, T> decoder)
      throws RemotingCommandException {
    try {
      return decoder.apply(answer);
    } catch (RuntimeException garbled) {
      String problem =
          garbled instanceof NullPointerException
              ? "a part of it is missing"
              : "it cannot be decoded (%s)".formatted(Outcomes.text(garbled));
      guard.report(address, request, null, problem);
      throw new RemotingCommandException(
          "The answer of %s is garbled: %s.".formatted(address, problem), garbled);
    }
  }

  /** Returns a field of an answer, for the decoder of {@link #ask}. */
  public static long number(RemotingCommand answer, String field) {
    return Long.parseLong(requireNonNull(answer.getExtFields().get(field)));
  }

  private static <T> T json(RemotingCommand answer, Class<T> type) {
    return requireNonNull(RemotingSerializable.decode(answer.getBody(), type));
  }

  private static RemotingCommand request(int code, @Nullable CommandCustomHeader header) {
    return RemotingCommand.createRequestCommand(code, header);
  }

  private void invoke(
      String address, int code, @Nullable CommandCustomHeader header, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    invoke(address, request(code, header), timeoutMillis);
  }

  /** Sends a request; any answer but a success is thrown. */
  public RemotingCommand invoke(String address, RemotingCommand request, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    return successful(address, exchange(address, request, timeoutMillis));
  }

  private RemotingCommand exchange(String address, RemotingCommand request, long timeoutMillis)
      throws RemotingException, InterruptedException {
    guard.know(address);
    return remoting.invokeSync(address, request, timeoutMillis);
  }

  /** Does the same by the client's asynchronous path, and waits for the callback. */
  public void invokeAsync(String address, RemotingCommand request, long timeoutMillis)
      throws RemotingException, MQBrokerException, InterruptedException {
    try {
      successful(address, remoting.invoke(address, request, timeoutMillis).get());
    } catch (ExecutionException failed) {
      throw new RemotingException(String.valueOf(failed.getMessage()), failed);
    }
  }

  private static RemotingCommand successful(String address, RemotingCommand response)
      throws MQBrokerException {
    if (response.getCode() != ResponseCode.SUCCESS) {
      throw refused(address, response);
    }
    return response;
  }

  /** Returns whether a request failed because the node answered with this {@link ResponseCode}. */
  public static boolean isRefusal(Throwable failure, int code) {
    return failure instanceof MQBrokerException refusal && refusal.getResponseCode() == code;
  }

  private static MQBrokerException refused(String address, RemotingCommand response) {
    return new MQBrokerException(response.getCode(), response.getRemark(), address);
  }

  @Override
  public void close() {
    // Apache's client closes its connections, and then waits up to 3 s for its idle event thread.
    Thread.ofPlatform().daemon().name("wire-shutdown").start(remoting::shutdown);
  }
}
