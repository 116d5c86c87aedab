package org.ordeal.model.configuration;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** The losses of acknowledged messages that fail a run, as {@code --require} names them. */
public enum Requirement {
  /** The losses that the configuration promises to prevent. */
  DOCUMENTED,
  /** Every loss, and every anomaly that the system does not promise to prevent. */
  KEEPS,
  /** No loss. */
  NONE;

  /** Returns the name on the command line and in documents. */
  @JsonValue
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return label();
  }
}
