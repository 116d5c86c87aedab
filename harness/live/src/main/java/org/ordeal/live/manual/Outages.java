package org.ordeal.live.manual;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Times in which steady traffic got no acknowledgement. Thread-safe. */
final class Outages {

  /** Shortest outage: shorter gaps also occur on a busy machine. */
  private static final long LEAST_MILLIS = 1_000;

  /** Shortest outage in send intervals: a slow stream has gaps without any fault. */
  private static final int LEAST_INTERVALS = 5;

  private static final int MOST = 50;
  private static final long NEVER = Long.MIN_VALUE;

  private final Deque<ClusterState.Outage> over = new ArrayDeque<>();
  private long last = NEVER;
  private long least = LEAST_MILLIS;

  synchronized void acknowledged(long nanos) {
    long now = nanos / 1_000_000;
    if (last != NEVER && now - last >= least) {
      over.add(new ClusterState.Outage(last, (Long) now));
      if (over.size() > MOST) {
        over.removeFirst();
      }
    }
    last = Math.max(last, now);
  }

  /** Notes that nothing is sent for a while, which is no outage. */
  synchronized void pause() {
    last = NEVER;
  }

  /** Returns every outage so far, oldest first; the last may still go on. */
  synchronized List<ClusterState.Outage> until(long nanos, int perSecond) {
    least = Math.max(LEAST_MILLIS, LEAST_INTERVALS * 1_000L / Math.max(1, perSecond));
    List<ClusterState.Outage> all = new ArrayList<>(over);
    if (last != NEVER && nanos / 1_000_000 - last >= least) {
      all.add(new ClusterState.Outage(last, null));
    }
    return all;
  }
}
