package org.ordeal.checks.delivery;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.format.HistoryReader;
import org.ordeal.history.format.HistorySource;

/**
 * {@code batches}: a batch that was acknowledged is served by each node whole, in order and at
 * consecutive offsets, or it is {@code torn-batch}. One of which nothing is there is not: its
 * messages are {@code lost}, which the check {@code durability} finds.
 *
 * <p>Nobody promises that a batch without an acknowledgement is stored whole or not at all: those
 * of which a part is there are counted, as {@code partly-stored}.
 */
public final class BatchCheck extends DescribedCheck {

  private static final Pattern VALUE = Pattern.compile("(.+)-(\\d+)of(\\d+)");

  /**
   * Names a message of a batch.
   *
   * @param batch unique among the batches of the history
   * @param number place of the message in the batch, from 0
   * @param messages of the batch
   */
  public static String value(String batch, int number, int messages) {
    return "%s-%dof%d".formatted(batch, number, messages);
  }

  public BatchCheck() {
    super(
        "batches", "An acknowledged batch is stored completely, in order, at consecutive offsets.");
  }

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    long start = System.nanoTime();
    Pass pass = new Pass();
    String cut = HistoryReader.readAll(history, (event, at) -> pass.take(event)).orElse(null);
    return pass.result(name(), cut, start);
  }

  /** The messages of one batch that one node serves. */
  private static final class Found {
    private final String batch;
    private final int messages;
    private final Operation drain;
    private long first = -1;
    private int served;
    private boolean inOnePiece = true;

    Found(String batch, int messages, Operation drain) {
      this.batch = batch;
      this.messages = messages;
      this.drain = drain;
    }

    void add(int number, long offset) {
      first = served == 0 ? offset - number : first;
      inOnePiece &= offset - number == first;
      served++;
    }

    boolean whole() {
      return inOnePiece && served == messages;
    }
  }

  private record Sent(Operation invoked, Operation acknowledged) {}

  private static final class Pass {
    private final DeliveryAnomalies anomalies = new DeliveryAnomalies();
    private final FaultTimeline faults = new FaultTimeline();

    /** By process: the invocation of its send. */
    private final Map<Integer, Operation> open = new HashMap<>();

    /** By batch: one of its messages, acknowledged. */
    private final Map<String, Sent> acknowledged = new HashMap<>();

    /** By node and queue, of the drain that is under way or was the last: what was found. */
    private final Map<String, Map<String, Found>> drains = new HashMap<>();

    /** Nodes and queues that were read to their end. */
    private final Set<String> ended = new HashSet<>();

    void take(Operation operation) {
      faults.take(operation, operation.index());
      if (operation.byNemesis()) {
        return;
      }
      if (operation.type() == OperationType.INVOKE) {
        open.put(operation.process(), operation);
        return;
      }
      Operation invoked = open.remove(operation.process());
      boolean ok = operation.type() == OperationType.OK;
      String place = operation.node() + " " + operation.key();
      switch (operation.f()) {
        case LogOperations.SEND -> {
          if (ok && invoked != null && operation.value() instanceof List<?> pair) {
            Matcher value = VALUE.matcher(String.valueOf(pair.get(pair.size() - 1)));
            if (value.matches()) {
              acknowledged.putIfAbsent(value.group(1), new Sent(invoked, operation));
            }
          }
        }
        case LogOperations.DRAIN -> {
          if (ended.remove(place)) {
            drains.remove(place); // read once more, after a restart: that counts
          }
          if (ok && operation.value() instanceof List<?> pairs) {
            pairs.forEach(pair -> found(place, operation, pair));
          }
        }
        case LogOperations.DRAIN_END -> {
          if (ok) {
            ended.add(place);
          } else {
            drains.remove(place);
          }
        }
        default -> {}
      }
    }

    private void found(String place, Operation drain, Object entry) {
      if (!(entry instanceof List<?> pair) || !(pair.get(0) instanceof Long offset)) {
        return;
      }
      Matcher value = VALUE.matcher(String.valueOf(pair.get(pair.size() - 1)));
      if (value.matches()) {
        drains
            .computeIfAbsent(place, drained -> new HashMap<>())
            .computeIfAbsent(
                value.group(1), batch -> new Found(batch, Integer.parseInt(value.group(3)), drain))
            .add(Integer.parseInt(value.group(2)), offset);
      }
    }

    CheckResult result(String check, @Nullable String cut, long start) {
      Set<String> partly = new HashSet<>();
      for (String place : ended) {
        for (Found found : drains.getOrDefault(place, Map.of()).values()) {
          Sent sent = acknowledged.get(found.batch);
          if (!found.whole() && sent == null) {
            partly.add(found.batch);
          } else if (!found.whole() && sent != null) {
            torn(found, sent);
          }
        }
      }
      String doubt =
          cut != null
              ? "Nothing is wrong as far as the history goes, but it was cut short: " + cut
              : acknowledged.isEmpty()
                  ? "No batch was acknowledged, so nothing was tested."
                  : ended.isEmpty() ? "No queue was read to its end." : null;
      return anomalies.result(
          check,
          doubt,
          "%d acknowledged batches are stored in one piece.".formatted(acknowledged.size()),
          acknowledged.size(),
          start,
          Map.of(
              "acknowledged-batches",
              (long) acknowledged.size(),
              "partly-stored",
              (long) partly.size()),
          faults);
    }

    private void torn(Found found, Sent sent) {
      Operation drain = found.drain;
      anomalies.add(
          AnomalyKind.TORN_BATCH,
          drain.key(),
          "Batch %s of %d messages was acknowledged, and %s serves %d of them%s."
              .formatted(
                  found.batch,
                  found.messages,
                  drain.node(),
                  found.served,
                  found.inOnePiece ? "" : ", not at consecutive offsets"),
          AnomalyDetails.of(found.batch).offset(found.first),
          sent.acknowledged,
          drain.withValue("%d messages of it".formatted(found.served)));
      long stored = sent.acknowledged.index();
      anomalies.explain(
          AnomalyKind.TORN_BATCH,
          faults.explain(
              AnomalyKind.TORN_BATCH,
              drain.key(),
              new Disappearance(
                  sent.invoked.index(), stored, stored, Long.MAX_VALUE, found.batch)));
    }
  }
}
