package org.ordeal.store;

import java.util.concurrent.atomic.LongAdder;

/** Counters of the commit log since it was opened, and its waits for the disk. Thread-safe. */
public final class LogMeter {

  private final LongAdder forces = new LongAdder();

  private volatile long ioSince;

  void forced() {
    forces.increment();
  }

  void ioStarted() {
    ioSince = System.nanoTime() | 1;
  }

  void ioEnded() {
    ioSince = 0;
  }

  /** Returns how long the running write has waited, in nanoseconds; 0 where there is none. */
  public long stalledNanos() {
    var since = ioSince;
    return since == 0 ? 0 : System.nanoTime() - since;
  }

  public long forces() {
    return forces.sum();
  }
}
