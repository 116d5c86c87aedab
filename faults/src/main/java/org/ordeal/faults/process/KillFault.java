package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.storage.CrashTrigger;
import org.ordeal.faults.storage.Downtime;
import org.ordeal.faults.storage.NodeCrash;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;

/**
 * {@code kill}: SIGKILL. What the process had in memory is gone; what it had written to files,
 * forced or not, survives in the page cache. Healing starts it again on the data that it left.
 */
public final class KillFault extends ProcessFault {

  public KillFault() {
    super(
        "kill",
        "kills nodes with SIGKILL, and starts them again when healed",
        FaultTraits.of(ENDS_PROCESS).worded("{nodes} {was} killed {at}."));
  }

  @Override
  public List<Attribute> attributes() {
    return CrashTrigger.ATTRIBUTES;
  }

  @Override
  public Map<String, Object> complete(Map<String, Object> given) {
    return CrashTrigger.complete(super.complete(given));
  }

  @Override
  public Set<FaultRequirement> needs(Map<String, Object> attributes) {
    return CrashTrigger.isNamed(attributes)
        ? EnumSet.of(FaultRequirement.DISK, FaultRequirement.PROCESS)
        : needs();
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Killing(environment, resolve(environment, request)).activated();
  }

  /** Nodes that are down until they are let go. */
  static class Killing extends NodeCrash {

    Killing(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request, "every port");
    }

    @Override
    protected boolean crash() throws FaultException, DiskException, InterruptedException {
      // A node that was dead already shows nothing.
      boolean alive = false;
      for (TargetNode node : hit) {
        log.add(node.name(), "before: " + node.stateEvidence());
        alive |= node.state() != NodeState.GONE;
      }
      if (request.target() == FaultTarget.OTHERS) {
        killFollowers();
      }
      return outage.kill() && alive;
    }

    /**
     * Keeps the dying followers out of the election. A killed process holds its connections for
     * some milliseconds, in which a controller can elect it instead of the member that was spared.
     */
    private void killFollowers() throws FaultException, InterruptedException {
      List<TargetNode> followers = new ArrayList<>(hit);
      for (String group : hit.stream().map(node -> node.member().group()).distinct().toList()) {
        environment.leader(group).map(environment::target).ifPresent(followers::remove);
      }
      new Downtime(environment, request.id(), followers, log).kill();
    }
  }
}
