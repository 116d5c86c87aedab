package org.ordeal.live.audit;

import java.util.Map;
import org.ordeal.history.FaultTraits;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;

/**
 * Surroundings of an audit.
 *
 * @param cluster is audited
 * @param clients opens clients of it
 * @param faultTraits of the faults that a log of faults may name, by name
 * @param progress hears how far the audit is
 * @param interruption ends it early
 * @param tickMillis pause between two looks at the cluster
 */
record AuditContext(
    LiveCluster cluster,
    AuditClient.Opener clients,
    Map<String, FaultTraits> faultTraits,
    Progress progress,
    Interruption interruption,
    long tickMillis) {

  /** The usual pause. */
  static final long TICK_MILLIS = 500;

  AuditContext {
    faultTraits = Map.copyOf(faultTraits);
  }
}
