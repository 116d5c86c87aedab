package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.ClientPrograms;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Provisions;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.process.ProcessRuntime;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.process.NewAddressFault;
import org.ordeal.history.FaultTarget;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

/** The fault {@code new-address} on the reference broker, in both runtimes. */
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NewAddressIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path directory;

  @Test
  void shouldMoveProcesses() throws Exception {
    moveAMajority(new ProcessRuntime());
  }

  @Test
  void shouldMoveContainersAndLeaveNoNetwork() throws Exception {
    assumeThat(Engine.missing()).as(Engine.missing().orElse("")).isEmpty();
    moveAMajority(new ContainerRuntime());

    String owner = Owner.current().label();
    assertThat(Engine.connect().client().listNetworksCmd().exec())
        .noneMatch(network -> owner.equals(network.getLabels().get(Engine.OWNER_LABEL)));
  }

  @Test
  void shouldNotTakeWhereOnlyTheClientsOfTheUserDialTheNode() throws Exception {
    try (RunningCluster cluster = launch(new ProcessRuntime(), Topology.SINGLE, 1, 1)) {
      List<String> before = hosts(cluster, "c0");

      assertThat(move(cluster, "n0").tookEffect()).isFalse();
      assertThat(hosts(cluster, "c0")).isEqualTo(before);
    }
  }

  private void moveAMajority(ClusterRuntime runtime) throws Exception {
    try (RunningCluster cluster = launch(runtime, Topology.DLEDGER, 3, 0)) {
      List<String> gone = new ArrayList<>(hosts(cluster, "n0"));

      Injection moved = move(cluster, "n1", "n2");

      assertThat(moved.tookEffect()).isTrue();
      gone.removeAll(hosts(cluster, "n0"));
      assertThat(gone).map(line -> line.replaceFirst(".* ", "")).containsExactly("n1", "n2");
      assertThat(cluster.links("n0", "n1").getFirst().probe(0, TIMEOUT).answered()).isTrue();
      // Only members that reach each other at the new addresses can elect a leader now.
      cluster.node("n0").kill();
      await().atMost(TIMEOUT).until(() -> cluster.leader("g0").isPresent());
    }
  }

  private static Injection move(RunningCluster cluster, String... nodes) throws Exception {
    InjectionRequest request =
        new InjectionRequest(
            "move", FaultTarget.MAJORITY, List.of(nodes), Map.of(), 1, List.of(), 0);
    Injection moved = new NewAddressFault().inject(cluster, request);
    moved.heal();
    return moved;
  }

  private static List<String> hosts(RunningCluster cluster, String node) throws Exception {
    return Files.readAllLines(cluster.node(node).directory().resolve("hosts"));
  }

  private RunningCluster launch(ClusterRuntime runtime, Topology topology, int nodes, int clients)
      throws Exception {
    return runtime.launch(
        new Launch(
            Systems.resolve("reference", line -> {}),
            new ClusterSpec(
                topology, Flush.SYNC, 1, nodes, 1, 0, clients, Map.of(), Map.of(), false),
            ClientPrograms.ofTheUser(),
            directory,
            System.nanoTime(),
            Provisions.NONE,
            line -> {}));
  }
}
