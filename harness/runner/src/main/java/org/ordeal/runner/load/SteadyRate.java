package org.ordeal.runner.load;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Finds out when the rate of a closed load has stopped rising, as it does while JVMs warm up. With
 * a fixed number of operations under way a steady rate means a steady latency (Little's law). Not
 * safe for use by several threads.
 */
public final class SteadyRate {

  /** Two periods of this length are compared. */
  static final long PERIOD_NANOS = 2_000_000_000L;

  /** Growth from one period to the next that still counts as steady. */
  private static final double GROWTH = 1.15;

  /** Operations until the JIT has compiled the hot code; a steady rate before is ignored. */
  private static final int COMPILED_AFTER = 1_000;

  private record RateSample(long nanos, long done) {}

  private final Deque<RateSample> samples = new ArrayDeque<>();

  /**
   * Adds a sample.
   *
   * @param nanos when, not before the sample before
   * @param done operations that had succeeded by then
   */
  public void add(long nanos, long done) {
    samples.addLast(new RateSample(nanos, done));
  }

  /** Returns whether the last period's rate is hardly higher than that of the period before. */
  public boolean steady() {
    RateSample last = samples.peekLast();
    RateSample first = samples.peekFirst();
    if (last == null || first == null || last.nanos - first.nanos < 2 * PERIOD_NANOS) {
      return false;
    }
    RateSample middle = since(last.nanos - PERIOD_NANOS);
    double now = rate(middle, last);
    return last.done >= COMPILED_AFTER
        && now > 0
        && now <= GROWTH * rate(since(middle.nanos - PERIOD_NANOS), middle);
  }

  /** Returns whether the samples span a whole period. */
  public boolean spansPeriod() {
    return !samples.isEmpty() && samples.getLast().nanos - samples.getFirst().nanos >= PERIOD_NANOS;
  }

  /** Returns the operations a second in the last period; 0 before there are two samples. */
  public double perSecond() {
    RateSample last = samples.peekLast();
    return last == null ? 0 : rate(since(last.nanos - PERIOD_NANOS), last);
  }

  /** Returns the last sample taken at or before a time, or else the first. */
  private RateSample since(long nanos) {
    RateSample found = samples.getFirst();
    for (RateSample sample : samples) {
      if (sample.nanos <= nanos) {
        found = sample;
      }
    }
    return found;
  }

  private static double rate(RateSample from, RateSample to) {
    return to.nanos == from.nanos ? 0 : (to.done - from.done) * 1e9 / (to.nanos - from.nanos);
  }
}
