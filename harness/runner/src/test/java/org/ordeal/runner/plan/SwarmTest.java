package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.ordeal.history.messaging.Feature;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;

class SwarmTest {

  private static final RunSpec ALL = RunSpec.of("application").withSeed(1);

  private static Workload chosen(RunSpec request) {
    return Swarm.of(Workloads.named(request.load().workload()), request);
  }

  private static RunSpec wishing(String workload, String features) {
    LoadShape shape = new LoadShape(null, null, null, features);
    return ALL.withLoad(
        new LoadSpec(workload, Duration.ofSeconds(5), null, null, shape, false, null, null));
  }

  @Test
  void shouldHaveEachFeatureOffInSomeRunsAndOnInMost() {
    assertThat(chosen(ALL).features()).hasSize(Feature.values().length - 1);
    List<List<String>> runs =
        LongStream.range(0, 40).mapToObj(seed -> chosen(ALL.withSeed(seed)).features()).toList();
    for (Feature feature : EnumSet.complementOf(EnumSet.of(Feature.BACKLOG))) {
      List<List<String>> with = runs.stream().filter(on -> on.contains(feature.label())).toList();
      assertThat(with.size()).as("%s", feature).isBetween(21, feature == Feature.SENDS ? 40 : 39);
      assertThat(with).allMatch(on -> on.contains(feature.base().label()));
    }
  }

  @Test
  void shouldLeaveOutWhatTheSystemOrItsSettingsLack() {
    assertThat(chosen(ALL.withSystem("rocketmq:4.9.8")).features())
        .contains("retries", "sql-filters")
        .doesNotContain("timers", "pop", "invisible-time", "push-pop");
    assertThat(chosen(ALL.withSystem("rocketmq:5.3.3")).features())
        .contains("pop")
        .doesNotContain("limits", "recalls");
    assertThat(Swarm.alsoOn(Optional.of("rocketmq:5.3.3"), chosen(ALL)).features())
        .doesNotContain("limits");
    assertThat(Swarm.alsoOn(Optional.of("rocketmq:5.5.0"), chosen(ALL)).features())
        .contains("limits");
    Map<String, String> levels = Map.of("messageDelayLevel", "1h");
    Workload workload = chosen(ALL.withCluster(ALL.cluster().withProperties(levels)));
    assertThat(workload.features()).contains("timers").doesNotContain("delay-levels", "retries");
    assertThat(workload.brokerProperties()).doesNotContainKey("messageDelayLevel");
  }

  @Test
  void shouldLeaveOutWhatTheGrpcClientLacks() {
    Servers proxied = ALL.cluster().withProxies(1);
    assertThat(chosen(ALL.withCluster(proxied)).features())
        .contains("fifo", "timers", "transactions", "push", "pop")
        .doesNotContain("batches", "delay-levels", "lite-pull", "resets");
    assertThatThrownBy(() -> chosen(wishing("application", "+batches").withCluster(proxied)))
        .hasMessageContaining("The gRPC client has no batches");
  }

  @Test
  void shouldFollowTheUserAndTellTheClients() {
    Workload few = chosen(wishing("application", "retries,timers"));
    assertThat(few.features()).containsExactly("sends", "timers", "push", "retries");
    assertThat(few.checks()).containsExactly("durability", "delay", "deliveries", "availability");
    assertThat(Workloads.named(Workloads.reference(few)).features()).isEqualTo(few.features());
    assertThat(chosen(wishing("application", "-pop")).features())
        .contains("push-pop")
        .doesNotContain("pop", "invisible-time");

    assertThatThrownBy(() -> chosen(wishing("application", "pops")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("lite-pull");
    assertThatThrownBy(() -> chosen(wishing("pop", "timers"))).isInstanceOf(UsageException.class);
  }

  @Test
  void shouldDelayTheMessagesOfATestWithoutChangingASetting() {
    RunSpec test = RunSpec.of("rehearsal").withSystem("rocketmq:4.4.0");
    RunSpec ownLevels =
        test.withCluster(test.cluster().withProperties(Map.of("messageDelayLevel", "1h")));

    assertThat(Workloads.named(Workloads.reference(chosen(test))).features())
        .containsExactly("sends", "delay-levels", "push", "backlog");
    assertThat(chosen(test).brokerProperties()).isEmpty();
    assertThat(chosen(ownLevels).features()).containsExactly("sends", "push", "backlog");
    assertThat(chosen(ownLevels.withSystem("rocketmq:5.5.1")).features()).contains("timers");
  }
}
