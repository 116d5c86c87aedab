package org.ordeal.kubernetes.audit;

import java.util.List;
import java.util.Map;
import org.ordeal.faults.Fault;
import org.ordeal.faults.process.RestartFault;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;

/**
 * The catalogue's restart of brokers, which Kubernetes carries out by deleting their pods.
 *
 * @param name as the user gave it
 */
public record PodFault(String name, FaultTarget target) {
  private static final Fault RESTART = new RestartFault();
  private static final List<String> NAMES = List.of("delete-pod", RESTART.name());
  private static final List<FaultTarget> TARGETS =
      List.of(FaultTarget.LEADER, FaultTarget.FOLLOWER, FaultTarget.ONE, FaultTarget.ALL);

  /**
   * Resolves a request. Without a target it hits the leader.
   *
   * @throws UsageException if pods cannot have the fault or the target, or an attribute is set
   */
  public static PodFault of(FaultRequest request) {
    if (!NAMES.contains(request.fault())) {
      throw UsageException.unknownName("fault of pods", request.fault(), NAMES);
    } else if (!request.attributes().isEmpty()) {
      throw new UsageException(
          "%s is refused: faults of pods have no attributes.".formatted(request));
    }
    return new PodFault(request.fault(), request.targetAmong(TARGETS));
  }

  FaultTraits traits() {
    return RESTART.traits(Map.of());
  }

  FaultRequest request() {
    return new FaultRequest(name, target);
  }

  @Override
  public String toString() {
    return request().toString();
  }
}
