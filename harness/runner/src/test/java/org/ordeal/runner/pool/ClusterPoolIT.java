package org.ordeal.runner.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.history.Note;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.Run;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.workloads.Workloads;

/** Runs on one broker that never flushes by itself, and so loses messages with its power. */
class ClusterPoolIT {

  private final ClusterRuntime runtime = Runtimes.named("process");

  @TempDir private Path store;

  @BeforeEach
  void needDisks() {
    assumeThat(runtime.offers()).as("FUSE is needed").contains(FaultRequirement.DISK);
  }

  @Test
  void shouldSeeALossOnAReusedClusterAndEndIt() {
    try (ClusterPool pool = ClusterPool.in(store.resolve("clusters"))) {
      RunOutcome sound = run(pool, "disk-stall@latency_ms=5");
      assertThat(sound.results().verdict()).as(sound.results().reason()).isEqualTo(Verdict.PASS);
      assertThat(sound.directory().node("n0").resolve("console.log")).exists();

      RunOutcome losing = run(pool, "power-loss");

      assertThat(losing.results().notes())
          .extracting(Note::kind)
          .contains(Note.Kind.REUSED_CLUSTER);
      assertThat(losing.results().messages().lost()).as(losing.results().reason()).isPositive();
      assertThat(losing.results().messages().unreadable()).isZero();
      assertThat(losing.directory().node("n0").resolve("store")).isNotEmptyDirectory();
      assertThat(store.resolve("clusters")).isEmptyDirectory();
    }
  }

  @Test
  void shouldShareNoClusterWhereEarlierRunsCouldHideSomething() {
    assertThat(ClusterPool.mayShare(plan("durability", "kill"))).isTrue();
    assertThat(ClusterPool.mayShare(plan("transactions", "kill"))).isFalse();
    assertThat(List.of("bit-flip", "disk-error", "disk-loss", "power-loss@metadata=strict"))
        .noneMatch(fault -> ClusterPool.mayShare(plan("durability", fault)));
  }

  private RunOutcome run(ClusterPool pool, String fault) {
    // Two runs of one cell, as far as the pool can tell.
    RunSpec request =
        plan("durability", "none").request().withSchedule(plan("durability", fault).schedule());
    return Run.of(
            RunPlan.of(request, Workloads.all(), FaultCatalogue.ofClassPath(), runtime),
            runtime,
            Systems.resolve("reference", _ -> {}),
            Progress.silent(),
            new Interruption())
        .execute(Invocation.of(request, store), pool);
  }

  private RunPlan plan(String workload, String fault) {
    RunSpec request =
        RunSpec.of(workload)
            .withCluster(
                RunSpec.Cluster.of(Topology.SINGLE, Flush.ASYNC)
                    .withNameServers(1)
                    .withProperties(
                        Map.of(
                            "flushIntervalCommitLog",
                            "60000",
                            "flushCommitLogLeastPages",
                            "1000000")))
            .withFaults(FaultRequest.parse(List.of(fault)), Duration.ofSeconds(10))
            .withRate(100)
            .withClients(1)
            .withRecovery(Duration.ofSeconds(120));
    return RunPlan.of(request, Workloads.all(), FaultCatalogue.ofClassPath(), runtime);
  }
}
