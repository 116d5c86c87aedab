package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.runner.run.FakeWorld;
import org.ordeal.workloads.Workloads;
import org.ordeal.workloads.control.Layout;

class LoadShapeTest {

  private static Layout layout(LoadShape shape) {
    RunSpec spec =
        RunSpec.of("durability")
            .withLoad(
                new LoadSpec(
                    "durability", Duration.ofSeconds(5), null, null, shape, false, null, null));
    return RunPlan.of(
            spec,
            Workloads.all(),
            FaultCatalogue.ofClassPath(),
            new FakeWorld(FakeWorld.Flaw.NONE).runtime())
        .layout("t", List.of("g0"));
  }

  @Test
  void shouldChangeWhatWasGivenOnly() {
    LoadShape shape = new LoadShape(3, null, 4096, null);

    assertThat(layout(shape).topics()).hasSize(3);
    assertThat(layout(shape).queuesPerGroup())
        .isEqualTo(layout(LoadShape.DEFAULT).queuesPerGroup());
    assertThat(shape.workloadOptions(Map.of())).isEqualTo(Map.of("bodyBytes", 4096));
    assertThat(layout(new LoadShape(2, 3, null, null)).queues()).hasSize(6);
    assertThat(LoadShape.DEFAULT.workloadOptions(Map.of()))
        .isEqualTo(Map.of("mostBodyBytes", 3_932_160));
    assertThat(LoadShape.DEFAULT.workloadOptions(Map.of("maxMessageSize", "65536")))
        .isEqualTo(Map.of("mostBodyBytes", 61_440));
    assertThat(LoadShape.DEFAULT.workloadOptions(Map.of("mappedFileSizeCommitLog", "65536")))
        .isEqualTo(Map.of("mostBodyBytes", 15_360));
  }

  @Test
  void shouldRefuseWhatNoLoadCanHave() {
    assertThatThrownBy(() -> new LoadShape(null, null, 10, null))
        .isInstanceOf(UsageException.class)
        .hasMessage("load.shape.messageBytes 10 is out of range: give 64 to 4000000.");
    assertThatThrownBy(() -> new LoadShape(0, null, null, null)).isInstanceOf(UsageException.class);
    assertThatThrownBy(() -> new LoadShape(null, 17, null, null))
        .isInstanceOf(UsageException.class);
  }
}
