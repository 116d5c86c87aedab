package org.ordeal.live.audit;

import java.util.List;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;

/**
 * The platform of an audited cluster, through which the audit injects faults itself. Thread-safe:
 * faults are injected on a thread of their own, one after the other.
 */
public interface Injector {

  /** The injector of an audit that only watches. */
  Injector NONE = List::of;

  /** Returns the faults, in the order in which they are injected. */
  List<Fault> faults();

  /** Learns the names of brokers that answer at these hosts as processes not seen before. */
  default void lookUp(List<String> hosts) throws InterruptedException {}

  /** Returns the last name that was found for a host; the host itself where there is none. */
  default String name(String host) {
    return host;
  }

  /**
   * A broker of a cluster that is whole.
   *
   * @param name as {@link Injector#name} gave it
   * @param address {@code host:port}
   */
  record Member(String name, String group, String address, boolean leads) {}

  /** A fault that can be injected. Its {@code toString} is its spelling on the command line. */
  interface Fault {

    /**
     * Refuses a cluster that cannot have the fault. Changes nothing.
     *
     * @throws org.ordeal.model.failure.UsageException with the reason
     */
    void check(List<Member> brokers);

    /** Injects the fault, and returns when the platform has healed it. */
    void inject(List<Member> brokers, Recorder recorder) throws InterruptedException;
  }

  /** Records what a fault does. */
  interface Recorder {

    /** Records that nodes are about to be hit. */
    Hit begin(String fault, FaultTraits traits, FaultTarget target, List<String> nodes);
  }

  /** A fault of some nodes that has begun. Unless it is ended, it has no evidence. */
  interface Hit {

    /** Records evidence, as the rest of a sentence that begins with the node. */
    void saw(String node, String observation);

    /** Records that the platform has shown that the fault was in force, and has healed it. */
    void end();
  }
}
