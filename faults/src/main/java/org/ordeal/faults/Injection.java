package org.ordeal.faults;

import java.util.List;
import java.util.Map;
import org.ordeal.history.FaultRecord.Evidence;

/**
 * An active fault, from its injection until it is healed.
 *
 * <p>{@link #heal} is called by one thread; everything else may be asked by any, at any time.
 */
public interface Injection {

  /** Returns the nodes that it hit, in an order that {@link InjectionRequest#nodes} understands. */
  List<String> nodes();

  /**
   * Returns the nodes that the targets {@code others}, {@code another} and {@code new-leader} of a
   * later fault leave out: as a rule those that it hit.
   */
  default List<String> displaced() {
    return nodes();
  }

  /** Every attribute's value, defaults included. */
  Map<String, Object> attributes();

  /**
   * Returns when the fault was active for the first time, in nanoseconds since the start of the
   * run.
   */
  long startNanos();

  /**
   * Returns when a replay must request it, in nanoseconds since the start of the run. Earlier than
   * {@link #startNanos} where it has waited for an operation.
   */
  default long orderedNanos() {
    return startNanos();
  }

  /**
   * Returns when its planned length begins, in nanoseconds since the start of the run. Later than
   * {@link #startNanos} where it takes long until all of it is active.
   */
  default long completeNanos() {
    return startNanos();
  }

  /**
   * Looks once more whether the fault is still active, ends it, and waits until its effect is seen
   * to be over. Called again, it tries again what has not been healed yet.
   *
   * @throws FaultException where the fault could not be ended, or its effect went on beyond the
   *     bound; what can be healed has been
   */
  void heal() throws FaultException, InterruptedException;

  /** Returns whether {@link #heal} has succeeded. */
  boolean healed();

  /** Returns whether the evidence shows that the fault was active. */
  boolean tookEffect();

  /** Everything seen so far, in order of time. */
  List<Evidence> evidence();

  /**
   * Returns the files that it has damaged, by node and by path within its disk, each with the
   * position of the first damaged byte. Empty where it damages none, or has not done so yet.
   */
  default Map<String, Map<String, Long>> damaged() {
    return Map.of();
  }
}
