package org.ordeal.live.audit;

import java.time.Duration;
import java.util.Map;
import org.ordeal.history.FaultTraits;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;

/**
 * Dependencies of an audit.
 *
 * @param cluster is audited
 * @param clients opens clients of it
 * @param faultTraits of the faults that a log of faults may name, by name
 * @param progress receives the audit's progress
 * @param interruption ends it early
 * @param clock counts from the start of the audit, as the cluster does
 */
record AuditContext(
    LiveCluster cluster,
    AuditClient.Opener clients,
    Map<String, FaultTraits> faultTraits,
    Progress progress,
    Interruption interruption,
    RunClock clock) {

  AuditContext {
    faultTraits = Map.copyOf(faultTraits);
  }

  /** Looks at the cluster until it is ready or the bound is over, and returns the last look. */
  ClusterSnapshot awaitHealthy(String topic, Duration timeout) throws InterruptedException {
    return clock.poll(timeout, () -> cluster.look(topic).requireAccess(), ClusterSnapshot::ready);
  }
}
