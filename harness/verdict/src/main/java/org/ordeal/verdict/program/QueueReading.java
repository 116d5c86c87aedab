package org.ordeal.verdict.program;

import java.nio.file.Path;
import java.util.List;
import org.ordeal.model.store.Documents;
import org.ordeal.verdict.program.WireEvent.WireCopy;

/**
 * The messages that the masters served of a program's topics after a round. Immutable.
 *
 * @param begunNanos every message that was acknowledged by then needs a verdict
 * @param cutoffNanos the round answers for the messages that were due by then
 * @param endNanos when the queues had been read
 * @param events the number of {@link WireEvent}s by then
 * @param settled whether the consumers had had their time
 * @param problems sentences that say why a missing message may be there
 */
public record QueueReading(
    long begunNanos,
    long cutoffNanos,
    long endNanos,
    long events,
    boolean settled,
    List<WireCopy> copies,
    List<String> problems) {
  /** Name of the program's directory in that of a run or a cluster. */
  public static final String DIRECTORY = "program";

  /** Returns a reading after which no message from before a time is judged. */
  public static QueueReading startingAt(long nanos) {
    return new QueueReading(nanos, nanos, nanos, 0, true, List.of(), List.of());
  }

  /** Reads the file of a round; round -1 is the start of the cluster. */
  static QueueReading read(Path directory, int round) {
    return round < 0 ? startingAt(0) : Documents.read(file(directory, round), QueueReading.class);
  }

  /** Returns the file of a round, counted from 0, in the program's directory. */
  public static Path file(Path directory, int round) {
    return directory.resolve("read-%d.json".formatted(round));
  }
}
