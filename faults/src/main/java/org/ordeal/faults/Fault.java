package org.ordeal.faults;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;

/**
 * A way to break a cluster. Implementations are found by {@link java.util.ServiceLoader}, have a
 * public constructor without parameters, hold no state and are safe for use by several threads.
 *
 * <p>An implementation must:
 *
 * <ul>
 *   <li>declare what it can do to data and to leadership ({@link #traits}). Ordeal trusts these
 *       traits and the fault's evidence: a fault with {@code DROPS_UNSYNCED} is treated like {@code
 *       power-loss}. A loss under a fault with unknown traits makes the run {@code unknown};
 *   <li>if it has its own {@link #options} for targets, refuse impossible ones before the run
 *       starts ({@link #refusal}), and choose nodes with the given generator ({@link #choose});
 *   <li>return from {@link #inject} only when it is active and the first evidence is recorded, as
 *       in a {@code WitnessedInjection};
 *   <li>heal completely, verify this, and leave other faults on the same node or link active;
 *   <li>call {@code tookEffect(false)} if there is no evidence that it was active: the run is then
 *       {@code unknown}.
 * </ul>
 *
 * <p>A fault that certainly stops a link, a node or all its syncs until it is healed should declare
 * this with the fact {@code LINK_HELD}, {@code NODE_HELD} or {@code SYNCS_HELD} in its evidence.
 * Acknowledgements during it are then checked.
 *
 * <p>A fault needs two tests: one that shows its effect, and one that shows that other nodes are
 * not affected and that nothing remains after healing.
 */
public interface Fault {

  /** Name on the command line, such as {@code partition}; lower case, hyphens. */
  String name();

  /** One sentence. */
  String description();

  /**
   * Returns what it can do to data and to leadership. Plans, guarantees, checks and reports know
   * the fault by these traits alone. Too few traits cause false alarms, too many waive real losses.
   *
   * @param attributes those that were given; {@link #complete} adds the defaults
   */
  FaultTraits traits(Map<String, Object> attributes);

  /** Returns the targets that it offers; the first is what a bare name stands for. */
  default List<TargetOption> options() {
    return Selection.options();
  }

  /** Returns the targets of {@link #options}. */
  default List<FaultTarget> targets() {
    return options().stream().map(TargetOption::target).toList();
  }

  /** Returns its settings. */
  default List<Attribute> attributes() {
    return List.of();
  }

  /** Returns the attributes with which the fault meets a cluster as if it had run for long. */
  default Map<String, Object> ofSettledCluster() {
    return Map.of();
  }

  /** Returns the requirements on the environment. */
  Set<FaultRequirement> needs();

  /** Returns the requirements with these attributes, which may add to {@link #needs()}. */
  default Set<FaultRequirement> needs(Map<String, Object> attributes) {
    return needs();
  }

  /** Returns how it wants the fault disks of a run; empty where any way will do. */
  default Optional<DiskSetup> diskSetup(Map<String, Object> attributes) {
    return Optional.empty();
  }

  /**
   * Returns whether it is over by itself when {@link #inject} returns, so that healing only
   * verifies.
   */
  default boolean momentary() {
    return false;
  }

  /** Returns the attributes that it gets in mixed faults, where its defaults would hide bugs. */
  default Map<String, Object> mixedAttributes() {
    return Map.of();
  }

  /** Returns whether a plan injects it only once, however long the load runs. */
  default boolean once() {
    return false;
  }

  /**
   * Returns why this fault cannot hit these nodes, as a sentence; empty where it can.
   *
   * @param members every node of the cluster
   * @param target one of {@link #targets}
   */
  default Optional<String> refusal(List<PlannedNode> members, FaultTarget target) {
    return targets().contains(target)
        ? Selection.refusal(members, target)
        : Optional.of(Selection.unknown(target, options()));
  }

  /**
   * Chooses the nodes that can be decided before anything runs.
   *
   * @return the nodes, in an order that means something to this fault; empty where the moment
   *     decides, as for {@code leader}
   */
  default List<String> choose(
      List<PlannedNode> members, FaultTarget target, RandomGenerator random) {
    return Selection.choose(members, target, random);
  }

  /**
   * Returns a request with the nodes that it means now, and with every attribute.
   *
   * @throws FaultException where it wants a leader and there is none for a while
   */
  default InjectionRequest resolve(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return request.with(complete(request.attributes()), Selection.resolve(environment, request));
  }

  /**
   * Brings the cluster into the state from which it starts, before the load. Only the first fault
   * of a run is asked.
   */
  default void prepare(FaultEnvironment environment) throws FaultException, InterruptedException {}

  /**
   * Injects the fault and returns once it is active and its first evidence was taken.
   *
   * @throws FaultException where it could not be injected; whatever was half done has been undone
   * @throws IllegalArgumentException with a sentence, where the request names an unknown target,
   *     node or attribute, or a value out of bounds
   */
  Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException;

  /**
   * Every attribute's value: what is given, read and checked, and the defaults for the rest.
   *
   * @throws IllegalArgumentException with a sentence, where one is unknown or out of bounds
   */
  default Map<String, Object> complete(Map<String, Object> given) {
    Map<String, Object> complete = new LinkedHashMap<>();
    for (Attribute attribute : attributes()) {
      Object value = given.get(attribute.name());
      complete.put(
          attribute.name(), value == null ? attribute.defaultValue() : attribute.read(value));
    }
    for (String name : given.keySet()) {
      if (!complete.containsKey(name)) {
        throw new IllegalArgumentException(
            "The fault %s has no attribute '%s'; it has %s."
                .formatted(
                    name(),
                    name,
                    complete.isEmpty() ? "none" : String.join(", ", complete.keySet())));
      }
    }
    return complete;
  }
}
