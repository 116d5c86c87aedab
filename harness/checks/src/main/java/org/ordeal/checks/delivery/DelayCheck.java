package org.ordeal.checks.delivery;

import static org.ordeal.history.messaging.DeliveryOperations.delayMillis;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.JudgedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.checks.explanation.RiskInterval;
import org.ordeal.checks.explanation.TimeSpans;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.ScanOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.history.typed.Sighting;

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
 *   <li>{@code late-delivery}: the message was first seen, by anyone, later than {@link
 *       #LATE_TIMEOUT} after it was due. One that only the final read returned is late where a
 *       consumer found nothing at its offset by then;
 *   <li>{@code duplicate}: a second copy that no fault explains, see {@link Duplicates};
 *   <li>{@code unexpected}: nobody sent the message to the queue in which it is;
 *   <li>{@code never-delivered}: acknowledged, due, and in no queue at the end.
 * </ul>
 *
 * <p>Brokers count a delay by their wall clock. Where that was wrong between the send of a message
 * and its delivery, nothing is concluded from the time at which it came.
 */
public final class DelayCheck extends JudgedCheck {

  /** By how much a message may seem to come early. */
  public static final Duration EARLY_TOLERANCE = Duration.ofMillis(50);

  /** Bound on the delay beyond the due time in quiet times. */
  public static final Duration LATE_TIMEOUT = Duration.ofSeconds(15);

  public DelayCheck() {
    super("delay", "A delayed message is delivered after its delay, at most 15 s late.");
  }

  @Override
  public CheckResult check(History history, CheckBudget budget, AnomalyJudge judge) {
    DelayPass pass = new DelayPass(history, judge);
    DeliveryHistory queues = new DeliveryHistory(pass.delayed, pass.anomalies);
    pass.delayed.positions().forEach(pass::take);
    queues.addMisdelivered(String::equals);
    return pass.result(name(), queues);
  }

  private static final class DelayPass {
    private final AnomalyCollector anomalies;
    private final History all;
    private final History delayed;
    private final Set<QueueOffset> places = new HashSet<>();
    private final Map<String, Long> features = new HashMap<>();
    private long onTime;
    private long worstLateNanos;
    private long finalReadNanos;

    private long underClockSkew;

    /** By queue and beginning of a long quiet time: its last empty poll. */
    private final Map<String, TreeMap<Long, PollOp>> nothing = new HashMap<>();

    private final TimeSpans clockSkew;
    private final TimeSpans disruptions;
    private final AnomalyJudge judge;

    /** By due time: when a message last came that was due by then, and held up by a fault. */
    private final TreeMap<Long, Long> backlog = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

    DelayPass(History all, AnomalyJudge judge) {
      this.all = all;
      this.delayed = all.topics(MessageType.DELAY);
      anomalies = new AnomalyCollector(delayed);
      FaultTimeline faults = FaultTimeline.of(all);
      this.clockSkew = faults.during(Disruption.CLOCK_SKEW);
      this.disruptions = faults.during(Disruption.UNRECOVERED);
      this.judge = judge;
    }

    void take(int position) {
      Op op = delayed.op(position);
      long now = delayed.line(position).time();
      if (finalReadNanos == 0 && op instanceof ScanOp && op.isFinalRead()) {
        finalReadNanos = now;
      }
      if (op.ok() && position == op.completedAt()) {
        for (Sighting read : op.sightings()) {
          boolean newCopy = places.add(read.place());
          if (read.equals(delayed.firstSighting(read.message()))) {
            // Our own reader may be slower than a consumer group.
            seen(all.sightings(read.message()).findFirst().orElse(read), read);
          } else if (newCopy && !read.isFinal()) {
            delayed.sends(read.message()).forEach(send -> progressed(send, now));
          }
        }
        if (op instanceof PollOp poll
            && poll.sightings().isEmpty()
            && !judge.wouldWaive(Risk.TIMER.during(poll.startNanos(), now))) {
          nothing
              .computeIfAbsent(poll.key(), any -> new TreeMap<>())
              .put(disruptions.last(now), poll);
        }
      }
    }

    /** Notes the arrival of a message that a fault has held up, or made the broker repeat. */
    private void progressed(SendOp send, long nanos) {
      long due = send.startNanos() + delayMillis(send.message().value()) * 1_000_000;
      if (due <= disruptions.last(nanos) && nanos >= backlog.floorEntry(due).getValue()) {
        backlog.tailMap(due).values().removeIf(earlier -> earlier <= nanos);
        backlog.put(due, nanos);
      }
    }

    /** Judges the first sighting by anyone; {@code direct} is the first that names its place. */
    private void seen(Sighting read, Sighting direct) {
      String value = read.message().value();
      SendOp send = delayed.send(read.message());
      long delay = delayMillis(value);
      if (send == null || send.invokedAt() > read.completedAt()) {
        anomalies.add(
            AnomalyKind.UNEXPECTED,
            read.key(),
            "Message %s was read, but nobody sent it.".formatted(value),
            AnomalyDetails.of(value),
            read.witness());
        return;
      }
      if (delay < 0) {
        return;
      }
      long due = send.startNanos() + delay * 1_000_000;

      boolean early = read.endNanos() < due - EARLY_TOLERANCE.toNanos();
      boolean overdue = !read.isFinal() && read.endNanos() > due + LATE_TIMEOUT.toNanos();
      RiskInterval clock = Risk.WALL_CLOCK.during(send.startNanos(), read.endNanos());
      if ((early || overdue) ? judge.waives(clock) : judge.wouldWaive(clock)) {
        underClockSkew++;
        return;
      }
      if (early) {
        long earlyMillis = Math.round((due - read.endNanos()) / 1e6);
        String what =
            "was seen %d ms before its delay of %d ms was over".formatted(earlyMillis, delay);
        violated(send, read, timer(value).earlyMillis(earlyMillis), what, null);
        return;
      }

      // One whose outcome nobody knows may have been stored at any time.
      if (!send.held() || send.completedAt() > read.completedAt()) {
        return;
      }
      long dueAtLatest = send.endNanos() + delay * 1_000_000;
      if (read.isFinal()) {
        reportIfMissed(send, read, dueAtLatest);
        return;
      }
      long itsTurn = Math.max(dueAtLatest, backlog.floorEntry(dueAtLatest).getValue());
      long disturbedNanos = disruptions.last(read.endNanos());
      long late = read.endNanos() - dueAtLatest;
      RiskInterval risk =
          read.endNanos() - itsTurn > LATE_TIMEOUT.toNanos()
              ? Risk.TIMER.during(read.endNanos() - LATE_TIMEOUT.toNanos(), read.endNanos())
              : Risk.TIMER_BACKLOG.during(disturbedNanos, read.endNanos());
      worstLateNanos =
          Math.max(worstLateNanos, read.endNanos() - Math.max(dueAtLatest, disturbedNanos));
      if (late > LATE_TIMEOUT.toNanos() && !judge.waives(risk)) {
        String what = "was seen %s after it was due, in quiet times".formatted(millis(late));
        violated(send, read, timer(value), what, null);
      } else if (!reportIfMissed(send, direct, itsTurn)) {
        onTime++;
        progressed(send, read.endNanos());
        // A level is a number of seconds; the timers of a workload are not.
        Feature used = delay % 1_000 == 0 ? Feature.DELAY_LEVELS : Feature.TIMERS;
        features.merge(used.label(), 1L, Long::sum);
      }
    }

    /** Reports a message for which a consumer asked in vain, whatever fault came afterwards. */
    private boolean reportIfMissed(SendOp send, Sighting read, long dueNanos) {
      TreeMap<Long, PollOp> polls = nothing.getOrDefault(read.key(), new TreeMap<>());
      // Earlier quiet times were over when the message was due.
      long since = Objects.requireNonNullElse(polls.floorKey(dueNanos), dueNanos);
      for (var quiet : polls.tailMap(since).entrySet()) {
        PollOp poll = quiet.getValue();
        long late = poll.startNanos() - Math.max(dueNanos, quiet.getKey());
        if (late > LATE_TIMEOUT.toNanos() && poll.from() <= read.offset()) {
          String what = "was not there %s after it was due, in quiet times".formatted(millis(late));
          violated(send, read, timer(send.message().value()), what, poll.invocation());
          return true;
        }
      }
      return false;
    }

    /** Reports a message that came at a wrong time; {@code poll} asked for it in vain. */
    private void violated(
        SendOp send, Sighting read, AnomalyDetails details, String what, @Nullable Operation poll) {
      boolean early = details.earlyMillis() != null;
      AnomalyKind kind = early ? AnomalyKind.EARLY_DELIVERY : AnomalyKind.LATE_DELIVERY;
      anomalies.end(delayed.acknowledgement(read.message()), ObligationStatus.violated(kind));
      String summary = "Message %s %s.".formatted(read.message(), what);
      @Nullable Operation[] shown = {
        send.invocation(), early ? null : send.completion(), poll, read.witness()
      };
      anomalies.add(kind, read.place().queue(), summary, details, shown);
    }

    private static AnomalyDetails timer(String value) {
      return AnomalyDetails.of(value).stage(DeliveryStage.TIMER);
    }

    private static String millis(long nanos) {
      return Math.round(nanos / 1e6) + " ms";
    }

    /** Ends the obligation of a message that nobody has seen. */
    private void absent(DeliveryHistory history, SendOp send) {
      String value = send.message().value();
      long delay = Math.max(0, delayMillis(value));
      long due = Math.max(send.endNanos() + delay * 1_000_000, disruptions.last(finalReadNanos));
      long latestJudgedSend = finalReadNanos - LATE_TIMEOUT.toNanos() - delay * 1_000_000;
      if (clockSkew.overlaps(Math.max(send.endNanos(), latestJudgedSend), Long.MAX_VALUE)) {
        history.end(
            send.message(),
            ObligationStatus.untested("the clock of a node was wrong, so they may come yet"));
      } else if (due + LATE_TIMEOUT.toNanos() >= finalReadNanos) {
        history.end(
            send.message(),
            ObligationStatus.untested("they were not due long enough to be missed"));
      } else {
        history.undelivered(
            AnomalyKind.NEVER_DELIVERED,
            send.key(),
            "Message %s was acknowledged, its delay of %d ms was long over, and it is in no queue."
                .formatted(value, delay),
            timer(value),
            send.completion());
      }
    }

    CheckResult result(String check, DeliveryHistory history) {
      long acknowledged = delayed.ok(SendOp.class).count();
      String reason = history.endHeldMessages(judge, send -> absent(history, send)).orElse(null);
      if (reason == null && onTime == 0) {
        reason =
            "No consumer received a delayed message while all clocks were right, so nobody knows when they came.";
      }
      return history.result(
          check,
          reason,
          "%d delayed messages came, none early; of %d that were followed, the latest came %s after it was due.%s"
              .formatted(
                  acknowledged,
                  onTime,
                  millis(worstLateNanos),
                  underClockSkew == 0
                      ? ""
                      : " %d came while a clock was wrong, or soon after: when they came was not judged."
                          .formatted(underClockSkew)),
          acknowledged,
          features);
    }
  }
}
