package org.ordeal.checks.delivery;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.typed.History;

/**
 * {@code delay}: a delayed message is seen after its delay, not before, and not much later.
 *
 * <p>Reads {@code send} with value {@code "<delay in milliseconds>ms-<unique>"}, {@code poll} and
 * {@code drain}. The delay counts from the moment when the broker stored the message, which lies
 * between invocation and completion of the send.
 *
 * <ul>
 *   <li>{@code early-delivery}: a read that returned the message was complete before the send's
 *       invocation plus the delay (less {@link #EARLY_TOLERANCE}, for clocks in milliseconds);
 *   <li>{@code late-delivery}: the message was seen for the first time later than {@link
 *       #LATE_BOUND} after it was due and after the last thing that happened to the cluster (a
 *       fault, a healing, a change of leaders): a system that is disturbed owes no punctuality. A
 *       message may also wait while older ones keep coming that a fault has held up. One that only
 *       the drain returned is late where a consumer found nothing at its offset by then;
 *   <li>{@code duplicate}: a second copy that no fault explains, see {@link SecondCopies};
 *   <li>{@code unexpected}: nobody sent the message to the queue in which it is;
 *   <li>{@code never-delivered}: acknowledged, due, and in no queue at the end.
 * </ul>
 *
 * <p>Brokers count a delay by their wall clock. Where that was wrong between the send of a message
 * and its delivery, nothing is concluded from the time at which it came.
 */
public final class DelayCheck extends DescribedCheck {

  /** By how much a message may seem to come early. */
  public static final Duration EARLY_TOLERANCE = Duration.ofMillis(50);

  /** Bound on the delay beyond the due time in quiet times. */
  public static final Duration LATE_BOUND = Duration.ofSeconds(15);

  public DelayCheck() {
    super("delay", "A delayed message is delivered after its delay, at most 15 s late.");
  }

