package org.ordeal.faults.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRegistry;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.NodeKind;

/** Tests the links that each shape cuts, and the nodes that each selector hits. */
class PartitionShapesTest {

  private final PartitionFault partition = new PartitionFault();

  private static List<PlannedNode> cluster(int groups, int size) {
    List<PlannedNode> members = new ArrayList<>();
    for (int i = 0; i < groups * size; i++) {
      members.add(new PlannedNode("n" + i, NodeKind.BROKER, "g" + i / size));
    }
    members.add(new PlannedNode("ns0", NodeKind.NAMESERVER, "nameserver"));
    members.add(new PlannedNode("c0", NodeKind.CLIENT, "client"));
    return members;
  }

  private Set<DirectedLink> ways(List<PlannedNode> members, FaultTarget shape, String... nodes) {
    return PartitionFault.ways(members, shape, List.of(nodes));
  }

  @Test
  void shouldSeparateAProxyFromTheBrokersAndAClientFromBoth() {
    List<PlannedNode> members = cluster(1, 1);
    assertThat(partition.refusal(members, FaultTarget.PROXY))
        .contains("The target proxy selects nobody: the cluster has no proxy.");
    members.add(new PlannedNode("p0", NodeKind.PROXY, "proxy"));

    assertThat(ways(members, FaultTarget.PROXY, "p0"))
        .containsExactlyInAnyOrder(new DirectedLink("p0", "n0"), new DirectedLink("n0", "p0"));
    assertThat(ways(members, FaultTarget.CLIENTS, "c0"))
        .contains(new DirectedLink("c0", "p0"), new DirectedLink("c0", "n0"))
        .doesNotContain(new DirectedLink("p0", "n0"));
  }

  @Test
  void shouldSeparateOneBrokerBothWays() {
    assertThat(ways(cluster(1, 3), FaultTarget.ONE, "n1"))
        .containsExactlyInAnyOrder(
            new DirectedLink("n1", "n0"),
            new DirectedLink("n0", "n1"),
            new DirectedLink("n1", "n2"),
            new DirectedLink("n2", "n1"));
  }

  @Test
  void shouldMuteOneBrokerAndLetItHear() {
    assertThat(ways(cluster(1, 3), FaultTarget.ONE_WAY, "n1"))
        .containsExactlyInAnyOrder(new DirectedLink("n1", "n0"), new DirectedLink("n1", "n2"));
  }

