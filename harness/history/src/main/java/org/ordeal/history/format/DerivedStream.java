package org.ordeal.history.format;

import java.io.IOException;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;

/** A stream that is made of another one: it is cut short where that is, and closes it. */
public abstract class DerivedStream implements OperationStream {

  protected final OperationStream operations;

  protected DerivedStream(OperationStream operations) {
    this.operations = operations;
  }

  /** Returns the events of a stream that a test accepts. */
  static OperationStream filtered(OperationStream all, Predicate<Operation> wanted) {
    return new DerivedStream(all) {
      private @Nullable Operation ahead;

      @Override
      public boolean hasNext() {
        while (ahead == null && operations.hasNext()) {
          Operation next = operations.next();
          ahead = wanted.test(next) ? next : null;
        }
        return ahead != null;
      }

      @Override
      public Operation next() {
        Operation next = hasNext() ? ahead : null;
        if (next == null) {
          throw new NoSuchElementException();
        }
        ahead = null;
        return next;
      }
    };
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
