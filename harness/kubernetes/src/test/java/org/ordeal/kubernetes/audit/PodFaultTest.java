package org.ordeal.kubernetes.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.runner.plan.FaultCatalogue;

class PodFaultTest {
  private static PodFault fault(String text) {
    return PodFault.of(FaultRequest.parse(List.of(text)).getFirst());
  }

  @ParameterizedTest
  @CsvSource({
    "restart:master, restart:leader",
    "restart:slave, restart:follower",
    "delete-pod, delete-pod:leader"
  })
  void shouldReadAFaultAsARunDoes(String text, String meant) {
    assertThat(fault(text)).hasToString(meant);
  }

  @ParameterizedTest
  @CsvSource({
    "power-loss, fault of pods",
    "kill, fault of pods",
    "mixed, fault of pods",
    "restart:majority, target of restart",
    "restart:told, target of restart",
    "rolling-restart, fault of pods",
    "restart:, is not a fault",
    "restart@operation=sync, no attributes"
  })
  void shouldRefuseWhatPodsCannotHave(String text, String why) {
    assertThatThrownBy(() -> fault(text))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(why);
  }

  @ParameterizedTest
  @CsvSource({"restart", "delete-pod"})
  void shouldHaveTheEffectsThatTheCatalogueDeclares(String name) {
    assertThat(fault(name).traits().effects())
        .isEqualTo(FaultCatalogue.ofClassPath().named("restart").traits(Map.of()).effects());
  }
}
