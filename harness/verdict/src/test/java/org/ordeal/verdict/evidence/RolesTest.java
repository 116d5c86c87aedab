package org.ordeal.verdict.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.RoleChanged;

class RolesTest {

  private final Roles roles = new Roles();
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

    assertThat(roles.takeOvers).endsWith(new Roles.TakeOver(4, "g0", "n1", "n0"));
  }
}
