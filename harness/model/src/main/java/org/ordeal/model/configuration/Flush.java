package org.ordeal.model.configuration;

import com.fasterxml.jackson.annotation.JsonCreator;
import org.ordeal.history.text.Labeled;

/** Time at which a broker forces a message to its disk. */
public enum Flush implements Labeled {
  /** Before the acknowledgement. */
  SYNC,
  /** Some time after it. */
  ASYNC;

  /** Returns the value of the property {@code flushDiskType}. */
  public String property() {
    return name() + "_FLUSH";
  }

  @JsonCreator
  static Flush read(String text) {
    return Values.flush(text);
  }

  @Override
  public String toString() {
    return label();
  }
}
