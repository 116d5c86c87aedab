package org.ordeal.live.audit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

/**
 * Writes what happened to a cluster as events of a history, in the words of the fault runner: the
 * checks read there which losses a fault explains.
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
      Map<String, Object> value = new TreeMap<>();
      value.put("target", fault.target().toString());
      value.put("nodes", fault.nodes());
      value.put("number", (long) number);
      flushInterval
          .apply(fault)
          .ifPresent(longer -> value.put(FaultTimeline.FLUSH_INTERVAL_MILLIS, longer.toMillis()));
      events.add(event(start, OperationType.INVOKE, fault, value, "inject"));
      events.add(event(start, OperationType.INFO, fault, value, "in force"));
      Long end = fault.endNanos();
      if (end != null) {
        events.add(event(end, OperationType.INFO, fault, value, "healed"));
      }
    }
    events.sort(Comparator.comparingLong(Operation::time)); // stable: what is equal keeps its order
    return events;
  }

  private static Operation event(
      long nanos, OperationType type, FaultRecord fault, Map<String, Object> value, String stage) {
    Map<String, Object> staged = new TreeMap<>(value);
    staged.put("stage", stage);
    return Disturbances.event(nanos, type, fault.fault(), staged, null);
  }
}
