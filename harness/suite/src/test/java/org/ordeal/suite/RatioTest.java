package org.ordeal.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class RatioTest {

  @Test
  void shouldTakeTheRanksOfTheMannWhitneyTest() {
    double[] ones = {1, 1, 1, 1, 1};
    double[] rising = {1, 2, 3, 4, 5};

    // The published table for five and five values at 5 % has 2: so many ratios lie outside.
    assertThat(Ratio.of(ones, rising)).isEqualTo(new Ratio(3, 1, 5));
    assertThat(Ratio.of(new double[] {1}, rising))
        .isEqualTo(new Ratio(3, 0, Double.POSITIVE_INFINITY));
  }

  @Test
  void shouldCoverTheTrueRatio() {
    Random random = new Random(7);
    int trials = 4_000;
    int covered = 0;
    for (int trial = 0; trial < trials; trial++) {
      Ratio ratio = Ratio.of(times(random, 1), times(random, 1.5));
      covered += ratio.low() <= 1.5 && 1.5 <= ratio.high() ? 1 : 0;
    }
    assertThat((double) covered / trials).isGreaterThan(0.94).isLessThan(1);
  }

  private static double[] times(Random random, double factor) {
    return random
        .doubles(6)
        .map(ignored -> factor * Math.exp(0.3 * random.nextGaussian()))
        .toArray();
  }
}
