package org.ordeal.cluster.systems;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MavenCentralTest {

  /** Mirrors in {@code settings.xml} find the repository by its id. */
  @Test
  void shouldTakeTheRepositoryFromMavensOwnDefaults() {
    assertThat(MavenCentral.defaults())
        .singleElement()
        .satisfies(
            central -> {
              assertThat(central.getId()).isEqualTo("central");
              assertThat(central.getProtocol()).isEqualTo("https");
            });
  }
}
