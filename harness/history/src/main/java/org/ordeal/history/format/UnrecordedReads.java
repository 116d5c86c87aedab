package org.ordeal.history.format;

import java.io.IOException;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;

/**
 * A history in which a {@code read} that returned nil says nothing, as in Knossos' models: the test
 * that wrote it did not record the results of all reads. A file does not say whether that is so or
 * the register was empty, so somebody has to. Thread-safe as far as its origin is.
 */
public record UnrecordedReads(HistorySource history) implements HistorySource {

  @Override
  public String name() {
    return history.name();
  }

  @Override
  public OperationStream open() throws IOException {
    return DerivedStream.mapped(history.open(), UnrecordedReads::withoutResult);
  }

  /** A read that failed says nothing either, and leaves its process free to go on. */
  private static Operation withoutResult(Operation operation) {
    return operation.type() == OperationType.OK
            && operation.value() == null
            && operation.f().equals("read")
        ? operation.withType(OperationType.FAIL)
        : operation;
  }
}
