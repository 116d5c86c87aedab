package org.ordeal.remoting;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the log lines that clients can cause to one a second. Thread-safe. */
final class LogThrottle {
  private static final long INTERVAL_NANOS = 1_000_000_000L;

  private final AtomicLong lastLogged = new AtomicLong(System.nanoTime() - INTERVAL_NANOS);

  /** Returns whether a line may be logged now. */
  boolean allows() {
    long now = System.nanoTime();
    long last = lastLogged.get();
    return now - last >= INTERVAL_NANOS && lastLogged.compareAndSet(last, now);
  }
}
