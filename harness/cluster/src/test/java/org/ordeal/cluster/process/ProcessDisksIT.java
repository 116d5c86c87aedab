package org.ordeal.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Provisions;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.StoreDisks;
import org.ordeal.faults.FaultRegistry;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.WriteBackPolicy;
import org.ordeal.faults.disk.daemon.DiskSelfTest;
import org.ordeal.faults.disk.daemon.StaleMounts;
import org.ordeal.faults.disk.daemon.StaleMounts.OwnMount;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultTarget;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

/** Fault disks under the stores of a cluster of toys. */
class ProcessDisksIT {

  /** Disks on which nothing becomes durable that nobody synced, however long a test takes. */
  private static final StoreDisks NEVER_BY_AGE =
      new StoreDisks(new WriteBackPolicy(MetadataMode.EXT4, -1, -1), false);

  @TempDir private Path directory;

  private RunningCluster launch(boolean disks) throws Exception {
    return new ProcessRuntime()
        .launch(
            new Launch(
                new ToySystem(""),
                new ClusterSpec(
                    Topology.DLEDGER, Flush.SYNC, 1, 3, 1, 0, 1, Map.of(), Map.of(), false),
                (client, addresses) -> ToySystem.idle(addresses, client),
                directory.resolve("run"),
                System.nanoTime(),
                new Provisions(disks ? NEVER_BY_AGE : null, false, null),
                line -> {}));
  }

  private List<Path> mounts() {
    return StaleMounts.list().stream()
        .map(OwnMount::mountPoint)
        .filter(mount -> mount.startsWith(directory.toAbsolutePath()))
        .toList();
  }

  @Test
  void shouldMountProvenDisksUnderBrokersCutThemAndLeaveOnlyFiles() throws Exception {
    assumeThat(FuseSupport.probe().available()).as(FuseSupport.probe().reason()).isTrue();
    Path store;
    long daemon;
    try (RunningCluster cluster = launch(true)) {
      assertThat(cluster.offers()).contains(FaultRequirement.DISK);
      assertThat(cluster.selfTests())
          .extracting(DiskSelfTest::disks)
          .containsExactly(List.of("n0"), List.of("n1"), List.of("n2"), List.of("n0", "n1", "n2"));
      assertThat(cluster.selfTests()).allMatch(DiskSelfTest::trusted);
      assertThat(mounts()).hasSize(3);
      daemon =
          StaleMounts.list().stream()
              .filter(mount -> mount.mountPoint().startsWith(directory.toAbsolutePath()))
              .findFirst()
              .orElseThrow()
              .daemon();
      DiskControl disks = cluster.disks().orElseThrow();
      store = cluster.node("n1").store();
      Files.writeString(store.resolve("kept"), "synced");
      disks.sync("n1");
      Files.writeString(store.resolve("gone"), "not synced");

      Injection cut =
          FaultRegistry.named("power-loss")
              .orElseThrow()
              .inject(
                  cluster,
                  new InjectionRequest(
                      "cut", FaultTarget.ONE, List.of("n1"), Map.of(), 42, List.of(), 0));
      assertThat(cluster.node("n1").state()).isEqualTo(NodeState.GONE);
      assertThat(cut.tookEffect()).isTrue();
      assertThat(cut.evidence().stream().map(Evidence::observation).toList())
          .satisfiesExactly(
              kill -> assertThat(kill).contains("after SIGKILL"),
              loss -> assertThat(loss).contains("unsynced pages"),
              syncs -> assertThat(syncs).contains("syncs that the cut overtook"),
              held -> assertThat(held).contains("down until healed"));
      assertThat(store.resolve("kept")).hasContent("synced");
      assertThat(store.resolve("gone")).doesNotExist();
      cut.heal();
      assertThat(cluster.node("n1").state()).isEqualTo(NodeState.RUNNING);
    }
    assertThat(mounts()).isEmpty();
    assertThat(ProcessHandle.of(daemon).filter(ProcessHandle::isAlive)).isEmpty();
    assertThat(store.resolve("kept")).hasContent("synced");
    assertThat(store.resolveSibling("disk")).doesNotExist();
  }

  @Test
  void shouldHaveNoDisksWhereNoFaultNeedsThem() throws Exception {
    try (RunningCluster cluster = launch(false)) {
      assertThat(cluster.disks()).isEmpty();
      assertThat(cluster.offers()).doesNotContain(FaultRequirement.DISK);
      assertThat(cluster.selfTests()).isEmpty();
      assertThat(mounts()).isEmpty();
    }
  }
}
