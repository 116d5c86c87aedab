package org.ordeal.history;

import org.ordeal.history.text.Labeled;

/** The ways in which a fault can take acknowledged messages from a cluster. */
public enum LossCause implements Labeled {
  /** A power loss or a failing disk dropped data that was not synced yet. */
  UNSYNCED,
  /** A fail-over left behind what only the old master had. */
  UNREPLICATED,
  /** A fault damaged, rolled back or removed synced data. */
  DAMAGED
}
