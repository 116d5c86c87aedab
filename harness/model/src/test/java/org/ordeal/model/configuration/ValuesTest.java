package org.ordeal.model.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.SpecFile;

class ValuesTest {

  @TempDir Path scratch;

  @ParameterizedTest
  @CsvSource({"500ms, 500", "1.5s, 1500", "10 s, 10000", "1m, 60000", "2H, 7200000", "7, 7000"})
  void shouldReadDurations(String text, long millis) {
    assertThat(Values.duration(text)).isEqualTo(Duration.ofMillis(millis));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "0.1ms", "-1s", "1d", "soon", "999999999h"})
  void shouldRefuseWhatIsNoDuration(String text) {
    assertThatThrownBy(() -> Values.duration(text)).hasMessageContaining("a duration");
  }

  @Test
  void shouldReadRocketmqsWordsInASpecification() throws IOException {
    RunSpec spec =
        read(
            """
            {"cluster": {"topology": "SYNC_MASTER", "flush": "ASYNC_FLUSH"},
             "load": {"timeMillis": "2m"}, "faults": {"recoveryMillis": 9000}}""");

    assertThat(spec.cluster().topology()).isEqualTo(Topology.SYNC_MASTER);
    assertThat(spec.cluster().flush()).isEqualTo(Flush.ASYNC);
    assertThat(spec.load().time()).isEqualTo(Duration.ofMinutes(2));
    assertThat(spec.faults().recovery()).isEqualTo(Duration.ofSeconds(9));
    assertThat(Values.topology("DLedger")).isEqualTo(Topology.DLEDGER);
  }

  @Test
  void shouldNameTheWrongValueOfASpecification() {
    assertThatThrownBy(() -> read("{\"cluster\": {\"topology\": \"dleger\"}}"))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll("cluster.topology", "dledger");
    assertThatThrownBy(() -> read("{\"load\": {\"timeMillis\": \"soon\"}}"))
        .hasMessageContainingAll("load.timeMillis", "not a duration");
  }

  private RunSpec read(String text) throws IOException {
    return SpecFile.read(Files.writeString(scratch.resolve("spec.json"), text));
  }
}
