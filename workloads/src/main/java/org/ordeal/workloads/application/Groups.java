package org.ordeal.workloads.application;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.MQClientAPIImpl;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.common.message.MessageRequestMode;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.subscription.CustomizedRetryPolicy;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.messaging.Subscription.Filter;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.features.MetadataChurn.NameKind;

/** The consumer groups that stand for some features, and what an operator does with them. */
public record Groups(ClientEnvironment environment, Layout layout, Set<Feature> features) {

  /** Delay level 3, with which Apache's brokers begin. */
  private static final long FIRST_RETRY_MILLIS = 10_000;

  private static final long INVISIBLE_MILLIS = 3_000;

  /** With {@code enablePopBufferMerge}, only pops of over 4.5 s stay in a broker's memory. */
  static final long BUFFERED_MILLIS = 6_000;

  /** System property that keeps names short. Controller mode has the defect long-topic. */
  public static final String SHORT = "ordeal.shortGroups";

  private static final int MAX_RETRIES = 10_000;
  private static final long REQUEST_MILLIS = 5_000;

  /** Returns the subscription of each feature that has a group. */
  public Map<Feature, Subscription> subscriptions() {
    Map<Feature, Subscription> all = new EnumMap<>(Feature.class);
    features.forEach(feature -> all.computeIfAbsent(feature, this::subscription));
    return all;
  }

  private @Nullable Subscription subscription(Feature feature) {
    List<String> all = layout.topics();
    List<String> normal = topics(MessageType.NORMAL);
    Filter popped = features.contains(Feature.TAG_FILTERS) ? Filter.TAGS : Filter.ALL;
    int retries = features.contains(Feature.RETRIES) ? 1 : Subscription.ENDLESS;
    String group = feature.group();
    // The push consumer of the gRPC client always pops.
    ConsumerKind push =
        environment.config().speaksGrpc() ? ConsumerKind.PUSH_POP : ConsumerKind.PUSH;
    ConsumerKind orderly =
        environment.config().speaksGrpc() ? ConsumerKind.ORDERLY_POP : ConsumerKind.ORDERLY;
    return switch (feature) {
      case PUSH ->
          new Subscription(group, push, all, Filter.ALL, false, retries, FIRST_RETRY_MILLIS);
      case POP ->
          new Subscription(
              group, ConsumerKind.POP, all, popped, false, Subscription.ENDLESS, INVISIBLE_MILLIS);
      case LIMITS ->
          new Subscription(
              group,
              ConsumerKind.POP,
              normal,
              popped,
              false,
              Subscription.ENDLESS,
              BUFFERED_MILLIS);
      case FIFO -> plain(feature, orderly, topics(MessageType.FIFO), Filter.ALL);
      case FIFO_POP -> plain(feature, ConsumerKind.ORDERLY_POP, topics(MessageType.FIFO), popped);
      case TAG_FILTERS -> plain(feature, push, all, Filter.TAGS);
      case SQL_FILTERS -> plain(feature, push, normal, Filter.SQL);
      case LITE_PULL -> plain(feature, ConsumerKind.LITE_PULL, normal, Filter.ALL);
      case PUSH_POP -> plain(feature, ConsumerKind.PUSH_POP, normal, Filter.ALL);
      case REBALANCING, START_AT_END, RESETS, BACKLOG -> plain(feature, push, normal, Filter.ALL);
      case SENDS,
          BATCHES,
          DELAY_LEVELS,
          TIMERS,
          TRANSACTIONS,
          RETRIES,
          INVISIBLE_TIME,
          CHURN,
          RECALLS,
          OFFSETS ->
          null;
    };
  }

  /**
   * Returns the name by which brokers know a group. That of {@link Feature#LIMITS} is so long that
   * its retry topics need the second format of records, for topics of over 127 bytes.
   */
  public static String onBrokers(String group) {
    boolean longest = group.equals(Feature.LIMITS.group()) && !Boolean.getBoolean(SHORT);
    return longest ? NameKind.GROUP.longest(group) : group;
  }

  private static Subscription plain(
      Feature feature, ConsumerKind kind, List<String> topics, Filter filter) {
    return new Subscription(
        feature.group(),
        kind,
        topics,
        filter,
        feature == Feature.START_AT_END,
        Subscription.ENDLESS,
        0);
  }

  private List<String> topics(MessageType type) {
    return layout.topics().stream().filter(topic -> MessageType.of(topic) == type).toList();
  }

