package org.ordeal.findings;

import static org.ordeal.history.FaultTraits.Trait.STOPS_CLEANLY;
import static org.ordeal.history.messaging.DeliveryOperations.delayMillis;

import java.util.stream.Stream;
import org.ordeal.history.Incident;
import org.ordeal.history.Incident.Aspect;
import org.ordeal.history.Incident.LogPart;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.messaging.MessageVariant;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.model.configuration.QueueEntries;
import org.ordeal.model.run.RunInfo;

/** The kinds of message to which a defect can be limited. */
public enum AffectedMessage {
  /** One of the newest of its log, which has kept older messages. */
  NEWEST,
  /** It got the offset of an older message. */
  SHADOWED,
  /** The broker that acknowledged it had been replaced as the leader at the last take-over. */
  ON_FORMER_LEADER,
  /** A delayed or transactional message, which the broker itself writes to its queue. */
  HELD,
  /** A boundary of sectors lies before or in the tag of its entry in its queue. */
  TORN_ENTRY,
  /** It waits in the timer store: a timer message, or the retry of a pop. No delay level does. */
  TIMER,
  /** A timer that is no longer than the step of {@code clock-step}, and one second of precision. */
  SHORT_TIMER,
  /** A timer message of the largest size that the broker accepts. */
  LARGEST_TIMER,
  /** A timer that was not yet over at the last clean restart, which flushes the timer store. */
  UNFLUSHED_TIMER;

  /** A timer that is due on arrival is flushed only with a later one, which comes this soon. */
  private static final long NEXT_TIMER_NANOS = 10_000_000_000L;

  private static final long SHORT_MILLIS = 4_000;

  boolean fits(Incident one, Recognizer run) {
    AnomalyDetails details = one.anomaly().details();
    return switch (this) {
      // The place of a held or unacknowledged message in the log is not known.
      case NEWEST -> one.isIn(LogPart.NEWEST) || !one.facts().containsKey(Aspect.LOG_PART);
      case SHADOWED -> one.isIn(LogPart.SHADOWED);
      case ON_FORMER_LEADER ->
          one.anomaly().operations().stream()
              .limit(1)
              .flatMap(first -> Stream.ofNullable(first.node()))
              .anyMatch(node -> run.timeline().roles().wasReplaced(node, one.fromNanos()));
      case HELD -> one.facts().getOrDefault(Aspect.MESSAGE_KIND, "").matches("delay|transaction");
      case TORN_ENTRY ->
          Stream.ofNullable(details.offset())
              .anyMatch(at -> QueueEntries.canTear(at, run.info().configuration(), 6_000_000));
      case TIMER -> isTimer(details, run.info());
      case UNFLUSHED_TIMER ->
          TIMER.fits(one, run)
              && run.faults().stream()
                  .filter(fault -> fault.acted() && fault.traits().has(STOPS_CLEANLY))
                  .filter(stop -> stop.nodes().contains(one.facts().getOrDefault(Aspect.NODE, "")))
                  .allMatch(
                      stop -> stop.startNanos() - NEXT_TIMER_NANOS < one.anomaly().sinceNanos());
      case SHORT_TIMER ->
          TIMER.fits(one, run) && delayMillis(String.valueOf(details.message())) <= SHORT_MILLIS;
      case LARGEST_TIMER ->
          TIMER.fits(one, run) && MessageVariant.LARGEST.marks(String.valueOf(details.message()));
    };
  }

  /** A workload's timers are no whole seconds, unlike levels. Behind a proxy, every group pops. */
  private static boolean isTimer(AnomalyDetails details, RunInfo run) {
    boolean pops =
        run.spec().cluster().proxies() > 0
            || Stream.of(ConsumerKind.POP, ConsumerKind.PUSH_POP).anyMatch(details::isConsumer);
    return details.stage() == DeliveryStage.TIMER
        ? delayMillis(String.valueOf(details.message())) % 1_000 > 0
        : details.stage() == DeliveryStage.RETRY && pops;
  }
}
