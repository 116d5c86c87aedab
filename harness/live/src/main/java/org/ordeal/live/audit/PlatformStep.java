package org.ordeal.live.audit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NetworkLink;
import org.ordeal.faults.NodeClaims;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultTraits;
import org.ordeal.runner.clock.RunClock;

/**
 * A fault that the platform of an audited cluster injects and heals in one call, as the nemesis
 * needs it. The platform chooses the nodes, and {@link PlatformFaults} has the evidence.
 *
 * @param platform returns when the fault is healed
 */
record PlatformStep(String name, RunClock.Task platform) implements Fault {

  /** An audited cluster: only its platform can touch its nodes and links. */
  record RemoteCluster(
      RunClock clock, Set<FaultRequirement> offers, List<TargetNode> targets, NodeClaims claims)
      implements FaultEnvironment {
    @Override
    public List<NetworkLink> links(String from, String to) {
      return List.of();
    }

    @Override
    public Optional<String> leader(String group) {
      return Optional.empty();
    }

    @Override
    public long nanos() {
      return clock.nanos();
    }
  }

  @Override
  public String description() {
    return "Carried out by the platform.";
  }

  @Override
  public FaultTraits traits(Map<String, Object> attributes) {
    return FaultTraits.UNKNOWN;
  }

  @Override
  public Set<FaultRequirement> needs() {
    return Set.of();
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws InterruptedException {
    platform.run();
    return new WitnessedInjection(environment, request) {
      @Override
      protected void undo() {}
    };
  }
}
