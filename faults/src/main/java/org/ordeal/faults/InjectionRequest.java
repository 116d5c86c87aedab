package org.ordeal.faults;

import java.util.List;
import java.util.Map;
import org.ordeal.history.FaultTarget;

/**
 * Instructions for one injection.
 *
 * @param id unique within a run, letters, digits and hyphens; names toxics and files
 * @param target one of the fault's targets
 * @param nodes the nodes it shall hit, in the order that {@link Fault#choose} or an earlier {@link
 *     Injection#nodes} gave them; empty where the moment decides
 * @param attributes values for some of the fault's attributes; the rest have their defaults
 * @param seed decides what is open still
 * @param hitByOthers the nodes that other faults hit: those active, or else the last one. The
 *     targets {@code others}, {@code another} and {@code new-leader} leave them out
 * @param downUntilNanos a restart starts no node before this time of {@link
 *     FaultEnvironment#nanos}; 0 for no such bound
 */
public record InjectionRequest(
    String id,
    FaultTarget target,
    List<String> nodes,
    Map<String, Object> attributes,
    long seed,
    List<String> hitByOthers,
    long downUntilNanos) {

  public InjectionRequest {
    nodes = List.copyOf(nodes);
    attributes = Map.copyOf(attributes);
    hitByOthers = List.copyOf(hitByOthers);
  }

  /** Returns the same request with other attributes and nodes. */
  public InjectionRequest with(Map<String, Object> otherAttributes, List<String> otherNodes) {
    return new InjectionRequest(
        id, target, otherNodes, otherAttributes, seed, hitByOthers, downUntilNanos);
  }
}
