package org.ordeal.faults.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.GroupCommands;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NodeClaims;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.NotRecoveredException;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.faults.StandInBroker;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.Throttle;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.FaultTarget;

/** Faults in a pretended group of three that n0 leads. */
@Timeout(120)
class GroupFaultsTest {

  private final Group group = new Group();

  private Injection inject(Fault fault) throws FaultException, InterruptedException {
    return fault.inject(
        group,
        new InjectionRequest("f0", FaultTarget.FOLLOWER, List.of("n2"), Map.of(), 1, List.of(), 0));
  }

  @Test
  void shouldHandTheLeadershipToAFollower() throws Exception {
    Injection transfer = inject(new TransferFault());
    assertThat(group.leader).isEqualTo("n2");
    assertThat(transfer.tookEffect()).isTrue();
    transfer.heal();
  }

  @Test
  void shouldLetALaterFaultFindTheSuccessorAsTheNewLeader() throws Exception {
    List<String> displaced = inject(new TransferFault()).displaced();
    assertThat(
            Selection.resolve(
                group,
                new InjectionRequest(
                    "f1", FaultTarget.NEW_LEADER, List.of(), Map.of(), 1, displaced, 0)))
        .containsExactly("n2");
  }

  @Test
  void shouldSayThatATransferToTheLeaderDidNotTake() throws Exception {
    group.leader = "n2";
    assertThat(inject(new TransferFault()).tookEffect()).isFalse();
  }

  @Test
  void shouldNotTakeAnElectionForATransferThatWasRefused() throws Exception {
    group.refusals = 1;
    Injection transfer = inject(new TransferFault());
    assertThat(transfer.tookEffect()).isFalse();
    assertThat(transfer.displaced()).containsExactly("n0");
    assertThat(group.leader).isEqualTo("n2");
  }

  @ParameterizedTest
  @CsvSource({"false, n2, true", "true, n0, false"})
  void shouldJudgeAnUnansweredTransferByWhoLeads(boolean frozen, String leads, boolean took)
      throws Exception {
    group.answers = false;
    group.nodes.getLast().frozen = frozen;

    assertThat(inject(new TransferFault()).tookEffect()).isEqualTo(took);
    assertThat(group.leader).isEqualTo(leads);
  }

  @Test
  void shouldNotCallALeaderFormerIfItsTransferFailed() throws Exception {
    group.nodes.getLast().frozen = true;
    Injection transfer = inject(new TransferFault());

    assertThat(transfer.tookEffect()).isFalse();
    assertThat(transfer.displaced()).containsExactly("n2").doesNotContain(group.leader);
  }

  @Test
  void shouldWantALeaderAfterAHandOverToAFrozenFollower() throws Exception {
    InjectionRequest stalled =
        new InjectionRequest(
            "f0", FaultTarget.FOLLOWER, List.of("n2"), Map.of("stall_ms", 3_000L), 1, List.of(), 0);
    assertThat(new TransferFault().inject(group, stalled).tookEffect()).isTrue();
    assertThat(group.leader).isEqualTo("n2");

    group.leader = "n0";
    group.stuckAfterVainHandOver = true;
    assertThatThrownBy(() -> new TransferFault().inject(group, stalled))
        .isInstanceOf(NotRecoveredException.class);
    assertThat(group.nodes).noneMatch(node -> node.frozen);
  }

