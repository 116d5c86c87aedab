package org.ordeal.workloads;

import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.QueueFollower;
import org.ordeal.workloads.control.Request;

/** Consumers that turn to the other replicas of a group while its master is down. */
public final class ReplicaReadsWorkload extends DescribedWorkload {

  public ReplicaReadsWorkload() {
    super(
        "replica-reads",
        "Sends, and reads from any replica: consumers can read while the master is down, and what"
            + " they read does not disappear.",
        new LoadDefaults(500, 2, 1, 4, 8),
        List.of("read-availability", "durability", "availability"));
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return (load, random) -> new SendsAndReads(environment, load, random);
  }

  private static final class SendsAndReads extends SendTraffic {

    SendsAndReads(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(environment, load, random);
    }

    @Override
    public Map<String, ClientProgram.Background> background() {
      return oneReaderPerQueue("follow", queue -> QueueFollower.ofAnyReplica(operations, queue));
    }
  }
}
