package org.ordeal.verdict.evidence;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.DeliveryOperations;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistorySource;

/**
 * The messages that a history acknowledges and no drain returned.
 *
 * @param acknowledged by value
 */
public record MissingMessages(Map<String, Acknowledgement> acknowledged) {

  /** No message is missing. */
  public static final MissingMessages NONE = new MissingMessages(Map.of());

  /**
   * The acknowledgement of a message that is missing.
   *
   * @param nanos when it came, in nanoseconds since the start of the run
   * @param node the broker that gave it, where that is known
   * @param consumed whether a consumer had received the message
   * @param inFiles whether the message was found in the files of a node
   */
  record Acknowledgement(long nanos, @Nullable String node, boolean consumed, boolean inFiles) {}

  public MissingMessages {
    acknowledged = Map.copyOf(acknowledged);
  }

  /** Reads the history once; memory grows with what is acknowledged and not yet drained. */
  public static MissingMessages in(HistorySource history) throws IOException {
    Map<String, Operation> missing = new TreeMap<>();
    Set<String> consumed = new HashSet<>();
    Set<String> found = new HashSet<>();
    Set<String> rolledBack = new HashSet<>();
    try (OperationStream operations = history.open()) {
      while (operations.hasNext()) {
        Operation operation = operations.next();
        if (operation.byNemesis() || operation.type() != OperationType.OK) {
          continue;
        }
        switch (operation.f()) {
          case LogOperations.SEND, LogOperations.APPEND -> {
            // Delayed and transactional messages are acknowledged without an offset.
            String value =
                operation.value() instanceof String alone ? alone : valueOf(operation.value());
            if (value != null) {
              missing.put(value, operation);
            }
          }
          case LogOperations.POLL -> valuesOf(operation.value()).forEach(consumed::add);
          case LogOperations.DRAIN ->
              valuesOf(operation.value())
                  .forEach(
                      value -> {
                        missing.remove(value);
                        consumed.remove(value);
                      });
          case DeliveryOperations.END, DeliveryOperations.ANSWER -> {
            if (operation.value() instanceof List<?> decision
                && DeliveryOperations.ROLLBACK.equals(valueOf(decision))) {
              rolledBack.add(String.valueOf(decision.getFirst()));
            }
          }
          case LogOperations.FOUND_IN_FILES -> {
            if (operation.value() instanceof List<?> values) {
              values.forEach(value -> found.add(String.valueOf(value)));
            }
          }
          default -> {}
        }
      }
    }
    missing.keySet().removeAll(rolledBack);
    Map<String, Acknowledgement> acknowledged = new TreeMap<>();
    missing.forEach(
        (value, send) ->
            acknowledged.put(
                value,
                new Acknowledgement(
                    send.time(), send.node(), consumed.contains(value), found.contains(value))));
    return new MissingMessages(acknowledged);
  }

  private static List<String> valuesOf(@Nullable Object pairs) {
    return pairs instanceof List<?> list
        ? list.stream().map(MissingMessages::valueOf).filter(value -> value != null).toList()
        : List.of();
  }

  private static @Nullable String valueOf(@Nullable Object value) {
    return value instanceof List<?> pair && pair.size() == 2 && pair.get(1) != null
        ? String.valueOf(pair.get(1))
        : null;
  }

  /** Returns the values of the messages. */
  public Set<String> values() {
    return acknowledged.keySet();
  }
}
