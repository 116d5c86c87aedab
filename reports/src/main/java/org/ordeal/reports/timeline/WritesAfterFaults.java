package org.ordeal.reports.timeline;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.Html;
import org.ordeal.reports.html.ScrollingTables;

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

  private static final class Entry {
    private final FaultRecord fault;
    private long firstNanos = -1;
    private long failed;
    private long indeterminate;

    Entry(FaultRecord fault) {
      this.fault = fault;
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

  /** Time from a fault to the end of the first acknowledged write that began after it. */
  OptionalLong firstWriteNanos(int fault) {
    Entry entry = entries.get(fault);
    return entry.firstNanos < 0
        ? OptionalLong.empty()
        : OptionalLong.of(entry.firstNanos - entry.fault.startNanos());
  }

  public void write(Html html) throws IOException {
    if (entries.isEmpty()) {
      return;
    }
    html.section("after", "Writes after each fault");
    ScrollingTables.open(
        html,
        "Writes after each fault",
        "Fault",
        "Nodes",
        "#At",
        "#Lasted",
        "#First write after",
        "#Refused meanwhile",
        "#Unknown meanwhile");
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      FaultRecord fault = entry.fault;
      OptionalLong first = firstWriteNanos(i);
      html.open("tr")
          .element("th", fault.fault() + " " + fault.target(), "scope", "row")
          .element("td", String.join(", ", fault.nodes()), "class", "mono")
          .numberCell(Figures.at(fault.startNanos()))
          .numberCell(lasted(fault.endNanos(), fault.startNanos()))
          .numberCell(first.isPresent() ? Figures.duration(first.getAsLong()) : "none")
          .numberCell(Figures.count(entry.failed))
          .numberCell(Figures.count(entry.indeterminate))
          .close("tr");
    }
    ScrollingTables.close(html);
    html.close("section");
  }

  private static String lasted(@Nullable Long end, long start) {
    return end == null ? "to the end" : Figures.duration(end - start);
  }
}
