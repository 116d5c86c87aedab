package org.ordeal.detection;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Ways to choose the faults of a run. */
public enum Mode {
  /** The schedule that was written for the mutant. */
  DIRECTED,
  /** A schedule drawn from the seed. Workload and settings remain those written for the mutant. */
  BLIND;

  /** Returns the name in documents. */
  @JsonValue
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
