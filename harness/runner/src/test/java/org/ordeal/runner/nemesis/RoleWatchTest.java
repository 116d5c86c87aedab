package org.ordeal.runner.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.ordeal.cluster.RoleReport;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.RolesUnknown;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.clock.SimulatedClock;

@Timeout(60)
class RoleWatchTest {

  private final RunClock clock = new SimulatedClock();
  private final List<ClusterEvent> events = new ArrayList<>();

  @Test
  void shouldReportOnlyChangesOfRoleOrTerm() throws Exception {
    Roles roles = watch(List.of(leads("n0", 1), leads("n0", 1), leads("n0", 2), leads("n1", 3)));

    assertThat(events).containsExactly(led("n0", 1), led("n0", 2), led("n1", 3));
    assertThat(roles.leader("g0").map(RoleReport::node)).hasValue("n1");
    assertThat(roles.leaderChanges()).isEqualTo(1);
  }

  @Test
  void shouldReportOnceThatRolesAreUnknownAndThenAllRolesAgain() throws Exception {
    Supplier<RoleReport> fails =
        () -> {
          throw new IllegalStateException("no answer");
        };

    Roles roles = watch(List.of(leads("n0", 1), fails, fails, leads("n0", 1)));

    assertThat(events).containsExactly(led("n0", 1), new RolesUnknown("no answer"), led("n0", 1));
    assertThat(roles.leaderChanges()).isZero();
  }

  @Test
  void shouldTellNoAnswerFromDownAndKeepAStartingBrokerDown() throws Exception {
    Supplier<RoleReport> late =
        () -> new RoleReport("n0", "g0", BrokerRole.NO_ANSWER, OptionalLong.empty(), 0);
    Supplier<RoleReport> gone =
        () -> new RoleReport("n0", "g0", BrokerRole.DOWN, OptionalLong.empty(), 0);

    watch(List.of(leads("n0", 1), late, gone, late, leads("n0", 2)));

    assertThat(events)
        .map(event -> ((RoleChanged) event).role())
        .containsExactly(
            BrokerRole.LEADER, BrokerRole.NO_ANSWER, BrokerRole.DOWN, BrokerRole.LEADER);
  }

  private Roles watch(List<Supplier<RoleReport>> polls) throws InterruptedException {
    Iterator<Supplier<RoleReport>> next = polls.iterator();
    RunningCluster cluster =
        (RunningCluster)
            Proxy.newProxyInstance(
                RunningCluster.class.getClassLoader(),
                new Class<?>[] {RunningCluster.class},
                (_, _, _) -> List.of(next.next().get()));
    try (RoleWatch watch =
        new RoleWatch(
            cluster, clock, () -> Duration.ofSeconds(1), (changes, _) -> events.addAll(changes))) {
      clock.sleep(Duration.ofSeconds(polls.size()).minusMillis(500));
      return watch.roles();
    }
  }

  private static Supplier<RoleReport> leads(String node, long term) {
    return () -> new RoleReport(node, "g0", BrokerRole.LEADER, OptionalLong.of(term), 0);
  }

  private static RoleChanged led(String node, long term) {
    return new RoleChanged(node, "g0", BrokerRole.LEADER, OptionalLong.of(term));
  }
}
