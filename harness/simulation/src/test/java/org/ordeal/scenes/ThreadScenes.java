package org.ordeal.scenes;

import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.ordeal.simulation.kernel.ProcessClock;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.kernel.Tripwire;

/**
 * Threads, clocks and processes. Each sleep is in virtual time: it is under test, and takes no real
 * time.
 */
public final class ThreadScenes {
  private static final List<String> NAMES = new ArrayList<>();

  private ThreadScenes() {}

  public static Object sleepForADay() throws InterruptedException {
    Instant before = Instant.now();
    Thread.sleep(Duration.ofDays(1));
    return Duration.between(before, Instant.now()).toHours();
  }

  public static Object race() {
    StringBuilder order = new StringBuilder();
    try (ExecutorService pool = Executors.newFixedThreadPool(4)) {
      for (int task = 0; task < 40; task++) {
        int number = task;
        pool.execute(
            () -> {
              synchronized (order) {
                order.append(number).append(' ');
              }
            });
      }
    }
    return order + " " + new Random().nextInt() + " " + UUID.randomUUID() + " " + System.nanoTime();
  }

  /** Returns the files, and a random number from after their making. */
  public static Object makeTemporaryFiles() throws IOException {
    File old = File.createTempFile("scene", ".so");
    return old + " " + Files.createTempFile("scene", ".so") + " " + new Random().nextLong();
  }

  public static Object loseAnUpdate() {
    long[] counter = {0};
    try (ExecutorService pool = Executors.newFixedThreadPool(2)) {
      for (int thread = 0; thread < 2; thread++) {
        pool.execute(
            () -> {
              for (int i = 0; i < 5_000; i++) {
                long read = counter[0];
                counter[0] = read + Long.signum(System.nanoTime());
              }
            });
      }
    }
    return counter[0] < 10_000;
  }

  public static Object waitAndNotify() throws InterruptedException {
    List<String> box = new ArrayList<>();
    new Thread(
            () -> {
              synchronized (box) {
                box.add("told");
                box.notifyAll();
              }
            })
        .start();
    synchronized (box) {
      while (box.isEmpty()) {
        box.wait();
      }
      return box.getFirst();
    }
  }

  public static Object timeOutAFuture() throws InterruptedException, ExecutionException {
    return new CompletableFuture<String>().completeOnTimeout("late", 1, TimeUnit.HOURS).get();
  }

  public static Object keepStaticsApart() throws InterruptedException {
    NAMES.add("first");
    System.setProperty("owner", "first");
    List<Object> seen = new ArrayList<>();
    Stage.start(
        () -> {
          NAMES.add("second");
          seen.add(List.copyOf(NAMES));
          seen.add(System.getProperty("owner", "nobody"));
        });
    Thread.sleep(1_000);
    return NAMES + " " + seen;
  }

  public static Object forgetAKilledHeap() throws InterruptedException {
    List<WeakReference<Object>> heap = new ArrayList<>();
    SimulatedProcess other =
        Stage.start(
            () -> {
              Object blocker = new Object();
              heap.add(new WeakReference<>(blocker));
              while (true) {
                LockSupport.parkNanos(blocker, TimeUnit.DAYS.toNanos(1));
              }
            });
    Thread.sleep(1_000);
    other.kill();
    System.gc();
    return heap.getFirst().refersTo(null);
  }

  public static Object keepHandlersApart() throws InterruptedException {
    List<String> seen = new ArrayList<>();
    Thread.setDefaultUncaughtExceptionHandler((_, failure) -> seen.add(failure.toString()));
    Stage.start(() -> seen.add("other: " + Thread.getDefaultUncaughtExceptionHandler()));
    Thread.sleep(1_000);
    new Thread(
            () -> {
              throw new IllegalStateException();
            })
        .start();
    Thread.sleep(1_000);
    return seen;
  }

  private static Object end(boolean kill) throws InterruptedException {
    List<String> seen = new ArrayList<>();
    SimulatedProcess other =
        Stage.start(
            () -> {
              Runtime.getRuntime().addShutdownHook(new Thread(() -> seen.add("hook")));
              try {
                Thread.sleep(5_000);
              } finally {
                seen.add("finally");
              }
            });
    Thread.sleep(1_000);
    if (kill) {
      other.kill();
    } else {
      other.terminate();
    }
    Thread.sleep(10_000);
    return other.exitCode().orElseThrow() + " " + seen;
  }

  public static Object kill() throws InterruptedException {
    return end(true);
  }

  public static Object terminate() throws InterruptedException {
    return end(false);
  }

  public static Object pause() throws InterruptedException {
    AtomicInteger ticks = new AtomicInteger();
    SimulatedProcess other =
        Stage.start(
            () -> {
              while (true) {
                Thread.sleep(1_000);
                ticks.incrementAndGet();
              }
            });
    Thread.sleep(2_500);
    other.pause();
    Thread.sleep(60_000);
    int paused = ticks.get();
    other.resume();
    Thread.sleep(500);
    return paused + " " + ticks.get();
  }

