package org.ordeal.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TeardownTest {

  @Test
  void shouldRunEachStepOnceInReverseAlsoBehindAFailure() {
    List<String> released = new ArrayList<>();
    Teardown teardown = new Teardown();
    teardown.add(() -> released.add("slot"));
    teardown.add(
        () -> {
          throw new IllegalStateException("disk");
        });
    teardown.add(() -> released.add("nodes"));

    assertThatThrownBy(teardown::run).hasMessage("disk");
    teardown.run();

    assertThat(released).containsExactly("nodes", "slot");
  }
}
