package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.ordeal.campaigns.Trials;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.runner.plan.RunPlan;

@Tag("generated")
class MutantRunsTest {

  @Test
  void shouldPlanBlindRunsOfEverySubjectWhateverItsTopology() {
    ClusterRuntime runtime = Runtimes.named("process");
    assumeThat(runtime.offers()).as("FUSE is needed").contains(FaultRequirement.DISK);

    for (Subject subject : Subjects.all()) {
      for (long seed = 1; seed <= (Boolean.getBoolean("ordeal.exhaustive") ? 10 : 1); seed++) {
        RunPlan plan = Trials.plan(MutantRuns.request(subject, Mode.BLIND, seed));
        assertThat(plan.schedule().faults()).as(subject.id()).isNotEmpty();
      }
    }
  }
}
