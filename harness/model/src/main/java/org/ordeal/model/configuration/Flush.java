package org.ordeal.model.configuration;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Time at which a broker forces a message to its disk. */
public enum Flush {
  /** Before the acknowledgement. */
  SYNC,
  /** Some time after it. */
  ASYNC;

  /** Returns the name on the command line and in documents. */
  @JsonValue
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the value of the property {@code flushDiskType}. */
  public String property() {
    return name() + "_FLUSH";
  }

  @Override
  public String toString() {
    return label();
  }
}
