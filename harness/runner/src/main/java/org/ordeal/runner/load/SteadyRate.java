package org.ordeal.runner.load;

import java.util.DoubleSummaryStatistics;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * Finds out when the rate of a closed load has stopped rising, as it does while JVMs warm up. With
 * a fixed number of operations under way a steady rate means a steady latency (Little's law). Not
 * safe for use by several threads.
 *
 * <p>In a steady state, the second half of the warm-up is divided into three periods, whose rates
 * differ by less than 15 %. The periods last at least 10 s, and begin after at least 20,000
 * operations. The steady rate is their mean.
 */
public final class SteadyRate {

  /** Two periods of this length are compared. */
  static final long PERIOD_NANOS = 2_000_000_000L;

  /** Growth from one period to the next that still counts as steady. */
  private static final double GROWTH = 1.15;

  /** Operations until the JIT has compiled the hot code; a steady rate before is ignored. */
  private static final int COMPILED_AFTER = 1_000;

  /** Three periods of at least this length must agree in a steady state. */
  private static final long STEADY_PERIOD_NANOS = 10_000_000_000L;

  /** Operations before these periods: HotSpot optimizes a method after up to 15,000 calls. */
  private static final int OPTIMIZED_AFTER = 20_000;

  /** By time: the operations that had succeeded by then. */
  private final TreeMap<Long, Long> samples = new TreeMap<>();

  /**
   * Adds a sample.
   *
   * @param nanos when, not before the sample before
   * @param done operations that had succeeded by then
   */
  public void add(long nanos, long done) {
    samples.put(nanos, done);
  }

  /**
   * Returns the operations a second of the second half of the samples, at least 30 s, if that was a
   * steady state. Only such a rate may be published: while JVMs compile, the rate rests for many
   * seconds and then triples.
   */
  public OptionalDouble steadyPerSecond() {
    // With periods of a fixed length, any slow rise would pass in the end.
    long period =
        Math.max(
            STEADY_PERIOD_NANOS,
            samples.isEmpty() ? 0 : (samples.lastKey() - samples.firstKey()) / 6);
    DoubleSummaryStatistics rates = new DoubleSummaryStatistics();
    for (Map.Entry<Long, Long> to = samples.lastEntry(); rates.getCount() < 3; ) {
      Map.Entry<Long, Long> from = to == null ? null : samples.floorEntry(to.getKey() - period);
      if (to == null || from == null || from.getValue() < OPTIMIZED_AFTER) {
        return OptionalDouble.empty();
      }
      rates.accept(rate(from, to));
      to = from;
    }
    return rates.getMax() < GROWTH * rates.getMin()
        ? OptionalDouble.of(rates.getAverage())
        : OptionalDouble.empty();
  }

  /** Returns whether the rate has stopped rising for a moment, which suffices to choose a load. */
  public boolean levelled() {
    return spans(2 * PERIOD_NANOS)
        && samples.lastEntry().getValue() >= COMPILED_AFTER
        && perSecond() > 0
        && perSecond() <= GROWTH * rateUntil(periodBefore(samples.lastEntry()));
  }

  /** Returns whether the samples span a whole period. */
  public boolean spansPeriod() {
    return spans(PERIOD_NANOS);
  }

  private boolean spans(long nanos) {
    return !samples.isEmpty() && samples.lastKey() - samples.firstKey() >= nanos;
  }

  /** Returns the operations a second in the last period; 0 before there are two samples. */
  public double perSecond() {
    return samples.isEmpty() ? 0 : rateUntil(samples.lastEntry());
  }

  /** Returns the time from the first sample to the last. */
  public long nanos() {
    return samples.isEmpty() ? 0 : samples.lastKey() - samples.firstKey();
  }

  /** Returns the operations a second in the last third of the samples; 0 before there are two. */
  public double lastThirdPerSecond() {
    return samples.isEmpty()
        ? 0
        : rate(samples.floorEntry(samples.lastKey() - nanos() / 3), samples.lastEntry());
  }

  /** Returns the last sample that is a period older than another, or else the first. */
  private Map.Entry<Long, Long> periodBefore(Map.Entry<Long, Long> sample) {
    return samples.floorEntry(Math.max(samples.firstKey(), sample.getKey() - PERIOD_NANOS));
  }

  private double rateUntil(Map.Entry<Long, Long> to) {
    return rate(periodBefore(to), to);
  }

  private static double rate(Map.Entry<Long, Long> from, Map.Entry<Long, Long> to) {
    return (to.getValue() - from.getValue()) * 1e9 / Math.max(1, to.getKey() - from.getKey());
  }
}
