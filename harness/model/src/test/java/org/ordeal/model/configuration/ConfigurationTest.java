package org.ordeal.model.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.text.StableJson;
import tools.jackson.databind.ObjectMapper;

class ConfigurationTest {

  @ParameterizedTest
  @CsvSource({
    "enableDLegerCommitLog, true,         true,  DLEDGER",
    "enableControllerMode,  TRUE,         true,  CONTROLLER",
    "enableControllerMode,  yes,          true,  SINGLE",
    "brokerRole,            SYNC_MASTER,  true,  SINGLE",
    "brokerRole,            SYNC_MASTER,  false, SYNC_MASTER",
    "brokerRole,            ASYNC_MASTER, false, ASYNC_MASTER",
  })
  void shouldDeriveTheTopologyOfAGroup(String key, String value, boolean alone, Topology topology) {
    assertThat(Configuration.topologyOf(List.of(Map.of(), Map.of(key, value)), alone))
        .isEqualTo(topology);
  }

  @Test
  void shouldSpellItsPartsInJsonAsOnTheCommandLine() throws IOException {
    ObjectMapper json = StableJson.mapper().build();

    assertThat(
            json.writeValueAsString(List.of(Topology.SYNC_MASTER, Flush.ASYNC, Requirement.KEEPS)))
        .isEqualTo("[\"sync-master\",\"async\",\"keeps\"]");
    assertThat(json.readValue("\"async-master\"", Topology.class)).isEqualTo(Topology.ASYNC_MASTER);
  }
}
