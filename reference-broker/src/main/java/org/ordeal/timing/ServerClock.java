package org.ordeal.timing;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Time for all timers of a broker or NameServer. Tests use a clock that they advance.
 *
 * <p>Timeouts of Raft, of connections and of the disk stay on the system's clock: they wait for
 * real work. Thread-safe.
 */
public interface ServerClock {
  /** The system's time. */
  ServerClock SYSTEM = new ServerClock() {};

  /** Returns the wall-clock time in milliseconds since 1970. It may jump in both directions. */
  default long millis() {
    return System.currentTimeMillis();
  }

  /** Returns the monotonic time in nanoseconds, for differences only. */
  default long nanos() {
    return System.nanoTime();
  }

  /** Runs a task on a thread after each pause, until the thread is shut down. */
  default void repeat(ScheduledExecutorService thread, Duration pause, Runnable task) {
    long millis = Math.max(1, pause.toMillis());
    var _ = thread.scheduleWithFixedDelay(task, millis, millis, TimeUnit.MILLISECONDS);
  }
}
