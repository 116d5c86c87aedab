package org.ordeal.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.NodeKind;

/** Selectors that the moment decides, on three brokers of which n1 leads. */
@Timeout(60)
class SelectionTest {

  private final Group group = new Group();

  @Test
  void shouldFindAllFollowers() throws Exception {
    assertThat(hit("followers", 1)).containsExactly("n0", "n2");
  }

  @Test
  void shouldFindAFollowerWhateverTheSeed() throws Exception {
    for (long seed = 0; seed < 20; seed++) {
      assertThat(hit("follower", seed)).hasSize(1).isSubsetOf("n0", "n2");
    }
  }

  @Test
  void shouldFindTheOthersOfAGroupThatWasHit() throws Exception {
    assertThat(hit("others", 1, "n1")).containsExactly("n0", "n2");
    assertThat(hit("others", 1, "n0", "n2")).containsExactly("n1");
    assertThatThrownBy(() -> hit("others", 1)).isInstanceOf(FaultException.class);
    assertThatThrownBy(() -> hit("others", 1, "ns0")).isInstanceOf(FaultException.class);
    assertThatThrownBy(() -> hit("others", 1, "n0", "n1", "n2")).isInstanceOf(FaultException.class);
  }

  @Test
  void shouldDrawOneOfTheOthers() throws Exception {
    for (long seed = 1; seed <= 8; seed++) {
      assertThat(hit("another", seed, "n1")).singleElement().isIn("n0", "n2");
    }
    assertThatThrownBy(() -> hit("another", 1)).hasMessageContaining("another selects nobody");
  }

  @Test
  void shouldWaitForALeaderThatNoOtherFaultHit() throws Exception {
    group.leaders.addAll(List.of("n1", "n1", "n2"));
    assertThat(hit("former-leader", 1, "n1")).containsExactly("n1");
    assertThat(hit("new-leader", 1, "n1")).containsExactly("n2");
    assertThatThrownBy(() -> hit("new-leader", 1)).isInstanceOf(FaultException.class);
  }

  @Test
  void shouldFindTheNameServerWhoseControllerLeads() throws Exception {
    assertThat(hit("controller-leader", 1)).containsExactly("ns0");
  }

  @Test
  void shouldRefuseFollowersWhereNobodyFollows() {
    List<PlannedNode> alone = List.of(new PlannedNode("n0", NodeKind.BROKER, "g0"));
    assertThat(Selection.refusal(alone, FaultTarget.FOLLOWER)).isPresent();
    assertThat(Selection.refusal(alone, FaultTarget.OTHERS)).isPresent();
    assertThat(Selection.refusal(alone, FaultTarget.LEADER)).isEmpty();
  }

  @Test
  void shouldFindBothLeaders() throws Exception {
    assertThat(hit("leaders", 1)).containsExactly("n1", "ns0");
  }

  private List<String> hit(String target, long seed, String... hitByOthers) throws Exception {
    return Selection.resolve(
        group,
        new InjectionRequest(
            "f0",
            FaultTarget.named(target).orElseThrow(),
            List.of(),
            Map.of(),
            seed,
            List.of(hitByOthers),
            0));
  }

  private static final class Group implements FaultEnvironment {
    private long nanos;

    /** The leaders of the next questions; n1 after these. */
    final List<String> leaders = new ArrayList<>();

    @Override
    public List<TargetNode> targets() {
      return List.of(
          new Node("n0", NodeKind.BROKER),
          new Node("n1", NodeKind.BROKER),
          new Node("n2", NodeKind.BROKER),
          new Node("ns0", NodeKind.NAMESERVER));
    }

    @Override
    public Optional<String> leader(String name) {
      return Optional.of(leaders.isEmpty() ? "n1" : leaders.removeFirst());
    }

    @Override
    public Optional<String> controllerLeader() {
      return Optional.of("ns0");
    }

    @Override
    public Set<FaultRequirement> offers() {
      return EnumSet.noneOf(FaultRequirement.class);
    }

    @Override
    public List<NetworkLink> links(String from, String to) {
      return List.of();
    }

    @Override
    public NodeClaims claims() {
      return new NodeClaims();
    }

    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public void sleep(Duration time) {
      nanos += time.toNanos();
    }
  }

  private static final class Node extends StandInBroker {
    Node(String name, NodeKind kind) {
      super(name, kind);
    }
  }
}
