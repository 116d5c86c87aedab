package org.ordeal.detection;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Ways to choose the faults of a run. */
public enum Mode {
  /** The schedule that was written for the mutant. */
  DIRECTED,
  /** The schedule that the planner draws from the seed, as for a user who does not know the bug. */
  BLIND;

  /** Returns the name in documents. */
  @JsonValue
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
