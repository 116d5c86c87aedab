package org.ordeal.runner.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.Systems;
import org.ordeal.model.configuration.Topology;

class AgeingTest {

  /** Telling any other replica would hide that it never learns of a topic. */
  @ParameterizedTest
  @CsvSource({
    "rocketmq:5.5.0, SYNC_MASTER, true",
    "dist:/opt/fork, ASYNC_MASTER, true",
    "rocketmq:5.5.0, CONTROLLER, false",
    "rocketmq:5.5.0, DLEDGER, false",
    "reference, SYNC_MASTER, false",
    "exec:./broker, ASYNC_MASTER, false"
  })
  void shouldTellOnlyApachesFixedSlavesOfTopics(String system, Topology topology, boolean told) {
    assertThat(Ageing.slavesPollTopics(Systems.traits(system), topology)).isEqualTo(told);
  }
}
