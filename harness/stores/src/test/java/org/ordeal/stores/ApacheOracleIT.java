package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the {@link ApacheOracle}. The property {@code ordeal.damages} gives the number of damages
 * for each release, and {@code ordeal.seed} their choice.
 */
class ApacheOracleIT {
  @ParameterizedTest
  @ValueSource(strings = {"4.9.7", "5.5.1"})
  void shouldAgreeWithTheLoaderOfTheRelease(String version, @TempDir Path directory)
      throws Exception {
    ApacheOracle oracle = new ApacheOracle(version, Long.getLong("ordeal.seed", 1), directory);
    assertThat(oracle.disagreements(Integer.getInteger("ordeal.damages", 10)))
        .as("seed %d", oracle.seed())
        .isEmpty();
  }
}
