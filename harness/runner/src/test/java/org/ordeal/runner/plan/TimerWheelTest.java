package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.Runtimes;
import org.ordeal.model.run.RunSpec;
import org.ordeal.workloads.Workloads;

class TimerWheelTest {

  private static final String KEY = "timerWheelEnable";
  private static final RunSpec PLAIN = RunSpec.of("durability").withSystem("rocketmq");

  private static Map<String, String> properties(RunSpec spec) {
    return RunPlan.of(
            spec, Workloads.all(), FaultCatalogue.ofClassPath(), Runtimes.named("process"))
        .spec()
        .brokerProperties();
  }

  @Test
  void shouldBeOffWhereNothingUsesItUnlessTheUserSaysOtherwise() {
    assertThat(properties(PLAIN)).containsEntry(KEY, "false");
    assertThat(properties(PLAIN.withCluster(PLAIN.cluster().withProperties(Map.of(KEY, "true")))))
        .containsEntry(KEY, "true");
  }

  @Test
  void shouldStayForTimersPopsMeasurementsAndOtherSystems() {
    assertThat(properties(RunSpec.of("timers").withSystem("rocketmq"))).doesNotContainKey(KEY);
    assertThat(properties(RunSpec.of("pop").withSystem("rocketmq"))).doesNotContainKey(KEY);
    assertThat(properties(PLAIN.withFullLoad(true))).doesNotContainKey(KEY);
    assertThat(properties(PLAIN.withSystem("reference"))).doesNotContainKey(KEY);
  }
}
