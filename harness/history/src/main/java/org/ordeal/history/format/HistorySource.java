package org.ordeal.history.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;

/** A history that can be read as often as needed. Thread-safe as far as its origin is. */
public interface HistorySource {

  /** The name to use in messages, such as the path of the file. */
  String name();

  /** Starts reading from the first operation. */
  OperationStream open() throws IOException;

  /** A history file, in any of the formats that {@link HistoryReader} knows. */
  static HistorySource of(Path file) {
    return new HistorySource() {
      @Override
      public String name() {
        return file.toString();
      }

      @Override
      public OperationStream open() throws IOException {
        return HistoryReader.open(file);
      }
    };
  }

  /**
   * A history in memory, with the same rules as one in a file ({@link WellFormedness}); the line of
   * an error is the position in the list, from 1.
   */
  static HistorySource of(String name, List<Operation> operations) {
    return new HistorySource() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public OperationStream open() {
        WellFormedness rules = new WellFormedness(name);
        long[] line = {0};
        return OperationStream.of(
            operations.stream().peek(one -> rules.check(one, ++line[0])).iterator(),
            Optional.empty());
      }
    };
  }
}