  /** While the member is out, the fault itself may keep a majority away. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldBlameTheSystemForALeaderlessGroupOnlyOnceTheMemberIsBack(boolean back)
      throws Exception {
    Injection membership = inject(new MembershipFault(Duration.ofMillis(200)));
    group.leaderless = !back;
    group.leaderlessAfterAdding = back;
    assertThatThrownBy(membership::heal)
        .isInstanceOf(FaultException.class)
        .matches(failure -> failure instanceof NotRecoveredException == back);
  }

  @Test
  void shouldRemoveAFollowerAndAddItAgainThoughTheLeaderRefusesAtFirst() throws Exception {
    group.refusals = 1;
    Injection membership = inject(new MembershipFault());
    assertThat(group.members).containsOnlyKeys("n0", "n1");
    assertThat(membership.tookEffect()).isTrue();
    membership.heal();
    assertThat(group.members).containsEntry("n2", "n2:40911");
  }

  @Test
  void shouldHealARemovalThatWasNeverConfirmed() throws Exception {
    group.silentAfterRemoval = true;
    Injection membership = inject(new MembershipFault(Duration.ofSeconds(2)));
    assertThat(membership.tookEffect()).isFalse();

    group.silentAfterRemoval = false;
    membership.heal();
    assertThat(group.members).containsKey("n2");
  }

  @Test
  void shouldBlameTheSystemForAGroupWithoutLeaderAfterATransfer() throws Exception {
    Injection transfer = inject(new TransferFault());
    group.leaderless = true;
    assertThatThrownBy(transfer::heal).isInstanceOf(NotRecoveredException.class);
  }

  @Test
  void shouldSayThatTheRemovalOfAStrangerDidNotTake() throws Exception {
    group.members.remove("n2");
    assertThat(inject(new MembershipFault()).tookEffect()).isFalse();
  }

  @Test
  void shouldNeedAGroupWhoseMembersCanBeChanged() {
    group.fixed = true;
    assertThatThrownBy(() -> inject(new MembershipFault()))
        .isInstanceOf(FaultException.class)
        .hasMessageContaining("cannot be changed");
  }

  @ParameterizedTest
  @CsvSource({"3, 5, true", "3, 0, false", "0, 0, false"})
  void shouldCountAThrottleOnlyIfEveryNodeHadToWait(long first, long second, boolean tookEffect)
      throws Exception {
    group.nodes.get(1).waits = first;
    group.nodes.get(2).waits = second;
    Injection throttle =
        new ThrottleFault()
            .inject(
                group,
                new InjectionRequest(
                    "f0", FaultTarget.MAJORITY, List.of("n1", "n2"), Map.of(), 1, List.of(), 0));
    assertThat(group.nodes).filteredOn(node -> node.throttled).hasSize(2);
    throttle.heal();
    assertThat(throttle.tookEffect()).isEqualTo(tookEffect);
    assertThat(group.nodes).noneMatch(node -> node.throttled);
  }

  @ParameterizedTest
  @CsvSource({"n0, n1", "n1, n0"})
  void shouldKillTheLeaderOfTheOthersOnlyWhenItsFollowerIsGone(String leader, String follower)
      throws Exception {
    group.leader = leader;

    Injection kill =
        new KillFault()
            .inject(
                group,
                new InjectionRequest(
                    "f1", FaultTarget.OTHERS, List.of(), Map.of(), 1, List.of("n2"), 0));

    assertThat(kill.tookEffect()).isTrue();
    assertThat(kill.evidence())
        .filteredOn(seen -> seen.fact() == Fact.ENDED)
        .extracting(seen -> seen.node())
        .startsWith(follower)
        .contains(leader)
        .doesNotContain("n2");
  }

  private static final class Group implements FaultEnvironment, GroupCommands {
    private long nanos;
    private final List<Node> nodes = List.of(new Node("n0"), new Node("n1"), new Node("n2"));
    private final Map<String, String> members =
        new TreeMap<>(Map.of("n0", "n0:40911", "n1", "n1:40911", "n2", "n2:40911"));
    private String leader = "n0";
    private final NodeClaims claims = new NodeClaims();
    private boolean stuckAfterVainHandOver;
    private boolean fixed;
    private boolean leaderless;
    private boolean leaderlessAfterAdding;
    private boolean silentAfterRemoval;
    private int refusals;
    private boolean answers = true;

    @Override
    public void transferLeadership(PlannedNode from, PlannedNode successor) throws FaultException {
      if (!answers) {
        leader = nodes.getLast().frozen ? leader : successor.name();
        throw new FaultException("No answer.", new SocketTimeoutException());
      }
      if (nodes.getLast().frozen) {
        leaderless = stuckAfterVainHandOver;
        return;
      }
      leader = successor.name();
      if (refusals-- > 0) {
        throw new FaultException("Not leader.");
      }
    }

    @Override
    public boolean changesMembers() {
      return !fixed;
    }

    @Override
    public Map<String, String> members(PlannedNode from) throws FaultException {
      if (silentAfterRemoval && members.size() < nodes.size()) {
        throw new FaultException("No answer.");
      }
      return new TreeMap<>(members);
    }

    @Override
    public void remove(PlannedNode from, PlannedNode member) throws FaultException {
      if (refusals-- > 0) {
        throw new FaultException("Not leader.");
      }
      members.remove(member.name());
    }

    @Override
    public void add(PlannedNode from, PlannedNode member, String address) {
      members.put(member.name(), address);
      leaderless = leaderlessAfterAdding;
    }

    @Override
    public Optional<GroupCommands> commands() {
      return Optional.of(this);
    }

    @Override
    public Set<FaultRequirement> offers() {
      return EnumSet.of(FaultRequirement.COMMANDS);
    }

    @Override
    public List<TargetNode> targets() {
      return List.copyOf(nodes);
    }

    @Override
    public List<NetworkLink> links(String from, String to) {
      return List.of();
    }

    @Override
    public Optional<String> leader(String name) {
      return leaderless ? Optional.empty() : Optional.of(leader);
    }

    @Override
    public NodeClaims claims() {
      return claims;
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

  private static final class Node extends StandInBroker implements Throttle {
    private long waits;
    private boolean throttled;
    private boolean frozen;
    private volatile boolean killed;

    Node(String name) {
      super(name);
    }

    @Override
    public void pause() {
      frozen = true;
    }

    @Override
    public void resume() {
      frozen = false;
    }

    @Override
    public void kill() {
      killed = true;
    }

    @Override
    public NodeState state() {
      if (killed) {
        return NodeState.GONE;
      }
      return frozen ? NodeState.PAUSED : NodeState.RUNNING;
    }

    @Override
    public Throttle throttle(double share) {
      throttled = true;
      return this;
    }

    @Override
    public String means() {
      return "by a test";
    }

    @Override
    public long waits() {
      return throttled ? waits : 0;
    }

    @Override
    public void end() {
      throttled = false;
    }
  }
}
