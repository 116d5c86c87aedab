package org.ordeal.history.messaging;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.ordeal.history.text.Labeled;

/** Something that applications use, and the check that judges it. */
public enum Feature implements Labeled {
  SENDS("durability"),
  BATCHES("batches"),
  DELAY_LEVELS("delay"),
  TIMERS("delay"),
  TRANSACTIONS("transactions"),
  FIFO("ordered-delivery"),
  PUSH("deliveries"),
  /** Failures in the group of {@link #PUSH}, with retries and dead letters. */
  RETRIES("deliveries"),
  TAG_FILTERS("deliveries"),
  SQL_FILTERS("deliveries"),
  LITE_PULL("deliveries"),
  POP("pops"),
  /** Changes of the invisible time in the group of {@link #POP}. */
  INVISIBLE_TIME("pops"),
  PUSH_POP("deliveries"),
  REBALANCING("deliveries"),
  START_AT_END("deliveries"),
  RESETS("deliveries"),
  CHURN("existence"),
  /** A second group on the topic of {@link #FIFO}, which pops in order as a proxy does. */
  FIFO_POP("ordered-delivery"),
  /** A consumer that commits its offsets itself, and asks for them again. */
  OFFSETS("consumption"),
  /** A group that leaves after its first messages, and gets the rest when the load has ended. */
  BACKLOG("deliveries"),
  /**
   * Each {@link MessageVariant}, invalid sends, attributes and long names of topics and groups, and
   * a second group that pops, whose name has the greatest length.
   */
  LIMITS("pops"),
  /** Timers that their producer cancels. */
  RECALLS("delay");

  private final String check;

  Feature(String check) {
    this.check = check;
  }

  /** Returns the feature that a send to a queue or topic uses, by the value of its message. */
  public static Feature ofSend(String key, String value) {
    return switch (MessageType.of(key)) {
      // Only the delays of levels are whole seconds.
      case DELAY -> value.contains("000ms-") ? DELAY_LEVELS : TIMERS;
      case TRANSACTION -> TRANSACTIONS;
      case FIFO -> FIFO;
      case NORMAL -> value.contains("of") ? BATCHES : SENDS; // as in 7#2-1of16
    };
  }

  /** Returns the name of its check. */
  public String check() {
    return check;
  }

  /** Returns the type of the topics that it sends to, or needs. */
  public MessageType type() {
    return switch (this) {
      case DELAY_LEVELS, TIMERS, RECALLS -> MessageType.DELAY;
      case TRANSACTIONS -> MessageType.TRANSACTION;
      case FIFO, FIFO_POP -> MessageType.FIFO;
      default -> MessageType.NORMAL;
    };
  }

  /** Returns the feature without which it cannot be. */
  public Feature base() {
    return switch (this) {
      case RETRIES -> PUSH;
      case INVISIBLE_TIME -> POP;
      case FIFO_POP -> FIFO;
      case RECALLS -> TIMERS;
      default -> SENDS;
    };
  }

  /** Returns whether it needs the timer wheel, which came with RocketMQ 5. */
  public boolean needsTimers() {
    return EnumSet.of(TIMERS, POP, INVISIBLE_TIME, PUSH_POP, FIFO_POP, LIMITS, RECALLS)
        .contains(this);
  }

  /** Returns whether it rests on the limits and requests of RocketMQ 5.5. */
  public boolean needsRecentRelease() {
    return this == LIMITS || this == RECALLS;
  }

  /** Returns whether Apache's gRPC client has it, or it needs no client but an operator. */
  public boolean worksWithGrpc() {
    return switch (this) {
      case BATCHES, DELAY_LEVELS, LITE_PULL, PUSH_POP, RESETS, FIFO_POP, OFFSETS -> false;
      default -> !needsRecentRelease();
    };
  }

  /** Returns the name of the consumer group that stands for it. */
  public String group() {
    return "ordeal-" + label();
  }

  /**
   * Returns whether a run has made use of it. A check of several features counts each by its label;
   * any other is {@code unknown} if it had nothing to judge.
   */
  public boolean wasExercised(Map<String, Map<String, Long>> countsByCheck) {
    Map<String, Long> counts = countsByCheck.get(check);
    boolean shared = Arrays.stream(values()).filter(other -> other.check.equals(check)).count() > 1;
    return counts != null && (!shared || counts.getOrDefault(label(), 0L) > 0);
  }

  /**
   * Returns the feature with a label.
   *
   * @throws IllegalArgumentException if there is none; the message lists those that there are
   */
  public static Feature named(String label) {
    List<String> labels = Arrays.stream(values()).map(Feature::label).toList();
    if (!labels.contains(label)) {
      throw new IllegalArgumentException(
          "There is no feature \"%s\"; choose from: %s."
              .formatted(label, String.join(", ", labels)));
    }
    return values()[labels.indexOf(label)];
  }
}
