package org.ordeal.workloads.grpc;

import static java.util.stream.Collectors.toMap;
import static org.ordeal.history.messaging.DeliveryOperations.POP_MESSAGES;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientConfigurationBuilder;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.SessionCredentials;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.FilterExpressionType;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.apis.producer.Transaction;
import org.apache.rocketmq.client.apis.producer.TransactionResolution;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.impl.ClientServiceProviderImpl;
import org.apache.rocketmq.client.java.impl.producer.SendReceiptImpl;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.shaded.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.shaded.io.grpc.ManagedChannel;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.workloads.application.ClientLibrary;
import org.ordeal.workloads.application.GrpcEndpoint;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClusterAccess.Credentials;
import org.ordeal.workloads.client.Outcomes;
import org.ordeal.workloads.client.SendOutcome;
import org.ordeal.workloads.client.SendOutcome.Certainty;
import org.ordeal.workloads.client.Sender.Sent;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;

/**
 * Apache's gRPC client, with one attempt for each send. It has no batches and no delay levels, and
 * never tells which broker served a request.
 */
public final class GrpcLibrary implements ClientLibrary {

  private static final int LISTENER_THREADS = 4;

  /** The least that a proxy with its defaults accepts. */
  private static final Duration POLL = Duration.ofSeconds(5);

  /** Shows a consumer that waits at one group while another has messages (rocketmq#9145). */
  private static final Duration LONG_POLL = Duration.ofSeconds(15);

  private static final Duration RECONNECT = Duration.ofSeconds(1);
  private static final SendOutcome ACKNOWLEDGED = new SendOutcome(Certainty.ACKNOWLEDGED, "OK");

  private final ClientServiceProvider provider = new ClientServiceProviderImpl();
  private final ClientConfiguration configuration;
  private final Layout layout;
  private final OnDemand<Producer> producer;

  /** By group and topic. */
  private final Map<String, OnDemand<SimpleConsumer>> poppers = new ConcurrentHashMap<>();

  /** Opens it; see {@link GrpcEndpoint#open}. */
  public GrpcLibrary(
      GrpcEndpoint endpoint, Layout layout, Function<Received, TransactionDecision> checker) {
    ClientConfigurationBuilder builder =
        ClientConfiguration.newBuilder()
            .setEndpoints(endpoint.addresses())
            .enableSsl(endpoint.tls())
            .setRequestTimeout(endpoint.timeout());
    Credentials account = endpoint.credentials();
    if (account != null) {
      String token = account.securityToken();
      builder.setCredentialProvider(
          () ->
              token == null
                  ? new SessionCredentials(account.accessKey(), account.secretKey())
                  : new SessionCredentials(account.accessKey(), account.secretKey(), token));
    }
    this.configuration = builder.build();
    this.layout = layout;
    this.producer =
        new OnDemand<>(
            () ->
                provider
                    .newProducerBuilder()
                    .setClientConfiguration(configuration)
                    .setTopics(layout.topics().toArray(String[]::new))
                    .setMaxAttempts(Integer.parseInt(HarnessSetting.GRPC_ATTEMPTS.value()))
                    .setTransactionChecker(half -> resolution(checker.apply(received(half))))
                    .build());
    try {
      producer.get();
    } catch (NotStarted expected) {
      // The first send tries again, and records why it failed.
    }
  }

  private static TransactionResolution resolution(TransactionDecision decision) {
    return TransactionResolution.valueOf(decision.name());
  }

  @Override
  public Sent send(Layout.Queue queue, List<WholeMessage> messages) {
    if (messages.size() != 1) {
      throw new IllegalArgumentException("The gRPC client sends no batches.");
    }
    MessageBuilder message = message(queue.topic(), messages.getFirst());
    boolean fifo = MessageType.of(queue.topic()) == MessageType.FIFO;
    return send(queue, fifo ? message.setMessageGroup("queue-" + queue.id()) : message);
  }

