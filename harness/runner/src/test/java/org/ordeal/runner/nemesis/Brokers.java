package org.ordeal.runner.nemesis;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NodeClaims;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.TargetNode;
import org.ordeal.history.NodeKind;
import org.ordeal.runner.clock.RunClock;

/** One group of brokers that have names and a leader, and nothing else. */
public final class Brokers implements FaultEnvironment {

  private final List<TargetNode> nodes;
  private final NodeClaims claims = new NodeClaims();
  private final RunClock clock;

  public volatile @Nullable String leader;
  volatile OptionalLong pid = OptionalLong.empty();

  public Brokers(RunClock clock, String... names) {
    this.clock = clock;
    nodes = Stream.of(names).map(this::node).toList();
  }

  private TargetNode node(String name) {
    return (TargetNode)
        Proxy.newProxyInstance(
            TargetNode.class.getClassLoader(),
            new Class<?>[] {TargetNode.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "name" -> name;
                  case "pid" -> pid;
                  case "member" -> new PlannedNode(name, NodeKind.BROKER, "g0");
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  @Override
  public Set<FaultRequirement> offers() {
    return EnumSet.allOf(FaultRequirement.class);
  }

  @Override
  public List<TargetNode> targets() {
    return nodes;
  }

  @Override
  public List<NetworkLink> links(String from, String to) {
    return List.of();
  }

  @Override
  public Optional<String> leader(String group) {
    return Optional.ofNullable(leader);
  }

  @Override
  public NodeClaims claims() {
    return claims;
  }

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    clock.sleep(time);
  }
}
