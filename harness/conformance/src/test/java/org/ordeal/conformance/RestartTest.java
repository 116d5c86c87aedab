package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestartTest {
  @Test
  void shouldTakeFaultsOfDisksOnlyWithFaultDisks() {
    assertThat(Restart.ALL.inTurn(true))
        .contains(Restart.DISK_ERROR, Restart.FULL_DISKS, Restart.POWER_LOSS);
    assertThat(Restart.ALL.inTurn(false)).isNotEmpty().noneMatch(Restart::usesDisks);
  }

  @Test
  void shouldSayThatABrokerWhichDoesNotSyncGetsNone() {
    Map<String, String> async = Map.of("flushDiskType", "ASYNC_FLUSH");
    ConformanceSuite sequences = ConformanceSuite.of(List.of("sequences"));

    assertThat(sequences.whyNoDisks("reference", async)).get().asString().contains("ASYNC_FLUSH");
    assertThat(sequences.whyNoDisks("rocketmq:5.5.1", async)).isEmpty();
    assertThat(ConformanceSuite.of(List.of("pop")).whyNoDisks("reference", async)).isEmpty();
  }
}