  @Override
  public Sent sendLater(Layout.Queue queue, WholeMessage message, long delayMillis, int level) {
    long due = System.currentTimeMillis() + delayMillis;
    return send(queue, message(queue.topic(), message).setDeliveryTimestamp(due));
  }

  private Sent send(Layout.Queue queue, MessageBuilder message) {
    if (severalGroups()) {
      message.addProperty(GrpcEndpoint.TARGET_GROUP, queue.group());
    }
    try {
      SendReceiptImpl receipt = (SendReceiptImpl) producer.get().send(message.build());
      return new Sent(ACKNOWLEDGED, receipt.getOffset(), null);
    } catch (NotStarted | ClientException | RuntimeException e) {
      return new Sent(outcome(e), null, null);
    }
  }

  private boolean severalGroups() {
    return layout.groups().size() > 1;
  }

  /** The sixth field of the receipt handle of Apache's proxy is the name of the brokers. */
  private static String groupOf(MessageView view) {
    String[] fields = String.valueOf(((MessageViewImpl) view).getReceiptHandle()).split(" ", -1);
    return fields.length > 5 ? fields[5] : "";
  }

  private static SendOutcome outcome(Exception failure) {
    if (failure.getCause() instanceof InterruptedException) {
      Thread.currentThread().interrupt();
    }
    return failure instanceof NotStarted
        ? new SendOutcome(Certainty.FAILED, String.valueOf(failure.getMessage()))
        : Outcomes.ofGrpc(failure);
  }

  @Override
  public SendOutcome transact(
      String topic, WholeMessage message, Supplier<TransactionDecision> local) {
    Transaction transaction;
    try {
      transaction = producer.get().beginTransaction();
      producer.get().send(message(topic, message).build(), transaction);
    } catch (NotStarted | ClientException | RuntimeException e) {
      return outcome(e);
    }
    TransactionDecision decision = local.get();
    try {
      switch (decision) {
        case COMMIT -> transaction.commit();
        case ROLLBACK -> transaction.rollback();
        case UNKNOWN -> {}
      }
    } catch (ClientException | RuntimeException lost) {
      // The broker has to ask.
    }
    return ACKNOWLEDGED;
  }

  private MessageBuilder message(String topic, WholeMessage whole) {
    Map<String, String> properties = new HashMap<>(whole.properties());
    MessageBuilder message =
        provider
            .newMessageBuilder()
            .setTopic(topic)
            .setBody(whole.body())
            .setTag(properties.remove(MessageConst.PROPERTY_TAGS))
            .setKeys(String.valueOf(properties.remove(MessageConst.PROPERTY_KEYS)).split(" "));
    properties.forEach(message::addProperty);
    return message;
  }

  /** Has no offset: that of a retry is of another queue. */
  private Received received(MessageView view) {
    byte[] body = new byte[view.getBody().remaining()];
    view.getBody().get(body);
    Map<String, String> properties = new HashMap<>(view.getProperties());
    view.getTag().ifPresent(tag -> properties.put(MessageConst.PROPERTY_TAGS, tag));
    properties.put(MessageConst.PROPERTY_KEYS, String.join(" ", view.getKeys()));
    properties.put(MessageConst.PROPERTY_BORN_HOST, view.getBornHost());
    Message message = new Message(view.getTopic(), body);
    MessageAccessor.setProperties(message, properties);
    String group = severalGroups() ? groupOf(view) : layout.groups().getFirst();
    return new Received(
        view.getTopic(),
        new Layout.Queue(view.getTopic(), group, 0).key(),
        -1,
        WholeMessage.read(message),
        view.getDeliveryAttempt() - 1);
  }

