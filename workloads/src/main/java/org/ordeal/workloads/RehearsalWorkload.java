package org.ordeal.workloads;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.ordeal.history.messaging.Feature;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.ClientProgram.Background;
import org.ordeal.workloads.client.ClientProgram.LaneStep;
import org.ordeal.workloads.client.ClientProgram.Traffic;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * The load of {@code ordeal test}: plain and delayed messages, a reader of each queue, a push
 * consumer, a group with a backlog and a {@link DefaultProducer}. It needs no setting of the
 * brokers.
 */
public final class RehearsalWorkload extends ApplicationWorkload {

  /** Name on the command line. */
  public static final String NAME = "rehearsal";

  public RehearsalWorkload() {
    this(
        Set.of(Feature.SENDS, Feature.DELAY_LEVELS, Feature.TIMERS, Feature.PUSH, Feature.BACKLOG));
  }

  private RehearsalWorkload(Set<Feature> features) {
    super(
        NAME,
        "The load of 'ordeal test' on an old store: plain and delayed messages, a push consumer, a backlog, and a producer with Apache's defaults.",
        new LoadDefaults(2_000, 2, 1, 4, 16),
        features);
  }

  @Override
  public Workload with(Set<Feature> some) {
    return new RehearsalWorkload(some);
  }

  @Override
  public Map<String, String> brokerProperties() {
    return Map.of();
  }

  @Override
  public boolean needsOldStore() {
    return true;
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return new ApplicationProgram(environment, features) {
      @Override
      public Traffic traffic(Request.Load load, RandomGenerator random) throws Exception {
        boolean first = new LoadOptions(load.options()).integer(QueueTraffic.CLIENT_INDEX, 0) == 0;
        open(load, first);
        return new RehearsalTraffic(environment, load, random, super.traffic(load, random));
      }
    };
  }

  private static final class RehearsalTraffic extends SendTraffic {
    private final Traffic sends;
    private final DefaultProducer defaults;
    private final String lastGroup = load.layout().groups().getLast();

    /**
     * The last group may be added under the load, or drained; it gets messages once its route is
     * writable.
     */
    private volatile boolean allGroups = load.layout().groups().size() == 1;

    RehearsalTraffic(
        ClientEnvironment environment, Request.Load load, RandomGenerator random, Traffic sends)
        throws MQClientException {
      super(environment, load, random);
      this.sends = sends;
      defaults = new DefaultProducer(environment);
    }

    @Override
    public LaneStep next() {
      LaneStep step = sends.next();
      return allGroups || !queues.get(step.lane()).group().equals(lastGroup) ? step : next();
    }

    @Override
    public void sweep() {
      sends.sweep();
    }

    private void findLastGroup(RecordedProcess unused) throws InterruptedException {
      Thread.sleep(200);
      try {
        // A read-only 4.x broker still takes messages: only its route keeps producers away.
        environment
            .wire()
            .route(environment.config().nameServers().getFirst(), queues.getFirst().topic(), 1_000)
            .getQueueDatas()
            .stream()
            .filter(route -> route.getBrokerName().equals(lastGroup))
            .forEach(route -> allGroups = PermName.isWriteable(route.getPerm()));
      } catch (RemotingException | MQBrokerException unknown) {
        // Producers keep the route that they have.
      }
    }

    @Override
    public Map<String, Background> background() {
      Map<String, Background> all = new HashMap<>(super.background());
      all.put("default-producer", defaults);
      if (load.layout().groups().size() > 1) {
        all.put("routes", this::findLastGroup);
      }
      return all;
    }

    @Override
    public void close() {
      defaults.close();
    }
  }
}
