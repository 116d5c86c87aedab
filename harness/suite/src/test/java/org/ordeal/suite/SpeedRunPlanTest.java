package org.ordeal.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.run.Interruption;

class SpeedRunPlanTest {
  private static final RunSpec ORDINARY = RunSpec.of("durability").withSystem("rocketmq:5.1.0");
  private static final RunSpec SPEED = ORDINARY.withWarmUp(Duration.ofMinutes(1));

  @ParameterizedTest
  @CsvSource({
    "none, true",
    "kill, true",
    "partition, false",
    "new-address, false",
    "power-loss, false"
  })
  void shouldMeasureSpeedWithoutProxiesUnlessAFaultNeedsThem(String fault, boolean direct) {
    List<FaultRequest> faults = FaultRequest.parse(List.of(fault));
    Duration time = Duration.ofMinutes(2);

    assertThat(Testbed.plan(SPEED.withFaults(faults, time)).dialsDirectly()).isEqualTo(direct);
    assertThat(Testbed.plan(ORDINARY.withFaults(faults, time)).dialsDirectly()).isFalse();
  }

  @Test
  void shouldNameTheHeapThatTheBrokersGet() {
    Testbed testbed = new Testbed(_ -> {}, new Interruption());

    assertThat(testbed.changes(Testbed.plan(SPEED)).toString())
        .contains("JVM heap=2g")
        .doesNotContain("256m to 1g");
    assertThat(testbed.changes(Testbed.plan(ORDINARY)).toString()).contains("256m to 1g");
  }
}
