package org.ordeal.verdict.file;

import org.ordeal.history.format.HistorySource;
import org.ordeal.history.format.IndependentHistory;
import org.ordeal.history.format.MappedHistory;

/**
 * Convention of Jepsen's tests that a history file follows without telling so. Where both hold, the
 * first one is applied first.
 */
public enum Convention {
  /** Values are the tuples {@code [key value]} of {@code jepsen.independent}. */
  INDEPENDENT,
  /** A read that returned nil says nothing. */
  UNRECORDED_READS;

  /** Returns a history of this convention as one without it. */
  HistorySource resolve(HistorySource history) {
    return switch (this) {
      case INDEPENDENT -> IndependentHistory.of(history);
      case UNRECORDED_READS -> MappedHistory.withUnrecordedReads(history);
    };
  }
}
