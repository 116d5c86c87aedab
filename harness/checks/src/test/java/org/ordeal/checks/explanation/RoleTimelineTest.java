package org.ordeal.checks.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.ordeal.checks.explanation.RoleTimeline.TakeOver;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.RoleChanged;

class RoleTimelineTest {

  private final RoleTimeline roles = new RoleTimeline();
  private long nanos;

  private void reports(String node, BrokerRole role) {
    roles.take(new RoleChanged(node, "g0", role, OptionalLong.empty()), ++nanos);
  }

  @Test
  void shouldSeeTheTakeOverOfANodeThatOnceClaimedToLeadInVain() {
    reports("n1", BrokerRole.LEADER);
    reports("n0", BrokerRole.LEADER);
    reports("n0", BrokerRole.FOLLOWER);
    reports("n0", BrokerRole.LEADER);

    assertThat(roles.takeOvers()).endsWith(new TakeOver(4, "g0", "n1", "n0"));
  }
}
