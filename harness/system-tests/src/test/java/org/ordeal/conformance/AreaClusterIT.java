package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.storage.DiskFullFault;

class AreaClusterIT {

  private static final AreaCluster.Runner NO_CASE =
      (_, _) -> {
        throw new AssertionError();
      };

  @Test
  void shouldPassOnlyIfAFaultOfDisksActed(@TempDir Path directory) throws Exception {
    assumeThat(Targets.whyNoDisks(Map.of())).as("FUSE is needed").isEmpty();
    try (RunningCluster cluster =
        Targets.launch(
            Systems.resolve("reference", _ -> {}),
            Map.of(),
            Restart.FULL_DISKS,
            directory,
            _ -> {})) {
      AreaCluster area = new AreaCluster(cluster, Restart.FULL_DISKS);

      area.hitAll(new DiskFullFault(), Duration.ofMillis(1));
      assertThat(area.run(List.of(), NO_CASE)).isEmpty();

      for (String node : List.of("n0", "n1", "n2")) {
        cluster.node(node).kill();
      }
      area.hitAll(new DiskFullFault(), Duration.ofMillis(1));
      assertThatThrownBy(() -> area.run(List.of(), NO_CASE))
          .hasMessageContaining("prove nothing about disk-full");
    }
  }
}
