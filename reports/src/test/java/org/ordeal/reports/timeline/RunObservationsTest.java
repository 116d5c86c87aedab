package org.ordeal.reports.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.history.ClusterEvent.ProcessorTime;
import org.ordeal.history.ClusterEvent.ProcessorsUsed;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.SampleFaults;

final class RunObservationsTest {
  private static final long SECOND = 1_000_000_000L;

  private final RunObservations seen =
      new RunObservations(List.of(fault("pause", 10, 20), fault("kill", 60, 70)));
  private long second;

  @Test
  void shouldNameTheBrokerThatSpinsAndTheFaultAfterWhichItBegan() {
    samples(11, "n0", 1_300, "send"); // The load alone keeps it busy.
    samples(5, "n0", 2_200, "send");
    samples(5, "n0", 3_400, "poll");
    samples(2, "n0", 100, "poll");

    assertThat(seen.sentences())
        .containsExactly(
            "n0 stayed busy without load: it used 1.7 processors. That lasted from 22.0 s to 42.0 s,"
                + " and began after the fault pause of n0 (at 10.0 s).");
  }

  @Test
  void shouldNameANameServerThatSpinsFromTheStart() {
    samples(1, "ns1", 2_000, "send");
    samples(4, "ns1", 2_000, "poll");

    assertThat(seen.sentences()).singleElement().asString().contains("ns1", "before any fault");
  }

  /** The figures are of 5.1.0 with rocketmq#7261, beside other work on two processors. */
  @Test
  void shouldTellASpinFromIdlenessAndReadsOnABusyMachine() {
    samples(1, "n0", 500, "send");
    samples(10, "n0", new ProcessorTime(115, 1_570, 280), "poll");
    samples(10, "n0", new ProcessorTime(350, 7_600, 1_020), "poll");
    assertThat(seen.sentences()).isEmpty();

    samples(10, "n0", new ProcessorTime(580, 13_700, 1_860), "poll");
    assertThat(seen.sentences())
        .singleElement()
        .asString()
        .contains("0.3 processors, and waited for more", "after the fault pause");
  }

  @Test
  void shouldBeQuietAboutAWarmUp() {
    samples(20, "n0", 1_600, "poll");
    samples(5, "n0", 1_600, "send");

    assertThat(seen.sentences()).isEmpty();
  }

  @Test
  void shouldBeQuietAboutLoadFinalReadsStartsAndClients() {
    samples(20, "n0", 3_900, "send");
    samples(20, "n0", 3_900, "drain");
    samples(3, "n0", 3_900, "poll");
    samples(20, "n0", 200, "poll");
    samples(20, "c0", 3_900, "poll");
    answer(1, "send", "RemotingTimeoutException");
    answer(2, "poll", "system busy");

    assertThat(seen.sentences()).isEmpty();
  }

  @Test
  void shouldCountBusyRefusalsByTheFaultAfterWhichTheyBegan() {
    String busy = "2 SYSTEM_BUSY: [TIMEOUT_CLEAN_QUEUE]broker busy, start flow control";
    answer(12, "send", busy);
    answer(25, "send", busy);
    answer(71, "send", busy);

    assertThat(seen.sentences())
        .containsExactly(
            "Brokers answered 3 sends with \"broker busy\": 2 from 12.0 s on, during"
                + " the fault pause of n0 (at 10.0 s); 1 from 71.0 s on, after the fault kill of n0 (at 60.0 s).");
  }

  private void answer(long at, String f, String error) {
    seen.add(new Operation(0, at * SECOND, 0, OperationType.FAIL, f, null, "q", "n0", error));
  }

  private void samples(int count, String process, long ranMillis, String operation) {
    samples(count, process, new ProcessorTime(ranMillis, 0, 0), operation);
  }

  private void samples(int count, String process, ProcessorTime time, String operation) {
    for (int i = 0; i < count; i++) {
      second += 2;
      seen.add(
          new Operation(0, second * SECOND, 0, OperationType.OK, operation, null, "q", "n0", null));
      seen.add(second * SECOND, new ProcessorsUsed(2_000, 2, Map.of(process, time)));
    }
  }

  private static FaultRecord fault(String name, long from, long to) {
    return new FaultRecord(
        name,
        SampleFaults.traits(name, Map.of()),
        FaultTarget.LEADER,
        List.of("n0"),
        Map.of(),
        from * SECOND,
        to * SECOND,
        true,
        List.of(),
        Map.of());
  }
}
