package org.ordeal.workloads;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.ordeal.workloads.client.BrokerWire;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.ClientProgram.Background;
import org.ordeal.workloads.client.ClientProgram.LaneStep;
import org.ordeal.workloads.client.MasterRoute;
import org.ordeal.workloads.client.MasterRoute.MasterCall;
import org.ordeal.workloads.client.MasterRoute.OnFailure;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * The committed offset of a consumer group as a register: written and read at the leader, now and
 * then at the former leader. Must be linearizable, where a system guarantees that much.
 *
 * <p>Some writes repeat a value that was written before: a broker that takes a write of what it
 * holds already for done, without asking whether it still leads, shows itself by these only.
 */
public final class RegisterWorkload extends DescribedWorkload {

  /** Share of operations that read. */
  private static final double READS = 0.6;

  /** Share of operations that go to the former master, as long as there is one. */
  private static final double OLD_ROUTES = 0.1;

  /** Share of writes that write once more what this client node wrote last. */
  private static final double REPEATS = 0.2;

  private static final long PER_PROCESS = 1_000_000;

  /** Registers that exist before they are used: some brokers refuse offsets of unknown groups. */
  private static final int CREATED_AHEAD = 30;

  private static final long CREATE_MILLIS = 1_000;

  /**
   * Time after which all clients move to fresh registers. Indeterminate operations make a history
   * ever harder to decide, and they stay behind in the old register.
   */
  private static final long REGISTER_LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(10);

  public RegisterWorkload() {
    super(
        "register",
        "Writes and reads the committed offset of a consumer group at the leader: it is a"
            + " linearizable register, if the system guarantees that.",
        new LoadDefaults(200, 2, 1, 4, 4),
        List.of("linearizable-register", "availability"));
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return new ClientProgram() {
      @Override
      public List<String> consumerGroups() {
        return LongStream.range(0, CREATED_AHEAD).mapToObj(RegisterWorkload::register).toList();
      }

      @Override
      public Traffic traffic(Request.Load load, RandomGenerator random) {
        return new RegisterTraffic(environment, load, random);
      }
    };
  }

  private static String register(long number) {
    return "register-" + number;
  }

  private static final class RegisterTraffic extends QueueTraffic {
    private final ClientEnvironment environment;

    private final BrokerWire wire;
    private final AtomicLongArray last;

    RegisterTraffic(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(load, random);
      this.environment = environment;

      this.wire = environment.wire();
      this.last = new AtomicLongArray(queues.size());
    }

    @Override
    public LaneStep next() {
      int lane = random.nextInt(queues.size());
      Layout.Queue queue = queues.get(lane);
      boolean oldRoute = random.nextDouble() < OLD_ROUTES;
      if (random.nextDouble() < READS) {
        return new LaneStep(lane, process -> read(process, queue, oldRoute));
      }
      boolean repeat = random.nextDouble() < REPEATS;
      return new LaneStep(
          lane,
          process -> {
            long before = last.get(lane);
            long value = repeat && before > 0 ? before : fresh(process);
            last.set(lane, value);
            write(process, queue, value, oldRoute);
          });
    }

    /** Commits an offset, which must be above 0. A write that got no answer is {@code info}. */
    private void write(RecordedProcess process, Layout.Queue queue, long value, boolean old)
        throws InterruptedException {
      MasterRoute route = MasterRoute.of(environment, queue.group(), old, load.sendTimeoutMillis());
      String name = register(number());
      MasterCall commit =
          master -> {
            wire.updateConsumerOffset(master, name, queue, value, route.timeoutMillis());
            return value;
          };
      route.record(process, "write", queue.key() + "/" + name, value, OnFailure.BY_OUTCOME, commit);
    }

    /** Asks for the committed offset; ok with null if none was ever written. */
    private void read(RecordedProcess process, Layout.Queue queue, boolean old)
        throws InterruptedException {
      MasterRoute route = MasterRoute.of(environment, queue.group(), old, load.sendTimeoutMillis());
      String name = register(number());
      MasterCall ask =
          master -> {
            long offset = wire.consumerOffset(master, name, queue, route.timeoutMillis());
            // Brokers before 5.0 answer 0 where they know no offset.
            return offset <= 0 ? null : offset;
          };
      route.record(process, "read", queue.key() + "/" + name, null, OnFailure.NO_EFFECT, ask);
    }

    @Override
    public Map<String, Background> background() {
      return Map.of("create-registers", _ -> createRegisters());
    }

    /** Returns the number of the current register. All clients count from the start of the run. */
    private long number() {
      return environment.recorder().now() / REGISTER_LIFETIME_NANOS;
    }

    private void createRegisters() throws InterruptedException {
      for (long next = CREATED_AHEAD; ; ) {
        if (next <= number() + CREATED_AHEAD && created(register(next))) {
          next++;
        } else {
          Thread.sleep(CREATE_MILLIS);
        }
      }
    }

    private boolean created(String register) throws InterruptedException {
      try {
        for (String group : load.layout().groups()) {
          wire.createGroup(environment.leaders().require(group), register, CREATE_MILLIS);
        }
        return true;
      } catch (RemotingException | MQBrokerException e) {
        return false;
      }
    }

    /** The process's unique value as a number, above 0. */
    private static long fresh(RecordedProcess process) {
      String unique = process.uniqueValue();
      int point = unique.indexOf('#');
      return Long.parseLong(unique, 0, point, 10) * PER_PROCESS
          + Long.parseLong(unique, point + 1, unique.length(), 10)
          + 1;
    }
  }
}
