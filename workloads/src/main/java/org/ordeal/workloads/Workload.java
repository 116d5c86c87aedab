package org.ordeal.workloads;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.history.messaging.Feature;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.control.Layout;

/**
 * A kind of traffic, and the checks that its history must pass.
 *
 * <p>Found by {@link java.util.ServiceLoader} in the harness (which asks what to run and to check)
 * and in each client node (which runs the program). Implementations have no state.
 *
 * <p>Rules for an implementation:
 *
 * <ul>
 *   <li>Use only the given {@code random} for random choices, so that the same seed gives the same
 *       steps.
 *   <li>Record {@code invoke} before you send anything. If an outcome is in doubt, record {@code
 *       info}, never {@code fail}.
 * </ul>
 *
 * <p>{@code QueueTraffic} spreads a load over the queues, and {@code Operations} has the recorded
 * operations on them: send, read, poll, commit. {@code ClientProgram} also has methods for consumer
 * groups and late messages.
 */
public interface Workload {

  /** The name it is asked for by on the command line, such as {@code durability}. */
  String name();

  /** One sentence for {@code ordeal help}: what clients do and what must hold. */
  String description();

  /** Rate, clients, topics and queues where the command line does not say otherwise. */
  LoadDefaults defaults();

  /** Names of the checks that must hold, in the order in which a report shows them. */
  List<String> checks();

  /**
   * Broker properties that the workload needs, such as shorter intervals; what the command line
   * sets goes before.
   */
  default Map<String, String> brokerProperties() {
    return Map.of();
  }

  /** Returns the labels of the features that it uses, if a run may choose among them. */
  default List<String> features() {
    return List.of();
  }

  /** Returns the workload with only some of its {@link #features}. */
  default Workload with(Set<Feature> features) {
    return this;
  }

  /** Returns whether files must have rolled and expired before its load, whatever the seed. */
  default boolean needsOldStore() {
    return false;
  }

  /** Returns its topics, given those that the defaults or the command line ask for. */
  default Layout layout(Layout asked) {
    return asked;
  }

  /**
   * Returns whether it needs the brokers' timer wheel, as messages with a delivery time and pop
   * consumers do. A run saves time where it does not.
   */
  default boolean needsTimers() {
    return true;
  }

  /**
   * Returns the load that its checks need before the first fault; a run that is too short has less.
   */
  default Duration beforeFaults() {
    return Duration.ZERO;
  }

  /**
   * Returns whether brokers hold its messages back, as delayed and transactional ones, or groups
   * have to settle. A run then waits for them before it reads the queues.
   */
  default boolean holdsMessages() {
    return false;
  }

  /** Returns whether its clients go through the proxies of a cluster that has any. */
  default boolean speaksGrpc() {
    return false;
  }

  /**
   * Makes the part that runs in a client node.
   *
   * @param environment what a program may use: connections to the system, recorder, settings
   */
  ClientProgram program(ClientEnvironment environment);
}
