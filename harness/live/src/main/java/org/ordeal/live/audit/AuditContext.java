package org.ordeal.live.audit;

import java.util.List;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;

/**
 * Surroundings of an audit.
 *
 * @param cluster is audited
 * @param clients opens clients of it
 * @param faultNames faults that a log of faults may name
 * @param progress hears how far the audit is
 * @param interruption ends it early
 * @param tickMillis pause between two looks at the cluster
 */
record AuditContext(
    LiveCluster cluster,
    AuditClient.Opener clients,
    List<String> faultNames,
    Progress progress,
    Interruption interruption,
    long tickMillis) {

  /** The usual pause. */
  static final long TICK_MILLIS = 500;

  AuditContext {
    faultNames = List.copyOf(faultNames);
  }
}
