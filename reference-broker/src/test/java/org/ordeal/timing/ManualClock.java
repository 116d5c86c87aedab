package org.ordeal.timing;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A clock that stands still, and runs periodic tasks only when a test advances it. */
public final class ManualClock implements ServerClock {
  private record Periodic(ScheduledExecutorService thread, Runnable task) {}

  private final long startMillis = System.currentTimeMillis();
  private final AtomicLong elapsedNanos = new AtomicLong();
  private final List<Periodic> tasks = new CopyOnWriteArrayList<>();

  @Override
  public long millis() {
    return startMillis + TimeUnit.NANOSECONDS.toMillis(nanos());
  }

  @Override
  public long nanos() {
    return elapsedNanos.get();
  }

  @Override
  public void repeat(ScheduledExecutorService thread, Duration pause, Runnable task) {
    tasks.add(new Periodic(thread, task));
  }

  /** Moves the time, then runs each periodic task once on its own thread, and waits for it. */
  public void advance(Duration time) {
    elapsedNanos.addAndGet(time.toNanos());
    tasks.removeIf(each -> each.thread().isShutdown());
    for (var each : tasks) {
      CompletableFuture.runAsync(each.task(), each.thread()).orTimeout(1, TimeUnit.MINUTES).join();
    }
  }

  /**
   * Advances by seconds until a condition holds. After ten of them only the tasks are run again, so
   * that a slow machine cannot make later timers fire.
   */
  public void advanceUntil(Callable<Boolean> condition) {
    long end = nanos() + Duration.ofSeconds(10).toNanos();
    Polling.await()
        .until(
            () -> {
              advance(Duration.ofSeconds(nanos() < end ? 1 : 0));
              return condition.call();
            });
  }

  /** Queues each periodic task once on its own thread, and does not wait. */
  public void queueTasks() {
    tasks.forEach(each -> each.thread().execute(each.task()));
  }
}
