package org.ordeal.workloads;

import java.util.List;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.features.QueueRegister;

/**
 * A register with compare-and-set that lives in a queue: every operation is a message, and its
 * outcome is what the queue up to that message makes of it. Linearizable if the queue is the log
 * that its acknowledgements promise.
 */
public final class CasRegisterWorkload extends DescribedWorkload {

  /** Share of operations that read. */
  private static final double READS = 0.4;

  /** Share of operations that compare and set. */
  private static final double CASES = 0.3;

  /** Number of different values that are written. Few, so that a cas now and then succeeds. */
  private static final int VALUES = 5;

  public CasRegisterWorkload() {
    super(
        "cas-register",
        "Reads, writes and compares-and-sets registers that are stored in queues: they must be"
            + " linearizable.",
        new LoadDefaults(200, 2, 1, 4, 4),
        List.of("linearizable-cas-register", "displacement", "availability"));
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return (load, random) -> new Mixed(environment, load, random);
  }

  private static final class Mixed extends RegisterTraffic {
    private final QueueRegister register;

    Mixed(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(environment, load, random);
      this.register = new QueueRegister(environment, sizes(), load.sendTimeoutMillis());
    }

    @Override
    public ClientProgram.Draw next() {
      int lane = random.nextInt(queues.size());
      Layout.Queue queue = queues.get(lane);
      double kind = random.nextDouble();
      long from = random.nextInt(VALUES);
      long to = random.nextInt(VALUES);
      if (kind < READS) {
        return new ClientProgram.Draw(lane, process -> register.read(process, queue, register()));
      }
      if (kind < READS + CASES) {
        return new ClientProgram.Draw(
            lane, process -> register.cas(process, queue, register(), from, to));
      }
      return new ClientProgram.Draw(
          lane, process -> register.write(process, queue, register(), to));
    }
  }
}
