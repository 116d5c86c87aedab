package org.ordeal.store;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A position between two records, with index and term of the record before it. */
record Boundary(long position, long index, long term) {
  /** Returns the boundary in a file; null where it has none. */
  static @Nullable Boundary read(NumberFile file) throws IOException {
    var numbers = file.read();
    return numbers.length == 3 ? new Boundary(numbers[0], numbers[1], numbers[2]) : null;
  }

  long[] numbers() {
    return new long[] {position, index, term};
  }
}
