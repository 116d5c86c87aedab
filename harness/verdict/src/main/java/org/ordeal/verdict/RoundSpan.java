package org.ordeal.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ordeal.checks.Gap;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Incident;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.model.run.RunEvidence;

/**
 * The time and the faults of one round: from the read after the previous round to its own read. The
 * rounds cover all time, so that every failure and every gap is in one. Immutable.
 *
 * @param firstFault position among the faults of the run
 */
record RoundSpan(long fromNanos, long toNanos, int firstFault, List<FaultRecord> faults) {
  static RoundSpan whole(RunEvidence run) {
    return new RoundSpan(Long.MIN_VALUE, Long.MAX_VALUE, 0, run.faults());
  }

  /** Returns the rounds of a series; the whole of another run. */
  static List<RoundSpan> of(RunEvidence run) {
    List<RoundSpan> spans = new ArrayList<>();
    for (RunEvidence.Round round : run.rounds()) {
      long from = spans.isEmpty() ? Long.MIN_VALUE : spans.getLast().toNanos + 1;
      Long read = spans.size() + 1 == run.rounds().size() ? null : round.roundReadNanos();
      spans.add(
          new RoundSpan(
              from,
              read == null ? Long.MAX_VALUE : read,
              round.firstFault(),
              round.of(run.faults())));
    }
    return spans.isEmpty() ? List.of(whole(run)) : spans;
  }

  boolean contains(long nanos) {
    return fromNanos <= nanos && nanos <= toNanos;
  }

  /**
   * Returns whether a failure belongs to the round. A broker that acknowledges before it syncs does
   * so in every round. That belongs to the rounds whose faults can take such messages, or else to
   * the last round that shows it.
   *
   * @param all the rounds of the run
   */
  boolean has(Failure failure, List<RoundSpan> all) {
    if (!isUnsynced(failure)) {
      return shows(failure);
    }
    List<RoundSpan> showing = all.stream().filter(round -> round.shows(failure)).toList();
    return shows(failure)
        && (showing.stream().anyMatch(RoundSpan::dropsUnsynced)
            ? dropsUnsynced()
            : equals(showing.getLast()));
  }

  /**
   * Returns whether a broker acknowledged before it synced, and needed no fault for that. An
   * acknowledgement in spite of a failed sync needs its fault.
   */
  static boolean isUnsynced(Failure failure) {
    return failure.kind().equals(Optional.of(AnomalyKind.NOT_DURABLE))
        && failure.evidence().incidents().stream()
            .noneMatch(one -> one.anomaly().details().observed() == ObservedState.SYNC_FAILED);
  }

  private boolean dropsUnsynced() {
    return faults.stream().anyMatch(fault -> fault.traits().dropsUnsynced());
  }

  /** Returns whether a failure names a fault of the round, or showed in it. */
  private boolean shows(Failure failure) {
    List<Long> named = failure.evidence().faultNanos();
    List<Incident> all = failure.evidence().incidents();
    return named.stream().anyMatch(this::contains)
        || all.stream()
            .mapToLong(Incident::toNanos)
            .anyMatch(at -> contains(at) && (named.isEmpty() || at < Long.MAX_VALUE))
        || (all.isEmpty()
            && (named.isEmpty() || !failure.unrecovered().isEmpty())
            && contains(Long.MAX_VALUE));
  }

  /** Returns whether messages of this round or before are missing, and nothing tells since when. */
  boolean mayHave(Failure failure) {
    return failure.acknowledged() != null
        && failure.evidence().incidents().stream()
            .filter(one -> one.toNanos() == Long.MAX_VALUE)
            .anyMatch(this::mayHaveTaken);
  }

  /**
   * The round of the explaining fault has not missed a plain message, so a later fault may have
   * taken it.
   */
  private boolean mayHaveTaken(Incident loss) {
    FaultRecord fault = loss.anomaly().explanation() == null ? null : loss.fault();
    return fault == null
        ? loss.fromNanos() <= toNanos
        : loss.facts().containsKey(Incident.Aspect.LOG_PART) && fault.startNanos() <= toNanos;
  }

  Gap own(Gap gap) {
    return gap.during(fromNanos, toNanos);
  }
}
