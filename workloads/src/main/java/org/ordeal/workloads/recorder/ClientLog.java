package org.ordeal.workloads.recorder;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.commons.lang3.function.Failable;
import org.ordeal.history.Operation;
import org.ordeal.history.format.HistoryReader;
import org.ordeal.history.format.HistoryWriter;

/**
 * The operation log of one incarnation of a client node: a history in JSON lines, in which each
 * value is the pair of when the operation was due and its own value. Closes its file at the end.
 */
record ClientLog(HistoryReader reader) implements Iterator<ClientLog.LogEntry> {

  /** An operation, and when it was due if it is a client's invocation; else -1. */
  record LogEntry(Operation operation, long intendedNanos) {}

  /** Returns the log of an incarnation, counted from 0. */
  static Path file(Path directory, int life) {
    return directory.resolve("operations.%03d.jsonl".formatted(life));
  }

  /** Returns the logs of all incarnations of a client node, the oldest first. */
  static List<Path> files(Path directory) {
    return IntStream.iterate(0, life -> life + 1)
        .mapToObj(life -> file(directory, life))
        .takeWhile(Files::exists)
        .toList();
  }

  /** Returns the line of an event. */
  static byte[] line(long index, long time, long intendedNanos, Operation event)
      throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try (HistoryWriter writer = HistoryWriter.to(line)) {
      Operation placed = event.by(event.process(), time).withIndex(index);
      writer.write(placed.withValue(Arrays.asList(intendedNanos, event.value())));
    }
    return line.toByteArray();
  }

  @Override
  public boolean hasNext() {
    if (reader.hasNext()) {
      return true;
    }
    Failable.run(reader::close);
    return false;
  }

  @Override
  public LogEntry next() {
    Operation line = reader.next();
    List<?> pair = (List<?>) Objects.requireNonNull(line.value());
    return new LogEntry(line.withValue(pair.get(1)), (Long) pair.get(0));
  }
}
