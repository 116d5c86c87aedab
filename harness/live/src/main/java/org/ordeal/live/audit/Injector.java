package org.ordeal.live.audit;

import java.time.Duration;
import java.util.List;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.Schedule;
import org.ordeal.runner.plan.Timetable;

/**
 * The platform of an audited cluster, through which the audit injects faults itself. Thread-safe:
 * faults are injected on a thread of their own, one after the other.
 */
public interface Injector {

  /** The injector of an audit that only watches. */
  Injector NONE =
      (step, _, _) -> {
        throw new IllegalArgumentException("No platform can inject " + step.fault());
      };

  /** Returns the faults for a load of this length. Steps are injected one after the other. */
  default Timetable timetable(Duration load) {
    return Timetable.spread(List.of(), load);
  }

  /**
   * Refuses a cluster that cannot have the faults. Changes nothing.
   *
   * @throws org.ordeal.model.failure.UsageException with the reason
   */
  default void check(List<Member> brokers) {}

  /** Injects a step of the timetable, and returns when the platform has healed it. */
  void inject(Schedule.Entry step, List<Member> brokers, HitLog log) throws InterruptedException;

  /** Learns the names of brokers that answer at these hosts as processes not seen before. */
  default void lookUp(List<String> hosts) throws InterruptedException {}

  /** Returns the last name that was found for a host; the host itself where there is none. */
  default String name(String host) {
    return host;
  }

  /**
   * A broker of a cluster that is healthy.
   *
   * @param name as {@link Injector#name} gave it
   * @param address {@code host:port}
   */
  record Member(String name, String address, boolean leads) {}

  /** Records what a fault does. */
  interface HitLog {

    /** Records that nodes are about to be hit. */
    ActiveFault begin(String fault, FaultTraits traits, FaultTarget target, List<String> nodes);
  }

  /** A fault of some nodes that has begun. Unless it is ended, it has no evidence. */
  interface ActiveFault {

    /** Records evidence, as the rest of a sentence that begins with the node. */
    void saw(String node, String observation);

    /** Records that the platform has shown that the fault was active, and has healed it. */
    void end();
  }
}
