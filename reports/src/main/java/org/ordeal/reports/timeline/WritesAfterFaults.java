package org.ordeal.reports.timeline;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

/**
 * Tells for each fault how soon a write was acknowledged that began after it, and how many writes
 * were not acknowledged while it was in force. Gets the operations of a history in order.
 */
public final class WritesAfterFaults {
  private static final Set<String> WRITES =
      Set.of(LogOperations.SEND, LogOperations.APPEND, "write", "cas", "enqueue", "put");
  private static final int MOST_FAULTS = 60;

  private final List<Entry> entries;

  /** Open writes: a process has one at most. */
  private final Map<Integer, Long> invoked = new HashMap<>();

  /** The writes after one fault. */
  public static final class Entry {
    private final FaultRecord fault;
    private long firstNanos = -1;
    private long failed;
    private long indeterminate;

    Entry(FaultRecord fault) {
      this.fault = fault;
    }

    public FaultRecord fault() {
      return fault;
    }

    /** Returns the time from the fault to the end of that first write; null if there is none. */
    public @Nullable Long firstWriteNanos() {
      return firstNanos < 0 ? null : firstNanos - fault.startNanos();
    }

    public long failed() {
      return failed;
    }

    public long indeterminate() {
      return indeterminate;
    }

    boolean covers(long nanos) {
      Long end = fault.endNanos();
      return nanos >= fault.startNanos() && (end == null || nanos <= end);
    }
  }

  WritesAfterFaults(List<FaultRecord> faults) {
    this.entries = faults.stream().limit(MOST_FAULTS).map(Entry::new).toList();
  }

  void add(Operation operation) {
    if (entries.isEmpty() || !WRITES.contains(operation.f())) {
      return;
    }
    if (operation.type() == OperationType.INVOKE) {
      invoked.put(operation.process(), operation.time());
      return;
    }
    Long begun = invoked.remove(operation.process());
    if (begun == null) {
      return;
    }
    for (Entry entry : entries) {
      if (operation.type() == OperationType.OK) {
        if (entry.firstNanos < 0 && begun >= entry.fault.startNanos()) {
          entry.firstNanos = operation.time();
        }
      } else if (entry.covers(begun)) {
        if (operation.type() == OperationType.FAIL) {
          entry.failed++;
        } else {
          entry.indeterminate++;
        }
      }
    }
  }

  public List<Entry> entries() {
    return entries;
  }
}
