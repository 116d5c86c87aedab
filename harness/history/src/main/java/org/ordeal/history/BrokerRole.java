package org.ordeal.history;

import org.ordeal.history.text.Labeled;

/** Role of a broker in its group. */
public enum BrokerRole implements Labeled {
  /** Takes writes. */
  LEADER,
  /** Copies another broker. */
  FOLLOWER,
  /** Did not answer in time, and may still have its role: it is busy, frozen or out of reach. */
  NO_ANSWER,
  /** Its process ended, and it has not answered since. Older runs also use it for no answer. */
  DOWN;

  /** Returns whether the broker has reported this role. */
  public boolean answered() {
    return this == LEADER || this == FOLLOWER;
  }
}
