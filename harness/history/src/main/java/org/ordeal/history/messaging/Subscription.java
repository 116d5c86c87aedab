package org.ordeal.history.messaging;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.text.Labeled;

/**
 * What a consumer group asks for. It is the value of each {@code join}, so a history tells what is
 * owed to whom. Immutable.
 *
 * @param fromEnd whether the group starts at the end of its queues, not at their beginning
 * @param retries how often a message is tried again before it is a dead letter; {@link #ENDLESS} if
 *     it never is one
 * @param retryMillis least time between a failure and its retry; the invisible time of pops
 */
public record Subscription(
    String group,
    ConsumerKind kind,
    List<String> topics,
    Filter filter,
    boolean fromEnd,
    int retries,
    long retryMillis) {

  /** The retries of a group that has no dead letters. */
  public static final int ENDLESS = Integer.MAX_VALUE;

  /** Least time for which an orderly pop hides its queue. */
  public static final long ORDERLY_HOLD_MILLIS = 6_000;

  /** Kinds of consumers. */
  public enum ConsumerKind implements Labeled {
    /** A listener that gets messages side by side. */
    PUSH,
    /** The same with queues that the broker assigns, and pops instead of pulls. */
    PUSH_POP,
    /** A listener that gets the messages of a queue one after the other. */
    ORDERLY,
    /** The same with pops: the broker hides the queue while a member has messages of it. */
    ORDERLY_POP,
    /** The application polls, and the client commits offsets. */
    LITE_PULL,
    /** The application pops, and acknowledges each message. */
    POP;

    /**
     * Returns whether the broker hands messages out, so that a lost response counts as an attempt.
     */
    public boolean pops() {
      return this == POP || this == PUSH_POP || this == ORDERLY_POP;
    }

    /** Returns whether the messages of a queue must come in order. */
    public boolean isOrderly() {
      return this == ORDERLY || this == ORDERLY_POP;
    }
  }

  /** Filters, over the tag and the rank that follow from each message's value. */
  public enum Filter {
    ALL("*"),
    TAGS("A || 已付款"),
    SQL("(ordeal_rank BETWEEN 20 AND 59 AND TAGS <> 'A') OR ordeal_rank > 89");

    /** The tags of messages. Brokers filter by hash codes, which have both signs. */
    public static final List<String> ALL_TAGS = List.of("A", "shipped", "refunded", "已付款");

    private final String expression;

    Filter(String expression) {
      this.expression = expression;
    }

    /** Returns the filter as a client states it. */
    public String expression() {
      return expression;
    }

    /** Returns the tag of a message; empty if it has none. */
    public static String tag(String value) {
      return MessageVariant.UNTAGGED.marks(value)
          ? ""
          : ALL_TAGS.get(hash(value, 1, ALL_TAGS.size()));
    }

    /** Returns the property {@code ordeal_rank} of a message, 0 to 99. */
    public static int rank(String value) {
      // Releases differ in how they compare a missing tag, so the rank alone decides.
      return MessageVariant.UNTAGGED.marks(value) ? 99 : hash(value, 2, 100);
    }

    /** Returns a number below a bound that follows from a value, and another for each purpose. */
    public static int hash(String value, int purpose, int bound) {
      long mixed = (value.hashCode() * 31L + purpose) * 0x9E3779B97F4A7C15L;
      return (int) ((((mixed ^ (mixed >>> 29)) * 0xBF58476D1CE4E5B9L) >>> 33) % bound);
    }

    /** Returns whether it passes the message with a value. */
    public boolean passes(String value) {
      int rank = rank(value);
      return switch (this) {
        case ALL -> true;
        case TAGS -> tag(value).equals("A") || tag(value).equals("已付款");
        case SQL -> (rank >= 20 && rank <= 59 && !tag(value).equals("A")) || rank > 89;
      };
    }
  }

  public Subscription {
    topics = List.copyOf(topics);
  }

  /**
   * Returns the key of the group's operations at a place.
   *
   * @param place the key of a queue, or {@code TOPIC-BROKER} for any queue of a broker group
   */
  public String key(String place) {
    return group + "@" + place;
  }

  /** Returns the consumer group in a key; empty if it names none. */
  public static String groupOf(@Nullable String key) {
    return key == null ? "" : key.substring(0, Math.max(0, key.indexOf('@')));
  }

  /** Returns a key without its consumer group. */
  public static String placeOf(@Nullable String key) {
    return key == null ? "" : key.substring(key.indexOf('@') + 1);
  }

  /** Returns whether a message is meant that was sent to a queue or topic. */
  public boolean wants(String value, @Nullable String sentTo) {
    return topics.isEmpty() || (covers(String.valueOf(sentTo)) && filter.passes(value));
  }

  /** Returns whether a queue or topic is subscribed to, whatever the filter. */
  public boolean covers(String key) {
    for (String topic : topics) {
      if (key.startsWith(topic)
          && (key.length() == topic.length() || key.charAt(topic.length()) == '-')) {
        return true;
      }
    }
    return topics.isEmpty();
  }

  /** Returns it as plain data. */
  public Map<String, Object> value() {
    return Map.of(
        "kind",
        kind.name(),
        "topics",
        topics,
        "filter",
        filter.name(),
        "from_end",
        fromEnd,
        "retries",
        (long) retries,
        "retry_ms",
        retryMillis);
  }

  /**
   * Reads the form of {@link #value}.
   *
   * @throws IllegalArgumentException if it has another
   */
  public static Subscription of(String group, @Nullable Object value) {
    if (value instanceof Map<?, ?> fields
        && fields.get("topics") instanceof List<?> topics
        && fields.get("from_end") instanceof Boolean fromEnd
        && fields.get("retries") instanceof Number retries
        && fields.get("retry_ms") instanceof Number retryMillis) {
      return new Subscription(
          group,
          ConsumerKind.valueOf(String.valueOf(fields.get("kind"))),
          topics.stream().map(String::valueOf).toList(),
          Filter.valueOf(String.valueOf(fields.get("filter"))),
          fromEnd,
          retries.intValue(),
          retryMillis.longValue());
    }
    throw new IllegalArgumentException("%s is no subscription of %s.".formatted(value, group));
  }
}
