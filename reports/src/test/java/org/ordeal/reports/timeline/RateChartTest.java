package org.ordeal.reports.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RateChartTest {

  @Test
  void shouldClipNothingWithoutABurstOrWithoutSuccesses() {
    assertThat(RateChart.of("send", new double[] {40, 50}, new double[] {0, 100}, 0.5).clipped())
        .isEmpty();
    assertThat(RateChart.of("send", new double[] {0, 0}, new double[] {1, 900}, 0.5).clipped())
        .isEmpty();
  }
}
