package org.ordeal.workloads;

import java.util.List;
import java.util.Map;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.control.Layout;

/** Messages with a delay level, and followers that look when they come. */
public final class DelayWorkload extends DescribedWorkload {

  /** A level, from 1, is its place in {@code messageDelayLevel}, whose defaults begin so. */
  private static final long[] LEVEL_MILLIS = {1_000, 5_000, 10_000};

  public DelayWorkload() {
    super(
        "delay",
        "Sends messages with a delay of 1, 5 or 10 s: each is delivered after its delay, at most"
            + " 15 s late.",
        new LoadDefaults(200, 2, 1, 4, 4),
        List.of("delay", "availability"));
  }

  /** The levels that the check counts with. */
  @Override
  public Map<String, String> brokerProperties() {
    return Map.of("messageDelayLevel", "1s 5s 10s 30s 1m");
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
            int level = random.nextInt(LEVEL_MILLIS.length) + 1;
            return process ->
                operations.sendDelayed(process, queue, level, LEVEL_MILLIS[level - 1]);
          }
        };
  }
}
