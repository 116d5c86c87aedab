package org.ordeal.stores.trial;

/** The kinds of keys in the property file with which a trial answers. */
public enum TrialAnswer {
  /** The reason for which the trial says nothing about the store. */
  UNTRIED,
  /** The way in which the broker has failed to start. */
  REFUSED,
  /** The offsets that a queue serves with their own messages, as {@code 0-85 90-99}, ends open. */
  SERVED,
  /** The offset that a queue gives to its next message. */
  END,
  /** The offsets of a queue of timers or delays whose messages have reached their real queues. */
  DELIVERED,
  /** The offset at which a group, a delay level or the wheel begins, as {@code GROUP@QUEUE}. */
  PROGRESS,
  /** A topic that the broker knows. */
  TOPIC;

  /** Returns the key for one subject. */
  public String key(Object subject) {
    return name() + " " + subject;
  }
}
