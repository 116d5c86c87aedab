package org.ordeal.scenes;

import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.ordeal.simulation.kernel.SimulatedThread;

/** Programs that differ as two builds do, and races that the scheduler must still find. */
public final class PairScenes {
  private static final int ROUNDS = 2_000;

  private PairScenes() {}

  /** Code that only the changed build has. */
  private static final class Addition {
    private final AtomicLong looks = new AtomicLong();

    void run() {
      synchronized (looks) {
        looks.compareAndSet(looks.get(), System.nanoTime() + new Random().nextInt());
      }
    }
  }

  public static Object baseline() throws InterruptedException {
    return serve(() -> {});
  }

  /** The same with one more thread, lock, look at the clock and source of random numbers. */
  public static Object changedBuild() throws InterruptedException {
    Addition addition = new Addition();
    try (ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "added"))) {
      var _ = timer.scheduleAtFixedRate(addition::run, 0, 3, TimeUnit.MILLISECONDS);
      return serve(addition::run);
    }
  }

  /** Returns a random number and a time for each of some requests to a pool. */
  private static String serve(Runnable inEachRequest) throws InterruptedException {
    StringBuilder answers = new StringBuilder();
    Random random = new Random();
    try (ExecutorService pool = Executors.newFixedThreadPool(4, task -> new Thread(task, "pool"))) {
      for (int request = 0; request < 200; request++) {
        pool.execute(
            () -> {
              inEachRequest.run();
              answers.append(random.nextInt(1_000) + "@" + System.nanoTime() + " ");
            });
        Thread.sleep(20);
      }
    }
    return answers.toString();
  }

  /** Returns how often a thread sees a task between its hand-over to a pool and its start. */
  public static Object seeAHandOver() throws InterruptedException {
    int[] waiting = {0};
    int[] seen = {0};
    try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
      Thread observer = new Thread(() -> repeat(() -> seen[0] += waiting[0]), "observer");
      observer.start();
      repeat(
          () -> {
            waiting[0] = 1;
            pool.execute(() -> waiting[0] = 0);
          });
      observer.join();
    }
    return seen[0];
  }

  private static void repeat(Runnable round) {
    Random random = new Random();
    for (int i = 0; i < ROUNDS; i++) {
      SimulatedThread.caller().didSend();
      LockSupport.parkNanos(random.nextLong(500_000, 1_500_000));
      round.run();
    }
  }

  /** Returns whether a park waits after a sleep, and whether an unpark during a sleep ends one. */
  public static Object parkAfterASleep() throws InterruptedException {
    Thread.sleep(1);
    boolean waits = parks();
    Thread sleeper = Thread.currentThread();
    new Thread(() -> LockSupport.unpark(sleeper)).start();
    Thread.sleep(50);
    return waits + " " + parks();
  }

  private static boolean parks() {
    long before = System.nanoTime();
    LockSupport.parkNanos(200_000);
    return System.nanoTime() - before >= 200_000;
  }

  /** Returns whether a thread that hands out work at a steady rate is never much too late. */
  public static Object paceALoad() {
    long latest = 0;
    try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
      long start = System.nanoTime();
      for (long turn = 1; turn <= 200; turn++) {
        long due = start + turn * 20_000_000;
        for (long left; (left = due - System.nanoTime()) > 0; ) {
          LockSupport.parkNanos(left);
        }
        latest = Math.max(latest, System.nanoTime() - due);
        pool.execute(() -> SimulatedThread.caller().didSend());
      }
    }
    return latest < 15_000_000;
  }

  /** Returns whether a server that never waits for long is slowed down. */
  public static Object serveInAHotLoop() throws InterruptedException {
    return requestsInAMinute(10_000) < 400_000;
  }

  /** Returns whether a server that works each millisecond keeps its pace. */
  public static Object serveSteadily() throws InterruptedException {
    return requestsInAMinute(1_000_000) > 50_000;
  }

  private static long requestsInAMinute(long pauseNanos) throws InterruptedException {
    long[] requests = {0};
    Stage.start(
        () -> {
          Thread.currentThread().setName("pull-1");
          while (true) {
            requests[0]++;
            SimulatedThread.caller().didSend();
            LockSupport.parkNanos(pauseNanos);
          }
        });
    Thread.sleep(60_000);
    return requests[0];
  }
}
