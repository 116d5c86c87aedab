package org.ordeal.runner.clock;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The time of one run or audit. Every thread of a run starts and waits through its clock, so that a
 * test can skip the time in which all of them wait. Thread-safe.
 */
public interface RunClock {

  /** Returns the machine's clock, counting from now. */
  static RunClock startingNow() {
    return new SystemClock();
  }

  /** Returns the nanoseconds since the start. */
  long nanos();

  /** Returns {@link System#nanoTime} at the start; client nodes count from there too. */
  long originNanos();

  /** Returns the start in milliseconds since 1970. */
  long startMillis();

  /** Work for a thread. An interruption ends it silently. */
  interface Task {
    void run() throws InterruptedException;
  }

  /** Runs a task on a new thread. */
  void start(String name, Task task);

  /**
   * Waits until a condition holds, or until a time, and returns whether the condition holds.
   *
   * @param condition must not block; the thread that makes it true must then call {@link #signal}
   */
  boolean await(BooleanSupplier condition, long untilNanos) throws InterruptedException;

  /** Waits, without a bound, until a condition holds. */
  default void await(BooleanSupplier condition) throws InterruptedException {
    await(condition, Long.MAX_VALUE);
  }

  /** Makes all waiting threads test their conditions again. */
  void signal();

  default void sleep(Duration time) throws InterruptedException {
    await(() -> false, nanos() + time.toNanos());
  }

  /** A question to a cluster. */
  interface ClusterQuery<T, E extends Exception> {
    T ask() throws E, InterruptedException;
  }

  /** Asks every 250 ms until an answer is good or the bound is over; returns the last answer. */
  default <T, E extends Exception> T poll(
      Duration timeout, ClusterQuery<T, E> probe, Predicate<T> good)
      throws E, InterruptedException {
    long deadline = nanos() + timeout.toNanos();
    T answer = probe.ask();
    while (!good.test(answer) && nanos() < deadline) {
      sleep(Duration.ofMillis(250));
      answer = probe.ask();
    }
    return answer;
  }
}
