package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;

/** The properties of {@code --property}. */
class GivenPropertiesTest {

  @Test
  void shouldRefuseOtherDelayLevelsOnlyWhereTheCheckRestsOnThem() {
    Map<String, String> levels = Map.of("messageDelayLevel", "10s 5s 1s 30s 1m");
    assertThatThrownBy(() -> check(levels, workload("delay")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("messageDelayLevel=10s 5s 1s 30s 1m: the checks of this workload");
    assertThatCode(() -> check(levels, workload("durability"))).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {"transactions", "delay"})
  void shouldTakeWhatAWorkloadSetsItself(String name) {
    Workload workload = workload(name);
    assertThat(workload.brokerProperties()).isNotEmpty();
    check(workload.brokerProperties(), workload);
    workload
        .brokerProperties()
        .keySet()
        .forEach(
            key ->
                assertThatThrownBy(() -> check(Map.of(key, "7"), workload))
                    .hasMessageContaining(key));
  }

  @Test
  void shouldNameEveryPropertyThatHasToGoInOneMessage() {
    Map<String, String> given =
        Map.of("listenPort", "1", "brokerRole", "SLAVE", "storePathRootDir", "/x", "maxDelay", "1");
    assertThatThrownBy(() -> check(given, workload("durability")))
        .hasMessageContainingAll("3 lines", "listenPort=1", "brokerRole=SLAVE", "storePathRootDir")
        .hasMessageNotContaining("maxDelay");
  }

  @Test
  void shouldGiveControllersWhatOnlyTheyKnow() {
    Map<String, String> given =
        Map.of("enableElectUncleanMaster", "true", "inSyncReplicas", "2", "listenPort", "1");
    assertThat(GivenProperties.ofNameServers(given))
        .isEqualTo(Map.of("enableElectUncleanMaster", "true"));
  }

  @Test
  void shouldNameTheNearestOfAnUnknownPropertyAndRefuseNone() {
    Map<String, String> given =
        Map.of("inSyncReplica", "2", "zzzForkFlag", "on", "ordealElectionTimeoutMillis", "1");
    check(given, workload("durability"));
    assertThat(GivenProperties.unknown(given))
        .satisfiesExactly(
            near -> assertThat(near).endsWith("Did you mean inSyncReplicas?"),
            fork -> assertThat(fork).startsWith("zzzForkFlag is no property").endsWith("5.5.1."));
  }

  @Test
  void shouldRefuseAControllerTypeThatRocketMqWouldMisread() {
    check(Map.of("controllerType", "jRaft"), workload("durability"));
    assertThatThrownBy(() -> check(Map.of("controllerType", "JRaft"), workload("durability")))
        .hasMessageContaining("write DLedger or jRaft");
  }

  private static void check(Map<String, String> given, Workload workload) {
    GivenProperties.check(
        given, Topology.SINGLE, Flush.SYNC, workload.brokerProperties(), Duration.ofMinutes(1));
  }

  private static Workload workload(String name) {
    return Workloads.all().stream()
        .filter(workload -> workload.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
