package org.ordeal.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.anomaly.AnomalyDetails;

final class AnomalyMomentTest {
  private static final List<FaultRecord> FAULTS =
      List.of(fault("n1", 6, 8), fault("n0", 10, 20), fault("n0", 30, 40));

  @Test
  void shouldTakeTheNextFaultOfTheNodeThatAcknowledged() {
    assertThat(moment(seenAt90(AnomalyKind.LOST, 5))).isEqualTo(10);
  }

  @Test
  void shouldTakeTheLastAcknowledgementUnderTheFirstFault() {
    assertThat(
            moment(
                seenAt90(AnomalyKind.LOST, 35),
                seenAt90(AnomalyKind.LOST, 12),
                seenAt90(AnomalyKind.LOST, 17)))
        .isEqualTo(17);
  }

  @Test
  void shouldTakeTheAcknowledgementWhereNoFaultFollows() {
    assertThat(moment(seenAt90(AnomalyKind.LOST, 50))).isEqualTo(50);
  }

  @Test
  void shouldTakeTheOperationThatShowsAnyOtherAnomaly() {
    assertThat(moment(seenAt90(AnomalyKind.STALE_READ, 5))).isEqualTo(90);
  }

  private static long moment(Anomaly... anomalies) {
    return AnomalyMoment.first(List.of(anomalies), FAULTS).orElseThrow().nanos();
  }

  private static Anomaly seenAt90(AnomalyKind kind, long sent) {
    return new Anomaly(
        kind, "q", "", List.of(ok("send", sent), ok("poll", 90)), AnomalyDetails.NONE);
  }

  private static Operation ok(String f, long time) {
    return new Operation(time, time, 0, OperationType.OK, f, "m", "q", "n0", null);
  }

  private static FaultRecord fault(String node, long from, long to) {
    return new FaultRecord(
        "kill",
        SampleFaults.traits("kill", Map.of()),
        FaultTarget.LEADER,
        List.of(node),
        Map.of(),
        from,
        to,
        true,
        List.of());
  }
}
