package org.ordeal.history.holds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.ordeal.history.holds.AckTable.AckCell;
import org.ordeal.history.holds.AckTable.Waits;

class AckTableTest {
  private static AckCell cell(Awaited copy, Waits waits, String reason) {
    return new AckCell(RequestKind.SEND, copy, waits, false, 1, 0, reason);
  }

  @Test
  void shouldTellAWeakYesFromACellThatWasNotTested() {
    var table =
        new AckTable(
            List.of(
                cell(Awaited.OWN_DISK, Waits.YES, ""),
                cell(Awaited.REPLICA_MEMORY, Waits.YES, "no answer ever came"),
                cell(Awaited.REPLICA_DISK, Waits.NOT_TESTED, "the run had no fault disks")));

    assertThat(table.footnotes())
        .containsExactly(
            "The yes of send under a replica's memory is weak: no answer ever came.",
            "Not tested: the run had no fault disks.");
  }
}
