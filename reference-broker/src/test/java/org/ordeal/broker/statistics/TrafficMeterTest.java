package org.ordeal.broker.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TrafficMeterTest {
  private static final long START = -5; // System.nanoTime() may be anything

  private final TrafficMeter meter = new TrafficMeter(START);

  private static long at(long seconds) {
    return START + Duration.ofSeconds(seconds).toNanos();
  }

  /** Counts ten a second in two calls, and takes samples, up to a time. */
  private boolean run(long fromSeconds, long toSeconds) {
    var alive = true;
    for (long second = fromSeconds; second < toSeconds; second++) {
      meter.add(4);
      meter.add(6);
      alive = meter.sample(at(second + 1));
    }
    return alive;
  }

  @Test
  void shouldTellTheLastMinuteHourAndDay() {
    run(0, 7200);
    assertThat(meter.lastMinute(at(7200)).perSecond()).isEqualTo(10, within(0.01));
    assertThat(meter.lastMinute(at(7200)).sum()).isBetween(500L, 700L);
    assertThat(meter.lastMinute(at(7200)).perCall()).isEqualTo(5, within(0.01));
    assertThat(meter.lastHour(at(7200)).sum()).isBetween(30_000L, 42_000L);
    assertThat(meter.lastDay(at(7200)).sum()).isEqualTo(72_000);
  }

  @Test
  void shouldNotMakeAHighRateOfOneEarlyMessage() {
    meter.add(1);
    assertThat(meter.lastMinute(at(0)).perSecond()).isEqualTo(0.1, within(0.001));
  }

  @Test
  void shouldFallToNothingWhenNothingComesAndThenBeForgotten() {
    run(0, 60);
    for (long minute = 1; minute <= 3; minute++) {
      for (long second = 0; second < 60; second += 10) {
        assertThat(meter.sample(at(60 * minute + second))).isTrue();
      }
    }
    assertThat(meter.lastMinute(at(240)).perSecond()).isZero();
    var alive = true;
    for (long hour = 1; hour < 30; hour++) {
      alive = meter.sample(at(3600 * hour));
    }
    assertThat(alive).isFalse();
  }
}
