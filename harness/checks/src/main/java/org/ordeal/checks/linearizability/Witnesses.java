package org.ordeal.checks.linearizability;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.linearizability.search.Partition;
import org.ordeal.history.Operation;
import org.ordeal.history.format.HistoryReader;
import org.ordeal.history.format.HistorySource;

/**
 * Reads a history once more to pick out single events, since what the engines work on has only
 * their positions. Not thread-safe.
 */
final class Witnesses {

  /** By position in the history; null until it is read. */
  private final Map<Long, @Nullable Operation> wanted = new HashMap<>();

  /** Asks for both events of a row. */
  void want(Partition partition, int row) {
    wanted.put(partition.positions.get(partition.call[row]), null);
    if (partition.completed(row)) {
      wanted.put(partition.positions.get(partition.ret[row]), null);
    }
  }

  void read(HistorySource history) throws IOException {
    HistoryReader.readAll(history, (event, position) -> wanted.replace(position, event));
  }

  /** The event at a position of a partition. */
  Operation at(Partition partition, int position) {
    Operation event = wanted.get(partition.positions.get(position));
    if (event == null) {
      throw new IllegalStateException(
          "the history has changed while it was checked: event %d of %s is gone"
              .formatted(position, partition.key));
    }
    return event;
  }
}
