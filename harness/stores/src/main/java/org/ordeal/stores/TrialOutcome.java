package org.ordeal.stores;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.ordeal.stores.trial.OffsetRanges;
import org.ordeal.stores.trial.TrialAnswer;

/** The evidence from a real broker on one store. */
sealed interface TrialOutcome {
  /** No broker was asked; the reason is one or more sentences. */
  record Untried(String reason) implements TrialOutcome {}

  /** The store is that of a run, whose broker has served until the harness stopped it. */
  record JustServed() implements TrialOutcome {}

  /** The release does not start; the reason is the rest of a sentence. */
  record Refused(String reason) implements TrialOutcome {}

  /**
   * The release has started. Queues are named {@code TOPIC/QUEUE}; see {@link TrialAnswer}.
   *
   * @param error the first error in the broker's log; empty if there is none
   * @param startMillis the time of the start
   */
  record Started(
      Map<String, OffsetRanges> served,
      Map<String, Long> ends,
      Map<String, OffsetRanges> delivered,
      Map<String, Long> progress,
      Set<String> topics,
      String error,
      long startMillis)
      implements TrialOutcome {

    boolean serves(String queue, long offset) {
      OffsetRanges offsets = served.get(queue);
      return offsets != null && offsets.contains(offset);
    }

    boolean delivers(String queue, long offset) {
      OffsetRanges offsets = delivered.get(queue);
      return offsets != null && offsets.contains(offset);
    }

    /** Returns the offset at which a consumer begins; -1 if the broker has none. */
    long offsetOf(StoreMetadata.StoredProgress consumer) {
      String group = consumer.isGroup() ? consumer.group() : "";
      return progress.getOrDefault(group + "@" + consumer.queueName(), -1L);
    }
  }

  /** Returns the outcome that a trial has written. */
  static TrialOutcome parse(Properties answer, String error, long startMillis) {
    Started started =
        new Started(
            new HashMap<>(),
            new HashMap<>(),
            new HashMap<>(),
            new HashMap<>(),
            new HashSet<>(),
            error,
            startMillis);
    for (String key : answer.stringPropertyNames()) {
      String value = answer.getProperty(key, "");
      String subject = key.substring(key.indexOf(' ') + 1);
      switch (TrialAnswer.valueOf(key.substring(0, key.indexOf(' ')))) {
        case UNTRIED -> {
          return new Untried("The trial failed: %s.".formatted(value));
        }
        case REFUSED -> {
          return new Refused(value);
        }
        case SERVED -> started.served.put(subject, OffsetRanges.parse(value));
        case END -> started.ends.put(subject, Long.valueOf(value));
        case DELIVERED -> started.delivered.put(subject, OffsetRanges.parse(value));
        case PROGRESS -> started.progress.put(subject, StoreMetadata.number(value));
        case TOPIC -> started.topics.add(subject);
      }
    }
    return started;
  }
}
