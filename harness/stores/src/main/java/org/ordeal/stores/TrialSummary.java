package org.ordeal.stores;

import org.ordeal.history.text.Plurals;
import org.ordeal.stores.TrialOutcome.JustServed;
import org.ordeal.stores.TrialOutcome.Refused;
import org.ordeal.stores.TrialOutcome.Started;
import org.ordeal.stores.TrialOutcome.Untried;
import org.ordeal.stores.trial.OffsetRanges;

/**
 * The part of a report that says what a real broker did with the store. Immutable.
 *
 * @param evidence one or more sentences: what it did, or why none was started
 */
public record TrialSummary(TrialStatus status, String evidence) {
  /** The outcomes of a trial. */
  public enum TrialStatus {
    /** The release has started, and the report compares its queues with the log. */
    SERVED,
    /** The release does not start. */
    REFUSED,
    /** No broker was asked, so the store cannot pass. */
    UNTRIED,
    /** The store is that of a run, whose broker has just served. */
    JUST_SERVED
  }

  static TrialSummary of(StoreScan store) {
    return switch (store.trial) {
      case Untried(String reason) -> new TrialSummary(TrialStatus.UNTRIED, reason);
      case JustServed _ -> new TrialSummary(TrialStatus.JUST_SERVED, "Its broker has just served.");
      case Refused _ ->
          new TrialSummary(
              TrialStatus.REFUSED, "RocketMQ %s does not start.".formatted(store.source.version()));
      case Started started -> new TrialSummary(TrialStatus.SERVED, describe(store, started));
    };
  }

  private static String describe(StoreScan store, Started started) {
    long served = started.served().values().stream().mapToLong(OffsetRanges::size).sum();
    long delivered = started.delivered().values().stream().mapToLong(OffsetRanges::size).sum();
    return "RocketMQ %s started on an overlay%s, and served %s.%s"
        .formatted(
            store.source.version(),
            store.source.properties().isEmpty() ? " with default settings" : "",
            Plurals.counted(served, "message"),
            delivered == 0
                ? ""
                : " It delivered %d of them as timers or delays.".formatted(delivered));
  }
}