  /** Returns whether the listeners of a group fail on some messages. */
  boolean fails(Subscription subscription) {
    return subscription.kind().isOrderly()
        || subscription.retries() != Subscription.ENDLESS
        || ((subscription.kind() == ConsumerKind.PUSH_POP || subscription.filter() != Filter.ALL)
            && features.contains(Feature.RETRIES));
  }

  static Layout.Queue deadLetters(Subscription subscription, String brokers) {
    return new Layout.Queue(MixAll.getDLQTopic(subscription.group()), brokers, 0);
  }

  /**
   * Creates the topics of retries and dead letters, and tells the brokers which group pops. A
   * broker would create the former during a group's first heartbeat. If all groups start at once on
   * a cold broker, such heartbeats time out, and some queues get no consumer (finding
   * closed-consumer).
   */
  public void setUp() throws Exception {
    for (Subscription subscription : subscriptions().values()) {
      for (String brokers : layout.groups()) {
        if (subscription.retries() != Subscription.ENDLESS) {
          environment
              .wire()
              .createTopic(
                  master(brokers), deadLetters(subscription, brokers).topic(), 1, REQUEST_MILLIS);
        }
        if (environment.config().speaksGrpc()) {
          setUpForProxies(subscription, brokers);
          continue;
        }
        if (subscription.kind() != ConsumerKind.POP
            && subscription.kind() != ConsumerKind.ORDERLY_POP) {
          String retries = MixAll.getRetryTopic(subscription.group());
          environment.wire().createTopic(master(brokers), retries, 1, REQUEST_MILLIS);
        }
        for (String topic :
            subscription.kind() == ConsumerKind.PUSH_POP
                ? subscription.topics()
                : List.<String>of()) {
          requests()
              .setMessageRequestMode(
                  master(brokers),
                  topic,
                  subscription.group(),
                  MessageRequestMode.POP,
                  -1,
                  REQUEST_MILLIS);
        }
      }
    }
  }

  /** A gRPC client cannot choose its order, its retries or where it starts: the brokers say. */
  private void setUpForProxies(Subscription subscription, String brokers) throws Exception {
    SubscriptionGroupConfig config = new SubscriptionGroupConfig();
    config.setGroupName(subscription.group());
    config.setConsumeMessageOrderly(subscription.kind().isOrderly());
    config.setRetryMaxTimes(Math.min(subscription.retries(), MAX_RETRIES));
    // A message becomes a dead letter when it is popped after its last delay, so that is short.
    long[] delays = {
      Math.max(subscription.retryMillis(), subscription.kind().isOrderly() ? 100 : 1_000), 1_000
    };
    config.getGroupRetryPolicy().setCustomizedRetryPolicy(new CustomizedRetryPolicy(delays));
    environment.wire().createGroup(master(brokers), config, REQUEST_MILLIS);
    for (String topic : subscription.fromEnd() ? List.<String>of() : subscription.topics()) {
      Layout.Queue queue = new Layout.Queue(topic, brokers, 0);
      environment
          .wire()
          .updateConsumerOffset(master(brokers), subscription.group(), queue, 0, REQUEST_MILLIS);
    }
  }

  /** Sets the offsets of a group without members back to a time, as {@code mqadmin} does. */
  boolean reset(Subscription subscription, long toMillis) throws Exception {
    String group = subscription.group();
    for (Layout.Queue queue : new Layout(subscription.topics(), layout.groups(), 1).queues()) {
      String master = master(queue.group());
      try {
        requests()
            .invokeBrokerToResetOffset(
                master, queue.topic(), group, toMillis, true, REQUEST_MILLIS);
      } catch (MQClientException refused) {
        if (refused.getResponseCode() != ResponseCode.CONSUMER_NOT_ONLINE) {
          throw refused;
        }
        for (int id = 0; id < layout.queuesPerGroup(); id++) {
          long offset =
              requests()
                  .searchOffset(
                      master,
                      new MessageQueue(queue.topic(), queue.group(), id),
                      toMillis,
                      REQUEST_MILLIS);
          Layout.Queue one = new Layout.Queue(queue.topic(), queue.group(), id);
          environment.wire().updateConsumerOffset(master, group, one, offset, REQUEST_MILLIS);
        }
      }
    }
    return true;
  }

  private String master(String brokers) throws RemotingException {
    return environment.leaders().require(brokers);
  }

  private MQClientAPIImpl requests() {
    return environment.sender().requests();
  }
}
