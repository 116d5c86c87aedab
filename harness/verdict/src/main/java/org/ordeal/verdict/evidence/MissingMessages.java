package org.ordeal.verdict.evidence;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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
 * @param consumed those of the values that a consumer had received
 */
public record MissingMessages(Set<String> values, Set<String> consumed) {

  /** Reads the history once; memory grows with what is acknowledged and not yet drained. */
  public static MissingMessages in(HistorySource history) throws IOException {
    Set<String> missing = new TreeSet<>();
    Set<String> consumed = new HashSet<>();
    Set<String> rolledBack = new HashSet<>();
    try (OperationStream operations = history.open()) {
      while (operations.hasNext()) {
        Operation operation = operations.next();
        if (operation.byNemesis() || operation.type() != OperationType.OK) {
          continue;
        }
        List<?> list = operation.value() instanceof List<?> values ? values : List.of();
        switch (operation.f()) {
          case LogOperations.SEND, LogOperations.APPEND -> missing.add(valueOf(operation.value()));
          case LogOperations.POLL -> list.forEach(pair -> consumed.add(valueOf(pair)));
          case LogOperations.DRAIN -> list.forEach(pair -> missing.remove(valueOf(pair)));
          case DeliveryOperations.END, DeliveryOperations.ANSWER -> {
            if (valueOf(list).equals(DeliveryOperations.ROLLBACK)) {
              rolledBack.add(String.valueOf(list.getFirst()));
            }
          }
          default -> {}
        }
      }
    }
    missing.removeAll(rolledBack);
    consumed.retainAll(missing);
    return new MissingMessages(missing, consumed);
  }

  /** Returns the value of {@code [offset, value]}; a message that is held back has no offset. */
  static String valueOf(@Nullable Object message) {
    return String.valueOf(
        message instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : message);
  }
}
