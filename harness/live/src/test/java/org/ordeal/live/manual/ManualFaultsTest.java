package org.ordeal.live.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.TargetOption;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.runner.nemesis.FaultStatus;
import org.ordeal.runner.plan.FaultCatalogue;

class ManualFaultsTest {

  private final List<InjectionRequest> orders = new ArrayList<>();
  private final ManualFaults faults =
      new ManualFaults(
          cluster(),
          new FaultCatalogue(
              List.of(
                  new NotedFault("slow", FaultRequirement.NETWORK, false),
                  new NotedFault("stuck", FaultRequirement.NETWORK, true),
                  new NotedFault("torn", FaultRequirement.DISK, false))));

  /** Two brokers with a network and no fault disks. */
  private static RunningCluster cluster() {
    List<ClusterNode> nodes = List.of(node("n0"), node("n1"));
    return (RunningCluster)
        Proxy.newProxyInstance(
            RunningCluster.class.getClassLoader(),
            new Class<?>[] {RunningCluster.class},
            (_, method, _) ->
                switch (method.getName()) {
                  case "nodes", "targets" -> nodes;
                  case "offers" -> Set.of(FaultRequirement.NETWORK);
                  case "nanos" -> 7_000_000L;
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private static ClusterNode node(String name) {
    PlannedNode member = new PlannedNode(name, NodeKind.BROKER, "g0");
    return (ClusterNode)
        Proxy.newProxyInstance(
            ClusterNode.class.getClassLoader(),
            new Class<?>[] {ClusterNode.class},
            (_, method, _) ->
                switch (method.getName()) {
                  case "member" -> member;
                  case "name" -> name;
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  /** Notes its orders. */
  private final class NotedFault implements Fault {
    private final String name;
    private final FaultRequirement need;
    private final boolean stays;

    NotedFault(String name, FaultRequirement need, boolean stays) {
      this.name = name;
      this.need = need;
      this.stays = stays;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public String description() {
      return "notes its orders";
    }

    @Override
    public FaultTraits traits(Map<String, Object> attributes) {
      return FaultTraits.of(Trait.ENDS_PROCESS);
    }

    @Override
    public List<TargetOption> options() {
      return List.of(
          new TargetOption(FaultTarget.ONE, "any"),
          new TargetOption(FaultTarget.LEADER, "who leads"));
    }

    @Override
    public List<Attribute> attributes() {
      return List.of(Attribute.number("latency_ms", "how slow", 100, 1, 1000));
    }

    @Override
    public Set<FaultRequirement> needs() {
      return Set.of(need);
    }

    @Override
    public Optional<String> refusal(List<PlannedNode> members, FaultTarget target) {
      return Optional.empty();
    }

    @Override
    public List<String> choose(
        List<PlannedNode> members, FaultTarget target, RandomGenerator random) {
      return List.of();
    }

    @Override
    public Injection inject(FaultEnvironment environment, InjectionRequest request) {
      orders.add(request);
      return new NotedInjection(request, stays);
    }
  }

  private static final class NotedInjection implements Injection {
    private final InjectionRequest request;
    private final boolean stays;
    private boolean healed;

    NotedInjection(InjectionRequest request, boolean stays) {
      this.request = request;
      this.stays = stays;
    }

    @Override
    public List<String> nodes() {
      return request.nodes().isEmpty() ? List.of("n0") : request.nodes();
    }

    @Override
    public Map<String, Object> attributes() {
      return request.attributes();
    }

    @Override
    public long startNanos() {
      return 5_000_000;
    }

    @Override
    public void heal() throws FaultException {
      if (stays) {
        throw new FaultException("It does not go away.");
      }
      healed = true;
    }

    @Override
    public boolean healed() {
      return healed;
    }

    @Override
    public boolean tookEffect() {
      return true;
    }

    @Override
    public List<Evidence> evidence() {
      return List.of();
    }
  }

  @Test
  void shouldUnderstandTargetsNodesAndSettings() throws Exception {
    assertThat(faults.inject("slow:leader@latency_ms=500")).contains("slow of n0");
    faults.inject("slow:n1");
    faults.inject("slow");
    assertThat(orders)
        .extracting(InjectionRequest::target)
        .containsExactly(FaultTarget.LEADER, FaultTarget.ONE, FaultTarget.ONE);
    assertThat(orders.getFirst().attributes()).containsEntry("latency_ms", "500");
    assertThat(orders.get(1).nodes()).containsExactly("n1");
    assertThat(orders.get(1).hitByOthers()).containsExactly("n0");
    assertThat(orders).extracting(InjectionRequest::id).doesNotHaveDuplicates();
  }

  @Test
  void shouldReadAFaultAsARunDoes() throws Exception {
    faults.inject("slow:master");
    faults.inject("slow:n0,n1@latency_ms=500");

    assertThat(orders.getFirst().target()).isEqualTo(FaultTarget.LEADER);
    assertThat(orders.getLast().nodes()).containsExactly("n0", "n1");
    assertThat(FaultRequest.parse("upgrade@to=rocketmq:5.5.0", List.of("n0")).request())
        .isEqualTo(new FaultRequest("upgrade", null, Map.of("to", "rocketmq:5.5.0")));
    for (String bad :
        List.of("none", "slow:", "slow:n0,", "slow:n7", "slow:all", "slow:one,leader")) {
      assertThatThrownBy(() -> faults.inject(bad)).as(bad).isInstanceOf(UsageException.class);
    }
  }

  @Test
  void shouldHealOneOrAll() throws Exception {
    faults.inject("slow:n0");
    faults.inject("slow:n1");
    assertThat(faults.heal(0)).isEqualTo("Healed: slow of n0.");
    assertThat(faults.progress())
        .extracting(FaultStatus::stage)
        .containsExactly(ClusterEvent.Stage.HEALED, ClusterEvent.Stage.ACTIVE);
    assertThat(faults.heal(null)).isEqualTo("Healed: slow of n1.");
    assertThat(faults.heal(null)).isEqualTo("No fault is active.");
  }

  @Test
  void shouldHealTheOthersWhereOneStays() throws Exception {
    faults.inject("slow:n0");
    faults.inject("stuck:n1");
    assertThatThrownBy(() -> faults.heal(null))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("stuck could not be healed: It does not go away.");
    assertThat(faults.progress())
        .extracting(FaultStatus::stage)
        .containsExactly(ClusterEvent.Stage.HEALED, ClusterEvent.Stage.NOT_HEALED);
  }

  @Test
  void shouldRefuseWhatCannotBe() {
    assertThatThrownBy(() -> faults.inject("slwo"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("Did you mean slow?");
    assertThatThrownBy(() -> faults.inject("slow:leadr"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("Did you mean leader?");
    assertThatThrownBy(() -> faults.inject("slow@latency_ms=0"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("between 1 and 1000");
    assertThatThrownBy(() -> faults.inject("torn"))
        .isInstanceOf(ImpossibleException.class)
        .hasMessageContaining("needs a fault disk");
    assertThat(orders).isEmpty();
  }

  @Test
  void shouldInjectACompoundFaultOnlyIfItNeedsNoPrecondition() {
    ManualFaults all = new ManualFaults(cluster(), FaultCatalogue.ofClassPath());

    assertThatThrownBy(() -> all.inject("kill-ahead"))
        .hasMessageContaining("partition:leader, kill:leader");
    assertThatThrownBy(() -> all.inject("slow-syncs"))
        .hasMessageContaining("The fault slow-fsync needs");
  }
}
