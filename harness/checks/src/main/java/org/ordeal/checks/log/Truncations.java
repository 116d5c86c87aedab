package org.ordeal.checks.log;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Suspects;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * Runs of offsets of one queue that were acknowledged or read and at which no node serves a message
 * any more.
 */
final class Truncations {

  private final LogPass pass;
  private final QueueLog queue;
  private final List<TruncatedRange> runs = new ArrayList<>();
  private @Nullable TruncatedRange current;
  private long first = Long.MAX_VALUE;
  private long last = -1;

  Truncations(LogPass pass, QueueLog queue) {
    this.pass = pass;
    this.queue = queue;
  }

  private static final class TruncatedRange {
    final long from;
    final Suspects explaining;
    long to;
    long length = 1;

    TruncatedRange(long offset, Suspects explaining) {
      this.from = offset;
      this.to = offset;
      this.explaining = explaining;
    }
  }

  /** Adds them to the anomalies. */
  void find() {
    queue.told.forEach((offset, value, position) -> take(offset, value));
    for (TruncatedRange run : runs) {
      String where = run.to == last ? "tail" : run.from == first ? "head" : "middle";
      if (run.length >= 2 || where.equals("tail")) {
        report(run, where);
      }
    }
  }

  private void take(long offset, int value) {
    first = Math.min(first, offset);
    last = offset;
    if (queue.served(offset)
        || pass.expiry.everywhere(queue, offset, value, pass.values.sentAt[value])) {
      current = null;
      return;
    }
    // A fault explains a run where it explains each message of it.
    Suspects explaining = pass.explainGone(AnomalyKind.TRUNCATED, value);
    TruncatedRange run = current;
    if (run == null) {
      current = new TruncatedRange(offset, explaining);
      runs.add(current);
    } else {
      run.to = offset;
      run.length++;
      run.explaining.and(explaining);
    }
  }

  private void report(TruncatedRange run, String where) {
    pass.anomalies.add(
        AnomalyKind.TRUNCATED,
        queue.key,
        AnomalyDetails.NONE
            .with("where", where)
            .offset(run.from)
            .with("last", run.to)
            .with("length", run.length),
        () ->
            "Offsets %d to %d (%d messages that were acknowledged or read, at the %s of the queue) are gone."
                .formatted(run.from, run.to, run.length, where),
        queue.told.position(run.from),
        queue.told.position(run.to));
    pass.anomalies.explainAt(AnomalyKind.TRUNCATED, run.explaining);
  }
}
