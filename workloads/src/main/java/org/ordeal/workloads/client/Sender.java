package org.ordeal.workloads.client;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.hook.SendMessageContext;
import org.apache.rocketmq.client.hook.SendMessageHook;
import org.apache.rocketmq.client.impl.MQClientAPIImpl;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.RPCHook;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.workloads.control.Layout;

/**
 * Sends with the Apache client, retries off, to a queue of the caller's choice, and classifies what
 * came of it. Thread-safe.
 */
public final class Sender implements AutoCloseable {

  /** One of so many sends is patient. The others measure outages as a default client sees them. */
  private static final int PATIENT_EVERY = 4;

  private record PatientProducer(DefaultMQProducer producer, long timeoutMillis) {}

  private final List<String> nameServers;
  private final ClusterAccess access;
  private final RPCHook hook;
  private final AtomicLong sends = new AtomicLong();
  private volatile @Nullable PatientProducer patient;
  private final DefaultMQProducer producer;
  private final AddressHook addressed = new AddressHook();

  /** Starts a producer with the hook of a {@link BrokerWire}. */
  Sender(String clientName, List<String> nameServers, ClusterAccess access, RPCHook hook)
      throws MQClientException {
    this.nameServers = nameServers;
    this.access = access;
    this.hook = hook;
    producer = start(clientName + "@" + ProcessHandle.current().pid());
  }

  /**
   * Lets some sends wait so long from now on, so that the history has what a broker answers after
   * its own timeouts. They get their own connections, since the client closes one at any timeout.
   */
  synchronized void addLongTimeout(long timeoutMillis) throws MQClientException {
    if (patient == null) {
      patient = new PatientProducer(start("patient-" + producer.getInstanceName()), timeoutMillis);
    }
  }

  @SuppressWarnings("deprecation") // the public interface has no hooks
  private DefaultMQProducer start(String instance) throws MQClientException {
    DefaultMQProducer producer = new DefaultMQProducer("ordeal-producer", hook);
    producer.setInstanceName(instance);
    producer.setNamesrvAddr(String.join(";", nameServers));
    ClientEnvironment.apply(HarnessSetting.PRODUCERS, producer);
    producer.setVipChannelEnabled(false);
    producer.setUseTLS(access.tls());

    producer.getDefaultMQProducerImpl().registerSendMessageHook(addressed);
    producer.start();
    return producer;
  }

  /**
   * Result of one send.
   *
   * @param outcome how much is known
   * @param offset the queue offset that the broker named, or null
   * @param node the node that the client addressed; null where it had no route
   * @param recallHandle cancels a timer; null for any other message
   */
  public record Sent(
      SendOutcome outcome,
      @Nullable Long offset,
      @Nullable String node,
      @Nullable String recallHandle) {
    public Sent(SendOutcome outcome, @Nullable Long offset, @Nullable String node) {
      this(outcome, offset, node, null);
    }
  }

  /**
   * Sends one message.
   *
   * @param queue where to
   * @param timeoutMillis how long to wait for the answer
   */
  public Sent send(Layout.Queue queue, Message message, long timeoutMillis) {
    return send(queue, timeoutMillis, (by, target, millis) -> by.send(message, target, millis));
  }

  /** Sends messages as one batch; the offset is that of the first. */
  public Sent sendBatch(Layout.Queue queue, List<Message> batch, long timeoutMillis) {
    return send(queue, timeoutMillis, (by, target, millis) -> by.send(batch, target, millis));
  }

  private interface SendCall {
    SendResult to(DefaultMQProducer producer, MessageQueue queue, long timeoutMillis)
        throws Exception;
  }

  private Sent send(Layout.Queue queue, long timeoutMillis, SendCall attempt) {
    PatientProducer other =
        sends.incrementAndGet() % PATIENT_EVERY == 0 && !queue.topic().equals(access.probeTopic())
            ? patient
            : null;
    MessageQueue target = new MessageQueue(queue.topic(), queue.group(), queue.id());
    try {
      SendResult result =
          other == null
              ? attempt.to(producer, target, timeoutMillis)
              : attempt.to(other.producer, target, other.timeoutMillis);
      SendOutcome outcome = Outcomes.of(result.getSendStatus());
      return new Sent(
          outcome, result.getQueueOffset(), addressed.takeNode(), result.getRecallHandle());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Sent(Outcomes.of(e), null, addressed.takeNode());
    } catch (Exception e) {
      return new Sent(Outcomes.of(e), null, addressed.takeNode());
    }
  }

  /**
   * The address to which the calling thread sent. Only the producer knows it: around a fail-over
   * its route differs from any other that was read from a NameServer.
   */
  private static final class AddressHook implements SendMessageHook {
    private static final ThreadLocal<@Nullable String> ADDRESS = new ThreadLocal<>();

    @Nullable String takeNode() {
      String address = ADDRESS.get();
      ADDRESS.remove();
      return address == null ? null : ClientEnvironment.nodeAt(address);
    }

    @Override
    public String hookName() {
      return "ordeal-address";
    }

    @Override
    public void sendMessageBefore(SendMessageContext context) {
      ADDRESS.set(context.getBrokerAddr());
    }

    @Override
    public void sendMessageAfter(SendMessageContext context) {}
  }

  /** The client's single requests to a given node. */
  @SuppressWarnings("deprecation") // the public interface has no requests to a given node
  public MQClientAPIImpl requests() {
    return producer.getDefaultMQProducerImpl().getMqClientFactory().getMQClientAPIImpl();
  }

  @Override
  public void close() {
    producer.shutdown();
    if (patient != null) {
      patient.producer.shutdown();
    }
  }
}
