package org.ordeal.history.messaging;

/**
 * The words for operations on deliveries. The key of a consumer's operation may begin with its
 * group: see {@link Subscription#key}.
 */
public final class DeliveryOperations {

  /**
   * A consumer has a message in hand, from invocation to completion; value {@code [offset, value]},
   * key the queue. A {@code fail}: the consumer gave it back to get it once more.
   */
  public static final String CONSUME = "consume";

  /**
   * A consumer takes messages and hides them from its group; value of the invocation the time for
   * which it does, in milliseconds, ok value a list of {@code [offset, value]}, key the queue. An
   * {@code info} may have hidden some. The offset of a message that comes again is one of the queue
   * for such messages.
   */
  public static final String POP = "pop";

  /**
   * An owner asks for the lock of a queue, or renews it; value of the invocation {@code [group,
   * owner]}, ok value whether it was granted, key the queue. One process asks for a group.
   */
  public static final String LOCK = "lock";

  /**
   * An owner gives the lock of a queue back; value of the invocation and key as of {@link #LOCK}.
   */
  public static final String UNLOCK = "unlock";

  /** The process that popped a message says that it is done with it; value the message's. */
  public static final String ACKNOWLEDGE = "acknowledge";

  /** The process that popped a message hides it anew; value {@code [value, milliseconds]}. */
  public static final String HIDE = "hide";

  /** A consumer joins the group that is the key; value its {@link Subscription}. */
  public static final String JOIN = "join";

  /** A consumer leaves the group that is the key. */
  public static final String LEAVE = "leave";

  /** A member of the group that is the key has gained or lost queues; value their topic. */
  public static final String REBALANCE = "rebalance";

  /** The offsets of the group that is the key go back; value by how many milliseconds. */
  public static final String RESET = "reset-offsets";

  /** A message was read from the dead letters of the group that is the key; value the message's. */
  public static final String DEAD_LETTER = "dead-letter";

  /** The local transaction decided; value {@code [value, decision]}. */
  public static final String END = "end";

  /** A producer cancels a timer; value {@code [value, "rollback"]}, key the queue. */
  public static final String RECALL = "recall";

  /**
   * A send beyond a limit; ok value the broker's answer. It is no {@code send}, so its refusal is
   * no outage, and a reader that gets its message has one that nobody sent.
   */
  public static final String INVALID_SEND = "send-invalid";

  /** The broker asked what became of a transaction; value {@code [value, decision]}. */
  public static final String ANSWER = "answer";

  /**
   * After the load and the recovery, a client node waited until the broker had nothing left to do;
   * {@code fail}: it gave up.
   */
  public static final String SETTLE = "settle";

  /** The number of messages that a {@link #POP} asks for, from any queues of one topic. */
  public static final int POP_MESSAGES = 16;

  /** A decision: the message is to be seen. */
  public static final String COMMIT = "commit";

  /** A decision: the message is never to be seen. */
  public static final String ROLLBACK = "rollback";

  /** No decision yet: the broker is to ask. */
  public static final String LATER = "unknown";

  private DeliveryOperations() {}

  /** Returns the delay in the value of a message, in milliseconds; -1 if it has none. */
  public static long delayMillis(String value) {
    int end = value.indexOf("ms-");
    try {
      return end > 0 ? Long.parseLong(value, 0, end, 10) : -1;
    } catch (NumberFormatException e) {
      return -1;
    }
  }
}
