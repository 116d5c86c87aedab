package org.ordeal.conformance;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.faults.FaultException;

/** The servers of a case. Safe for use by several threads. */
interface Brokers {

  /** A step that concerns all cases of a cluster, so that they take it together. */
  enum SharedStep {
    /** See {@link Restart}. */
    RESTART,
    /** All messages so far become older than the retention time, and are deleted. */
    EXPIRE;

    static Optional<SharedStep> of(Step step) {
      return Stream.of(values())
          .filter(each -> each.name().equalsIgnoreCase(step.call()))
          .findAny();
    }
  }

  /** Returns the present leader and its NameServer. */
  Target target();

  /** Returns where a follower is dialled; without any, the leader. */
  default InetSocketAddress follower() {
    return target().broker();
  }

  /**
   * Waits until the other cases have come to an event, and it is over.
   *
   * @throws FaultException where the cluster did not get over it
   */
  default void await(SharedStep event) throws FaultException, InterruptedException {
    throw new IllegalStateException("%s needs an area with a cluster of its own.".formatted(event));
  }
}
