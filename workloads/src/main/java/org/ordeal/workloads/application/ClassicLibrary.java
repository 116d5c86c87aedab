package org.ordeal.workloads.application;

import static org.ordeal.history.messaging.DeliveryOperations.POP_MESSAGES;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.commons.lang3.reflect.MethodUtils;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.AckCallback;
import org.apache.rocketmq.client.consumer.AckResult;
import org.apache.rocketmq.client.consumer.AckStatus;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.MessageQueueListener;
import org.apache.rocketmq.client.consumer.MessageSelector;
import org.apache.rocketmq.client.consumer.PopCallback;
import org.apache.rocketmq.client.consumer.PopResult;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.MQClientAPIImpl;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.constant.ConsumeInitMode;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.netty.ResponseFuture;
import org.apache.rocketmq.remoting.protocol.header.AckMessageRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.ChangeInvisibleTimeRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.ExtraInfoUtil;
import org.apache.rocketmq.remoting.protocol.header.PopMessageRequestHeader;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.MessageVariant;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.workloads.application.OrderedPops.PopSource;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.Outcomes;
import org.ordeal.workloads.client.SendOutcome;
import org.ordeal.workloads.client.Sender.Sent;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * Apache's client of the remoting protocol. It has its defaults, but for {@link HarnessSetting}.
 */
public final class ClassicLibrary implements ClientLibrary {

  static final String TRANSACTION_GROUP = "ordeal-transactions";

  private static final int INTERVAL_MILLIS = 1_000;

  /** As long as a push consumer's, so that a poll which is not woken shows. */
  private static final long POLL_MILLIS = 15_000;

  private final ClientEnvironment environment;
  private final Request.Load load;
  private final TransactionMQProducer transactions;
  private final RPCHook hook;
  private final Thread watcher = Thread.ofVirtual().unstarted(ClassicLibrary::failLostRequests);

  /** Opens the library; {@code checker} answers when a broker asks about a half message. */
  public ClassicLibrary(
      ClientEnvironment environment,
      Request.Load load,
      Function<Received, TransactionDecision> checker)
      throws MQClientException {
    this.environment = environment;
    this.load = load;
    this.hook = environment.wire().hook();
    this.transactions = new TransactionMQProducer(TRANSACTION_GROUP, hook);
    configure(transactions, "transactions");
    transactions.setSendMsgTimeout(Math.toIntExact(load.sendTimeoutMillis()));
    transactions.setTransactionListener(
        new TransactionListener() {
          @Override
          public LocalTransactionState executeLocalTransaction(Message half, Object local) {
            return state((TransactionDecision) ((Supplier<?>) local).get());
          }

          @Override
          public LocalTransactionState checkLocalTransaction(MessageExt half) {
            return state(checker.apply(received(half, "", false)));
          }
        });
    if (load.layout().topics().stream()
        .anyMatch(t -> MessageType.of(t) == MessageType.TRANSACTION)) {
      transactions.start();
    }
    if (ClientEnvironment.has(HarnessSetting.CLOSED_CONNECTIONS)) {
      watcher.start();
    }
  }

  /**
   * Fails the requests of closed connections, until it is interrupted. A link to a dead broker
   * accepts a connection and closes it. Apache's client can miss that, and then leaves a queue idle
   * until its pull times out, 30 s later.
   */
  private static void failLostRequests() {
    while (!Thread.interrupted()) {
      for (MQClientInstance client : MQClientManager.getInstance().getFactoryTable().values()) {
        Object remoting = client.getMQClientAPIImpl().getRemotingClient();
        try {
          for (Object open :
              ((Map<?, ?>) FieldUtils.readField(remoting, "responseTable", true)).values()) {
            if (open instanceof ResponseFuture request && !request.getChannel().isOpen()) {
              MethodUtils.invokeMethod(remoting, true, "failFast", request.getChannel());
            }
          }
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException("This is another version of Apache's client.", e);
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLIS));
    }
  }

  private static LocalTransactionState state(TransactionDecision decision) {
    return switch (decision) {
      case COMMIT -> LocalTransactionState.COMMIT_MESSAGE;
      case ROLLBACK -> LocalTransactionState.ROLLBACK_MESSAGE;
      case UNKNOWN -> LocalTransactionState.UNKNOW;
    };
  }

