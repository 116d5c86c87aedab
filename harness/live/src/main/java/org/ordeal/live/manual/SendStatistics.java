package org.ordeal.live.manual;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.live.manual.ClusterState.Outage;
import org.ordeal.live.manual.ClusterState.ReadBack;
import org.ordeal.workloads.client.SendOutcome;
import org.ordeal.workloads.client.SendOutcome.Certainty;

/**
 * Counts and outages of the live page's own sends. Times are in nanoseconds since the cluster was
 * launched. Thread-safe.
 */
final class SendStatistics {
  /** Shortest outage: shorter gaps also occur on a busy machine. */
  private static final long MIN_OUTAGE_MILLIS = 1_000;

  /** Shortest outage in send intervals: a slow stream has gaps without any fault. */
  private static final int MIN_OUTAGE_INTERVALS = 5;

  private static final int MAX_OUTAGES = 50;
  private static final long NEVER = Long.MIN_VALUE;

  /** Rate of the steady traffic in messages a second, 0 for none. */
  volatile int perSecond;

  volatile @Nullable ReadBack lastRead;

  /** The reason of the last send that was not acknowledged. */
  volatile String lastFailure = "none";

  private final Deque<Outage> outages = new ArrayDeque<>();
  private long acknowledged;
  private long refused;
  private long unknown;
  private boolean steady;
  private long acknowledgedMillis = NEVER;

  synchronized void add(SendOutcome outcome, long nanos) {
    switch (outcome.kind()) {
      case ACKNOWLEDGED -> acknowledged++;
      case FAILED -> refused++;
      case WEAKER, INDETERMINATE -> unknown++;
    }
    if (outcome.kind() != Certainty.ACKNOWLEDGED) {
      lastFailure = outcome.reason();
      return;
    }
    if (isOutage(nanos)) {
      outages.add(new Outage(acknowledgedMillis, nanos / 1_000_000));
      if (outages.size() > MAX_OUTAGES) {
        outages.removeFirst();
      }
    }
    acknowledgedMillis = steady ? Math.max(acknowledgedMillis, nanos / 1_000_000) : NEVER;
  }

  private boolean isOutage(long nanos) {
    long intervals = MIN_OUTAGE_INTERVALS * 1_000L / Math.max(1, perSecond);
    return acknowledgedMillis != NEVER
        && nanos / 1_000_000 - acknowledgedMillis >= Math.max(MIN_OUTAGE_MILLIS, intervals);
  }

  /**
   * Notes whether steady traffic runs from now on. A pause is no outage, but an outage goes on
   * through a pause unless the rate is 0.
   */
  synchronized void steady(boolean running, long nanos) {
    steady = running;
    if (perSecond == 0 || !isOutage(nanos)) {
      acknowledgedMillis = NEVER;
    }
  }

  synchronized ClusterState.Messages messages(long nanos) {
    List<Outage> all = new ArrayList<>(outages);
    if (isOutage(nanos)) {
      all.add(new Outage(acknowledgedMillis, null));
    }
    return new ClusterState.Messages(perSecond, all, acknowledged, refused, unknown, lastRead);
  }
}
