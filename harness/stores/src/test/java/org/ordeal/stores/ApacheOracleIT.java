package org.ordeal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.stores.ApacheOracle.StoreMode;

/**
 * Runs the {@link ApacheOracle}. The property {@code ordeal.stores} is a pattern for the kinds of
 * store, such as {@code 5.3.3-.*}, or {@code .*} for all 17. {@code ordeal.damages} gives the
 * number of damages for each kind, and {@code ordeal.seed} their choice.
 */
class ApacheOracleIT {
  static Stream<Arguments> stores() {
    String chosen = System.getProperty("ordeal.stores", "5.5.1-DLEDGER");
    return Stream.of("4.9.7", "5.1.0", "5.1.4", "5.2.0", "5.3.3", "5.5.1")
        .flatMap(
            version ->
                Stream.of(StoreMode.values())
                    .filter(mode -> mode != StoreMode.CONTROLLER || !version.startsWith("4."))
                    .filter(mode -> (version + "-" + mode).matches(chosen))
                    .map(mode -> Arguments.of(version, mode)));
  }

  @ParameterizedTest
  @MethodSource("stores")
  void shouldAgreeWithARealBroker(String version, StoreMode mode, @TempDir Path directory)
      throws Exception {
    long seed = Long.getLong("ordeal.seed", 2);
    Random random = new Random(31 * seed + (version + mode).hashCode());
    try (ApacheOracle oracle = new ApacheOracle(version, mode, directory)) {
      var disagreements = oracle.disagreements(Integer.getInteger("ordeal.damages", 4), random);
      System.out.printf("%s-%s: %s %s%n", version, mode, oracle.outcomes(), disagreements);
      assertThat(disagreements).as("seed %d", seed).isEmpty();
    }
  }
}
