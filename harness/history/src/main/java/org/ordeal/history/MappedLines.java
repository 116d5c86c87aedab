package org.ordeal.history;

import java.io.Closeable;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Lines that are changed one by one while they are read. */
record MappedLines(
    Iterator<Operation> lines,
    UnaryOperator<Operation> mapping,
    Supplier<Optional<String>> truncation,
    Closeable input)
    implements OperationStream {

  @Override
  public boolean hasNext() {
    return lines.hasNext();
  }

  @Override
  public Operation next() {
    return mapping.apply(lines.next());
  }

  @Override
  public Optional<String> truncated() {
    return truncation.get();
  }

  @Override
  public void close() throws IOException {
    input.close();
  }
}
