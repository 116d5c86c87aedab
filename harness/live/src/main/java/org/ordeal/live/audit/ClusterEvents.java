package org.ordeal.live.audit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Operation;

/**
 * Turns what happened to an audited cluster into {@link ClusterEvent}s, from which the checks learn
 * which losses a fault explains.
 */
final class ClusterEvents {

  private ClusterEvents() {}

  /**
   * Returns the events in order of time.
   *
   * @param faults in order; their positions are their numbers
   * @param others further events, such as changes of roles
   * @param flushInterval of the brokers that a fault hit, where it is longer than the default
   */
  static List<Operation> of(
      List<FaultRecord> faults,
      Collection<Operation> others,
      Function<FaultRecord, Optional<Duration>> flushInterval) {
    List<Operation> events = new ArrayList<>(others);
    for (int number = 0; number < faults.size(); number++) {
      FaultRecord fault = faults.get(number);
      if (!fault.took()) {
        continue;
      }
      long start = fault.startNanos();
      ClusterEvent.Fault seen =
          new ClusterEvent.Fault(
              fault.fault(),
              number,
              fault.traits(),
              fault.target(),
              fault.nodes(),
              Map.of(),
              flushInterval.apply(fault).orElse(null));
      events.add(new FaultChanged(seen, Stage.BEGINNING, null).at(0, start));
      events.add(new FaultChanged(seen, Stage.IN_FORCE, null).at(0, start));
      Long end = fault.endNanos();
      if (end != null) {
        events.add(new FaultChanged(seen, Stage.HEALED, null).at(0, end));
      }
    }
    events.sort(
        Comparator.comparingLong(
            Operation::time)); // stable sort: simultaneous events keep their order
    return events;
  }
}
