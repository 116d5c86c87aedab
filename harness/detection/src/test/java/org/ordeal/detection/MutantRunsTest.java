package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Interruption;
import org.ordeal.workloads.Workloads;

class MutantRunsTest {

  @Test
  void shouldPlanBlindRunsOfEverySubjectWhateverItsTopology() {
    ClusterRuntime runtime = Runtimes.named("process");
    assumeThat(runtime.offers()).as("FUSE is needed").contains(FaultRequirement.DISK);
    MutantRuns runs = new MutantRuns(Path.of("unused"), runtime, new Interruption());
    FaultCatalogue faults = FaultCatalogue.ofClassPath();
    for (Subject subject : Subjects.all()) {
      for (long seed = 1; seed <= 10; seed++) {
        RunPlan plan =
            RunPlan.of(runs.request(subject, Mode.BLIND, seed), Workloads.all(), faults, runtime);
        assertThat(plan.schedule().faults()).as(subject.id()).isNotEmpty();
      }
    }
  }
}
