package org.ordeal.workloads;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.apache.rocketmq.client.exception.MQClientException;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.features.GroupCatchUp;
import org.ordeal.workloads.features.LockRivals;
import org.ordeal.workloads.features.OrderlyConsumer;

/**
 * Producers, and a group that consumes in order while its members come and go: each queue has one
 * consumer at a time, and messages of one sharding key are consumed in their order.
 */
public final class OrderlyWorkload extends DescribedWorkload {

  /** The consumer group. */
  static final String GROUP = "ordeal-orderly";

  /** Option: how long a consumer stays before it leaves and another comes, in milliseconds. */
  static final String STAY_MILLIS = "stayMillis";

  /** A lock that nobody renews ends after 60 s, and consumers look for free queues every 20 s. */
  private static final long SETTLE_MILLIS = 90_000;

  public OrderlyWorkload() {
    super(
        "orderly",
        "Sends, and consumes in order with a changing group: each queue has one consumer at a"
            + " time, and each sharding key is delivered in order.",
        new LoadDefaults(200, 2, 1, 4, 4),
        List.of("ordered-delivery", "durability", "availability"));
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return new ClientProgram() {
      @Override
      public List<String> consumerGroups() {
        return List.of(GROUP);
      }

      @Override
      public Traffic traffic(Request.Load load, RandomGenerator random) {
        return new ProducersAndGroup(environment, load, random);
      }

      @Override
      public void settle(Request.Drain drain) throws InterruptedException {
        GroupCatchUp.await(environment, GROUP, drain.layout().queues(), SETTLE_MILLIS);
      }
    };
  }

  private static final class ProducersAndGroup extends SendTraffic {
    private final int stayMillis;
    private final List<OrderlyConsumer> consumers = new ArrayList<>();
    private int members;
    private boolean closed;

    ProducersAndGroup(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(environment, load, random);
      this.stayMillis = options.whole(STAY_MILLIS, 5_000);
    }

    private synchronized void join() throws MQClientException {
      if (closed) {
        return;
      }
      consumers.add(
          new OrderlyConsumer(
              environment,
              GROUP,
              "member" + members++ + "-" + load.seed(),
              load.layout().topics()));
    }

    private synchronized void leave() {
      if (!consumers.isEmpty()) {
        consumers.removeLast().close();
      }
    }

    @Override
    public Map<String, ClientProgram.Background> background() {
      return Map.of(
          "churn", _ -> churn(), "locks", new LockRivals(environment, queues.getFirst())::run);
    }

    /** One that stays and one that comes and goes. */
    private void churn() throws InterruptedException {
      try {
        join();
        while (!Thread.currentThread().isInterrupted()) {
          join();
          Thread.sleep(stayMillis);
          leave();
        }
      } catch (MQClientException e) {
        throw new IllegalStateException("A consumer could not join its group.", e);
      }
    }

    @Override
    public synchronized void close() {
      closed = true;
      consumers.forEach(OrderlyConsumer::close);
      consumers.clear();
    }
  }
}
