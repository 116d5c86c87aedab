package org.ordeal.suite.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.suite.events.TestEvent.KILL;
import static org.ordeal.suite.events.TestEvent.POWER_ALL;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.ordeal.reports.Warmth;
import org.ordeal.reports.timeline.TimeChart;
import org.ordeal.suite.events.VariantFigures.EventLosses;

class ComparisonAdviceTest {
  private static final String SYNC = "SYNC_FLUSH";
  private static final String ASYNC = "ASYNC_FLUSH";
  private static final EventLosses KEPT = new EventLosses(10, 0, 0);
  private static final EventLosses LOST = new EventLosses(10, 9, 450);
  private static final TimeChart UNMEASURED = TimeChart.empty();

  @Test
  void shouldAdviseTheVariantThatLostNothingAndNameItsCost() {
    VariantFigures sync = at(variant(SYNC, KEPT, KEPT, exposed(0, 0)), 2_000, 4);
    VariantFigures async = at(variant(ASYNC, KEPT, LOST, exposed(990, 400)), 8_000, 1);

    assertThat(advice(async, sync))
        .isEqualTo(advice(sync, async))
        .isEqualTo(
            "Use SYNC_FLUSH: it lost nothing where ASYNC_FLUSH lost 450 messages (all lose power);"
                + " on this machine it has 4.0 times the median latency and 0.25 times the throughput.");
  }

  @Test
  void shouldNameEachVariantsOwnViolationsAndNoCostThatIsNoise() {
    var rising = new ClusterSpeed(Warmth.WARMED, 1_436, exposed(1_000, 8));
    var sync =
        new VariantFigures(
            SYNC,
            Map.of(),
            Map.of(KILL, KEPT, POWER_ALL, KEPT),
            Map.of(KILL, Set.of("unreadable")),
            exposed(0, 0),
            rising);
    var async =
        new VariantFigures(
            ASYNC,
            Map.of(),
            Map.of(KILL, KEPT, POWER_ALL, LOST),
            Map.of(KILL, Set.of(), POWER_ALL, Set.of("lost")),
            exposed(990, 400),
            new ClusterSpeed(Warmth.STEADY, 1_254, exposed(1_000, 7)));

    assertThat(advice(sync, async))
        .endsWith(
            "it is about as fast (no steady state); SYNC_FLUSH violated a guarantee (master killed: unreadable); ASYNC_FLUSH violated a guarantee (master killed; all lose power: lost).");
  }

  @Test
  void shouldSayThatSyncFlushChangesNothingWhateverTheAmountsOfLosses() {
    VariantFigures sync = variant(SYNC, KEPT, new EventLosses(10, 7, 30), exposed(200, 8));
    VariantFigures async = variant(ASYNC, KEPT, LOST, exposed(350, 40));

    assertThat(advice(sync, async))
        .startsWith("SYNC_FLUSH changes nothing here")
        .endsWith("both lost messages (all lose power).");
  }

  @Test
  void shouldNotDismissSyncFlushForOneEarlyAcknowledgement() {
    VariantFigures sync = variant(SYNC, KEPT, KEPT, exposed(1, 5));
    VariantFigures async = variant(ASYNC, KEPT, KEPT, exposed(900, 50));

    assertThat(advice(sync, async))
        .startsWith("Use SYNC_FLUSH: under 1 % of the messages got an OK before reaching a disk")
        .endsWith("against 90 % with ASYNC_FLUSH; its cost was not measured.");
  }

  @Test
  void shouldAdviseTheShorterExposureAndSayWhatItStillLoses() {
    VariantFigures often = variant("interval=10", KEPT, LOST, exposed(990, 10));
    VariantFigures seldom = variant("interval=500", KEPT, LOST, exposed(990, 500));

    assertThat(advice(seldom, often))
        .startsWith("Use interval=10: nine of ten messages were on a disk")
        .contains("though it still lost some (all lose power)");
  }

  @Test
  void shouldGiveNoAdviceFromOneUnluckyTrial() {
    VariantFigures lucky = variant("a=1", KEPT, KEPT, UNMEASURED);
    VariantFigures unlucky = variant("a=2", KEPT, new EventLosses(10, 1, 5_000), UNMEASURED);

    assertThat(advice(lucky, unlucky)).startsWith("No advice").contains("too few trials");
  }

  @Test
  void shouldNotTakeAMissingResultForSafety() {
    VariantFigures untried = variant("a=1", KEPT, EventLosses.NONE, UNMEASURED);

    assertThat(advice(untried, variant("a=2", KEPT, LOST, UNMEASURED)))
        .startsWith("No advice: some events have no result (all lose power)");
    assertThat(advice(untried, variant("a=2", KEPT, KEPT, UNMEASURED))).startsWith("No advice");
  }

  @Test
  void shouldNameBothSidesIfEachVariantLosesWhereTheOtherDoesNot() {
    assertThat(
            advice(variant("a=1", LOST, KEPT, UNMEASURED), variant("a=2", KEPT, LOST, UNMEASURED)))
        .startsWith("No variant is safer throughout")
        .contains("(master killed)", "(all lose power)");
  }

  @Test
  void shouldMentionSpeedOnlyBeyondNoise() {
    VariantFigures one = at(variant("a=1", KEPT, KEPT, exposed(0, 0)), 1_000, 1);
    VariantFigures other = variant("a=2", KEPT, KEPT, exposed(0, 0));

    assertThat(advice(one, at(other, 1_100, 1))).endsWith("no variant lost a message.");
    assertThat(advice(one, at(other, 2_000, 1)))
        .endsWith("a=2 had 2.0 times the throughput of a=1.");
  }

  private static String advice(VariantFigures... variants) {
    boolean ofFlushMode = variants[0].name().endsWith("_FLUSH");
    return new ComparisonAdvice(List.of(variants), List.of(KILL, POWER_ALL), ofFlushMode)
        .sentence();
  }

  private static VariantFigures variant(
      String name, EventLosses kill, EventLosses power, TimeChart exposure) {
    return new VariantFigures(
        name, Map.of(), Map.of(KILL, kill, POWER_ALL, power), Map.of(), exposure, null);
  }

  private static VariantFigures at(VariantFigures variant, long perSecond, long medianMillis) {
    var speed = new ClusterSpeed(Warmth.STEADY, perSecond, exposed(1_000, medianMillis));
    return new VariantFigures(
        variant.name(),
        variant.real(),
        variant.simulated(),
        variant.violated(),
        variant.exposure(),
        speed);
  }

  /** Returns 1,000 samples, of which some have the given time and the others 0. */
  private static TimeChart exposed(int count, long millis) {
    Histogram nanos = new Histogram(3);
    nanos.recordValueWithCount(millis * 1_000_000, count);
    nanos.recordValueWithCount(0, 1_000 - count);
    return new TimeChart(nanos, 0);
  }
}
