package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ContainerAddressesTest {
  @Test
  void shouldAvoidOnlyTheBlocksInWhichTheMachineHasAnAddress() {
    List<String> local = List.of("127.0.0.1", "fe80::1", "172.17.4.1", "172.28.3.17", "172.28.8.1");

    assertThat(IntStream.range(0, ContainerAddresses.BLOCKS))
        .filteredOn(block -> ContainerAddresses.isTaken(block, local))
        .containsExactly(0, 2);
  }
}
