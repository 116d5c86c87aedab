package org.ordeal.reports.summary;

import java.nio.file.Path;
import org.ordeal.history.Results;
import org.ordeal.model.run.RunSpec.Servers;

/**
 * A whole run that a {@link Summary} counts. Immutable.
 *
 * @param cluster such as {@code reference, dledger}; only runs of one cluster and flush mode are
 *     added up
 * @param flush {@code SYNC_FLUSH} or {@code ASYNC_FLUSH}, or else the name of another variant of
 *     the cluster
 * @param runtime the name that {@code --runtime} takes
 */
public record SummaryRun(
    Path directory, String cluster, String flush, String runtime, Results results) {

  /** Returns whether its times are virtual, so that they say nothing about speed. */
  public boolean simulated() {
    return runtime.equals(Servers.SIMULATION);
  }

  /** Returns the heading of its figures. Simulated and real runs are never added up. */
  String title() {
    return simulated() ? cluster + ", simulated" : cluster;
  }
}
