package org.ordeal.history;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;

/**
 * The operations of one history, from first to last, once. Not thread-safe.
 *
 * <p>{@link #hasNext} and {@link #next} throw {@link HistoryFormatException} where the history is
 * corrupt and {@link java.io.UncheckedIOException} where it cannot be read.
 */
public interface OperationStream extends Iterator<Operation>, AutoCloseable {

  /**
   * After the last operation: a sentence that tells how the history was cut off in the midst of its
   * last line, or empty where it was not. What was read before is valid.
   */
  Optional<String> truncated();

  @Override
  void close() throws IOException;

  /** Returns a stream of lines that are in memory. */
  static OperationStream of(Iterator<Operation> lines, Optional<String> truncated) {
    return new MappedLines(lines, line -> line, () -> truncated, () -> {});
  }

  /** Returns these lines, each changed. Closing the result closes this stream. */
  default OperationStream map(UnaryOperator<Operation> mapping) {
    return new MappedLines(this, mapping, this::truncated, this::close);
  }

  /** Returns these lines, each replaced by any number of lines. Closing it closes this stream. */
  default OperationStream flatMap(Function<Operation, List<Operation>> mapping) {
    Iterator<Operation> replaced =
        StreamSupport.stream(Spliterators.spliteratorUnknownSize(this, Spliterator.ORDERED), false)
            .flatMap(line -> mapping.apply(line).stream())
            .iterator();
    return new MappedLines(replaced, line -> line, this::truncated, this::close);
  }
}
