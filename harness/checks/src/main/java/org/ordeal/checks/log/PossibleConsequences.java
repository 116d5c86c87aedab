package org.ordeal.checks.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.ordeal.checks.explanation.Suspects;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * Anomalies that may only be consequences of a loss: the offset of a lost message is given out
 * again, the end of its queue goes back, a read no longer finds it. Where the message is gone in
 * the end, these are details of the loss, so that one cause has one entry.
 *
 * <p>Two leaders give out the same offsets, in any order. So the message that is gone may also be
 * the later of two, but only where another node stored it: a node that gives out an offset which it
 * still holds has a defect of its own.
 *
 * <p>An anomaly stays on its own where a fault waives the loss and not the anomaly: a stale read
 * before the only fault is no consequence of what the fault took. Not thread-safe.
 */
final class PossibleConsequences {

  /**
   * An anomaly and the message whose loss may have caused it.
   *
   * @param message number of its value, or {@link OffsetTable#NOTHING}
   * @param successor number of the value that contradicts it, or {@link OffsetTable#NOTHING}
   * @param faults the faults that explain the anomaly
   * @param position of the event that shows it
   */
  record Consequence(
      AnomalyKind kind,
      String key,
      int message,
      int successor,
      Suspects faults,
      int position,
      AnomalyDetails details,
      Supplier<String> summary,
      List<Integer> witnesses) {}

  private static final long BYTES_EACH = 400;

  private final List<Consequence> candidates = new ArrayList<>();

  /** Numbers of the anomalies that are only consequences of reported losses, by name. */
  final Map<String, Long> counts = new TreeMap<>();

  void count(AnomalyKind kind) {
    counts.merge(kind.id(), 1L, Long::sum);
  }

  void add(Consequence candidate) {
    candidates.add(candidate);
  }

  /** Bytes that this takes, roughly. */
  long bytes() {
    return candidates.size() * BYTES_EACH;
  }

  /**
   * Reports each one by itself or as a consequence, once it is known which messages are gone.
   *
   * @param served tells whether every replica serves a message in the end: no fault took it, so
   *     that none explains a read that did not find it
   */
  void settle(LogPass pass, IntPredicate served) {
    ValueRecords values = pass.values;
    for (Consequence candidate : candidates) {
      int gone = gone(candidate, values);
      if (gone == OffsetTable.NOTHING
          || !provesGone(candidate.kind)
          || candidate.faults.isEmpty()) {
        continue;
      }
      // A deposed leader may go on serving its message, but no later fault is what takes it.
      if (gone == candidate.successor || values.lastSeenAt[gone] < candidate.position) {
        values.missedAt[gone] = Math.min(values.missedAt[gone], candidate.position);
      }
    }
    for (Consequence candidate : candidates) {
      int gone = gone(candidate, values);
      if (gone != OffsetTable.NOTHING && waivedWith(candidate, gone, pass)) {
        count(candidate.kind);
      } else {
        pass.anomalies.add(
            candidate.kind,
            candidate.key,
            candidate.details,
            candidate.summary,
            candidate.witnesses.stream().mapToInt(Integer::intValue).toArray());
        if (candidate.message == OffsetTable.NOTHING || !served.test(candidate.message)) {
          pass.anomalies.explainAt(candidate.kind, candidate.faults);
        }
      }
    }
  }

  /** Returns the message whose loss may have caused an anomaly, or {@link OffsetTable#NOTHING}. */
  private static int gone(Consequence candidate, ValueRecords values) {
    if (candidate.message == OffsetTable.NOTHING
        || values.has(candidate.message, ValueRecords.GONE)) {
      return candidate.message;
    }
    return candidate.successor != OffsetTable.NOTHING
            && values.has(candidate.successor, ValueRecords.GONE)
            && values.isOfAnotherLog(candidate.successor)
        ? candidate.successor
        : OffsetTable.NOTHING;
  }

  /** An offset is given out again only once its message is gone; a read may just be stale. */
  private static boolean provesGone(AnomalyKind kind) {
    return kind == AnomalyKind.INCONSISTENT_OFFSET || kind == AnomalyKind.NONMONOTONIC_OFFSET;
  }

  /** Returns whether each fault that explains the loss explains the anomaly too. */
  private static boolean waivedWith(Consequence candidate, int gone, LogPass pass) {
    if (pass.values.has(gone, ValueRecords.IN_FILES)) {
      return true; // Nothing waives a message that is stored and not served.
    }
    return candidate.faults.include(pass.explainGone(AnomalyKind.LOST, gone));
  }
}
