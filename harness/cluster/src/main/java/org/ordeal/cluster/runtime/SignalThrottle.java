package org.ordeal.cluster.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.ordeal.faults.Throttle;

/**
 * Stops and resumes a process, many times a second: the throttle that needs no rights. It is
 * coarser than a quota, since a process that has nothing to do is stopped as well.
 */
public final class SignalThrottle implements Throttle {

  private static final long PERIOD_MICROS = 50_000;

  private final BooleanSupplier halt;
  private final Runnable go;
  private final long runs;
  private final CountDownLatch ended = new CountDownLatch(1);
  private final AtomicLong stops = new AtomicLong();
  private final Thread thread;

  /**
   * Starts to throttle.
   *
   * @param halt stops the process and returns whether there was one to stop
   * @param go resumes the process, unless a fault has paused it
   */
  public SignalThrottle(String name, double share, BooleanSupplier halt, Runnable go) {
    this.halt = halt;
    this.go = go;
    this.runs = Math.max(500, Math.round(share * PERIOD_MICROS));
    this.thread = Thread.ofPlatform().name("throttle-" + name).daemon().start(this::alternate);
  }

  private void alternate() {
    try {
      boolean over = false;
      while (!over) {
        boolean stopped = halt.getAsBoolean();
        stops.addAndGet(stopped ? 1 : 0);
        over = ended.await(PERIOD_MICROS - runs, TimeUnit.MICROSECONDS);
        go.run();
        over = over || ended.await(runs, TimeUnit.MICROSECONDS);
      }
    } catch (InterruptedException e) {
      go.run();
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public String means() {
    return "by SIGSTOP and SIGCONT in turns";
  }

  @Override
  public long waits() {
    return stops.get();
  }

  @Override
  public void end() {
    ended.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
