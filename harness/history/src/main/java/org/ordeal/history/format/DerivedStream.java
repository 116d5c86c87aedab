package org.ordeal.history.format;

import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;

/** A stream that is made of another one: it is cut short where that is, and closes it. */
public abstract class DerivedStream implements OperationStream {

  protected final OperationStream operations;

  protected DerivedStream(OperationStream operations) {
    this.operations = operations;
  }

  /** Returns a stream in which each operation is replaced by another, once and in order. */
  static OperationStream mapped(OperationStream all, UnaryOperator<Operation> mapping) {
    return new DerivedStream(all) {
      @Override
      public boolean hasNext() {
        return operations.hasNext();
      }

      @Override
      public Operation next() {
        return mapping.apply(operations.next());
      }
    };
  }

  @Override
  public final Optional<String> truncated() {
    return operations.truncated();
  }

  @Override
  public final void close() throws IOException {
    operations.close();
  }
}
