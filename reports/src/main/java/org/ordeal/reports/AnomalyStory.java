package org.ordeal.reports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.reports.timeline.HistorySummary.RoleSpan;

/**
 * An anomaly as a page tells it: its moment, and the life of its message.
 *
 * @param number its place on the page, from 1
 * @param faults of the run
 * @param roles of the run
 */
record AnomalyStory(int number, Anomaly anomaly, List<FaultRecord> faults, List<RoleSpan> roles) {

  /** Faults and elections that are told: a message may outlive hundreds. */
  private static final int MAX_EVENTS = 6;

  /** Anomalies that only the final read shows, long after their cause. */
  private static final Set<AnomalyKind> LOSSES =
      Set.of(AnomalyKind.LOST, AnomalyKind.UNREADABLE, AnomalyKind.CONSUMED_THEN_LOST);

  /**
   * One thing that happened.
   *
   * @param type {@code operation}, {@code fault} or {@code leader}
   * @param what the operation, the fault or the role
   */
  record StoryStep(long nanos, String type, Object what) {}

  public AnomalyKind kind() {
    return anomaly.kind();
  }

  /** Returns whether it is one of the answers that {@link Results#staleReads} counts. */
  public boolean isStaleRead() {
    ObservedState state = anomaly.details().observed();
    return kind() == AnomalyKind.STALE_READ
        || state == ObservedState.STALE
        || state == ObservedState.BEHIND_FOLLOWER;
  }

  /** Returns when it showed, or when its missing message was acknowledged; -1 if not known. */
  public long nanos() {
    return acknowledgement()
        .or(() -> anomaly.operations().stream().max(Comparator.comparingLong(Operation::time)))
        .map(Operation::time)
        .orElse(-1L);
  }

  /** Returns the first answer that told of a message which is missing in the end. */
  private Optional<Operation> acknowledgement() {
    return anomaly.operations().stream()
        .filter(
            one -> LOSSES.contains(kind()) && !one.byNemesis() && one.type() == OperationType.OK)
        .findFirst();
  }

  /** Returns the offset that it names, or else that of its send; null if it has neither. */
  public @Nullable QueueOffset place() {
    return place(anomaly);
  }

  static @Nullable QueueOffset place(Anomaly anomaly) {
    Long offset = anomaly.details().offset();
    if (offset != null) {
      return new QueueOffset(Subscription.placeOf(anomaly.key()), offset);
    }
    for (Operation one : anomaly.operations()) {
      if (LogOperations.appends(one.f())
          && one.value() instanceof List<?> pair
          && pair.size() == 2
          && pair.get(0) instanceof Long at
          && at >= 0) {
        return new QueueOffset(String.valueOf(one.key()), at);
      }
    }
    return null;
  }

  /** Returns its operations, with the faults and elections between them, in order of time. */
  public List<StoryStep> life() {
    List<StoryStep> life = new ArrayList<>();
    anomaly.operations().stream()
        .filter(one -> !one.byNemesis())
        .forEach(one -> life.add(new StoryStep(one.time(), "operation", one)));
    long from = life.stream().mapToLong(StoryStep::nanos).min().orElse(nanos());
    // A missing message lives on until the last read finds it gone.
    long to = acknowledgement().isPresent() ? Long.MAX_VALUE : nanos();
    List<StoryStep> events = new ArrayList<>();
    faults.stream()
        .filter(fault -> Optional.ofNullable(fault.endNanos()).orElse(from) >= from)
        .forEach(fault -> events.add(new StoryStep(fault.effectNanos(), "fault", fault)));
    long first = events.stream().mapToLong(StoryStep::nanos).reduce(from, Math::min);
    roles.stream()
        .filter(span -> span.elected() && span.from() > first)
        .forEach(span -> events.add(new StoryStep(span.from(), "leader", span)));
    Comparator<StoryStep> byTime = Comparator.comparingLong(StoryStep::nanos);
    events.stream()
        .filter(one -> one.nanos <= to)
        .sorted(byTime)
        .limit(MAX_EVENTS)
        .forEach(life::add);
    life.sort(byTime);
    return life;
  }
}