  private void configure(ClientConfig client, String name) {
    client.setInstanceName(
        environment.config().name() + "-" + name + "@" + ProcessHandle.current().pid());
    client.setNamesrvAddr(String.join(";", environment.config().nameServers()));
    boolean sends = client instanceof TransactionMQProducer;
    ClientEnvironment.apply(sends ? HarnessSetting.PRODUCERS : HarnessSetting.CONSUMERS, client);
  }

  @Override
  public Sent send(Layout.Queue queue, List<WholeMessage> messages) {
    // Old releases, which get no variants, append the id of a batch to each of its messages.
    boolean ids = messages.size() == 1 || MessageVariant.isUnusual(messages.getFirst().value());
    String topic = queue.topic();
    List<Message> batch = messages.stream().map(m -> ids ? m.withId(topic) : m.to(topic)).toList();
    return batch.size() == 1
        ? environment.sender().send(queue, batch.getFirst(), load.sendTimeoutMillis())
        : environment.sender().sendBatch(queue, batch, load.sendTimeoutMillis());
  }

  @Override
  public Sent sendLater(Layout.Queue queue, WholeMessage whole, long delayMillis, int level) {
    Message message = whole.withId(queue.topic());
    if (MessageVariant.RARE_OPTIONS.marks(whole.value())) {
      // A level has priority over a timer, and one beyond the last means the last.
      message.setDelayTimeLevel(level > 0 ? Integer.MAX_VALUE : 0);
      message.setDelayTimeSec(level > 0 ? 1 : Math.ceilDiv(delayMillis, 1_000));
    } else if (level > 0) {
      message.setDelayTimeLevel(level);
    } else if (delayMillis % 2 == 0) {
      message.setDeliverTimeMs(System.currentTimeMillis() + delayMillis);
    } else {
      message.setDelayTimeMs(delayMillis);
    }
    return environment.sender().send(queue, message, load.sendTimeoutMillis());
  }

  @Override
  public SendOutcome transact(
      String topic, WholeMessage message, Supplier<TransactionDecision> local) {
    Message half = message.withId(topic);
    if (MessageVariant.RARE_OPTIONS.marks(message.value())) {
      half.putUserProperty(MessageConst.PROPERTY_CHECK_IMMUNITY_TIME_IN_SECONDS, "4");
    }
    try {
      return Outcomes.of(transactions.sendMessageInTransaction(half, local).getSendStatus());
    } catch (MQClientException e) {
      return Outcomes.of(e);
    }
  }