  /** The delay in a value, or -1 where it has none. */
  static long delayMillis(String value) {
    int end = value.indexOf("ms-");
    try {
      return end > 0 ? Long.parseLong(value, 0, end, 10) : -1;
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    Pass pass = new Pass();
    return pass.result(
        name(),
        DeliveryHistory.read(
            History.of(history).topics(MessageType.DELAY), budget, pass.sightings, pass::take));
  }

  private static final class Pass {
    private final DeliveryAnomalies sightings = new DeliveryAnomalies();
    private final Destinations destinations = Destinations.ofQueues(sightings);
    private final Map<String, Operation> invoked = new HashMap<>();
    private final Map<String, Operation> acknowledged = new LinkedHashMap<>();
    private final Set<String> seen = new HashSet<>();
    private long disturbedNanos;
    private final Map<String, Long> features = new HashMap<>();
    private long onTime;
    private long worstLateNanos;
    private long drainBeginNanos;

    /** The closing restart follows the drain, and explains nothing that the drain missed. */
    private long disturbedBeforeDrainNanos;

    private long acrossWrongClocks;

    /** By process: the invocation of its poll. */
    private final Map<Integer, Operation> polling = new HashMap<>();

    /** By queue and beginning of a long quiet time: the invocation of its last empty poll. */
    private final Map<String, Map<Long, Operation>> nothing = new HashMap<>();

    private final WrongClocks clocks = new WrongClocks();
    private final Disturbances faults = new Disturbances();

    /** By due time: when a message last came that was due by then, and held up by a fault. */
    private final TreeMap<Long, Long> backlog = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

    void take(Operation operation) {
      if (operation.byNemesis()) {
        if (!(ClusterEvent.of(operation) instanceof ClusterEvent.Observation)) {
          disturbedNanos = operation.time();
        }
        clocks.take(operation);
        faults.take(operation);
        return;
      }
      if (faults.within(operation.time(), operation.time())) {
        disturbedNanos = operation.time();
      }
      boolean ok = operation.type() == OperationType.OK;
      destinations.take(operation);
      switch (operation.f()) {
        case LogOperations.POLL, LogOperations.DRAIN -> {
          if (ok && operation.value() instanceof List<?> pairs) {
            pairs.forEach(pair -> seen(operation, pair));
          }
          if (operation.f().equals(LogOperations.POLL)) {
            polled(operation);
          } else if (drainBeginNanos == 0 && operation.type() == OperationType.INVOKE) {
            drainBeginNanos = operation.time();
            disturbedBeforeDrainNanos = disturbedNanos;
          }
        }
        default -> {
          if (LogOperations.appends(operation.f()) && operation.value() instanceof String value) {
            if (operation.type() == OperationType.INVOKE) {
              invoked.put(value, operation);
            } else if (ok) {
              acknowledged.put(value, operation);
            }
          }
        }
      }
    }

    private void polled(Operation poll) {
      if (poll.type() == OperationType.INVOKE) {
        polling.put(poll.process(), poll);
        return;
      }
      Operation invoked = polling.remove(poll.process());
      if (invoked != null
          && poll.type() == OperationType.OK
          && poll.value() instanceof List<?> pairs
          && pairs.isEmpty()
          && invoked.time() - disturbedNanos > LATE_BOUND.toNanos()) {
        nothing
            .computeIfAbsent(String.valueOf(poll.key()), any -> new TreeMap<>())
            .put(disturbedNanos, invoked);
      }
    }

    private void seen(Operation read, Object entry) {
      if (!(entry instanceof List<?> pair)
          || pair.size() != 2
          || !(pair.get(1) instanceof String value)
          || !seen.add(value)) {
        return;
      }
      Operation send = invoked.get(value);
      long delay = delayMillis(value);
      if (send == null) {
        sightings.add(
            AnomalyKind.UNEXPECTED,
            read.key(),
            "Message %s was read, but nobody sent it.".formatted(value),
            AnomalyDetails.of(value),
            read.withValue(List.of(pair)));
        return;
      }
      if (delay >= 0 && clocks.between(send.time(), read.time())) {
        acrossWrongClocks++;
        return;
      }
      if (delay < 0) {
        return;
      }
      long due = send.time() + delay * 1_000_000;
      Operation witness = read.withValue(List.of(pair));
      if (read.time() < due - EARLY_TOLERANCE.toNanos()) {
        long earlyMillis = Math.round((due - read.time()) / 1e6);
        String what =
            "was seen %d ms before its delay of %d ms was over".formatted(earlyMillis, delay);
        broken(
            AnomalyKind.EARLY_DELIVERY, timer(value).earlyMillis(earlyMillis), what, send, witness);
        return;
      }
      Operation completed = acknowledged.get(value);
      // One whose outcome nobody knows may have been stored at any time.
      if (completed == null) {
        return;
      }
      long dueAtLatest = completed.time() + delay * 1_000_000;
      if (read.f().equals(LogOperations.DRAIN)) {
        reportIfMissed(value, pair.get(0), dueAtLatest, send, completed, witness);
        return;
      }
      long itsTurn = Math.max(dueAtLatest, backlog.floorEntry(dueAtLatest).getValue());
      long late = read.time() - Math.max(itsTurn, disturbedNanos);
      worstLateNanos =
          Math.max(worstLateNanos, read.time() - Math.max(dueAtLatest, disturbedNanos));
      if (late > LATE_BOUND.toNanos()) {
        String what = "was seen %s after it was due, in quiet times".formatted(millis(late));
        broken(AnomalyKind.LATE_DELIVERY, timer(value), what, send, completed, witness);
      } else if (!reportIfMissed(value, pair.get(0), itsTurn, send, completed, witness)) {
        onTime++;
        if (due <= disturbedNanos) {
          backlog.tailMap(due).clear();
          backlog.put(due, read.time());
        }
        // A level is a number of seconds; the timers of a workload are not.
        Feature used = delay % 1_000 == 0 ? Feature.DELAY_LEVELS : Feature.TIMERS;
        features.merge(used.label(), 1L, Long::sum);
      }
    }

    /** Reports a message for which a consumer asked in vain, whatever fault came afterwards. */
    private boolean reportIfMissed(
        String value,
        @Nullable Object offset,
        long dueNanos,
        Operation send,
        Operation completed,
        Operation read) {
      for (var quiet : nothing.getOrDefault(String.valueOf(read.key()), Map.of()).entrySet()) {
        Operation poll = quiet.getValue();
        long late = poll.time() - Math.max(dueNanos, quiet.getKey());
        if (late > LATE_BOUND.toNanos()
            && offset instanceof Number there
            && poll.value() instanceof Number asked
            && asked.longValue() <= there.longValue()) {
          String what = "was not there %s after it was due, in quiet times".formatted(millis(late));
          broken(AnomalyKind.LATE_DELIVERY, timer(value), what, send, completed, poll, read);
          return true;
        }
      }
      return false;
    }

    /** Reports a message that came at a wrong time; the last witness is the read. */
    private void broken(
        AnomalyKind kind, AnomalyDetails details, String what, Operation... witnesses) {
      String value = details.message();
      String key = witnesses[witnesses.length - 1].key();
      String summary = "Message %s %s.".formatted(value, what);
      sightings.end(acknowledged.get(value), Ending.broken(kind));
      sightings.add(kind, key, summary, details, witnesses);
    }

    private static AnomalyDetails timer(String value) {
      return AnomalyDetails.of(value).stage(DeliveryStage.TIMER);
    }

    private static String millis(long nanos) {
      return Math.round(nanos / 1e6) + " ms";
    }

    /** Ends the obligation of a message that nobody has seen. */
    private void absent(DeliveryHistory history, String value, Operation send) {
      long delay = Math.max(0, delayMillis(value));
      long due = Math.max(send.time() + delay * 1_000_000, disturbedBeforeDrainNanos);
      long latestJudgedSend = drainBeginNanos - LATE_BOUND.toNanos() - delay * 1_000_000;
      if (clocks.between(Math.max(send.time(), latestJudgedSend), Long.MAX_VALUE)) {
        history.end(value, Ending.untested("the clock of a node was wrong, so they may come yet"));
      } else if (due + LATE_BOUND.toNanos() >= drainBeginNanos) {
        history.end(value, Ending.untested("they were not due long enough to be missed"));
      } else {
        history.undelivered(
            AnomalyKind.NEVER_DELIVERED,
            send.key(),
            "Message %s was acknowledged, its delay of %d ms was long over, and it is in no queue."
                .formatted(value, delay),
            timer(value),
            send);
      }
    }

    CheckResult result(String check, DeliveryHistory history) throws IOException {
      String doubt =
          history.endHeldMessages((value, send) -> absent(history, value, send)).orElse(null);
      if (doubt == null && onTime == 0) {
        doubt =
            "No consumer received a delayed message while all clocks were right, so nobody knows when they came.";
      }
      return history.result(
          check,
          doubt,
          "%d delayed messages came, none early; of %d that were followed, the latest came %s after it was due.%s"
              .formatted(
                  acknowledged.size(),
                  onTime,
                  millis(worstLateNanos),
                  acrossWrongClocks == 0
                      ? ""
                      : " %d came while a clock was wrong, or soon after: when they came was not judged."
                          .formatted(acrossWrongClocks)),
          acknowledged.size(),
          features);
    }
  }
}
