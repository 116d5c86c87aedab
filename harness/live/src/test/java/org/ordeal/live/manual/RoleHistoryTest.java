package org.ordeal.live.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.RoleReport;
import org.ordeal.history.BrokerRole;
import org.ordeal.live.manual.ClusterState.LeaderPeriod;
import org.ordeal.runner.nemesis.Roles;

class RoleHistoryTest {

  private final Set<String> running = new HashSet<>(Set.of("n0", "n1"));
  private final Roles roles = new Roles();
  private final RoleHistory history = new RoleHistory(running::contains);

  private void note(
      long now, BrokerRole first, long firstTerm, BrokerRole second, long secondTerm) {
    roles.update(
        List.of(
            new RoleReport("n0", "g0", first, OptionalLong.of(firstTerm), now * 1_000_000),
            new RoleReport("n1", "g0", second, OptionalLong.of(secondTerm), now * 1_000_000)));
    history.note(roles, "g0", now);
  }

  @Test
  void shouldRememberWhoLedWhen() {
    note(100, BrokerRole.LEADER, 1, BrokerRole.FOLLOWER, 1);
    note(300, BrokerRole.FOLLOWER, 1, BrokerRole.FOLLOWER, 1);
    assertThat(history.leader("g0")).isEmpty();
    // One that was cut off claims to lead still: the later term counts.
    note(700, BrokerRole.LEADER, 1, BrokerRole.LEADER, 2);
    assertThat(history.leader("g0")).hasValue("n1");
    assertThat(history.periods())
        .containsExactly(
            new LeaderPeriod("g0", "n0", 1L, 100, 300L),
            new LeaderPeriod("g0", "n1", 2L, 700, null));
  }

  @Test
  void shouldTellABusyLeaderFromADeadOne() {
    note(100, BrokerRole.LEADER, 1, BrokerRole.FOLLOWER, 1);
    note(300, BrokerRole.DOWN, 1, BrokerRole.FOLLOWER, 1);
    assertThat(history.leader("g0")).hasValue("n0");
    running.remove("n0");
    note(500, BrokerRole.DOWN, 1, BrokerRole.FOLLOWER, 1);
    assertThat(history.leader("g0")).isEmpty();
    assertThat(history.periods()).containsExactly(new LeaderPeriod("g0", "n0", 1L, 100, 300L));
  }

  @Test
  void shouldGiveUpALeaderThatStaysSilent() {
    note(100, BrokerRole.LEADER, 1, BrokerRole.FOLLOWER, 1);
    note(300, BrokerRole.DOWN, 1, BrokerRole.FOLLOWER, 1);
    note(3_300, BrokerRole.DOWN, 1, BrokerRole.FOLLOWER, 1);
    assertThat(history.leader("g0")).isEmpty();
  }
}
