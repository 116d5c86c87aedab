package org.ordeal.kubernetes.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.kubernetes.audit.Installation.PodRole;
import org.ordeal.kubernetes.audit.PodFault.PodAction;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.runner.plan.FaultCatalogue;

class PodFaultTest {
  private static PodFault fault(String text) {
    return PodFault.of(FaultRequest.parse(List.of(text)).getFirst());
  }

  @ParameterizedTest
  @CsvSource({
    "restart:master, restart:leader, DELETE_POD, BROKER",
    "restart:slave, restart:follower, DELETE_POD, BROKER",
    "delete-pod, delete-pod:leader, DELETE_POD, BROKER",
    "restart:nameserver, restart:nameserver, DELETE_POD, NAMESERVER",
    "restart:proxies, restart:proxies, DELETE_POD, PROXY",
    "rolling-restart:controllers, rolling-restart:controllers, ROLLING_RESTART, CONTROLLER"
  })
  void shouldReadAFaultAsARunDoes(String text, String meant, PodAction kind, PodRole role) {
    assertThat(fault(text))
        .hasToString(meant)
        .returns(kind, PodFault::kind)
        .returns(role, PodFault::role);
  }

  @ParameterizedTest
  @CsvSource({
    "power-loss, fault of pods",
    "kill, fault of pods",
    "mixed, fault of pods",
    "restart:majority, target of restart",
    "restart:told, target of restart",
    "rolling-restart:master, target of rolling-restart",
    "restart:, is not a fault",
    "restart@operation=sync, no attributes"
  })
  void shouldRefuseWhatPodsCannotHave(String text, String why) {
    assertThatThrownBy(() -> fault(text))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(why);
  }

  @ParameterizedTest
  @CsvSource({"restart", "rolling-restart"})
  void shouldHaveTheEffectsThatTheCatalogueDeclares(String name) {
    assertThat(fault(name).traits().effects())
        .isEqualTo(FaultCatalogue.ofClassPath().named(name).traits(Map.of()).effects());
  }
}
