package org.ordeal.history;

import org.ordeal.history.text.Labeled;

/** Role of a broker in its group. */
public enum BrokerRole implements Labeled {
  /** Takes writes. */
  LEADER,
  /** Copies another broker. */
  FOLLOWER,
  /** Did not answer. */
  DOWN
}
