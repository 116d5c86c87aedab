package org.ordeal.history;

import java.util.Locale;

/** Role of a broker in its group. */
public enum BrokerRole {
  /** Takes writes. */
  LEADER,
  /** Copies another broker. */
  FOLLOWER,
  /** Did not answer. */
  DOWN;

  /** Returns its name in a history. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
