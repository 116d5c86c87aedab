package org.ordeal.live.audit;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.workloads.MarkedSends;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.client.ClusterAccess.Credentials;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;

/**
 * Request of a user to audit a cluster.
 *
 * @param command the command line, word by word
 * @param target the cluster
 * @param load what clients do
 * @param breaker who breaks the cluster, as far as the audit knows
 * @param require {@code documented}, {@code keeps} or {@code none}
 * @param store where run directories go
 */
public record AuditRequest(
    List<String> command,
    ClusterAddress target,
    AuditLoad load,
    Breaker breaker,
    Requirement require,
    Path store) {

  public AuditRequest {
    command = List.copyOf(command);
  }

  /** Returns the same request for another cluster, with the same TLS setting and credentials. */
  AuditRequest at(List<String> nameServers, @Nullable String cluster) {
    return new AuditRequest(
        command,
        new ClusterAddress(nameServers, cluster, target.tls(), target.credentials()),
        load,
        breaker,
        require,
        store);
  }

  /**
   * A cluster and how to connect to it.
   *
   * @param nameServers {@code host:port} of each NameServer, at least one
   * @param cluster name of the cluster; null where the NameServers know only one
   * @param tls whether connections are encrypted
   * @param credentials account; null where the cluster asks for none
   */
  public record ClusterAddress(
      List<String> nameServers,
      @Nullable String cluster,
      boolean tls,
      @Nullable Credentials credentials) {

    public ClusterAddress {
      nameServers = List.copyOf(nameServers);
    }

    /** Returns the access of a client that reads as this group and probes this queue. */
    ClusterAccess access(String group, String topic, int probeQueue) {
      return new ClusterAccess(tls, credentials, group, topic, probeQueue);
    }
  }

  /**
   * Load of an audit.
   *
   * @param topic an empty topic, or one that is to be created; null for a new one of the audit's
   * @param group consumer group that reads name; null for the audit's own
   * @param time how long messages are sent
   * @param ratePerSecond messages a second
   * @param recovery how long the cluster may take to be healthy again after that time
   */
  public record AuditLoad(
      @Nullable String topic,
      @Nullable String group,
      Duration time,
      int ratePerSecond,
      Duration recovery) {

    /** Returns the sends of an audit that started at a time, at their longest. */
    Request.Load sends(Layout layout, long startMillis) {
      return MarkedSends.load(layout, startMillis, ratePerSecond, time.plus(recovery));
    }
  }

  /**
   * Source of the faults during an audit.
   *
   * @param command a command of the shell that runs once messages are acknowledged; null for none
   * @param log file in which the faults are recorded, see {@link FaultLog}; null for none
   */
  public record Breaker(@Nullable String command, @Nullable Path log) {}
}
