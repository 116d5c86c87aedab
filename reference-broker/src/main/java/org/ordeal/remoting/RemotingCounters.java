package org.ordeal.remoting;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counters of one endpoint. Thread-safe. */
public final class RemotingCounters {
  private static final long LOG_INTERVAL_NANOS = 1_000_000_000L;

  private final LongAdder corruptFrames = new LongAdder();

  private final AtomicLong lastLogged = new AtomicLong(System.nanoTime() - LOG_INTERVAL_NANOS);

  public long corruptFrames() {
    return corruptFrames.sum();
  }

  /** Counts a corrupt frame; true at most once a second, when it may be logged. */
  boolean corrupt() {
    corruptFrames.increment();
    long now = System.nanoTime();
    long last = lastLogged.get();
    return now - last >= LOG_INTERVAL_NANOS && lastLogged.compareAndSet(last, now);
  }
}
