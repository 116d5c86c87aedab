package org.ordeal.checks.linearizability.search;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.ordeal.checks.CheckBudget;

/** Remainder of a budget. Thread-safe; shared by the partitions of a history. */
public final class RemainingBudget {

  /** Thrown, without a stack, when the budget is used up; the message is a clause. */
  public static final class Exceeded extends RuntimeException {

    Exceeded(String reason) {
      super(reason, null, false, false);
    }
  }

  private final long startNanos;
  private final long timeNanos;
  private final long maxBytes;
  private final AtomicLong bytes;

  /** The part of those bytes that was taken through this object. */
  private final AtomicLong own = new AtomicLong();

  public RemainingBudget(CheckBudget budget) {
    this(
        System.nanoTime(),
        TimeUnit.NANOSECONDS.convert(budget.time()),
        budget.bytes(),
        new AtomicLong());
  }

  private RemainingBudget(long startNanos, long timeNanos, long maxBytes, AtomicLong bytes) {
    this.bytes = bytes;
    this.startNanos = startNanos;
    this.timeNanos = timeNanos;
    this.maxBytes = maxBytes;
  }

  /** A budget within this one: at most the given time, at most what is left. */
  RemainingBudget part(long nanos) {
    return new RemainingBudget(
        System.nanoTime(), Math.min(leftNanos(), nanos), maxBytes, new AtomicLong());
  }

  /** Time that is left, in nanoseconds; may be negative. */
  long leftNanos() {
    return timeNanos - (System.nanoTime() - startNanos);
  }

  /** Throws if the time is over. */
  public void checkTime() {
    if (System.nanoTime() - startNanos > timeNanos) {
      throw new Exceeded(
          String.format(Locale.ROOT, "the time budget of %.1f s is used up", timeNanos / 1e9));
    }
  }

  /** Takes memory, before it is allocated; throws if there is not that much. */
  public void take(long more) {
    own.addAndGet(more);
    if (bytes.addAndGet(more) > maxBytes) {
      throw new Exceeded(
          String.format(
              Locale.ROOT, "the memory budget of %.0f MiB is used up", maxBytes / 1048576.0));
    }
  }

  /** Runs one search within this budget, and then gives back the memory that it took. */
  Decision search(String algorithm, Function<RemainingBudget, Decision> search) {
    RemainingBudget scope = new RemainingBudget(startNanos, timeNanos, maxBytes, bytes);
    try {
      return search.apply(scope);
    } catch (Exceeded e) {
      return Decision.unknown(algorithm, String.valueOf(e.getMessage()));
    } finally {
      bytes.addAndGet(-scope.own.get());
    }
  }
}
