package org.ordeal.history.format;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.ForeignEvent;
import org.ordeal.history.EventFormat;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

/**
 * The rules that every history obeys, checked one operation at a time.
 *
 * <ul>
 *   <li>The index grows; the time never goes back.
 *   <li>A client process has at most one operation open: it invokes, completes, invokes again.
 *   <li>A completion names the same {@code f} as its invocation and, where it names a key, the same
 *       key.
 *   <li>After {@code info} a process does nothing more, since its operation may still be running.
 *   <li>An operation of {@link Operation#NEMESIS} is a {@link ClusterEvent}. While a fault is
 *       active, an operation of its name has a stage, and ends only a fault that has begun.
 * </ul>
 *
 * The nemesis is bound by the first and the last rule only. Memory: one reference per client
 * process. Not thread-safe.
 */
public final class WellFormedness {

  private final String source;

  /** By process: its open invocation, or the {@code info} with which it ended. */
  private final Map<Integer, Operation> open = new HashMap<>();

  /** By name: the numbers of the faults that have begun and are not over. */
  private final Map<String, Set<Integer>> activeFaults = new HashMap<>();

  private long lastIndex = -1;
  private long lastTime = Long.MIN_VALUE;

  /**
   * Makes a fresh set of rules for one history.
   *
   * @param source name of the history, for messages
   */
  public WellFormedness(String source) {
    this.source = source;
  }

  /**
   * Takes the next operation.
   *
   * @throws HistoryFormatException if it breaks a rule
   */
  public void check(Operation operation, long line) {
    if (operation.index() <= lastIndex) {
      throw malformed(line, "index " + operation.index() + " does not come after " + lastIndex);
    }
    if (operation.time() < lastTime) {
      throw malformed(
          line, "time " + operation.time() + " ns lies before the line above, " + lastTime + " ns");
    }
    lastIndex = operation.index();
    lastTime = operation.time();
    int process = operation.process();
    if (process == Operation.NEMESIS) {
      event(operation, line);
      return;
    }
    if (process < 0) {
      throw malformed(line, "process " + process + " is negative");
    }
    Operation current = open.get(process);
    if (operation.type() == OperationType.INVOKE) {
      invoke(operation, current, line);
    } else {
      complete(operation, current, line);
    }
  }

  /** Refuses what may have been meant as the end of a fault, and would be skipped. */
  private void event(Operation operation, long line) {
    ClusterEvent event = new EventFormat(operation, source, line).read();
    Set<Integer> active = activeFaults.computeIfAbsent(operation.f(), name -> new HashSet<>());
    if (event instanceof FaultChanged change) {
      int number = change.fault().number();
      if (!change.stage().over()) {
        active.add(number);
      } else if (!active.remove(number) && !active.isEmpty()) {
        throw malformed(line, "the fault " + change.fault().id() + " ends, but has not begun");
      }
    } else if (event instanceof ForeignEvent && !active.isEmpty()) {
      throw malformed(line, "the event of the active fault " + operation.f() + " has no 'stage'");
    }
  }

  private void invoke(Operation operation, @Nullable Operation current, long line) {
    if (current != null && current.type() == OperationType.INFO) {
      throw malformed(
          line,
          "process %s invokes %s though an earlier operation of it ended with info; use a fresh process number"
              .formatted(operation.process(), operation.f()));
    }
    if (current != null) {
      throw malformed(
          line,
          "process %s invokes %s while its %s (index %s) is still open"
              .formatted(operation.process(), operation.f(), current.f(), current.index()));
    }
    open.put(operation.process(), operation);
  }

  private void complete(Operation operation, @Nullable Operation current, long line) {
    String what = operation.type().label();
    if (current == null || current.type() == OperationType.INFO) {
      throw malformed(
          line,
          "%s of %s by process %s, which has no operation open"
              .formatted(what, operation.f(), operation.process()));
    }
    if (!current.f().equals(operation.f())) {
      throw malformed(
          line,
          "%s of %s by process %s, whose open operation is %s"
              .formatted(what, operation.f(), operation.process(), current.f()));
    }
    if (operation.key() != null
        && current.key() != null
        && !operation.key().equals(current.key())) {
      throw malformed(
          line,
          what + " with key " + operation.key() + ", but it was invoked with " + current.key());
    }
    open.compute(
        operation.process(),
        (process, before) -> operation.type() == OperationType.INFO ? operation : null);
  }

  private HistoryFormatException malformed(long line, String problem) {
    return new HistoryFormatException(source, line, problem);
  }
}
