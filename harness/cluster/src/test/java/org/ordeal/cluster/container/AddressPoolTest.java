package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.model.failure.UsageException;

class AddressPoolTest {

  private static List<Subnet> subnets(String texts) {
    return Stream.of(texts.split(" ")).flatMap(text -> Subnet.parse(text).stream()).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "172.17.0.0/16 fe80::/64, 172.28.0.0/22",
    "172.28.3.17/32 172.28.8.1/32, 172.28.4.0/22",
    "172.28.0.0/16, 10.228.0.0/22",
    "172.16.0.0/12 10.0.0.0/8, 198.18.0.0/22"
  })
  void shouldTakeTheFirstBlockThatOverlapsNothing(String taken, String block) {
    assertThat(AddressPool.of("").blocksBeside(subnets(taken)).getFirst()).hasToString(block);
  }

  @Test
  void shouldStayInTheRangeOfTheUser() {
    AddressPool pool = AddressPool.of("10.99.1.7/21");

    assertThat(pool.blocksBeside(List.of())).hasToString("[10.99.0.0/22, 10.99.4.0/22]");
    assertThat(pool.blocksBeside(subnets("10.99.0.0/16"))).isEmpty();
    assertThat(pool.exhausted()).hasMessageContainingAll("10.99.0.0/21", "ORDEAL_SUBNET");
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.99.0.0", "10.99.0.0/24", "0.0.0.0/0", "10.999.0.0/16", "fd00::/16"})
  void shouldRefuseARangeWithoutRoom(String range) {
    assertThatThrownBy(() -> AddressPool.of(range))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(range);
  }

  @Test
  void shouldAvoidTheRoutesOfAVpnButNotTheDefaultRoute() {
    List<String> table =
        List.of(
            "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT",
            "eth0\t00000000\t0100A8C0\t0003\t0\t0\t0\t00000000\t0\t0\t0",
            "tun0\t00000080\t0100080A\t0003\t0\t0\t0\t00000080\t0\t0\t0",
            "tun0\t000010AC\t0100080A\t0003\t0\t0\t0\t0000F0FF\t0\t0\t0");

    assertThat(AddressPool.routes(table)).hasToString("[172.16.0.0/12]");
  }
}
