package org.ordeal.history;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.text.Labeled;

/**
 * One anomaly of a failure, with what the rest of the history says about it. Immutable.
 *
 * @param check the check that found it
 * @param fromNanos when the affected message or state came into being, since the start of the run
 * @param toNanos by when the harm was done; {@link Long#MAX_VALUE} if only the final read tells
 * @param facts what is known of it; an aspect that does not apply is absent
 * @param fault the most likely of the faults that can have caused it; null if none can
 */
public record Incident(
    String check,
    Anomaly anomaly,
    long fromNanos,
    long toNanos,
    Map<Aspect, String> facts,
    @Nullable FaultRecord fault) {

  /** A respect in which incidents can be alike. */
  public enum Aspect {
    /** Normal, batch, fifo, delay or transaction. */
    MESSAGE_KIND("%s messages"),
    QUEUE("queue %s"),
    /** The node that showed the anomaly, or else acknowledged the message. */
    NODE("node %s"),
    GROUP("consumer group %s"),
    /** The parts of a message that were read otherwise than they were sent. */
    DAMAGE("wrong %s"),
    /** The label of a {@link LogPart}. */
    LOG_PART("%s messages of their log");

    private final String phrase;

    Aspect(String phrase) {
      this.phrase = phrase;
    }

    /** Returns a value of this aspect as part of a sentence. */
    public String describe(String value) {
      return phrase.formatted(value);
    }
  }

  /** The place of a missing message among those that its log had then, and still has. */
  public enum LogPart implements Labeled {
    /** Only older messages are left: the log was cut. */
    NEWEST,
    OLDEST,
    /** Older and newer messages are left. */
    INNER,
    /** It was given the offset of an older message, which the queue still has there. */
    SHADOWED,
    /** No message is left. */
    ALL
  }

  /**
   * Counts what was affected: several checks and replicas may show the same message. Damage to
   * stores names no message, so it counts once for each damaged copy.
   */
  public static long count(List<Incident> incidents) {
    Set<List<?>> messages = new HashSet<>();
    Map<String, Long> others = new HashMap<>();
    for (Incident incident : incidents) {
      AnomalyDetails details = incident.anomaly().details();
      if (details.message() == null) {
        others.merge(incident.check(), details.occurrences(), Long::sum);
      } else {
        messages.add(Arrays.asList(details.sentMessage(), details.group()));
      }
    }
    return messages.size() + others.values().stream().reduce(0L, Math::max);
  }

  public AnomalyKind kind() {
    return anomaly.kind();
  }

  /** Returns whether the message is known to be missing from this part of its log. */
  public boolean isIn(LogPart part) {
    return part.label().equals(facts.get(Aspect.LOG_PART));
  }

  /** Returns the same incident with another fault, or with none. */
  public Incident blaming(@Nullable FaultRecord other) {
    return new Incident(check, anomaly, fromNanos, toNanos, facts, other);
  }

  /**
   * Returns the facts that another incident of the same cause has too, in any run with the same
   * kinds of fault. Times, queues and nodes are chance, and are left out.
   */
  public String pattern() {
    AnomalyDetails details = anomaly.details();
    String when =
        fault == null
            ? "no fault"
            : (fromNanos <= fault.effectNanos() ? "before " : "since ") + fault.fault();
    return Stream.of(
            kind().id(),
            when,
            anomaly.explanation() == null ? null : "explained",
            details.misplaced() ? "misplaced" : null,
            details.observed(),
            details.stage(),
            details.awaited(),
            details.metadata(),
            details.damage(),
            details.request(),
            details.group(),
            facts.get(Aspect.MESSAGE_KIND),
            facts.get(Aspect.DAMAGE),
            facts.get(Aspect.LOG_PART))
        .filter(Objects::nonNull)
        .map(String::valueOf)
        .collect(joining(", "));
  }
}
