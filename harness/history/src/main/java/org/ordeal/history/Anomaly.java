package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;

/**
 * One thing that should not have happened, with the fewest operations that show it.
 *
 * @param kind the anomaly; {@code name} in documents
 * @param key the object it happened to, such as a topic-queue
 * @param summary one sentence: what was seen and why it is wrong. For people only: no decision
 *     reads it
 * @param operations the witness, in history order
 * @param details the typed fields: message, offset, node, consumer group and others
 * @param explanation the faults that explain it; null for none. Only in {@link CheckResult#found},
 *     and not stored
 */
public record Anomaly(
    @JsonProperty("name") AnomalyKind kind,
    @Nullable String key,
    String summary,
    List<Operation> operations,
    AnomalyDetails details,
    @JsonIgnore @Nullable Explanation explanation) {

  public Anomaly {
    operations = List.copyOf(operations);
  }

  /** Makes an anomaly that no fault explains. */
  public Anomaly(
      AnomalyKind kind,
      @Nullable String key,
      String summary,
      List<Operation> operations,
      AnomalyDetails details) {
    this(kind, key, summary, operations, details, null);
  }

  /** Returns the same anomaly with an explanation. */
  public Anomaly explainedBy(@Nullable Explanation why) {
    return new Anomaly(kind, key, summary, operations, details, why);
  }

  /** Returns the summary of the first of some anomalies, and their number. */
  public static String summarize(List<Anomaly> alike) {
    return alike.get(0).summary + (alike.size() > 1 ? " (1 of " + alike.size() + ")" : "");
  }

  /** Returns the time of its last witness; {@link Long#MAX_VALUE} if it has none. */
  public long shownNanos() {
    return operations.stream().mapToLong(Operation::time).max().orElse(Long.MAX_VALUE);
  }

  /**
   * Returns since when the affected state existed: by its details, or else by its first witness.
   */
  public long sinceNanos() {
    Long since = details.sinceNanos();
    return since != null ? since : operations.stream().mapToLong(Operation::time).min().orElse(0);
  }

  /** Returns the same anomaly with the state that was found. */
  public Anomaly observed(ObservedState state) {
    return new Anomaly(kind, key, summary, operations, details.observed(state), explanation);
  }
}
