package org.ordeal.simulation.hooks;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.ordeal.simulation.kernel.JdkThreads;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.kernel.SimulatedThread;

/** Keeps work out of the common {@link ForkJoinPool}, whose threads belong to the whole JVM. */
public final class PoolHooks {

  private PoolHooks() {}

  @Diverts("java/util/concurrent/ForkJoinPool.execute")
  public static void execute(ForkJoinPool pool, Runnable task) {
    new Thread(task, "ForkJoinPool.commonPool-worker").start();
  }

  @Diverts("java/util/concurrent/ForkJoinPool.schedule")
  public static ScheduledFuture<?> schedule(
      ForkJoinPool pool, Runnable task, long delay, TimeUnit unit) {
    return timer().schedule(task, delay, unit);
  }

  @Diverts("java/util/concurrent/CompletableFuture.arrangeTimeout")
  public static void arrangeTimeout(CompletableFuture<?> future, long nanos, Object onTimeout) {
    ScheduledFuture<?> timeout =
        timer().schedule((Runnable) onTimeout, nanos, TimeUnit.NANOSECONDS);
    var _ = future.whenComplete((_, _) -> timeout.cancel(false));
  }

  @Diverts("java/util/concurrent/CompletableFuture$DelayedExecutor.execute")
  public static void executeLater(Object delayed, Runnable task) {
    Runnable submission = () -> JdkThreads.baseExecutor(delayed).execute(task);
    var _ = timer().schedule(submission, JdkThreads.delayNanos(delayed), TimeUnit.NANOSECONDS);
  }

  /** Its thread would wait in real time. */
  @Diverts("java/util/concurrent/ForkJoinPool.startDelayScheduler")
  public static Object startDelayScheduler(ForkJoinPool pool) {
    SimulatedThread caller = SimulatedThread.caller();
    throw caller
        .kernel()
        .abort(
            caller.process().name()
                + " delays tasks in a ForkJoinPool, which cannot be simulated.");
  }

  private static ScheduledThreadPoolExecutor timer() {
    return SimulatedProcess.current()
        .service(
            ScheduledThreadPoolExecutor.class,
            () -> {
              var timer = new ScheduledThreadPoolExecutor(1, body -> new Thread(body, "delays"));
              timer.setRemoveOnCancelPolicy(true);
              return timer;
            });
  }

  @Diverts(value = "java/util/stream/AbstractPipeline.isParallel", when = "inside")
  public static boolean isParallel(Object stream) {
    return false;
  }
}
