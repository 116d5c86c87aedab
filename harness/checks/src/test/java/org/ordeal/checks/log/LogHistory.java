package org.ordeal.checks.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.NodeStarted;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;

/** Builds a small history on one queue, line by line. Every event is 1 ms after the last. */
public final class LogHistory {

  public static final String KEY = "t0-b-0";

  private final List<Operation> operations = new ArrayList<>();
  private final Map<Integer, Operation> open = new HashMap<>();
  private @Nullable String key = KEY;
  private long time;
  private int nextProcess = 1000;

  public LogHistory on(@Nullable String queue) {
    this.key = queue;
    return this;
  }

  public LogHistory at(long millis) {
    this.time = millis * 1_000_000;
    return this;
  }

  public LogHistory invoke(int process, String f, @Nullable Object value, @Nullable String node) {
    Operation operation = event(process, OperationType.INVOKE, f, value, node, null, key);
    open.put(process, operation);
    return this;
  }

  private Operation event(
      int process,
      OperationType type,
      String f,
      @Nullable Object value,
      @Nullable String node,
      @Nullable String error,
      @Nullable String onKey) {
    Operation operation =
        new Operation(operations.size(), time, process, type, f, value, onKey, node, error);
    time += 1_000_000;
    operations.add(operation);
    return operation;
  }

  private LogHistory end(
      int process, OperationType type, @Nullable Object value, @Nullable String error) {
    Operation invoked = opened(process);
    open.remove(process);
    event(process, type, invoked.f(), value, invoked.node(), error, invoked.key());
    return this;
  }

  private Operation opened(int process) {
    return Objects.requireNonNull(open.get(process), "no operation is open");
  }

  public LogHistory ok(int process, @Nullable Object value) {
    return end(process, OperationType.OK, value, null);
  }

  public LogHistory fail(int process, String error) {
    return end(process, OperationType.FAIL, opened(process).value(), error);
  }

  public LogHistory info(int process, String error) {
    return end(process, OperationType.INFO, opened(process).value(), error);
  }

  static List<@Nullable Object> at(long offset, @Nullable Object value) {
    return Arrays.asList(offset, value);
  }

  public LogHistory sent(String value, long offset) {
    return sentTo(null, value, offset);
  }

  public LogHistory sentTo(@Nullable String node, String value, long offset) {
    int process = nextProcess++;
    return invoke(process, "send", value, node).ok(process, at(offset, value));
  }

  public LogHistory sendFails(String value) {
    int process = nextProcess++;
    return invoke(process, "send", value, null).fail(process, "2 SYSTEM_BUSY");
  }

  public LogHistory sendUnknown(String value) {
    int process = nextProcess++;
    return invoke(process, "send", value, null).info(process, "time-out");
  }

  public LogHistory sendWeaker(String value) {
    int process = nextProcess++;
    return invoke(process, "send", value, null)
        .info(process, LogOperations.WEAKER + "FLUSH_SLAVE_TIMEOUT");
  }

  public LogHistory read(long offset, @Nullable Object value) {
    int process = nextProcess++;
    return invoke(process, "read", at(offset, null), "n0").ok(process, at(offset, value));
  }

  public LogHistory maxOffset(long end) {
    int process = nextProcess++;
    return invoke(process, "max-offset", null, "n0").ok(process, end);
  }

  public LogHistory poll(long from, String... values) {
    return pollOf("n0", from, values);
  }

  public LogHistory pollOf(String node, long from, String... values) {
    int process = nextProcess++;
    return invoke(process, "poll", from, node).ok(process, pairs(from, values));
  }

  private static List<Object> pairs(long from, String... values) {
    List<Object> pairs = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      pairs.add(List.of(from + i, values[i]));
    }
    return pairs;
  }

  /**
   * A whole final read of one node: values from offset 0 on; an empty text leaves its offset out.
   */
  public LogHistory finalRead(String node, String... values) {
    return drainFrom(node, 0, values);
  }

  /** The same of a node that names a later offset as its first; values before it are left out. */
  public LogHistory drainFrom(String node, int min, String... values) {
    int process = nextProcess++;
    List<Object> pairs = new ArrayList<>();
    for (int i = min; i < values.length; i++) {
      if (!values[i].isEmpty()) {
        pairs.add(List.of((long) i, values[i]));
      }
    }
    invoke(process, "drain", 0L, node).ok(process, pairs);
    return invoke(process, "drain-end", null, node)
        .ok(process, List.of((long) min, (long) values.length));
  }

  public LogHistory drainFails(String node) {
    int process = nextProcess++;
    return invoke(process, "drain-end", null, node).fail(process, "did not answer");
  }

  public LogHistory foundInFiles(String node, String... values) {
    int process = nextProcess++;
    return invoke(process, "found-in-files", null, node).ok(process, List.of((Object[]) values));
  }

  /** An operation of the fault runner. */
  public LogHistory nemesis(OperationType type, String fault, String stage) {
    return nemesis(type, fault, Map.of("stage", stage, "number", 0L, "target", "all"));
  }

  public LogHistory nemesis(OperationType type, String fault, Map<String, Object> value) {
    operations.add(
        new Operation(
            operations.size(),
            time,
            Operation.NEMESIS,
            type,
            fault,
            SampleFaults.withTraits(fault, value),
            null,
            null,
            null));
    time += 1_000_000;
    return this;
  }

  /** The harness starts a node that has ended by itself. */
  LogHistory started(String node) {
    operations.add(new NodeStarted(node, null).at(operations.size(), time));
    return this;
  }

  public History source() throws IOException {
    return History.of(HistorySource.of("test", operations));
  }

  public CheckResult check(HistoryCheck check) {
    try {
      return check.check(source(), CheckBudget.standard());
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  public CheckResult durability() {
    return check(new DurabilityCheck());
  }

  public CheckResult log() {
    return check(new LogCheck());
  }
}
