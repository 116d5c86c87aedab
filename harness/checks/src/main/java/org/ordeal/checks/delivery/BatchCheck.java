package org.ordeal.checks.delivery;

import static java.lang.Integer.parseInt;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.ScanOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Sighting;

/**
 * {@code batches}: a batch that was acknowledged is served by each node whole, in order and at
 * consecutive offsets, or it is {@code torn-batch}. One of which nothing is there is not: its
 * messages are {@code lost}, which the check {@code durability} finds.
 *
 * <p>Nobody guarantees that a batch without an acknowledgement is stored whole or not at all: those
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

  /** Returns whether a message was sent as part of a batch. */
  public static boolean isBatched(IndexedMessage message) {
    return BatchPart.of(message).isPresent();
  }

  public BatchCheck() {
    super(
        "batches", "An acknowledged batch is stored completely, in order, at consecutive offsets.");
  }

  @Override
  protected CheckResult judge(History history, CheckBudget budget) {
    AnomalyCollector anomalies = new AnomalyCollector(history);
    FaultTimeline faults = FaultTimeline.of(history);
    Map<String, SendOp> acknowledged = new HashMap<>();
    history
        .ok(SendOp.class)
        .filter(send -> !send.held())
        .forEach(
            send ->
                BatchPart.of(send.message())
                    .ifPresent(part -> acknowledged.putIfAbsent(part.batch, send)));
    Collection<List<Sighting>> replicas = lastReads(history);
    Set<String> partly = new HashSet<>();
    for (List<Sighting> replica : replicas) {
      Map<String, List<Sighting>> batches = new HashMap<>();
      for (Sighting seen : replica) {
        BatchPart.of(seen.message())
            .ifPresent(
                part -> batches.computeIfAbsent(part.batch, any -> new ArrayList<>()).add(seen));
      }
      batches.forEach(
          (batch, served) -> {
            Sighting first = served.get(0);
            int size = BatchPart.of(first.message()).orElseThrow().size;
            boolean consecutive = served.stream().allMatch(seen -> base(seen) == base(first));
            if (consecutive && served.size() == size) {
              return;
            }
            SendOp send = acknowledged.get(batch);
            if (send == null) {
              partly.add(batch);
              return;
            }
            AnomalyKind kind = AnomalyKind.TORN_BATCH;
            String how = consecutive ? "" : ", not at consecutive offsets";
            anomalies.add(
                kind,
                first.key(),
                "Batch %s of %d messages was acknowledged, and %s serves %d of them%s."
                    .formatted(batch, size, first.node(), served.size(), how),
                AnomalyDetails.of(batch).offset(base(first)),
                send.completion(),
                first.completion().withValue("%d messages of it".formatted(served.size())));
            var gone = Disappearance.of(send, Long.MAX_VALUE).of(batch);
            anomalies.explain(kind, faults.explain(kind, first.key(), gone));
          });
    }
    long count = acknowledged.size();
    String untested =
        count == 0
            ? "No batch was acknowledged, so nothing was tested."
            : replicas.isEmpty() ? "No queue was read to its end." : null;
    return anomalies.result(
        name(),
        truncation(history).orElse(untested),
        "%d acknowledged batches are stored in one piece.".formatted(count),
        count,
        Map.of("acknowledged-batches", count, "partly-stored", (long) partly.size()));
  }

  /** The place of a message in its batch, as {@link #value} has written it. */
  private record BatchPart(String batch, int number, int size) {
    static Optional<BatchPart> of(IndexedMessage message) {
      return Optional.of(message.value())
          .filter(value -> value.contains("of"))
          .map(VALUE::matcher)
          .filter(Matcher::matches)
          .map(m -> new BatchPart(m.group(1), parseInt(m.group(2)), parseInt(m.group(3))));
    }
  }

  /** Returns the offset at which the batch of a message begins if it is in one piece. */
  private static long base(Sighting seen) {
    return seen.offset() - BatchPart.of(seen.message()).orElseThrow().number;
  }

  /** Returns the messages of each queue and node, if its last read came to the end. */
  private static Collection<List<Sighting>> lastReads(History history) {
    Map<String, List<Sighting>> open = new HashMap<>();
    Map<String, List<Sighting>> ended = new HashMap<>();
    for (Op op : history.finalReads().toList()) {
      String replica = op.node() + " " + op.key();
      if (op instanceof ScanOp) {
        ended.remove(replica); // read once more, after a restart: that counts
        open.computeIfAbsent(replica, any -> new ArrayList<>()).addAll(op.sightings());
      } else {
        List<Sighting> read = Objects.requireNonNullElse(open.remove(replica), List.of());
        if (op.ok()) {
          ended.putIfAbsent(replica, read);
        }
      }
    }
    return ended.values();
  }
}
