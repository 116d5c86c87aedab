package org.ordeal.checks.delivery;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.format.HistoryReader;
import org.ordeal.history.format.HistorySource;

/**
 * {@code tags}: a message that a replica serves also reaches the consumer of its tag there. The
 * drain of every workload notes those that do not ({@link LogOperations#SKIPPED_BY_TAG}). Nothing
 * is promised of a message whose send was not acknowledged.
 */
public final class TagCheck extends DescribedCheck {

  public TagCheck() {
    super("tags", "The consumer of a tag gets every acknowledged message that has the tag.");
  }

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    long start = System.nanoTime();
    Map<Object, Operation> skipped = new LinkedHashMap<>();
    HistoryReader.readAll(history, (read, at) -> noteSkipped(read, skipped));
    Map<Object, Operation> acknowledged = new LinkedHashMap<>();
    // The commands of a register are messages too, but are not recorded as sends.
    Set<Object> sent = new HashSet<>();
    if (!skipped.isEmpty()) {
      try (OperationStream operations = history.open()) {
        while (operations.hasNext()) {
          Operation send = operations.next();
          Object value =
              send.value() instanceof List<?> l && l.size() == 2 ? l.get(1) : send.value();
          if (LogOperations.appends(send.f()) && value != null && skipped.containsKey(value)) {
            sent.add(value);
            if (send.type() == OperationType.OK) {
              acknowledged.put(value, send);
            }
          }
        }
      }
    }
    DeliveryAnomalies anomalies = new DeliveryAnomalies();
    skipped.forEach(
        (value, read) -> {
          if (acknowledged.containsKey(value) || !sent.contains(value)) {
            anomalies.add(
                AnomalyKind.SKIPPED_BY_TAG,
                read.key(),
                "%s serves the message %s of %s, but not to the consumer of its tag."
                    .formatted(read.node(), value, read.key()),
                AnomalyDetails.of(value).node(read.node()),
                acknowledged.get(value),
                read);
          }
        });
    return anomalies.result(
        name(), null, "No acknowledged message was skipped.", skipped.size(), start, Map.of());
  }

  /** Adds the messages that a read names as skipped, each with that read cut down to it. */
  private static void noteSkipped(Operation read, Map<Object, Operation> skipped) {
    String note = read.error();
    if (note != null
        && note.startsWith(LogOperations.SKIPPED_BY_TAG)
        && read.value() instanceof List<?> pairs) {
      List<String> offsets =
          List.of(note.substring(LogOperations.SKIPPED_BY_TAG.length()).split(" "));
      for (Object entry : pairs) {
        if (entry instanceof List<?> pair && offsets.contains(String.valueOf(pair.get(0)))) {
          skipped.putIfAbsent(pair.get(1), read.withValue(List.of(pair)));
        }
      }
    }
  }
}
