package org.ordeal.workloads;

import java.util.random.RandomGenerator;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.recorder.RecordedProcess;

/** Sends messages that are to come later. */
final class DelayedProgram implements ClientProgram {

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

  DelayedProgram(ClientEnvironment environment, Delays delays) {
    this.environment = environment;
    this.delays = delays;
  }

  @Override
  public Traffic traffic(Request.Load load, RandomGenerator random) {
    return new Delayed(environment, load, random);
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
