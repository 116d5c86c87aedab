package org.ordeal.reports.timeline;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.model.run.RunEvidence.Round;

/**
 * Counts the acknowledged writes of each round of a series, as the rows of a summary do: from the
 * read after the previous round to the round's own read. Not thread-safe.
 */
final class RoundCounts {
  private final List<Round> rounds;
  private final long[] acknowledged;

  /** The position of each round by the time of its read. The last round has all later times. */
  private final NavigableMap<Long, Integer> byEnd = new TreeMap<>();

  RoundCounts(List<Round> rounds) {
    this.rounds = rounds;
    acknowledged = new long[rounds.size()];
    for (int i = 0; i < rounds.size(); i++) {
      Long readNanos = i == rounds.size() - 1 ? null : rounds.get(i).roundReadNanos();
      byEnd.putIfAbsent(readNanos == null ? Long.MAX_VALUE : readNanos, i);
    }
  }

  void add(Operation line) {
    var round = byEnd.ceilingEntry(line.time());
    if (round != null && line.type() == OperationType.OK && LogOperations.writes(line.f())) {
      acknowledged[round.getValue()]++;
    }
  }

  List<CountedRound> rounds() {
    return IntStream.range(0, rounds.size())
        .mapToObj(i -> new CountedRound(i + 1, rounds.get(i).firstFault(), acknowledged[i]))
        .toList();
  }
}
