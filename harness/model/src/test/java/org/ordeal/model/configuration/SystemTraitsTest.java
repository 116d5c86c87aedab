package org.ordeal.model.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.text.StableJson;
import tools.jackson.databind.ObjectMapper;

class SystemTraitsTest {

  private static final SystemTraits APACHE = SystemTraits.apache("Apache", "5.5.0");
  private static final SystemTraits UNDECLARED = SystemTraits.undeclared("exec:./broker");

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

    assertThat(APACHE.reactionToSilence(configuration)).hasValue(Duration.ofSeconds(seconds));
  }

  @Test
  void shouldGiveAnUndeclaredSystemNoneOfApachesWaives() {
    Configuration slow =
        new Configuration(
            Topology.SINGLE, Flush.ASYNC, Map.of("flushCommitLogThoroughInterval", "60000"));

    assertThat(APACHE.longerFlushInterval(slow)).hasValue(Duration.ofMinutes(1));
    assertThat(UNDECLARED.longerFlushInterval(slow)).isEmpty();
    assertThat(UNDECLARED.unguaranteed()).isEmpty();
  }

  @Test
  void shouldComeBackFromJson() throws IOException {
    ObjectMapper json = StableJson.mapper().build();
    for (SystemTraits traits : List.of(APACHE, UNDECLARED, SystemTraits.reference("Ours"))) {
      assertThat(json.readValue(json.writeValueAsString(traits), SystemTraits.class))
          .isEqualTo(traits);
    }
  }
}
