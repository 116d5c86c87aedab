package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * One thing that should not have happened, with the fewest operations that show it.
 *
 * @param kind the anomaly; {@code name} in documents
 * @param key the object it happened to, such as a topic-queue
 * @param summary one sentence: what was seen and why it is wrong. For people only: no decision
 *     reads it
 * @param operations the witness, in history order
 * @param details the typed fields: message, offset, node, consumer group and others
 */
public record Anomaly(
    @JsonProperty("name") AnomalyKind kind,
    @Nullable String key,
    String summary,
    List<Operation> operations,
    AnomalyDetails details) {

  public Anomaly {
    operations = List.copyOf(operations);
  }
}