  @Override
  public AutoCloseable join(Subscription subscription, String client, Predicate<Received> listener)
      throws MQClientException {
    if (subscription.kind() == ConsumerKind.ORDERLY_POP) {
      List<PopSource> sources = new ArrayList<>();
      for (String topic : subscription.topics()) {
        for (String brokers : load.layout().groups()) {
          sources.add((attempt, millis) -> pop(subscription, topic, brokers, millis, attempt));
        }
      }
      return new OrderedPops(sources, listener);
    }
    MessageSelector selector = selector(subscription);
    ConsumeFromWhere from =
        subscription.fromEnd()
            ? ConsumeFromWhere.CONSUME_FROM_LAST_OFFSET
            : ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET;
    // A retry may have its offset in another queue. A group that pops has unmarked retries, and
    // pulls them while a broker that lacks its settings tells it to.
    Predicate<MessageExt> consume =
        message ->
            listener.test(
                received(
                    message,
                    message.getBrokerName(),
                    message.getProperty(MessageConst.PROPERTY_RETRY_TOPIC) == null
                        && message.getProperty(MessageConst.PROPERTY_POP_CK) == null
                        && subscription.kind() != ConsumerKind.PUSH_POP));
    AtomicBoolean assigned = new AtomicBoolean();
    MessageQueueListener rebalanced =
        (topic, _, _) -> {
          assigned.set(true);
          RecordedProcess process = environment.recorder().newProcess();
          process.invoke(DeliveryOperations.REBALANCE, subscription.group(), null, topic);
          process.ok(null, topic);
        };
    if (subscription.kind() == ConsumerKind.LITE_PULL) {
      DefaultLitePullConsumer consumer = new DefaultLitePullConsumer(subscription.group(), hook);
      configure(consumer, client);
      consumer.setConsumeFromWhere(from);
      // A thread waits for each queue.
      consumer.setPullThreadNums(
          Math.max(consumer.getPullThreadNums(), load.layout().queues().size()));
      for (String topic : subscription.topics()) {
        consumer.subscribe(topic, selector.getExpression(), rebalanced); // It filters by tags only.
      }
      consumer.start();
      AtomicBoolean left = new AtomicBoolean();
      Thread poller =
          Thread.ofPlatform()
              .daemon()
              .name(subscription.group())
              .start(
                  () -> {
                    while (!left.get()) {
                      for (MessageExt message : consumer.poll(INTERVAL_MILLIS / 4)) {
                        var _ = consume.test(message); // It has no retries.
                      }
                    }
                  });
      return () -> {
        left.set(true);
        poller.join();
        consumer.shutdown();
      };
    }
    DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(subscription.group(), hook);
    configure(consumer, client);
    consumer.setConsumeFromWhere(from);
    consumer.setClientRebalance(subscription.kind() != ConsumerKind.PUSH_POP);
    consumer.setMessageQueueListener(rebalanced);
    if (subscription.retries() != Subscription.ENDLESS) {
      consumer.setMaxReconsumeTimes(subscription.retries());
    }
    for (String topic : subscription.topics()) {
      consumer.subscribe(topic, selector);
    }
    if (subscription.kind() == ConsumerKind.ORDERLY) {
      ClientEnvironment.apply(HarnessSetting.ORDERLY_EXIT, consumer);
      consumer.registerMessageListener(
          (MessageListenerOrderly)
              (messages, _) ->
                  messages.stream().allMatch(consume)
                      ? ConsumeOrderlyStatus.SUCCESS
                      : ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT);
    } else {
      consumer.registerMessageListener(
          (MessageListenerConcurrently)
              (messages, _) ->
                  messages.stream().allMatch(consume)
                      ? ConsumeConcurrentlyStatus.CONSUME_SUCCESS
                      : ConsumeConcurrentlyStatus.RECONSUME_LATER);
    }
    consumer.start();
    if (assigned.get()) {
      // A rebalance during the start cannot announce its subscription, since the start holds the
      // heartbeat's lock. Brokers would refuse all pulls for 30 s, and a fault would meet no
      // consumer.
      MQClientManager.getInstance()
          .getOrCreateMQClientInstance(consumer)
          .sendHeartbeatToAllBrokerWithLock();
    }
    return consumer::shutdown;
  }

  private static MessageSelector selector(Subscription subscription) {
    String expression = subscription.filter().expression();
    return subscription.filter() == Subscription.Filter.SQL
        ? MessageSelector.bySql(expression)
        : MessageSelector.byTag(expression);
  }

  private static Received received(MessageExt message, String brokers, boolean inItsQueue) {
    String topic = message.getTopic();
    return new Received(
        topic,
        inItsQueue
            ? new Layout.Queue(topic, brokers, message.getQueueId()).key()
            : topic + "-" + brokers,
        inItsQueue ? message.getQueueOffset() : -1,
        WholeMessage.read(message),
        message.getReconsumeTimes());
  }

  @Override
  public List<Popped> pop(
      Subscription subscription, String topic, String brokers, long hiddenMillis) throws Exception {
    return pop(subscription, topic, brokers, hiddenMillis, null);
  }

  /** Pops in order if the attempt has a name. */
  private List<Popped> pop(
      Subscription subscription,
      String topic,
      String brokers,
      long hiddenMillis,
      @Nullable String attempt)
      throws Exception {
    String master = environment.leaders().require(brokers);
    PopMessageRequestHeader header = new PopMessageRequestHeader();
    header.setOrder(attempt != null);
    header.setAttemptId(attempt);
    String group = Groups.onBrokers(subscription.group());
    header.setConsumerGroup(group);
    header.setTopic(topic);
    header.setQueueId(-1);
    header.setMaxMsgNums(POP_MESSAGES);
    header.setInvisibleTime(hiddenMillis);
    header.setPollTime(POLL_MILLIS);
    header.setBornTime(System.currentTimeMillis());
    header.setInitMode(ConsumeInitMode.MIN);
    header.setExpType(selector(subscription).getExpressionType());
    header.setExp(subscription.filter().expression());
    AsyncAnswer answer = new AsyncAnswer();
    requests()
        .popMessageAsync(brokers, master, header, POLL_MILLIS + load.sendTimeoutMillis(), answer);
    List<MessageExt> found = ((PopResult) answer.await()).getMsgFoundList();
    return (found == null ? List.<MessageExt>of() : found)
        .stream()
            .<Popped>map(message -> new ClassicReceipt(group, brokers, master, message))
            .toList();
  }

