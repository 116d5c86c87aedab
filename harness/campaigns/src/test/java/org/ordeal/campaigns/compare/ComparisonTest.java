package org.ordeal.campaigns.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.ordeal.campaigns.compare.Ratio.Change;
import org.ordeal.model.store.RunCost;

class ComparisonTest {

  private static final double MARGIN = 1.2;

  @Test
  void shouldTellASlowerSystem() {
    Comparison slower = Comparison.of(runs(10, 500), runs(20, 500), true, MARGIN);
    assertThat(slower.change()).isEqualTo(Change.SLOWER);
    assertThat(slower.lines())
        .containsExactly(
            "99th percentile of sends: 2.00 times as much (95 %: 1.89 to 2.12): slower",
            "sends for each message: 1.00 times as much (95 %: 1.00 to 1.00): same",
            "longest outage: 1.00 times as much (95 %: 0.97 to 1.03): same");
  }

  @Test
  void shouldBeQuietAboutEqualSystems() {
    assertThat(Comparison.of(runs(10, 500), runs(10, 500), true, MARGIN).change())
        .isEqualTo(Change.SAME);
  }

  @Test
  void shouldNotCompareOutagesWithoutFaults() {
    Comparison healthy = Comparison.of(runs(10, 1), runs(10, 9), false, MARGIN);
    assertThat(healthy.change()).isEqualTo(Change.SAME);
    assertThat(healthy.lines()).hasSize(2);
  }

  @Test
  void shouldNotDecideWithoutTimes() {
    assertThat(Comparison.of(List.of(), List.of(), true, MARGIN).change())
        .isEqualTo(Change.UNKNOWN);
  }

  @Test
  void shouldNotPraiseASystemThatAnsweredNothing() {
    List<RunCost> silent = new ArrayList<>(runs(10, 500));
    silent.set(2, new RunCost(null, null, null, 500, null));
    assertThat(Comparison.of(runs(10, 500), silent, true, MARGIN).change())
        .isEqualTo(Change.UNKNOWN);
  }

  /** Only sends that succeed have a latency. */
  @Test
  void shouldNotPraiseASystemThatRefusesMostSends() {
    assertThat(Comparison.of(runs(10, 500), runs(5, 500, 4), true, MARGIN).change())
        .isEqualTo(Change.SLOWER);
  }

  /** Returns what five runs measured, which scatter by a few per cent. */
  private static List<RunCost> runs(double latency, double outage) {
    return runs(latency, outage, 1);
  }

  private static List<RunCost> runs(double latency, double outage, double sends) {
    return IntStream.range(0, 5)
        .mapToObj(
            i -> new RunCost(null, latency * (1 + i / 50.0), null, outage * (1 + i / 100.0), sends))
        .toList();
  }
}
