package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Results.Unavailability;
import org.ordeal.history.Results.Unavailability.Window;
import org.ordeal.history.SampleFaults;

final class WritesAfterFaultTest {
  private static final long MILLI = 1_000_000;

  /** The first kill begins at 10 s and takes effect at 10.4 s; the next begins at 30 s. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          * | 10300 | 14700 | false | writes resumed after 4.3 s
          * | 10300 | 27700 | false | writes resumed 11.7 s after the fault was lifted (it lasted 5.6 s)
          * | 10500 | 10540 | false | writes went on
          * |  2000 | 10200 | false | writes went on
          * | 30100 | 39000 | false | writes went on
          * | 20400 | 22400 | false | longest outage 2 s, after 10 s
          * | 29800 | 39000 | false | writes went on
          * | 25400 | 39400 | false | longest outage 14 s, after 15 s
          * | 10400 | 50400 | true  | writes did not resume in the remaining 40 s of the load
          q | 10400 | 19400 | false | writes went on; worst queue 9 s
          """)
  void shouldCountFromTheEffect(String key, long from, long to, boolean unended, String text) {
    Window window = new Window(from * MILLI, to * MILLI, unended);
    WritesAfterFault after =
        WritesAfterFault.of(
                List.of(kill(10_000), kill(30_000)),
                List.of(new Unavailability(key, 0, 0, List.of(window))))
            .getFirst();
    assertThat(after.description()).isEqualTo(text);
    assertThat(after.resumed()).isEqualTo(!unended);
  }

  @ParameterizedTest
  @ValueSource(longs = {2_000, 27_000})
  void shouldNotCountHowLongOrdealKeepsTheFaultUp(long lasts) {
    FaultRecord kill = kill(10_000);
    long healing = (10_400 + lasts) * MILLI;
    var evidence =
        List.of(
            kill.evidence().getFirst(), new Evidence(healing, "n0", "", FaultRecord.Fact.HEALING));
    FaultRecord fault =
        new FaultRecord(
            "kill",
            kill.traits(),
            kill.target(),
            kill.nodes(),
            Map.of(),
            kill.startNanos(),
            healing + 1_000 * MILLI,
            true,
            evidence,
            Map.of());
    Window window = new Window(10_300 * MILLI, healing + 2_300 * MILLI);
    var outages =
        WritesAfterFault.of(
            List.of(fault), List.of(new Unavailability("*", 0, 0, List.of(window))));

    assertThat(outages.getFirst().nanos()).isEqualTo(2_300 * MILLI);
    assertThat(WritesAfterFault.worst(outages)).isEqualTo("until lifted + 2.3 s");
  }

  /** The kill lasts until 16 s. */
  @ParameterizedTest
  @CsvSource({"n0, 6 s", "n1, until lifted + 4 s"})
  void shouldNotSayThatWritesWaitedForAPartitionWhoseNodeIsStillDown(String node, String worst) {
    FaultRecord partition =
        new FaultRecord(
            "partition",
            SampleFaults.traits("partition", Map.of()),
            FaultTarget.LEADER,
            List.of(node),
            Map.of(),
            9_000 * MILLI,
            11_000 * MILLI,
            true,
            List.of(),
            Map.of());
    var outage = new Unavailability("*", 0, 0, List.of(new Window(9_000 * MILLI, 15_000 * MILLI)));

    assertThat(WritesAfterFault.worstOfRun(List.of(partition, kill(10_000)), List.of(outage)))
        .isEqualTo(worst);
  }

  /** The kill takes effect at 10.4 s, and the first send fails a little later. */
  @ParameterizedTest
  @CsvSource({"1000, 4.7 s", "6000, 6 s"})
  void shouldGiveARunTheOutageOfItsWorstCardOrALongerOneWithoutAFault(long before, String worst) {
    List<Window> windows =
        List.of(new Window(0, before * MILLI), new Window(10_870 * MILLI, 15_100 * MILLI));
    var outages = List.of(new Unavailability("*", 0, 0, windows));
    List<FaultRecord> faults = List.of(kill(10_000));

    assertThat(WritesAfterFault.worst(WritesAfterFault.of(faults, outages))).isEqualTo("4.7 s");
    assertThat(WritesAfterFault.worstOfRun(faults, outages)).isEqualTo(worst);
    assertThat(WritesAfterFault.worstOfRun(List.of(), outages)).isIn("4.2 s", "6 s");
    assertThat(WritesAfterFault.worstOfRun(faults, List.of())).isEqualTo("not measured");
  }

  private static FaultRecord kill(long at) {
    return new FaultRecord(
        "kill",
        SampleFaults.traits("kill", Map.of()),
        FaultTarget.LEADER,
        List.of("n0"),
        Map.of(),
        at * MILLI,
        (at + 8_000) * MILLI,
        true,
        List.of(
            new Evidence((at + 400) * MILLI, "n0", "gone", FaultRecord.Fact.ENDED),
            new Evidence((at + 6_000) * MILLI, "n0", "healing", FaultRecord.Fact.HEALING)),
        Map.of());
  }
}
