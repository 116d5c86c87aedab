package org.ordeal.workloads;

import java.util.List;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.control.Layout;

/** Messages with a delay to the millisecond, and followers that look when they come. */
public final class TimersWorkload extends DescribedWorkload {

  private static final int SHORTEST_MILLIS = 1_000;
  private static final int LONGEST_MILLIS = 10_000;

  public TimersWorkload() {
    super(
        "timers",
        "Sends messages with any delay from 1 to 10 s: each is delivered after its delay, at"
            + " most 15 s late.",
        new LoadDefaults(200, 2, 1, 4, 4),
        List.of("delay", "availability"));
  }

  @Override
  public boolean needsTimers() {
    return true;
  }

  @Override
  public boolean holdsMessages() {
    return true;
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return (load, draws) ->
        new SendTraffic(environment, load, draws) {
          @Override
          ClientProgram.Step step(Layout.Queue queue) {
            long delayMillis = random.nextInt(SHORTEST_MILLIS, LONGEST_MILLIS + 1);
            return process -> operations.sendTimed(process, queue, delayMillis);
          }
        };
  }
}
