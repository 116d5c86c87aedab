package org.ordeal.runner.clock;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * A clock that jumps over the time in which every thread waits. One thread runs at a time, in an
 * order that does not depend on the machine; the thread that made the clock is the first.
 *
 * <p>As with the real clock, a condition is tested again only after a {@link #signal}.
 */
public final class SimulatedClock implements RunClock {

  private final long startMillis = System.currentTimeMillis();
  private final long readingNanos;
  private final List<Waiter> waiters = new ArrayList<>();
  private long nanos;

  private static final class Waiter {
    final BooleanSupplier condition;
    final long untilNanos;
    final Semaphore turn = new Semaphore(0);
    boolean signalled;

    Waiter(BooleanSupplier condition, long untilNanos) {
      this.condition = condition;
      this.untilNanos = untilNanos;
    }
  }

  /** Creates a clock on which each reading takes a microsecond, so that no two are equal. */
  public SimulatedClock() {
    this(1_000);
  }

  public SimulatedClock(long readingNanos) {
    this.readingNanos = readingNanos;
  }

  @Override
  public synchronized long nanos() {
    nanos += readingNanos;
    return nanos;
  }

  @Override
  public long originNanos() {
    return 0;
  }

  @Override
  public long startMillis() {
    return startMillis;
  }

  @Override
  public synchronized void start(String name, Task task) {
    Waiter first = new Waiter(() -> true, nanos);
    waiters.add(first);
    Thread.ofVirtual()
        .name(name)
        .start(
            () -> {
              try {
                first.turn.acquire();
                task.run();
              } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
              } finally {
                passTurn();
              }
            });
  }

  @Override
  public boolean await(BooleanSupplier condition, long untilNanos) throws InterruptedException {
    Waiter waiter = new Waiter(condition, untilNanos);
    synchronized (this) {
      if (condition.getAsBoolean() || untilNanos <= nanos) {
        return condition.getAsBoolean();
      }
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      waiters.add(waiter);
      passTurn();
    }
    waiter.turn.acquire();
    if (untilNanos == Long.MAX_VALUE && !waiter.signalled) {
      throw new AssertionError("All threads wait without a bound: a deadlock, or a lost signal.");
    }
    return condition.getAsBoolean();
  }

  @Override
  public synchronized void signal() {
    waiters.forEach(waiter -> waiter.signalled = true);
  }

  /** Resumes a thread whose condition holds, or else the one with the earliest bound. */
  private synchronized void passTurn() {
    waiters.forEach(waiter -> waiter.signalled &= waiter.condition.getAsBoolean());
    waiters.stream()
        .min(Comparator.comparingLong(waiter -> waiter.signalled ? -1 : waiter.untilNanos))
        .ifPresent(
            next -> {
              if (!next.signalled && next.untilNanos != Long.MAX_VALUE) {
                nanos = Math.max(nanos, next.untilNanos);
              }
              waiters.remove(next);
              next.turn.release();
            });
  }
}
