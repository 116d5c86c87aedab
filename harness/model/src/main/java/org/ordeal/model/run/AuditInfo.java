package org.ordeal.model.run;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code run.json} that {@code ordeal audit resume} needs. The secrets of an account
 * are not in it.
 *
 * @param nameServers {@code host:port} of each
 * @param topic from which the messages were read last
 * @param groups the broker groups, by name
 * @param atRiskBeforeNanos messages acknowledged before this time of the audit may have been lost
 *     as waived; 0 for none, null where the audit did not store it
 * @param resumed null unless this run only read the messages of an earlier one
 */
public record AuditInfo(
    String cluster,
    List<String> nameServers,
    String topic,
    String consumerGroup,
    Map<String, AuditedGroup> groups,
    @Nullable Long atRiskBeforeNanos,
    @Nullable Resumed resumed) {

  /** Name of the runtime of a cluster that the harness did not start. */
  public static final String RUNTIME = "live";

  /** Returns the topic to which the messages were sent. */
  public String sentTopic() {
    return resumed == null ? topic : resumed.sentTopic;
  }

  /** Names of the brokers of a group, and the least {@code fileReservedTime} of its masters. */
  public record AuditedGroup(List<String> brokers, long reservedHours) {}

  /** Directory of the audit that was resumed, and the topic to which it sent. */
  public record Resumed(String ledger, String sentTopic) {}
}
