package org.ordeal.campaigns.matrix;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Estimates from the tasks that have ended how long the others take. Thread-safe. */
public final class TimeLeft {
  private final int tasks;
  private final LongSupplier nanos;
  private final long begun;
  private final AtomicInteger ended = new AtomicInteger();

  /**
   * Begins to measure.
   *
   * @param tasks how many there are, of like length
   * @param nanos the clock, as {@link System#nanoTime}
   */
  public TimeLeft(int tasks, LongSupplier nanos) {
    this.tasks = tasks;
    this.nanos = nanos;
    this.begun = nanos.getAsLong();
  }

  /** Notes the end of a task; returns the estimate in words, empty after the last task. */
  public String afterAnother() {
    int done = ended.incrementAndGet();
    long minutes =
        TimeUnit.NANOSECONDS.toMinutes((nanos.getAsLong() - begun) / done * (tasks - done));
    if (done >= tasks) {
      return "";
    }
    if (minutes < 1) {
      return "less than a minute left";
    }
    return minutes < 60
        ? "about %d min left".formatted(minutes)
        : "about %d h %d min left".formatted(minutes / 60, minutes % 60);
  }
}
