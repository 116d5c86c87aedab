package org.ordeal.runner.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.ordeal.runner.run.RateCalibration;

class SteadyRateTest {

  private static final long STEP_NANOS = 250_000_000L;

  private final SteadyRate rate = new SteadyRate();
  private long nanos;
  private long done;

  /** Adds samples of a load that does so many operations a second. */
  private void run(double seconds, int perSecond) {
    for (int i = 0; i < seconds * 4; i++) {
      nanos += STEP_NANOS;
      done += perSecond / 4;
      rate.add(nanos, done);
    }
  }

  @Test
  void shouldWaitWhileTheRateRises() {
    assertThat(rate.steady()).isFalse();
    for (int perSecond = 200; perSecond <= 1_600; perSecond *= 2) {
      run(1, perSecond);
      assertThat(rate.steady()).isFalse();
    }
    run(2, 1_600);
    assertThat(rate.steady()).isFalse();
    run(1, 1_600);
    assertThat(rate.steady()).isTrue();
    assertThat(rate.perSecond()).isCloseTo(1_600, within(1.0));
  }

  @Test
  void shouldTakeTheLastRateOfOneThatFalls() {
    run(4, 2_000);
    run(2, 1_000);
    assertThat(rate.steady()).isTrue();
    assertThat(rate.perSecond()).isCloseTo(1_000, within(1.0));
  }

  @Test
  void shouldNotCallSilenceSteady() {
    run(10, 0);
    assertThat(rate.steady()).isFalse();
    assertThat(rate.perSecond()).isZero();
  }

  @Test
  void shouldLoadHalfOfWhatIsCarriedWithinTheWorkloadsBounds() {
    assertThat(RateCalibration.rateFor(1_000, 2_000)).isEqualTo(500);
    assertThat(RateCalibration.rateFor(9_000, 2_000)).isEqualTo(2_000);
    assertThat(RateCalibration.rateFor(0, 2_000)).isEqualTo(20);
    assertThat(RateCalibration.rateFor(0, 5)).isEqualTo(5);
  }

  @Test
  void shouldEndTheWarmUpEarlyOnlyForALightLoadThatIsCarriedTwice() {
    assertThat(RateCalibration.sufficesForLightLoad(400, 200)).isTrue();
    assertThat(RateCalibration.sufficesForLightLoad(399, 200)).isFalse();
    assertThat(RateCalibration.sufficesForLightLoad(50_000, 2_000)).isFalse();
  }

  @Test
  void shouldNotTakeTheFirstFewOperationsOfAColdClusterForSteady() {
    for (int second = 0; second <= 40; second++) {
      rate.add(second * 1_000_000_000L, second * 25L);
      assertThat(rate.steady()).isEqualTo(second == 40);
    }
  }
}
