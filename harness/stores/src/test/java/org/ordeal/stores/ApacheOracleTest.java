package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The few damages of each build; {@link ApacheOracleIT} has more. */
class ApacheOracleTest {
  @ParameterizedTest
  @ValueSource(strings = {"4.9.7", "5.5.1"})
  void shouldAgreeWithTheLoaderOfTheRelease(String version, @TempDir Path directory)
      throws Exception {
    assertThat(new ApacheOracle(version, 0, directory).disagreements(3)).isEmpty();
  }
}
