package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Properties;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.FaultRecord;
import org.ordeal.live.audit.ClusterSnapshot.BrokerStatus;

class DisturbancesTest {

  private static final long SECOND = 1_000_000_000L;

  private long nanos;
  private final Disturbances watch = new Disturbances(snapshot("a*1", "b1"), _ -> false, _ -> {});

  @Test
  void shouldSeeNothingInAQuietCluster() {
    look("a*1", "b1");
    assertThat(watch.faults()).isEmpty();
    assertThat(watch.quiet()).isTrue();
  }

  @Test
  void shouldSeeARestartThatFellBetweenTwoLooks() {
    look("a*1", "b2");
    look("a*1", "b2");
    assertThat(only().fault()).isEqualTo("restart");
    assertThat(only().nodes()).containsExactly("b");
    assertThat(only().startNanos()).isEqualTo(SECOND);
    assertThat(only().endNanos()).isEqualTo(3 * SECOND);
  }

  @Test
  void shouldSeeTheLeadershipMove() {
    look("a1", "b*1");
    look("a1", "b*1");
    assertThat(only().fault()).isEqualTo("fail-over");
    assertThat(only().nodes()).containsExactly("a");
  }

  @Test
  void shouldSeeAPodComeBackAtAnotherAddress() {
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
    look("a*1", "b-");
    look("a*1", "b1");
    assertThat(watch.faults()).isEmpty();
  }

  @Test
  void shouldSeeALongSilence() {
    for (int i = 0; i < 6; i++) {
      look("a*1", "b-");
    }
    look("a*1", "b1");
    assertThat(only().fault()).isEqualTo("outage");
  }

  @Test
  void shouldSeeAPodThatWasReplacedBetweenTwoLooks() {
    look("a*1", "c1");
    assertThat(only().fault()).isEqualTo("restart");
  }

  @Test
  void shouldNotTakeAFurtherBrokerForAFault() {
    look("a*1", "b1", "c1");
    assertThat(watch.faults()).isEmpty();
  }

  /** The last look before the fault is at 1 s, and the one that shows it at 2 s. */
  @ParameterizedTest
  @CsvSource({
    "a*2 b1, 1300 1400 1600,           1600",
    "a*2 b1, 900 1100 1200 1900 2000 2600 3200 3800 4400 5000, 1200",
    "a*2 b1, 900 2500 2600 3100,       1000",
    "a*2 b1, 200,                      1000",
    "a*1 b2, 1300 1400 1600,           1000",
  })
  void shouldDateAFaultOfTheMasterByItsLastAcknowledgement(
      String after, String millis, long start) {
    look(after.split(" "));
    look(after.split(" "));
    NavigableSet<Long> acknowledged = new TreeSet<>();
    Stream.of(millis.split(" ")).forEach(at -> acknowledged.add(Long.parseLong(at) * 1_000_000));
    assertThat(watch.faults().getFirst().dated(acknowledged).record().startNanos() / 1_000_000)
        .isEqualTo(start);
  }

  private FaultRecord only() {
    assertThat(watch.faults()).hasSize(1);
    return watch.faults().getFirst().record();
  }

  private void look(String... brokers) {
    watch.take(snapshot(brokers));
  }

  /** One look a second; a broker is its name, a star where it leads, and its process or a dash. */
  private ClusterSnapshot snapshot(String... brokers) {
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
                  : new BrokerStatus(
                      settings,
                      Map.of("bootTimestamp", broker.substring(broker.length() - 1)),
                      null),
              silent ? "refused" : "",
              false));
    }
    return new ClusterSnapshot(nanos, Map.of(), all);
  }
}
