package org.ordeal.timing;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One thread for background work. A task that fails is logged, and later tasks still run. */
public final class Worker implements Executor, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

  /** Periodic work; after a failure it is tried again in the next period. */
  @FunctionalInterface
  public interface Task {
    void run() throws Exception;
  }

  private final String name;
  private final ServerClock clock;
  private final ScheduledExecutorService thread;

  public Worker(String name, ServerClock clock) {
    this.name = name;
    this.clock = clock;
    this.thread =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name(name).factory());
  }

  public void repeat(Duration pause, Task task) {
    clock.repeat(thread, pause, () -> run(task));
  }

  /** Queues a task, and returns false if this worker has been stopped. */
  public boolean offer(Runnable task) {
    try {
      thread.execute(() -> run(task::run));
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  /** Queues a task, or drops it if this worker has been stopped. */
  @Override
  public void execute(Runnable task) {
    offer(task);
  }

  private void run(Task task) {
    try {
      task.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception | OutOfMemoryError e) {
      LOG.error("A task of {} has failed.", name, e);
    }
  }

  /** Stops after the queued tasks, without an interrupt. Returns whether they ended in time. */
  public boolean finish(Duration limit) {
    thread.shutdown();
    try {
      return thread.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Stops at once, and interrupts the running task. */
  @Override
  public void close() {
    thread.shutdownNow();
  }
}
