package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.ordeal.history.FaultRecord;

class DisturbancesTest {

  private static final long SECOND = 1_000_000_000L;

  private final Disturbances watch = new Disturbances();
  private long nanos;

  @Test
  void shouldSeeNothingInAQuietCluster() {
    look("a*1", "b1");
    look("a*1", "b1");
    assertThat(watch.disturbances()).isEmpty();
    assertThat(watch.quiet()).isTrue();
  }

  @Test
  void shouldSeeARestartThatFellBetweenTwoLooks() {
    look("a*1", "b1");
    look("a*1", "b2");
    look("a*1", "b2");
    assertThat(only().fault()).isEqualTo("restart");
    assertThat(only().nodes()).containsExactly("b");
    assertThat(only().startNanos()).isEqualTo(SECOND);
    assertThat(only().endNanos()).isEqualTo(3 * SECOND);
  }

  @Test
  void shouldSeeTheLeadershipMove() {
    look("a*1", "b1");
    look("a1", "b*1");
    look("a1", "b*1");
    assertThat(only().fault()).isEqualTo("fail-over");
    assertThat(only().nodes()).containsExactly("a");
  }

  @Test
  void shouldSeeAPodComeBackAtAnotherAddress() {
    look("a*1", "b1");
    look("a*1", "b-");
    assertThat(watch.quiet()).isFalse();
    look("a*1", "c1");
    look("a*1", "c1");
    assertThat(only().fault()).isEqualTo("restart");
    assertThat(only().nodes()).containsExactly("b", "c");
    assertThat(watch.quiet()).isTrue();
  }

  @Test
  void shouldNotTakeOneLateAnswerForAFault() {
    look("a*1", "b1");
    look("a*1", "b-");
    look("a*1", "b1");
    assertThat(watch.disturbances()).isEmpty();
  }

  @Test
  void shouldSeeALongSilence() {
    look("a*1", "b1");
    for (int i = 0; i < 6; i++) {
      look("a*1", "b-");
    }
    look("a*1", "b1");
    assertThat(only().fault()).isEqualTo("outage");
  }

  private FaultRecord only() {
    assertThat(watch.disturbances()).hasSize(1);
    return watch.disturbances().getFirst();
  }

  /** One look a second; a broker is its name, a star where it leads, and its process or a dash. */
  private void look(String... brokers) {
    nanos += SECOND;
    List<ClusterSnapshot.Broker> all = new ArrayList<>();
    for (String broker : brokers) {
      Properties settings = new Properties();
      boolean leads = broker.contains("*");
      settings.setProperty("brokerRole", leads ? "SYNC_MASTER" : "SLAVE");
      settings.setProperty("brokerId", leads ? "0" : "1");
      String name = broker.substring(0, 1);
      boolean silent = broker.endsWith("-");
      all.add(
          new ClusterSnapshot.Broker(
              name,
              "g0",
              name + ":10911",
              silent
                  ? null
                  : new ClusterSnapshot.Answer(settings, broker.charAt(broker.length() - 1)),
              silent ? "refused" : ""));
    }
    watch.take(new ClusterSnapshot(nanos, Map.of(), all));
  }
}
