package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import org.junit.jupiter.api.Test;
import org.ordeal.campaigns.Trials;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.runner.plan.RunPlan;

class MutantRunsTest {

  @Test
  void shouldPlanBlindRunsOfEverySubjectWhateverItsTopology() {
    ClusterRuntime runtime = Runtimes.named("process");
    assumeThat(runtime.offers()).as("FUSE is needed").contains(FaultRequirement.DISK);

    for (Subject subject : Subjects.all()) {
      for (long seed = 1; seed <= 10; seed++) {
        RunPlan plan = Trials.plan(MutantRuns.request(subject, Mode.BLIND, seed));
        assertThat(plan.schedule().faults()).as(subject.id()).isNotEmpty();
      }
    }
  }
}