  private MQClientAPIImpl requests() {
    return environment.sender().requests();
  }

  private final class ClassicReceipt implements Popped {
    private final String group;
    private final String brokers;
    private final String servedBy;
    private final MessageExt message;
    private final String topic;
    private String proof;

    ClassicReceipt(String group, String brokers, String servedBy, MessageExt message) {
      this.group = group;
      this.brokers = brokers;
      this.servedBy = servedBy;
      this.message = message;
      this.proof = message.getProperty(MessageConst.PROPERTY_POP_CK);
      this.topic =
          ExtraInfoUtil.getRealTopic(ExtraInfoUtil.split(proof), message.getTopic(), group);
    }

    @Override
    public Received message() {
      return received(message, brokers, ExtraInfoUtil.isOrder(ExtraInfoUtil.split(proof)));
    }

    @Override
    public @Nullable String node() {
      return ClientEnvironment.nodeAt(servedBy);
    }

    /**
     * Uses both requests that a proxy has for this. Releases before 5.1.4 refuse that for batches.
     */
    @Override
    public void acknowledge() throws Exception {
      if (message.getQueueOffset() % 3 == 0) {
        AsyncAnswer answer = new AsyncAnswer();
        requests()
            .batchAckMessageAsync(
                environment.leaders().require(brokers),
                load.sendTimeoutMillis(),
                answer,
                message.getTopic(),
                group,
                List.of(proof));
        try {
          answer.await();
          return;
        } catch (ExecutionException failure) {
          if (!answer.refused) {
            throw failure;
          }
        }
      }
      AckMessageRequestHeader header = new AckMessageRequestHeader();
      header.setConsumerGroup(group);
      header.setTopic(topic);
      header.setQueueId(ExtraInfoUtil.getQueueId(ExtraInfoUtil.split(proof)));
      header.setOffset(ExtraInfoUtil.getQueueOffset(ExtraInfoUtil.split(proof)));
      header.setExtraInfo(proof);
      AsyncAnswer answer = new AsyncAnswer();
      requests()
          .ackMessageAsync(
              environment.leaders().require(brokers), load.sendTimeoutMillis(), answer, header);
      answer.await();
    }

    @Override
    public void hide(long millis) throws Exception {
      ChangeInvisibleTimeRequestHeader header = new ChangeInvisibleTimeRequestHeader();
      header.setConsumerGroup(group);
      header.setTopic(topic);
      header.setQueueId(ExtraInfoUtil.getQueueId(ExtraInfoUtil.split(proof)));
      header.setOffset(ExtraInfoUtil.getQueueOffset(ExtraInfoUtil.split(proof)));
      header.setExtraInfo(proof);
      header.setInvisibleTime(millis);
      AsyncAnswer answer = new AsyncAnswer();
      requests()
          .changeInvisibleTimeAsync(
              brokers,
              environment.leaders().require(brokers),
              header,
              load.sendTimeoutMillis(),
              answer);
      proof = ((AckResult) answer.await()).getExtraInfo();
    }
  }

  /** The answer to one request, from another thread. */
  private static final class AsyncAnswer implements PopCallback, AckCallback {
    private final CompletableFuture<Object> result = new CompletableFuture<>();
    private volatile boolean refused;

    @Override
    public void onSuccess(PopResult popped) {
      result.complete(popped);
    }

    @Override
    public void onSuccess(AckResult answer) {
      if (answer.getStatus() == AckStatus.OK) {
        result.complete(answer);
      } else {
        refused = true;
        onException(new MQClientException(String.valueOf(answer.getStatus()), null));
      }
    }

    @Override
    public void onException(Throwable failure) {
      result.completeExceptionally(failure);
    }

    /** Waits longer than the client does, in case that it forgets to call back. */
    Object await() throws Exception {
      return result.get(2 * POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void close() {
    watcher.interrupt();
    transactions.shutdown();
  }
}