  @Test
  void shouldLeaveTheBridgeInTouchWithBothSides() {
    assertThat(ways(cluster(1, 3), FaultTarget.BRIDGE, "n2", "n0", "n1"))
        .containsExactlyInAnyOrder(new DirectedLink("n0", "n1"), new DirectedLink("n1", "n0"));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5, 7})
  void shouldLetEveryBrokerOfARingHearAMajorityAndNoTwoTheSame(int size) {
    List<PlannedNode> members = cluster(1, size);
    List<String> order = partition.choose(members, FaultTarget.MAJORITIES_RING, new Random(1));
    Set<DirectedLink> cut = PartitionFault.ways(members, FaultTarget.MAJORITIES_RING, order);
    Set<Set<String>> heard = new HashSet<>();
    for (String hearer : order) {
      Set<String> hears = new HashSet<>(order);
      cut.stream().filter(way -> way.to().equals(hearer)).forEach(way -> hears.remove(way.from()));
      assertThat(hears).contains(hearer).hasSize(size / 2 + 1);
      heard.add(hears);
    }
    assertThat(heard).hasSize(size);
  }

  @Test
  void shouldCutEveryGroupInHalvesAndNeverAcrossGroups() {
    List<PlannedNode> members = cluster(2, 3);
    List<String> order = partition.choose(members, FaultTarget.HALVES, new Random(7));
    Set<DirectedLink> cut = PartitionFault.ways(members, FaultTarget.HALVES, order);
    assertThat(cut).hasSize(8);
    assertThat(cut)
        .allMatch(way -> number(way.from()) / 3 == number(way.to()) / 3, "within a group");
  }

  @Test
  void shouldTakeBrokersNameServersAndClientsApartTogether() {
    List<PlannedNode> members = cluster(2, 3);
    members.add(new PlannedNode("ns1", NodeKind.NAMESERVER, "nameserver"));
    members.add(new PlannedNode("ns2", NodeKind.NAMESERVER, "nameserver"));
    members.add(new PlannedNode("c1", NodeKind.CLIENT, "client"));
    List<String> site = partition.choose(members, FaultTarget.SITES, new Random(7));
    assertThat(site).hasSize(4).anyMatch(name -> name.startsWith("ns"));
    List<String> rest = new ArrayList<>(members.stream().map(PlannedNode::name).toList());
    rest.removeAll(site);
    assertThat(PartitionFault.ways(members, FaultTarget.SITES, site))
        .isEqualTo(DirectedLink.between(site, rest));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5})
  void shouldPutTheLeaderIntoTheSmallerSiteWhicheverItIs(int size) {
    List<PlannedNode> members = cluster(2, size);
    for (int leader = 0; leader < 2 * size; leader++) {
      List<String> site = partition.siteOf("n" + leader, members, new Random(7));
      assertThat(site).startsWith("n" + leader).doesNotHaveDuplicates();
      assertThat(site).filteredOn(name -> number(name) < size).hasSize(size / 2);
      assertThat(site).filteredOn(name -> number(name) >= size).hasSize(size / 2);
      assertThat(PartitionFault.ways(members, FaultTarget.LEADER_SITE, site))
          .isEqualTo(PartitionFault.ways(members, FaultTarget.SITES, site));
    }
  }

  private static int number(String name) {
    return Integer.parseInt(name.substring(1));
  }

  @Test
  void shouldChooseTheSameForTheSameSeed() {
    for (Fault fault : FaultRegistry.all()) {
      if (!fault.getClass().getPackageName().matches("org\\.ordeal\\.faults\\.(network|process)")) {
        continue;
      }
      for (var target : fault.targets()) {
        List<PlannedNode> members = cluster(2, 3);
        members.add(new PlannedNode("p0", NodeKind.PROXY, "proxy"));
        assertThat(fault.choose(members, target, new Random(5)))
            .isEqualTo(fault.choose(members, target, new Random(5)));
      }
    }
  }

  @Test
  void shouldRefuseAShapeThatTheGroupsAreTooSmallFor() {
    assertThat(partition.refusal(cluster(3, 1), FaultTarget.ONE)).isPresent();
    assertThat(partition.refusal(cluster(1, 2), FaultTarget.BRIDGE))
        .hasValueSatisfying(s -> assertThat(s).contains("at least 3 brokers; g0 has 2"));
    assertThat(partition.refusal(cluster(1, 3), FaultTarget.BRIDGE)).isEmpty();
    assertThat(partition.refusal(cluster(1, 3), FaultTarget.MINORITY))
        .hasValueSatisfying(s -> assertThat(s).contains("There is no target 'minority'"));
  }

  @Test
  void shouldSelectAMinorityAndAMajorityOfEveryGroup() {
    assertThat(Selection.choose(cluster(2, 5), FaultTarget.MINORITY, new Random(3))).hasSize(4);
    assertThat(Selection.choose(cluster(2, 5), FaultTarget.MAJORITY, new Random(3))).hasSize(6);
    assertThat(Selection.refusal(cluster(1, 2), FaultTarget.MINORITY)).isPresent();
    assertThat(Selection.refusal(cluster(1, 1), FaultTarget.MAJORITY)).isEmpty();
    assertThat(Selection.choose(cluster(1, 3), FaultTarget.LEADER, new Random(3))).isEmpty();
  }

  @Test
  void shouldCutOneDirectionBetweenABrokerAndTheControllers() {
    PlannedNode broker = new PlannedNode("n0", NodeKind.BROKER, "g0");
    PlannedNode nameServer = new PlannedNode("ns0", NodeKind.NAMESERVER, "nameserver");
    PlannedNode controller = new PlannedNode("ctl0", NodeKind.CONTROLLER, "controller");
    assertThat(
            PartitionFault.ways(
                List.of(broker, nameServer), FaultTarget.TO_CONTROLLERS, List.of("n0")))
        .containsExactly(new DirectedLink("n0", "ns0"));
    assertThat(
            PartitionFault.ways(
                List.of(broker, nameServer, controller),
                FaultTarget.FROM_CONTROLLERS,
                List.of("n0")))
        .containsExactly(new DirectedLink("ctl0", "n0"));
  }
}
