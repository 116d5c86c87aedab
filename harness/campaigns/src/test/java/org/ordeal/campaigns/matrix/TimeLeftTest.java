package org.ordeal.campaigns.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TimeLeftTest {

  private final AtomicLong nanos = new AtomicLong(-5);

  @Test
  void shouldEstimateFromWhatHasEnded() {
    TimeLeft left = new TimeLeft(5, nanos::get);
    assertThat(after(left, 50)).isEqualTo("about 3 h 20 min left");
    assertThat(after(left, 10)).isEqualTo("about 1 h 30 min left");
    assertThat(after(left, 0)).isEqualTo("about 40 min left");
    assertThat(after(left, 0)).isEqualTo("about 15 min left");
    assertThat(after(left, 0)).isEmpty();
  }

  @Test
  void shouldNotSayZeroMinutes() {
    assertThat(after(new TimeLeft(2, nanos::get), 0)).isEqualTo("less than a minute left");
  }

  private String after(TimeLeft left, long minutes) {
    nanos.addAndGet(TimeUnit.MINUTES.toNanos(minutes));
    return left.afterAnother();
  }
}
