package org.ordeal.model.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationTest {

  @ParameterizedTest
  @CsvSource({
    "controllerHeartBeatTimeoutMills, 30000,      39",
    "haMaxTimeSlaveNotCatchup,        40000,      49",
    "haHousekeepingInterval,          2147483647, 300",
    "haHousekeepingInterval,          -1,         24",
    "haHousekeepingInterval,          soon,       24",
  })
  void shouldWaitAsLongAsTheSettingsNeedButNotForEver(String key, String value, long seconds) {
    Configuration configuration =
        new Configuration(Topology.CONTROLLER, Flush.SYNC, Map.of(key, value));

    assertThat(SystemTraits.apache("Apache", "5.5.0").reactionToSilence(configuration))
        .hasValue(Duration.ofSeconds(seconds));
  }
}
