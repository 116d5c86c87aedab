package org.ordeal.workloads;

import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;
import org.ordeal.history.LogOperations;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.client.Outcomes;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * A producer with Apache's defaults, which measures the outage that an application sees. It chooses
 * its queue, retries twice, and asks for routes every 30 s.
 *
 * <p>Its outage depends on how old its route is when the master changes. To measure the worst case
 * rather than luck, a new producer takes over every 2 s as long as sends succeed. For one thread.
 */
final class DefaultProducer implements ClientProgram.Background, AutoCloseable {

  private static final String TOPIC = ClusterAccess.OWN.probeTopic();
  private static final long PAUSE_MILLIS = 200;
  private static final long MAX_AGE_NANOS = 2_000_000_000L;

  private final ClientEnvironment environment;
  private volatile DefaultMQProducer producer;
  private long startedNanos;

  /** Starts the first producer. */
  DefaultProducer(ClientEnvironment environment) throws MQClientException {
    this.environment = environment;
    producer = start();
  }

  private DefaultMQProducer start() throws MQClientException {
    var started = new DefaultMQProducer("ordeal-defaults", environment.wire().hook());
    started.setNamesrvAddr(String.join(";", environment.config().nameServers()));
    started.start();
    startedNanos = System.nanoTime();
    return started;
  }

  @Override
  public void run(RecordedProcess process) throws InterruptedException {
    Thread.sleep(PAUSE_MILLIS);
    if (send(producer, process) && System.nanoTime() - startedNanos > MAX_AGE_NANOS) {
      try {
        DefaultMQProducer next = start();
        // A producer that finds no route must not replace a producer that has one.
        if (send(next, process)) {
          close();
          producer = next;
        } else {
          Thread.startVirtualThread(next::shutdown);
        }
      } catch (MQClientException refused) {
        throw new IllegalStateException("A producer did not start.", refused);
      }
    }
  }

  private boolean send(DefaultMQProducer by, RecordedProcess process) {
    process.invoke(LogOperations.DEFAULT_SEND, TOPIC, null, environment.config().name());
    try {
      SendStatus status = by.send(new Message(TOPIC, new byte[16])).getSendStatus();
      if (status == SendStatus.SEND_OK) {
        process.ok(null, null);
        return true;
      }
      process.info(null, null, status.name());
    } catch (Exception failure) {
      process.info(null, null, Outcomes.text(failure));
    }
    return false;
  }

  /** Does not wait: a producer signs off at every broker, and some may not answer. */
  @Override
  public void close() {
    Thread.startVirtualThread(producer::shutdown);
  }
}
