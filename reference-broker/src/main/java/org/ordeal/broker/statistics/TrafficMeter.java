package org.ordeal.broker.statistics;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts one thing, such as the messages of a topic, and tells how much it was in the last minute,
 * hour and day, as Apache's broker does. Thread-safe.
 */
public final class TrafficMeter {
  /** Amount in a window of time. */
  public record Amount(long sum, double perSecond, double perCall) {}

  private record Sample(long nanos, long sum, long calls) {}

  /** Samples at a distance, the oldest of which is where the window begins. */
  private static final class Window {
    final long stepNanos;
    final int steps;
    final Deque<Sample> samples = new ArrayDeque<>();

    Window(Duration step, int steps, long nowNanos) {
      this.stepNanos = step.toNanos();
      this.steps = steps;
      // As if counting had begun one step earlier: a few early calls are no high rate.
      samples.add(new Sample(nowNanos - stepNanos, 0, 0));
    }

    void sample(Sample now) {
      if (now.nanos - samples.getLast().nanos >= stepNanos) {
        samples.addLast(now);
        if (samples.size() > steps) {
          samples.removeFirst();
        }
      }
    }

    Amount until(Sample now) {
      var first = samples.getFirst();
      var sum = now.sum - first.sum;
      var calls = now.calls - first.calls;
      return new Amount(
          sum, sum * 1e9 / (now.nanos - first.nanos), calls == 0 ? 0 : (double) sum / calls);
    }
  }

  private final LongAdder sum = new LongAdder();
  private final LongAdder calls = new LongAdder();
  private final Window seconds;
  private final Window minute;
  private final Window hour;
  private final Window day;

  /**
   * @param nowNanos of {@link org.ordeal.timing.ServerClock#nanos()}, as in all methods
   */
  TrafficMeter(long nowNanos) {
    seconds = new Window(Duration.ofSeconds(1), 10, nowNanos);
    minute = new Window(Duration.ofSeconds(10), 6, nowNanos);
    hour = new Window(Duration.ofMinutes(10), 6, nowNanos);
    day = new Window(Duration.ofHours(1), 24, nowNanos);
  }

  public void add(long amount) {
    sum.add(amount);
    calls.increment();
  }

  private Sample now(long nanos) {
    return new Sample(nanos, sum.sum(), calls.sum());
  }

  /**
   * Takes a sample where it is time for one; called about once a second.
   *
   * @return whether anything was counted in the last day
   */
  synchronized boolean sample(long nowNanos) {
    var now = now(nowNanos);
    seconds.sample(now);
    minute.sample(now);
    hour.sample(now);
    day.sample(now);
    return day.samples.size() < day.steps || now.calls > day.samples.getFirst().calls;
  }

  /** Returns the total since the start. */
  public long sum() {
    return sum.sum();
  }

  public synchronized Amount lastTenSeconds(long nowNanos) {
    return seconds.until(now(nowNanos));
  }

  public synchronized Amount lastMinute(long nowNanos) {
    return minute.until(now(nowNanos));
  }

  public synchronized Amount lastHour(long nowNanos) {
    return hour.until(now(nowNanos));
  }

  public synchronized Amount lastDay(long nowNanos) {
    return day.until(now(nowNanos));
  }
}
