package org.ordeal.simulation.kernel;

import java.util.concurrent.Future;

/**
 * Ends the timed waits of threads. A timeout is a little late, as on a real machine. A thread that
 * keeps polling in vain waits about as long as it has done so, up to a tenth of a second, as it
 * could on a busy machine: such threads would otherwise make most of all steps. A poll is in vain
 * unless it leads to a send or a store, by the poller or by a thread that it has woken.
 */
final class Timeouts {

  static final long NEVER_NANOS = Long.MAX_VALUE / 4;

  /** Mean time by which a timeout is late, as with Linux's default timer slack. */
  private static final long LATE_NANOS = 50_000;

  /** A long timeout may be later, by a hundredth of its length and at most about this. */
  private static final long MAX_SLACK_NANOS = 1 << 22;

  /** Mean time by which a thread is late that has long polled in vain. */
  private static final long MAX_POLL_NANOS = 100_000_000;

  private final Dice dice;
  private final Alarms alarms;

  /** One timed wait. */
  static final class TimedWait {
    private final Alarms.Alarm alarm;
    private final long timelyNanos;

    private TimedWait(Alarms.Alarm alarm, long timelyNanos) {
      this.alarm = alarm;
      this.timelyNanos = timelyNanos;
    }

    void endOnTime() {
      alarm.advance(timelyNanos);
    }
  }

  Timeouts(Dice dice, Alarms alarms) {
    this.dice = dice;
    this.alarms = alarms;
  }

  Future<?> add(SimulatedThread thread, long nowNanos, long delayNanos, Runnable action) {
    long delay = Math.min(delayNanos, NEVER_NANOS);
    long idleNanos = thread.idleNanos;
    long slack = Math.clamp(Long.highestOneBit(delay / 128), LATE_NANOS, MAX_SLACK_NANOS);
    long timely = dice.nextPoint(thread.family, nowNanos + delay + LATE_NANOS / 2, slack);
    long due = delay < idleNanos ? Math.max(timely, lateWakeUp(thread, nowNanos)) : timely;
    long stores = thread.process.pollers.stores();
    thread.idleNanos = 0; // stays so if something else ends the wait
    thread.causedWork = false;
    Alarms.Alarm alarm =
        alarms.add(
            due,
            () -> {
              boolean inVain =
                  !thread.causedWork
                      && (!thread.sleeping || stores == thread.process.pollers.stores());
              long idle = idleNanos + delay + due - timely;
              thread.idleNanos = inVain ? Math.min(MAX_POLL_NANOS, idle) : 0;
              action.run();
              thread.cause = thread;
            });
    thread.timedWait = new TimedWait(alarm, timely);
    if (thread.sleeping && due > timely) {
      thread.process.pollers.add(alarm, timely, delay);
    }
    return alarm;
  }

  private long lateWakeUp(SimulatedThread poller, long nowNanos) {
    long cellNanos = Math.max(1, Long.highestOneBit(poller.idleNanos / 2));
    return dice.nextPoint(poller.family, nowNanos + poller.idleNanos * 3 / 4, cellNanos);
  }
}
