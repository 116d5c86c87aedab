package org.ordeal.stores.trial;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** The clock of the broker's timers and delays. Thread-safe. */
public final class TrialClock {
  /** The system property with the milliseconds by which this clock is ahead at the start. */
  public static final String SHIFT = "ordeal.clock.shift";

  private static final AtomicLong SHIFT_MILLIS = new AtomicLong(Long.getLong(SHIFT, 0));

  private TrialClock() {}

  /** Stands in for {@link System#currentTimeMillis}. */
  public static long currentTimeMillis() {
    return System.currentTimeMillis() + SHIFT_MILLIS.get();
  }

  static void advance(Duration time) {
    SHIFT_MILLIS.addAndGet(time.toMillis());
  }
}
