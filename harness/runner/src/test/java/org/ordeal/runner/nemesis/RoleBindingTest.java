package org.ordeal.runner.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Role;
import org.ordeal.runner.clock.SimulatedClock;

/** A schedule recorded when n0 led, carried out on a cluster that another broker leads. */
class RoleBindingTest {

  private final Brokers brokers = new Brokers(new SimulatedClock(), "n0", "n1", "n2");
  private final RunEvents events = new RunEvents(new SimulatedClock());
  private final RoleBinding binding = new RoleBinding(brokers, events);

  @Test
  void shouldHitWhoeverLeadsNowInPlaceOfWhoeverLedThen() throws Exception {
    lead("n2");
    assertThat(bind(entry("kill", "leader", List.of("n0"), Role.LEADER))).containsExactly("n2");
    lead("n1");
    assertThat(bind(entry("kill", "leader", List.of("n1"), Role.LEADER))).containsExactly("n1");
  }

  @Test
  void shouldHitDifferentNodesWhereDifferentOnesWereHit() throws Exception {
    lead("n2");
    assertThat(
            bind(entry("power-loss", "majority", List.of("n0", "n1"), Role.LEADER, Role.FOLLOWER)))
        .containsExactly("n2", "n1");
    assertThat(bind(entry("pause", "one", List.of("n2"), Role.FOLLOWER))).containsExactly("n0");
  }

  @Test
  void shouldHitTheSameNodeAgainThatAFaultHasDeposed() throws Exception {
    lead("n2");
    assertThat(bind(entry("pause", "leader", List.of("n0"), Role.LEADER))).containsExactly("n2");
    brokers.leader = null;
    assertThat(bind(entry("kill", "one", List.of("n0"), Role.LEADER))).containsExactly("n2");
  }

  @Test
  void shouldSpareTheLeaderWhereAFollowerWasHit() throws Exception {
    lead("n1");
    assertThat(bind(entry("kill", "one", List.of("n1"), Role.FOLLOWER)))
        .doesNotContain("n1")
        .hasSize(1);
  }

  @Test
  void shouldTakeNamesLiterallyWithoutRoles() throws Exception {
    lead("n2");
    assertThat(bind(entry("kill", "one", List.of("n0")))).containsExactly("n0");
  }

  @Test
  void shouldTellTheRolesThatNodesHadWhenTheyWereHit() {
    lead("n1");
    var before = binding.leaders();
    events.leads("g0", "n2", OptionalLong.empty());
    assertThat(binding.roles(entry("kill", "majority", List.of()), List.of("n0", "n1"), before))
        .containsExactly(Role.FOLLOWER, Role.LEADER);
    assertThat(binding.roles(entry("kill", "new-leader", List.of()), List.of("n0"), before))
        .containsExactly(Role.LEADER);
    assertThat(
            binding.roles(
                entry("partition", "leader-site", List.of()), List.of("n2", "n0"), before))
        .containsExactly(Role.LEADER, Role.FOLLOWER);
  }

  @Test
  void shouldHitTheOthersThoughOneOfThemLeadsAlready() throws Exception {
    lead("n0");
    List<String> paused = bind(entry("pause", "leader", List.of("n0"), Role.LEADER));
    lead("n1");
    Schedule.Entry others =
        entry("power-loss", "others", List.of("n1", "n2"), Role.FOLLOWER, Role.FOLLOWER);

    assertThat(binding.bind(others, paused)).containsExactly("n1", "n2");
  }

  private List<String> bind(Schedule.Entry entry) throws Exception {
    return binding.bind(entry, List.of());
  }

  private void lead(String node) {
    brokers.leader = node;
    events.leads("g0", node, OptionalLong.empty());
  }

  private static Schedule.Entry entry(
      String fault, String target, List<String> nodes, Role... roles) {
    return new Schedule.Entry(
        0,
        1,
        fault,
        FaultTarget.named(target).orElseThrow(),
        nodes,
        Map.of(),
        null,
        Arrays.asList(roles),
        SampleFaults.traits(fault, Map.of()),
        List.of());
  }
}
