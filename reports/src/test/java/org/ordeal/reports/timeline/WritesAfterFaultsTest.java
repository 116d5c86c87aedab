package org.ordeal.reports.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.OlderFaults;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

class WritesAfterFaultsTest {

  private static final long MILLI = 1_000_000;

  private final WritesAfterFaults writes =
      new WritesAfterFaults(
          List.of(
              new FaultRecord(
                  "kill",
                  OlderFaults.traits("kill", Map.of()),
                  FaultTarget.LEADER,
                  List.of("n0"),
                  Map.of(),
                  100 * MILLI,
                  900 * MILLI,
                  true,
                  List.of())));

  private void write(int process, long begin, long end, OperationType type, String f) {
    writes.add(
        new Operation(0, begin * MILLI, process, OperationType.INVOKE, f, null, null, null, null));
    writes.add(new Operation(1, end * MILLI, process, type, f, null, null, null, null));
  }

  @Test
  void shouldFindTheFirstWriteThatBeganAfterAFault() throws Exception {
    write(1, 90, 110, OperationType.OK, "send"); // was under way
    write(2, 120, 130, OperationType.OK, "read");
    write(3, 150, 400, OperationType.FAIL, "send");
    write(4, 160, 700, OperationType.INFO, "send");
    assertThat(writes.entries().getFirst().firstWriteNanos()).isNull();
    write(5, 500, 600, OperationType.OK, "send");
    write(6, 700, 710, OperationType.OK, "send");
    write(7, 950, 960, OperationType.FAIL, "send"); // after it was healed
    WritesAfterFaults.Entry after = writes.entries().getFirst();
    assertThat(after.firstWriteNanos()).isEqualTo(500 * MILLI);
    assertThat(after.failed()).isOne();
    assertThat(after.indeterminate()).isOne();
  }
}
