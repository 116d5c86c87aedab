package org.ordeal.simulation.kernel;

import java.util.ArrayList;
import java.util.List;

/**
 * The threads of one process that poll by sleeping, and that the {@link Kernel} lets sleep longer
 * than they have asked for. They are on time again as soon as the process stores something.
 */
final class LatePollers {
  private final List<LatePoller> late = new ArrayList<>();
  private long stores;

  private record LatePoller(Alarms.Alarm alarm, long timelyNanos, long periodNanos) {}

  void add(Alarms.Alarm alarm, long timelyNanos, long periodNanos) {
    late.removeIf(poller -> poller.alarm().isDone());
    late.add(new LatePoller(alarm, timelyNanos, periodNanos));
  }

  /** Returns a number that grows whenever the process stores something. */
  long stores() {
    return stores;
  }

  /** Wakes each thread when it would have polled next. */
  void hurry(long nowNanos) {
    stores++;
    while (!late.isEmpty()) {
      LatePoller poller = late.removeLast();
      long period = Math.max(1, poller.periodNanos());
      long missed = Math.max(0, Math.ceilDiv(nowNanos - poller.timelyNanos(), period));
      poller.alarm().advance(poller.timelyNanos() + missed * period);
    }
  }
}
