package org.ordeal.workloads;

import java.util.List;
import java.util.Map;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.ClientProgram.Background;
import org.ordeal.workloads.client.QueueFollower;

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
    return (load, random) ->
        new SendTraffic(environment, load, random) {

          @Override
          public Map<String, Background> background() {
            return oneReaderPerQueue(
                "follow", queue -> QueueFollower.ofAnyReplica(operations, queue));
          }
        };
  }
}
