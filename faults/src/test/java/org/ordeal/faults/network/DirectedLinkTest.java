package org.ordeal.faults.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DirectedLinkTest {

  @Test
  void shouldNameBothSidesOnce() {
    assertThat(
            DirectedLink.describe(DirectedLink.between(List.of("n0", "c0"), List.of("n1", "n2"))))
        .isEqualTo("separated n0, c0 from n1, n2");
  }

  @Test
  void shouldNameEachDirectionOfARing() {
    List<DirectedLink> ring =
        List.of(new DirectedLink("a", "b"), new DirectedLink("b", "c"), new DirectedLink("c", "a"));
    assertThat(DirectedLink.describe(new LinkedHashSet<>(ring)))
        .isEqualTo("dropped all that a sent to b and b sent to c and c sent to a");
  }
}
