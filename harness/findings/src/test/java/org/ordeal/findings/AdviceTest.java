package org.ordeal.findings;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.verdict.guarantee.FaultImpact.DISK_LOST;
import static org.ordeal.verdict.guarantee.FaultImpact.KILL_ONE;
import static org.ordeal.verdict.guarantee.FaultImpact.POWER_MANY;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.verdict.guarantee.FaultImpact;

class AdviceTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          5.5.1 | SINGLE       | ''                        | POWER_ONE  | flushDiskType=SYNC_FLUSH
          5.5.1 | SINGLE       | ''                        | KILL_ONE   | ''
          5.5.1 | SINGLE       | transientStorePoolEnable=true | KILL_ONE | transientStorePoolEnable=false
          5.5.1 | ASYNC_MASTER | ''                        | DISK_LOST  | brokerRole=SYNC_MASTER inSyncReplicas=2
          4.9.7 | ASYNC_MASTER | ''                        | DISK_LOST  | brokerRole=SYNC_MASTER
          5.1.0 | SYNC_MASTER  | flushDiskType=SYNC_FLUSH  | DISK_LOST  | inSyncReplicas=2
          5.5.1 | SYNC_MASTER  | inSyncReplicas=2 enableSlaveActingMaster=true enableAutoInSyncReplicas=true | DISK_LOST | minInSyncReplicas=2
          5.5.1 | CONTROLLER   | ''                        | KILL_ONE   | allAckInSyncStateSet=true minInSyncReplicas=2
          5.5.1 | CONTROLLER   | allAckInSyncStateSet=true | FAIL_OVER  | minInSyncReplicas=2
          5.1.0 | DLEDGER      | ''                        | POWER_MANY | ''
          """)
  void shouldProposeOnlySettingsThatHelp(
      String release, Topology topology, String lines, FaultImpact fault, String settings) {
    Advice advice = advice(release, topology, lines, fault);

    assertThat(advice.settings().entrySet().stream().map(Object::toString).collect(joining(" ")))
        .isEqualTo(settings);
  }

  @Test
  void shouldNameAnotherTopologyOnlyWhereNoSettingHelps() {
    assertThat(advice("5.1.0", Topology.DLEDGER, "", POWER_MANY).instead())
        .containsOnlyKeys("brokerRole", "flushDiskType", "inSyncReplicas");
    assertThat(advice("4.9.7", Topology.SINGLE, "", DISK_LOST).instead())
        .containsOnlyKeys("brokerRole", "flushDiskType");
    assertThat(advice("5.1.0", Topology.ASYNC_MASTER, "", POWER_MANY, DISK_LOST).instead())
        .isEmpty();
    assertThat(advice("5.1.0", Topology.DLEDGER, "", KILL_ONE).sentences()).isEmpty();
  }

  private static Advice advice(
      String release, Topology topology, String lines, FaultImpact... faults) {
    Map<String, String> properties =
        Stream.of(lines.split(" "))
            .filter(line -> !line.isEmpty())
            .map(line -> line.split("=", 2))
            .collect(toMap(line -> line[0], line -> line[1]));
    LossForecast group =
        new LossForecast(
            SystemTraits.apache("Apache", release), Configuration.of(topology, properties));
    return Advice.of(group, topology.defaultNodes(), List.of(faults));
  }
}
