package org.ordeal.conformance.sequence;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An answer that the model does not allow, or an answer that did not come. */
public final class Contradiction extends RuntimeException {

  /** Creates it with a whole sentence for the report. */
  public Contradiction(String message) {
    super(message);
  }

  static void require(boolean holds, Object subject, String otherwise) {
    if (!holds) {
      throw new Contradiction(subject + " " + otherwise + ".");
    }
  }

  static void requireEqual(String subject, @Nullable Object expected, @Nullable Object actual) {
    if (!Objects.equals(expected, actual)) {
      throw new Contradiction("%s: %.300s, not %.300s.".formatted(subject, actual, expected));
    }
  }
}
