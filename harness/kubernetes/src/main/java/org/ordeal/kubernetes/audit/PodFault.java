package org.ordeal.kubernetes.audit;

import static org.ordeal.history.FaultTraits.Trait.IN_TURN;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.faults.Fault;
import org.ordeal.faults.process.RestartFault;
import org.ordeal.faults.process.RollingRestartFault;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.kubernetes.audit.Installation.PodRole;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;

/**
 * A fault of the catalogue, as Kubernetes carries it out on pods.
 *
 * @param name as the user gave it
 */
public record PodFault(String name, PodAction kind, FaultTarget target) {
  /** The second name of the catalogue's restart: Kubernetes restarts a pod by deleting it. */
  private static final String POD_DELETION = "delete-pod";

  /** The actions of Kubernetes, each with the fault that it carries out. */
  @SuppressWarnings("ImmutableEnumChecker") // faults hold no state
  public enum PodAction {
    DELETE_POD(new RestartFault()),
    ROLLING_RESTART(new RollingRestartFault());

    private final Fault fault;

    PodAction(Fault fault) {
      this.fault = fault;
    }

    /** Returns whether it replaces all pods of a role, one after the other. */
    boolean rolls() {
      return fault.traits(Map.of()).has(IN_TURN);
    }

    private boolean reaches(FaultTarget target) {
      return !rolls() || target.selectsAll();
    }
  }

  /**
   * Resolves a request. Without a target it hits the leader; a fault that rolls hits all brokers.
   *
   * @throws UsageException if pods cannot have the fault or the target, or an attribute is set
   */
  public static PodFault of(FaultRequest request) {
    Map<String, PodAction> kinds = new TreeMap<>(Map.of(POD_DELETION, PodAction.DELETE_POD));
    Stream.of(PodAction.values()).forEach(kind -> kinds.put(kind.fault.name(), kind));
    PodAction kind = kinds.get(request.fault());
    if (kind == null) {
      throw UsageException.unknownName(
          "fault of pods", request.fault(), List.copyOf(kinds.keySet()));
    } else if (!request.attributes().isEmpty()) {
      throw new UsageException(
          "%s is refused: faults of pods have no attributes.".formatted(request));
    }
    List<FaultTarget> offered =
        Stream.of(PodRole.values()).flatMap(PodRole::targets).filter(kind::reaches).toList();
    return new PodFault(request.fault(), kind, request.targetAmong(offered));
  }

  /** Returns the role of the pods that it may hit. */
  PodRole role() {
    return Stream.of(PodRole.values())
        .filter(role -> role.targets().anyMatch(target::equals))
        .findAny()
        .orElseThrow();
  }

  /** Returns the catalogue's traits. A fault that rolls is recorded pod by pod, and worded so. */
  FaultTraits traits() {
    FaultTraits traits = kind.fault.traits(Map.of());
    return kind.rolls() ? traits.worded("The fault {fault} replaced {nodes} {at}.") : traits;
  }

  FaultRequest request() {
    return new FaultRequest(name, target);
  }

  @Override
  public String toString() {
    return request().toString();
  }
}
