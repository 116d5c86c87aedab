package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The ways in which a fault can take acknowledged messages from a cluster. */
public enum LossCause {
  /** A power loss or a failing disk dropped data that was not synced yet. */
  @JsonProperty("unsynced")
  UNSYNCED,
  /** A fail-over left behind what only the old master had. */
  @JsonProperty("unreplicated")
  UNREPLICATED,
  /** A fault damaged, rolled back or removed synced data. */
  @JsonProperty("damaged")
  DAMAGED;
}
