package org.ordeal.runner.clock;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The machine's monotonic clock, with virtual threads. */
final class SystemClock implements RunClock {

  private final long originNanos = System.nanoTime();
  private final long startMillis = System.currentTimeMillis();

  @Override
  public long nanos() {
    return System.nanoTime() - originNanos;
  }

  @Override
  public long originNanos() {
    return originNanos;
  }

  @Override
  public long startMillis() {
    return startMillis;
  }

  @Override
  public void start(String name, Task task) {
    Thread.ofVirtual()
        .name(name)
        .start(
            () -> {
              try {
                task.run();
              } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
              }
            });
  }

  @Override
  public synchronized boolean await(BooleanSupplier condition, long untilNanos)
      throws InterruptedException {
    while (!condition.getAsBoolean()) {
      long left = untilNanos - nanos();
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return true;
  }

  @Override
  public synchronized void signal() {
    notifyAll();
  }
}
