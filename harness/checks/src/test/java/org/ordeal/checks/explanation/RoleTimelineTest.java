package org.ordeal.checks.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.explanation.RoleTimeline.TakeOver;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.FaultProof.NodeRole;

class RoleTimelineTest {

  private final RoleTimeline roles = new RoleTimeline();
  private long nanos;

  private void reports(String node, BrokerRole role) {
    roles.take(new RoleChanged(node, "g0", role, OptionalLong.empty()), ++nanos);
  }

  private void reportsAll(String polls) {
    for (String poll : polls.split(" ", -1)) {
      reports(poll.substring(0, 2), BrokerRole.valueOf(poll.substring(3)));
    }
  }

  @Test
  void shouldSeeTheTakeOverOfANodeThatOnceClaimedToLeadInVain() {
    reports("n1", BrokerRole.LEADER);
    reports("n0", BrokerRole.LEADER);
    reports("n0", BrokerRole.FOLLOWER);
    reports("n0", BrokerRole.LEADER);

    assertThat(roles.takeOvers()).endsWith(new TakeOver(4, "g0", "n1", "n0"));
  }

  /** The first row is from a DLedger group of 5.5.1, whose n1 led for a second after a restart. */
  @ParameterizedTest
  @CsvSource({
    "n1:LEADER n1:FOLLOWER n0:LEADER n1:LEADER n1:FOLLOWER, true",
    "n1:LEADER n1:FOLLOWER n1:LEADER n0:LEADER n1:FOLLOWER, true",
    "n2:LEADER n2:FOLLOWER n0:LEADER n1:LEADER n1:FOLLOWER, true",
    "n1:LEADER n0:LEADER, true",
    "n1:LEADER n0:LEADER n0:NO_ANSWER, true",
    "n0:LEADER n1:LEADER n0:FOLLOWER, false",
    "n0:LEADER n1:LEADER n0:FOLLOWER n1:NO_ANSWER, false",
    "n1:LEADER n0:LEADER n0:FOLLOWER, false", // n0 claimed to lead in vain
    "n0:LEADER n0:DOWN n1:LEADER n1:DOWN n1:FOLLOWER, false", // the leader restarts
    "n1:FOLLOWER n2:LEADER n0:LEADER, false",
    "n1:LEADER n0:LEADER n1:FOLLOWER n2:LEADER, false",
    "n1:LEADER n1:FOLLOWER, false"
  })
  void shouldKnowTheReplacedLeaderInEitherOrderOfOnePoll(String polls, boolean replaced) {
    reportsAll(polls);

    assertThat(roles.wasReplaced("n1", nanos + 1)).isEqualTo(replaced);
  }

  @ParameterizedTest
  @CsvSource({
    "n0:LEADER n0:NO_ANSWER, LEADER",
    "n0:FOLLOWER n0:NO_ANSWER, FOLLOWER",
    "n0:LEADER n0:NO_ANSWER n1:LEADER, UNKNOWN",
    "n0:LEADER n0:DOWN n0:NO_ANSWER, UNKNOWN",
    "n0:LEADER n0:DOWN, UNKNOWN",
    "n0:NO_ANSWER, UNKNOWN"
  })
  void shouldLetASilentBrokerKeepItsRoleUntilALeaderChanges(String polls, NodeRole role) {
    reportsAll(polls);

    assertThat(roles.hitByFault("n0", nanos + 1).role()).isEqualTo(role);
  }
}
