package org.ordeal.live.manual;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutagesTest {

  private static final long MILLI = 1_000_000;

  private final Outages outages = new Outages();

  @Test
  void shouldTellOutagesFromShortGaps() {
    outages.acknowledged(1_000 * MILLI);
    outages.acknowledged(1_900 * MILLI);
    assertThat(outages.until(2_800 * MILLI, 20)).isEmpty();
    assertThat(outages.until(3_000 * MILLI, 20))
        .containsExactly(new ClusterState.Outage(1_900, null));
    outages.acknowledged(5_000 * MILLI);
    assertThat(outages.until(5_100 * MILLI, 20))
        .containsExactly(new ClusterState.Outage(1_900, 5_000L));
  }

  @Test
  void shouldMissNothingWhereNothingIsSent() {
    assertThat(outages.until(9_000 * MILLI, 20)).isEmpty();
    outages.acknowledged(10_000 * MILLI);
    outages.pause();
    assertThat(outages.until(90_000 * MILLI, 0)).isEmpty();
    outages.acknowledged(99_000 * MILLI);
    // One message a second leaves gaps of a second.
    assertThat(outages.until(102_000 * MILLI, 1)).isEmpty();
  }
}
