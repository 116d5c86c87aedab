package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.ClientPrograms;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Provisions;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.StoreDisks;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.NodeClock;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NetworkLink.ProbeResult;
import org.ordeal.faults.WallClock;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.faults.storage.SlowFsyncFault;
import org.ordeal.history.FaultTarget;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

/** Apache's newest release loads RocksDB at its start, which needs the C++ libraries. */
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ApacheInContainersIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path directory;

  @Test
  void shouldServeBehindProxiesWithAClockAndAFaultDiskOfItsOwn() throws Exception {
    assumeThat(Engine.missing()).as(Engine.missing().orElse("")).isEmpty();
    assumeThat(NodeClock.available()).as("the clock's library is built").isTrue();
    assumeThat(FuseSupport.probe().available()).as("FUSE is available").isTrue();
    Launch launch =
        new Launch(
            Systems.resolve("rocketmq", line -> {}),
            new ClusterSpec(Topology.SINGLE, Flush.SYNC, 1, 1, 1, 0, 0, Map.of(), Map.of(), false),
            ClientPrograms.ofTheUser(),
            directory,
            System.nanoTime(),
            new Provisions(StoreDisks.PLAIN, true, null),
            line -> {});

    try (RunningCluster cluster = new ContainerRuntime().launch(launch)) {
      await().atMost(TIMEOUT).until(() -> cluster.leader("g0").equals(Optional.of("n0")));
      NetworkLink link = cluster.links("n0", "ns0").getFirst();
      assertThat(List.of(link.probe(0, TIMEOUT), link.probeDirectly(TIMEOUT)))
          .allMatch(ProbeResult::answered);
      WallClock clock = cluster.node("n0").clock().orElseThrow();
      clock.shift(1_000, 0);
      await().atMost(TIMEOUT).until(() -> clock.shiftedReadings() > 0);

      InjectionRequest request =
          new InjectionRequest(
              "slow", FaultTarget.ONE, List.of("n0"), Map.of("latency_ms", 20), 1, List.of(), 0);
      Injection slow = new SlowFsyncFault().inject(cluster, request);
      assertThat(cluster.fillLogs(1)).as("messages are acknowledged").isTrue();
      slow.heal();
      assertThat(slow.tookEffect()).as("%s", slow.evidence()).isTrue();
    }

    String owner = Owner.current().label();
    assertThat(Engine.connect().client().listContainersCmd().withShowAll(true).exec())
        .noneMatch(container -> owner.equals(container.getLabels().get(Engine.OWNER_LABEL)));
  }
}
