package org.ordeal.model.configuration;

/**
 * Something that a system declares not to guarantee. Apache RocketMQ has all of these, the
 * reference broker none. Each enables a row in the judge's table of waivers.
 */
public enum Limitation {
  /** Offsets of consumer groups are neither linearizable nor as durable as messages. */
  GROUP_OFFSETS,
  /** Exclusive ownership of a queue ends when its master fails. */
  ORDER_ACROSS_FAULTS,
  /** Reads miss a message until it is in the consume queue, and a deposed master may answer. */
  STALE_READS,
  /** Lookups by key may fail once a broker has crashed or has truncated its log. */
  KEYS_AFTER_FAULTS
}
