package org.ordeal.remoting;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Estimated bytes that all connections of a server hold together. The last quarter is kept for
 * small amounts, so that a flood of large messages does not stop heartbeats. Thread-safe.
 */
final class MemoryBudget {
  private static final int SMALL_BYTES = 8 << 10;

  private final long limit = Runtime.getRuntime().maxMemory() / 4;
  private final AtomicLong used = new AtomicLong();

  /** Takes bytes unless the budget is used up; so one amount may exceed it. */
  boolean take(long bytes) {
    var taken =
        used.getAndAdd(bytes) < (bytes <= SMALL_BYTES ? limit : limit / 4 * 3) || bytes <= 0;
    if (!taken) {
      release(bytes);
    }
    return taken;
  }

  void release(long bytes) {
    used.addAndGet(-bytes);
  }

  boolean isHalfFree() {
    return used.get() < limit / 2;
  }
}
