package org.ordeal.workloads;

import java.util.random.RandomGenerator;
import org.ordeal.checks.delivery.DelayCheck;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.MessageSizes;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.client.Readers;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.recorder.RecordedProcess;

/** Sends messages that are to come later, and follows the queues until the last has come. */
final class DelayedProgram implements ClientProgram {

  private static final int DEFAULT_TIMEOUT_MILLIS = 3_000;

  /** Draws a delay. */
  interface Delays {
    Send draw(RandomGenerator random);
  }

  /** Sends one message with the delay that was drawn. */
  interface Send {
    void to(Operations operations, RecordedProcess process, Layout.Queue queue);
  }

  private final ClientEnvironment environment;
  private final Delays delays;

  /** Time to wait for the last messages, so that a missing one is noticed. */
  private final long settleMillis;

  /**
   * Makes the program of a client node.
   *
   * @param longestMillis the longest delay that is drawn
   */
  DelayedProgram(ClientEnvironment environment, Delays delays, long longestMillis) {
    this.environment = environment;
    this.delays = delays;
    this.settleMillis = longestMillis + DelayCheck.LATE_BOUND.toMillis() + 2_000;
  }

  @Override
  public Traffic traffic(Request.Load load, RandomGenerator random) {
    return new Delayed(environment, load, random);
  }

  // Goes on following: what was sent towards the end comes after the load.
  @Override
  public void settle(Request.Drain drain) throws InterruptedException {
    Operations operations =
        new Operations(environment, MessageSizes.exactly(1), DEFAULT_TIMEOUT_MILLIS);
    try (Readers _ =
        Readers.ofQueues(
            environment.recorder(),
            drain.layout().queues(),
            queue -> QueueFollower.of(operations, queue))) {
      Thread.sleep(settleMillis);
    }
  }

  private final class Delayed extends SendTraffic {

    Delayed(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(environment, load, random);
    }

    @Override
    public ClientProgram.Draw next() {
      int lane = random.nextInt(queues.size());
      Send send = delays.draw(random);
      Layout.Queue queue = queues.get(lane);
      return new ClientProgram.Draw(lane, process -> send.to(operations, process, queue));
    }
  }
}
