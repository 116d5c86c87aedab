package org.ordeal.checks.availability;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.format.HistoryWriter;

/** A history that a test writes operation by operation; all of one process. */
public final class HistorySketch {
  private static final double SECOND = 1e9;

  private final List<Operation> operations = new ArrayList<>();
  private String queue = "q0";

  /** Adds an operation that begins and ends at about one moment. */
  public HistorySketch add(
      double second, String f, @Nullable Object asked, OperationType end, @Nullable Object answer) {
    add(second, OperationType.INVOKE, f, asked);
    add(second + 0.001, end, f, answer);
    return this;
  }

  /** Adds one line of a request of another process, which may overlap the other operations. */
  public HistorySketch beside(int process, double second, OperationType type, String f) {
    long nanos = Math.round(second * SECOND);
    operations.add(
        new Operation(
            operations.size(), nanos, process, type, f, (long) process, queue, "n0", null));
    return this;
  }

  /** Adds the news that a node belongs to a group. */
  public HistorySketch member(String node, String group) {
    operations.add(
        new Operation(
            operations.size(),
            0,
            Operation.NEMESIS,
            OperationType.INFO,
            "role",
            Map.of("node", node, "group", group, "role", "leader"),
            null,
            node,
            null));
    return this;
  }

  /** Adds a line of the nemesis. */
  public HistorySketch event(double second, OperationType type, String f, @Nullable Object value) {
    long nanos = Math.round(second * SECOND);
    operations.add(
        new Operation(
            operations.size(), nanos, Operation.NEMESIS, type, f, value, null, null, null));
    return this;
  }

  /** Names the queue of what is added from here on. */
  public HistorySketch on(String key) {
    queue = key;
    return this;
  }

  /** Adds a send that was acknowledged. */
  public HistorySketch sent(double second, long offset) {
    String value = "m" + offset;
    return add(second, "send", value, OperationType.OK, List.of(offset, value));
  }

  /** Adds a commit of a group's offset that succeeded. */
  public HistorySketch committed(double second, long offset) {
    return add(second, "commit", offset, OperationType.OK, offset);
  }

  /** Adds an operation that returned these messages. */
  public HistorySketch read(double second, String f, long from, long to) {
    List<Object> messages = new ArrayList<>();
    for (long offset = from; offset < to; offset++) {
      messages.add(List.of(offset, "m" + offset));
    }
    return add(second, f, from, OperationType.OK, messages);
  }

  private void add(double second, OperationType type, String f, @Nullable Object value) {
    operations.add(
        new Operation(
            operations.size(),
            Math.round(second * SECOND),
            1,
            type,
            f,
            value,
            queue,
            "n0",
            type == OperationType.FAIL ? "refused" : null));
  }

  public HistorySource in(Path directory) throws IOException {
    Path file = directory.resolve("history.jsonl");
    try (HistoryWriter writer = HistoryWriter.create(file)) {
      for (Operation operation : operations) {
        writer.write(operation);
      }
    }
    return HistorySource.of(file);
  }
}