  /** Starts a process with two threads that count their rounds, and the errors that they meet. */
  private static SimulatedProcess counting(
      AtomicInteger inside, AtomicInteger outside, AtomicInteger errors) {
    return Stage.start(
        () -> {
          new Thread(() -> repeat(() -> guarded(inside), errors)).start();
          repeat(() -> outside.compareAndSet(outside.get(), outside.get() + 1), errors);
        });
  }

  private static void guarded(AtomicInteger rounds) {
    rounds.compareAndSet(rounds.get(), rounds.get() + 1);
  }

  private static void repeat(Runnable round, AtomicInteger errors) {
    while (true) {
      try {
        Thread.sleep(200);
        round.run();
      } catch (OutOfMemoryError | InterruptedException failed) {
        errors.incrementAndGet();
      }
    }
  }

  public static Object failAThread() throws InterruptedException {
    AtomicInteger errors = new AtomicInteger();
    SimulatedProcess other = counting(new AtomicInteger(), new AtomicInteger(), errors);
    var nowhere = new Tripwire(other, Tripwire.TripEffect.ERROR, "ThreadScenes.unknown", 1);
    Thread.sleep(5_000);
    var wire = new Tripwire(other, Tripwire.TripEffect.ERROR, "ThreadScenes.guarded", 1);
    Thread.sleep(5_000);
    return "%s %s %s"
        .formatted(
            nowhere.tripped().isPresent(),
            errors,
            wire.tripped().orElseThrow().contains("at ThreadScenes.guarded"));
  }

  public static Object pauseAThread() throws InterruptedException {
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger outside = new AtomicInteger();
    SimulatedProcess other = counting(inside, outside, new AtomicInteger());
    var wire = new Tripwire(other, Tripwire.TripEffect.PAUSE, "ThreadScenes.guarded", 1);
    Thread.sleep(10_000);
    String paused = (inside.get() <= 5) + " " + (outside.get() > 25);
    wire.remove();
    Thread.sleep(10_000);
    return paused + " " + (inside.get() > 25);
  }

  public static Object shiftAClock() throws InterruptedException {
    ProcessClock clock = new ProcessClock();
    clock.shift(Duration.ofHours(3).toMillis(), 0);
    AtomicLong seen = new AtomicLong();
    long own = System.currentTimeMillis();
    Stage.start(clock, () -> seen.set(System.currentTimeMillis()));
    Thread.sleep(1_000);
    return Duration.ofMillis(seen.get() - own).toHours();
  }

  public static Object spinUntilATimer() throws InterruptedException {
    AtomicBoolean due = new AtomicBoolean();
    CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS).execute(() -> due.set(true));
    while (!due.get()) {
      Thread.onSpinWait();
    }
    Thread.sleep(1);
    return "left";
  }

  public static Object workForLong() throws InterruptedException {
    long rounds = 0;
    while (rounds < 6_000_000) {
      rounds++;
    }
    Thread.sleep(1);
    return rounds;
  }

  public static Object workInTwoLoops() throws InterruptedException {
    long rounds = 0;
    while (rounds < 5_002_000) {
      rounds++;
    }
    return rounds + count(1_000_000);
  }

  private static long count(long most) throws InterruptedException {
    long rounds = 0;
    while (rounds < most) {
      rounds++;
    }
    Thread.sleep(1);
    return rounds;
  }

  public static Object workUntilKilled() throws InterruptedException {
    SimulatedProcess other = Stage.start(() -> count(Long.MAX_VALUE));
    Thread.sleep(60_000);
    other.kill();
    return "killed";
  }

  /** The loop spins at first, so the brake learns of it. Then it has work. */
  public static Object spinAndThenWork() throws InterruptedException {
    AtomicBoolean due = new AtomicBoolean();
    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> due.set(true));
    drain(due, 1);
    long start = System.nanoTime();
    drain(due, 100_000);
    return System.nanoTime() - start < 100_000_000;
  }

  private static void drain(AtomicBoolean due, long entries) throws InterruptedException {
    ByteBuffer queue = ByteBuffer.allocateDirect(Long.BYTES);
    for (long done = 0; done < entries; done += due.get() ? 1 : 0) {
      if (due.get()) {
        queue.putLong(0, done);
      }
    }
    Thread.sleep(1);
  }

  public static Object pollInVain() throws InterruptedException {
    long longest = 0;
    int polls = 0;
    for (long start = System.nanoTime(), now = start; now - start < 10_000_000_000L; polls++) {
      Thread.sleep(1);
      longest = Math.max(longest, System.nanoTime() - now);
      now = System.nanoTime();
    }
    return (polls < 200) + " " + (longest < 160_000_000);
  }

  public static Object pollForAStore() throws InterruptedException {
    ByteBuffer log = ByteBuffer.allocateDirect(Long.BYTES);
    CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS)
        .execute(() -> log.putLong(0, System.nanoTime()));
    while (log.getLong(0) == 0) {
      Thread.sleep(1);
    }
    return System.nanoTime() - log.getLong(0) < 6_000_000;
  }

  public static Object deadlock() throws InterruptedException {
    new CountDownLatch(1).await();
    return "woken";
  }
}
