package org.ordeal.history.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;

/** A history that can be read as often as needed. Thread-safe as far as its origin is. */
public interface HistorySource {

  /** The name to use in messages, such as the path of the file. */
  String name();

  /** Starts reading from the first operation. */
  OperationStream open() throws IOException;

  /** A history file, in any of the formats that {@link HistoryReader} knows. */
  static HistorySource of(Path file) {
    return new NamedHistory(file.toString(), () -> HistoryReader.open(file));
  }

  /**
   * A history in memory, with the same rules as one in a file ({@link WellFormedness}); the line of
   * an error is the position in the list, from 1.
   */
  static HistorySource of(String name, List<Operation> operations) {
    return new NamedHistory(
        name,
        () -> {
          WellFormedness rules = new WellFormedness(name);
          long[] line = {0};
          return OperationStream.of(
              operations.stream().peek(one -> rules.check(one, ++line[0])).iterator(),
              Optional.empty());
        });
  }

  /**
   * Returns a history in which a {@code read} that returned nil says nothing, as in Knossos'
   * models: the test that wrote it did not record the results of all reads. A file does not say
   * whether that is so or the register was empty, so somebody has to. Such a read fails, which says
   * nothing either, and leaves its process free to go on.
   */
  default HistorySource withUnrecordedReads() {
    Predicate<Operation> nil =
        line -> line.type() == OperationType.OK && line.value() == null && line.f().equals("read");
    return new NamedHistory(
        name(), () -> open().map(one -> nil.test(one) ? one.withType(OperationType.FAIL) : one));
  }
}
