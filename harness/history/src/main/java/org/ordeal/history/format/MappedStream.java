package org.ordeal.history.format;

import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;

/**
 * Operations of another stream, each replaced by another one. Not thread-safe.
 *
 * @param operations the other stream, closed with this one
 * @param mapping takes each operation once, in order
 */
record MappedStream(OperationStream operations, UnaryOperator<Operation> mapping)
    implements OperationStream {

  @Override
  public boolean hasNext() {
    return operations.hasNext();
  }

  @Override
  public Operation next() {
    return mapping.apply(operations.next());
  }

  @Override
  public Optional<String> truncated() {
    return operations.truncated();
  }

  @Override
  public void close() throws IOException {
    operations.close();
  }
}
