package org.ordeal.history.format;

import java.io.IOException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;

/**
 * A history in which each line of another is changed while it is read. Thread-safe as far as its
 * origin is.
 *
 * @param mappings gives a mapping for each reading, which gets every line once and in order
 */
public record MappedHistory(HistorySource origin, Supplier<UnaryOperator<Operation>> mappings)
    implements HistorySource {
  @Override
  public String name() {
    return origin.name();
  }

  @Override
  public OperationStream open() throws IOException {
    return origin.open().map(mappings.get());
  }

  /**
   * Returns a history in which a {@code read} that returned nil says nothing, as in Knossos'
   * models: the test that wrote it did not record the results of all reads. A file does not say
   * whether that is so or the register was empty, so somebody has to. Such a read fails, which says
   * nothing either, and leaves its process free to go on.
   */
  public static HistorySource withUnrecordedReads(HistorySource history) {
    Predicate<Operation> nil =
        line -> line.type() == OperationType.OK && line.value() == null && line.f().equals("read");
    return new MappedHistory(
        history, () -> line -> nil.test(line) ? line.withType(OperationType.FAIL) : line);
  }
}
