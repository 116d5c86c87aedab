package org.ordeal.explore.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveriesTest {

  /** Each other name of a damaged part would be a group of failures of its own. */
  @Test
  void shouldGiveAllImpossibleLengthsOneName() {
    Deliveries deliveries = new Deliveries(List.of());

    assertThat(deliveries.of(new byte[] {1, 2, 3, 4}))
        .isEqualTo(deliveries.of(new byte[] {5, 6, 7, 8}))
        .singleElement()
        .matches(served -> served.damage().equals(List.of("length")));
  }
}
