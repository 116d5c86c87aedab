package org.ordeal.faults;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A node that faults can act on.
 *
 * <p>Safe for use by several threads. Each action returns once its effect was seen, and throws
 * {@link FaultException} where it was not within a bound that the environment sets.
 */
public interface TargetNode {

  /** The node as the plan knows it. */
  PlannedNode member();

  /** Its host name. */
  default String name() {
    return member().name();
  }

  /** State as the operating system tells it at this moment; nothing remembered. */
  NodeState state();

  /** Returns where {@link #state()} was read and what was read there, as a piece of a sentence. */
  String stateEvidence();

  /** Process id, empty while the node is gone. */
  OptionalLong pid();

  /** Returns how the last process of this node ended (137 after SIGKILL); empty before any has. */
  OptionalInt exitCode();

  /** Kills it with SIGKILL, whatever state it is in; nothing to do where it is gone. */
  void kill() throws FaultException, InterruptedException;

  /** Freezes it with SIGSTOP. */
  void pause() throws FaultException, InterruptedException;

  /** Lets it go on with SIGCONT; nothing to do where it is not paused. */
  void resume() throws FaultException, InterruptedException;

  /**
   * Holds it to a share of one processor. A process that it starts meanwhile is held to it too.
   *
   * @param share more than 0, less than 1
   */
  Throttle throttle(double share) throws FaultException, InterruptedException;

  /**
   * Waits in the background for one of its threads; see {@link FaultRequirement#THREADS}.
   *
   * @param within a method, as {@code Class.method}, that the thread must be in; empty for any
   * @param seed chooses the place
   */
  default ThreadTrap trapThread(ThreadTrap.TrapEffect effect, String within, long seed)
      throws FaultException {
    throw new FaultException("The threads of %s are out of reach.".formatted(name()));
  }

  /** Its wall clock; empty where it shares the machine's. */
  default Optional<WallClock> clock() {
    return Optional.empty();
  }

  /** Asks it to end (SIGTERM), and kills it if it still runs after the grace period. */
  void stop(Duration grace) throws FaultException, InterruptedException;

  /** Stops it with a grace period of 30 s, the default of Kubernetes. */
  default void stop() throws FaultException, InterruptedException {
    stop(Duration.ofSeconds(30));
  }

  /** Starts it on the data that it left; nothing to do where it is running. */
  void start() throws FaultException, InterruptedException;

  /**
   * Chooses the version or build that it runs from its next start on.
   *
   * @param upgraded true for the one of {@link FaultRequirement#UPGRADE}, false for its own
   * @return the name of the system
   * @throws FaultException where its process is not gone, or there is no other version
   */
  default String changeSystem(boolean upgraded) throws FaultException {
    throw new FaultException("%s cannot run another version.".formatted(name()));
  }

  /**
   * Deletes everything that it stored.
   *
   * @return how many files were deleted
   * @throws FaultException where its process is not gone, or something could not be deleted
   */
  long emptyStore() throws FaultException, InterruptedException;

  /**
   * Waits until it accepts connections on every port that it serves.
   *
   * @return whether it did in time; false also as soon as its process has ended
   */
  boolean awaitServing(Duration timeout) throws InterruptedException;
}
