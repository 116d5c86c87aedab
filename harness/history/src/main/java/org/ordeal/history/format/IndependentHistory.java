package org.ordeal.history.format;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

/**
 * A history whose values are the tuples {@code [key value]} of Jepsen's {@code independent}, as one
 * whose operations have a {@code key}. A file does not say whether {@code [1 2]} is such a tuple or
 * a value of its own, so somebody has to. Thread-safe as far as its origin is.
 */
public final class IndependentHistory {
  private final String name;

  /** By process, the key of its open operation: a completion may have lost its tuple. */
  private final Map<Integer, String> keys = new HashMap<>();

  private IndependentHistory(String name) {
    this.name = name;
  }

  /** Returns the history with keys. */
  public static HistorySource of(HistorySource tuples) {
    String name = tuples.name();
    return new NamedHistory(name, () -> tuples.open().map(new IndependentHistory(name)::untupled));
  }

  private Operation untupled(Operation operation) {
    if (operation.byNemesis()) {
      return operation;
    }
    boolean invocation = operation.type() == OperationType.INVOKE;
    String known = invocation ? null : keys.remove(operation.process());
    List<?> tuple =
        operation.value() instanceof List<?> list && list.size() == 2 ? list : List.of();
    boolean lost = known != null && operation.type() != OperationType.OK;
    if (tuple.isEmpty() && !lost) {
      throw new IllegalArgumentException(
          "%s: the value %s of the operation at index %d is no tuple [key value]"
              .formatted(name, operation.value(), operation.index()));
    }
    String key = tuple.isEmpty() ? String.valueOf(known) : CanonicalText.name(tuple.get(0));
    if (known != null && !known.equals(key)) {
      throw new IllegalArgumentException(
          "%s: the operation at index %d completes key %s, but was invoked on %s"
              .formatted(name, operation.index(), key, known));
    }
    if (invocation) {
      keys.put(operation.process(), key);
    }
    return operation.withKey(key).withValue(tuple.isEmpty() ? null : tuple.get(1));
  }
}
