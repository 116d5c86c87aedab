package org.ordeal.history.format;

import java.io.IOException;
import java.util.Optional;
import org.ordeal.history.OperationStream;

/** A stream that is made of another one: it is cut short where that is, and closes it. */
public abstract class DerivedStream implements OperationStream {

  protected final OperationStream operations;

  protected DerivedStream(OperationStream operations) {
    this.operations = operations;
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