  /** The group's settings on the brokers decide on order and retries. */
  @Override
  public AutoCloseable join(Subscription subscription, String client, Predicate<Received> listener)
      throws ClientException {
    return provider
        .newPushConsumerBuilder()
        .setClientConfiguration(configuration)
        .setConsumerGroup(subscription.group())
        .setSubscriptionExpressions(
            subscription.topics().stream()
                .collect(toMap(topic -> topic, _ -> filter(subscription))))
        .setConsumptionThreadCount(LISTENER_THREADS)
        .setMessageListener(
            view -> listener.test(received(view)) ? ConsumeResult.SUCCESS : ConsumeResult.FAILURE)
        .build();
  }

  private static FilterExpression filter(Subscription subscription) {
    return new FilterExpression(
        subscription.filter().expression(),
        subscription.filter() == Subscription.Filter.SQL
            ? FilterExpressionType.SQL92
            : FilterExpressionType.TAG);
  }

  @Override
  public List<Popped> pop(
      Subscription subscription, String topic, String brokers, long hiddenMillis)
      throws NotStarted, ClientException {
    Callable<SimpleConsumer> start =
        () ->
            provider
                .newSimpleConsumerBuilder()
                .setClientConfiguration(configuration)
                .setConsumerGroup(subscription.group())
                .setSubscriptionExpressions(Map.of(topic, filter(subscription)))
                .setAwaitDuration(severalGroups() ? LONG_POLL : POLL)
                .build();
    SimpleConsumer consumer =
        poppers.computeIfAbsent(subscription.key(topic), _ -> new OnDemand<>(start)).get();
    return consumer.receive(POP_MESSAGES, Duration.ofMillis(hiddenMillis)).stream()
        .<Popped>map(view -> new GrpcReceipt(consumer, view, received(view)))
        .toList();
  }

  private record GrpcReceipt(SimpleConsumer consumer, MessageView view, Received message)
      implements Popped {

    @Override
    public @Nullable String node() {
      return null;
    }

    @Override
    public void acknowledge() throws ClientException {
      consumer.ack(view);
    }

    @Override
    public void hide(long millis) throws ClientException {
      consumer.changeInvisibleDuration(view, Duration.ofMillis(millis));
    }
  }

  /** Does not wait: a client ends only when all of its requests have, which may be never. */
  @Override
  public void close() {
    producer.close();
    poppers.values().forEach(OnDemand::close);
  }

  /** A client could not start, and so has sent nothing but the question for its routes. */
  static final class NotStarted extends IOException {

    NotStarted(Throwable cause) {
      super(Outcomes.ofGrpc(cause).reason(), cause);
    }
  }

  /** A client that starts when it is needed: without a proxy that answers, it cannot. */
  private static final class OnDemand<T extends Closeable> {
    private final Callable<T> start;
    private volatile @Nullable T client;
    private long hurriedNanos = System.nanoTime();

    OnDemand(Callable<T> start) {
      this.start = start;
    }

    synchronized T get() throws NotStarted {
      T started = client;
      if (started == null) {
        try {
          started = start.call();
        } catch (Exception e) {
          throw new NotStarted(e);
        }
        client = started;
      } else if (ClientEnvironment.has(HarnessSetting.GRPC_BACKOFF)
          && System.nanoTime() - hurriedNanos > RECONNECT.toNanos()) {
        hurriedNanos = System.nanoTime();
        hurry(((ClientImpl) started).getClientManager());
      }
      return started;
    }

    /** Ends gRPC's pause before it dials again, which grows to minutes and has no setting. */
    private static void hurry(Object manager) {
      try {
        Map<?, ?> connections = (Map<?, ?>) FieldUtils.readField(manager, "rpcClientTable", true);
        for (Object connection : connections.values().toArray()) {
          ((ManagedChannel) FieldUtils.readField(connection, "channel", true))
              .resetConnectBackoff();
        }
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }

    void close() {
      T started = client;
      if (started != null) {
        Thread.startVirtualThread(
            new FutureTask<>(
                () -> {
                  started.close();
                  return true;
                }));
      }
    }
  }
}
