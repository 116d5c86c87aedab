package org.ordeal.runner.plan;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;

/**
 * Request of a user, words turned into values, nothing looked up yet.
 *
 * @param command the command line, word by word
 * @param workload name of the workload
 * @param system such as {@code rocketmq:5.1.0}
 * @param nodes brokers a group, null for what the topology needs
 * @param groups broker groups
 * @param nameServers NameServers
 * @param faults what to inject; unused where there is a schedule
 * @param schedule exact times and targets, null to draw one from the seed
 * @param time how long the load runs; unused where there is a schedule
 * @param rate operations a second, all clients together; null for what the cluster carries
 * @param clients client nodes; null for the workload's own
 * @param shape size of messages and number of queues
 * @param runtime {@code process} or {@code container}
 * @param properties broker properties laid over the topology's own
 * @param require {@code documented}, {@code keeps} or {@code none}
 * @param store where run directories go
 * @param recovery how long the cluster may take to come back after all faults are healed
 * @param seed seed of the plan
 */
public record RunRequest(
    List<String> command,
    String workload,
    String system,
    Topology topology,
    Flush flush,
    @Nullable Integer nodes,
    int groups,
    int nameServers,
    List<FaultRequest> faults,
    @Nullable Schedule schedule,
    Duration time,
    @Nullable Integer rate,
    @Nullable Integer clients,
    LoadShape shape,
    String runtime,
    Map<String, String> properties,
    Requirement require,
    Path store,
    Duration recovery,
    long seed) {

  public RunRequest {
    command = List.copyOf(command);
    faults = List.copyOf(faults);
    properties = Map.copyOf(properties);
  }

  /** The same request for another seed and schedule. */
  public RunRequest with(long otherSeed, @Nullable Schedule otherSchedule) {
    return copy(otherSeed, otherSchedule, nodes, clients, rate);
  }

  /** The same request for another size of the cluster and of the load. */
  public RunRequest sized(int otherNodes, int otherClients, int otherRate) {
    return copy(seed, schedule, otherNodes, otherClients, otherRate);
  }

  /** The same request at a rate of operations a second. */
  public RunRequest at(int otherRate) {
    return copy(seed, schedule, nodes, clients, otherRate);
  }

  private RunRequest copy(
      long otherSeed,
      @Nullable Schedule otherSchedule,
      @Nullable Integer otherNodes,
      @Nullable Integer otherClients,
      @Nullable Integer otherRate) {
    return new RunRequest(
        command,
        workload,
        system,
        topology,
        flush,
        otherNodes,
        groups,
        nameServers,
        faults,
        otherSchedule,
        time,
        otherRate,
        otherClients,
        shape,
        runtime,
        properties,
        require,
        store,
        recovery,
        otherSeed);
  }
}
