package org.ordeal.live.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.ordeal.live.manual.ClusterState.Outage;
import org.ordeal.workloads.client.SendOutcome;
import org.ordeal.workloads.client.SendOutcome.Certainty;

class SendStatisticsTest {
  private static final long MILLI = 1_000_000;
  private final SendStatistics sent = new SendStatistics();

  private void acknowledge(int perSecond, long... millis) {
    sent.perSecond = perSecond;
    sent.steady(perSecond > 0, millis[0] * MILLI);
    for (long at : millis) {
      sent.add(new SendOutcome(Certainty.ACKNOWLEDGED, "OK"), at * MILLI);
    }
  }

  private List<Outage> outagesAt(long millis) {
    return sent.messages(millis * MILLI).outages();
  }

  @Test
  void shouldReportAnOutageThatIsOverAndOneThatGoesOn() {
    acknowledge(20, 100, 150, 3_000);
    assertThat(outagesAt(3_100)).containsExactly(new Outage(150, 3_000L));
    assertThat(outagesAt(5_000)).endsWith(new Outage(3_000, null));
  }

  @Test
  void shouldTakeNeitherASlowRateNorAPauseNorABurstForAnOutage() {
    acknowledge(1, 100, 2_100);
    sent.steady(false, 2_200 * MILLI);
    assertThat(outagesAt(60_000)).isEmpty();
    acknowledge(0, 61_000, 90_000);
    assertThat(outagesAt(120_000)).isEmpty();
  }

  @Test
  void shouldKeepAnOutageThroughThePauseOfARead() {
    acknowledge(20, 100);
    sent.steady(false, 4_000 * MILLI);
    acknowledge(20, 9_000);
    assertThat(outagesAt(9_000)).containsExactly(new Outage(100, 9_000L));
  }
}
