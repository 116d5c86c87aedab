package org.ordeal.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;

/** Slots are exclusive, and a cluster that does not fit is refused. */
class SlotTest {

  private static final ClusterSpec THREE =
      new ClusterSpec(Topology.DLEDGER, Flush.SYNC, 1, 3, 1, 0, 0, Map.of(), Map.of(), false);

  @Test
  void shouldGiveEachClusterASlotOfItsOwn(@TempDir Path directory) {
    try (Slot first = Slot.reserve(directory, line -> {});
        Slot second = Slot.reserve(directory, line -> {})) {
      assertThat(second.number()).isGreaterThan(first.number());
    }
  }

  @Test
  void shouldGiveTwoUsersDifferentSlots(@TempDir Path one, @TempDir Path other) {
    try (Slot first = Slot.reserve(one, line -> {});
        Slot second = Slot.reserve(other, line -> {})) {
      assertThat(second.number()).isNotEqualTo(first.number());
    }
  }

  @Test
  void shouldNameThePortThatIsTaken(@TempDir Path directory) throws Exception {
    try (Slot slot = Slot.reserve(Machine.cache("slots"), line -> {});
        ServerSocket stranger = new ServerSocket()) {
      SlotAddresses addresses = new SlotAddresses(slot.number(), THREE, directory);
      Capacity.check(new ToySystem(""), THREE, addresses, directory);
      stranger.bind(
          new InetSocketAddress(
              InetAddress.ofLiteral("127.%d.0.11".formatted(slot.number())), 10911));
      assertThatThrownBy(() -> Capacity.check(new ToySystem(""), THREE, addresses, directory))
          .isInstanceOf(EnvironmentException.class)
          .hasMessageContaining("n1 needs the port 10911");
    }
  }

  @Test
  void shouldLeadDirectAddressesToTheRealPorts(@TempDir Path directory) {
    var from = THREE.members().get(0);
    var to = THREE.members().get(1);
    Port raft = new Port("raft", 40911, Port.Protocol.REMOTING, Set.of(), Port.Binding.WILDCARD);
    SlotAddresses direct = new SlotAddresses(7, THREE, directory, true);
    SlotAddresses proxied = new SlotAddresses(7, THREE, directory);

    assertThat(direct.host(from, to)).isEqualTo(direct.bindAddress(to));
    assertThat(direct.seen(from, to, raft)).isEqualTo(direct.bound(to, raft));
    assertThat(proxied.host(from, to)).isNotEqualTo(proxied.bindAddress(to));
  }

  @Test
  void shouldRefuseAClusterThatDoesNotFitIntoMemory() {
    Capacity.memory(THREE, Optional.of(990L));
    Capacity.memory(THREE, Optional.empty());
    assertThatThrownBy(() -> Capacity.memory(THREE, Optional.of(989L)))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("990 MiB");
  }

  @Test
  void shouldKeepItsLockWhenThisProcessTakesAnotherSlot(@TempDir Path locks) throws Exception {
    try (Slot first = Slot.reserve(locks, _ -> {});
        Slot second = Slot.reserve(locks, _ -> {})) {
      Object inode = Files.getAttribute(locks.resolve(first.number() + ".lock"), "unix:ino");

      assertThat(second.number()).isNotEqualTo(first.number());
      await().until(() -> Files.readString(Path.of("/proc/locks")).contains(":" + inode + " "));
    }
  }
}
