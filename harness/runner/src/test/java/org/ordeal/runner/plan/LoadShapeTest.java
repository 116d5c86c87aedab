package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.model.failure.UsageException;
import org.ordeal.workloads.LoadDefaults;

class LoadShapeTest {

  private static final LoadDefaults DEFAULTS = new LoadDefaults(100, 1, 1, 4, 1);

  @Test
  void shouldChangeWhatWasGivenOnly() {
    LoadShape shape = new LoadShape(3, null, 4096);

    assertThat(shape.layout("t", DEFAULTS, List.of("g0")).queues()).hasSize(12);
    assertThat(shape.workloadOptions()).isEqualTo(Map.of("bodyBytes", 4096));
    assertThat(LoadShape.DEFAULT.layout("t", DEFAULTS, List.of("g0")).queues()).hasSize(4);
    assertThat(LoadShape.DEFAULT.workloadOptions()).isEmpty();
  }

  @Test
  void shouldBeRepeatedByAReplay() {
    LoadShape shape = new LoadShape(null, 2, 100);
    assertThat(LoadShape.of(shape.options())).isEqualTo(shape);
    assertThat(LoadShape.of(Map.of())).isEqualTo(LoadShape.DEFAULT);
  }

  @Test
  void shouldRefuseWhatNoLoadCanHave() {
    assertThatThrownBy(() -> new LoadShape(null, null, 10))
        .isInstanceOf(UsageException.class)
        .hasMessage("--message-size 10 is out of range: give 64 to 4000000.");
    assertThatThrownBy(() -> new LoadShape(0, null, null)).isInstanceOf(UsageException.class);
    assertThatThrownBy(() -> new LoadShape(null, 17, null)).isInstanceOf(UsageException.class);
  }
}
