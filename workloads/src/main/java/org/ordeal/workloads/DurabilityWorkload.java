package org.ordeal.workloads;

import java.util.List;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;

/**
 * Unique messages to several queues of several topics, a reader that follows each queue, and at the
 * end everything is read back from every node: was an acknowledged message lost?
 */
public final class DurabilityWorkload extends DescribedWorkload {

  public DurabilityWorkload() {
    super(
        "durability",
        "Sends unique messages to several queues and reads them all back from every node:"
            + " no acknowledged message may be lost, altered or moved.",
        new LoadDefaults(2_000, 2, 2, 4, 16),
        List.of("durability", "availability"));
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return (load, random) -> new SendTraffic(environment, load, random);
  }
}
