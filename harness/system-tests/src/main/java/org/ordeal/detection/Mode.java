package org.ordeal.detection;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Ways to look for the bug of a mutant. */
public enum Mode {
  /** The schedule that was written for the mutant. */
  DIRECTED,
  /** Default commands, the same for every mutant. */
  BLIND;

  /** Returns the name in documents. */
  @JsonValue
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
