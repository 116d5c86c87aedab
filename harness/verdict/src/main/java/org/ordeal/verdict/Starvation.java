package org.ordeal.verdict;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ordeal.checks.delivery.GroupsCheck;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.ProcessorsUsed;
import org.ordeal.history.ClusterEvent.RecoveryEnded;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.InconclusiveReason.Kind;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Operation;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.ConsumeOp;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.RoutesOp;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.SettleOp;
import org.ordeal.model.run.RunEvidence;

/**
 * The one rule for slow machines: a deadline that was missed while processes of the run were
 * {@linkplain ProcessorsUsed#starved starved} for a quarter of its time is no failure, and makes
 * the run unknown. Sends that take seconds do the same, since a disk may be slow. But a broker can
 * cause those, so only starvation blames the machine. A message that is lost or skipped and a
 * process that ended are no matter of time. For one use, by one thread.
 */
final class Starvation {

  /** Least time that counts as the wait for a cluster that does not serve. */
  private static final long WAIT_NANOS = 20_000_000_000L;

  /** Least time for which a run has seen a short queue stand still before it gives up. */
  private static final long STILL_NANOS = 10_000_000_000L;

  /** Late messages that prove something beside others which a slow machine explains. */
  private static final int MIN_LATE = 3;

  private final History history;
  private final FaultTimeline timeline;
  private final boolean saturated;
  private final long timeoutNanos;
  private final NavigableMap<Long, ProcessorsUsed> samples = new TreeMap<>();
  private final Set<String> starved = new TreeSet<>();
  private final Set<String> missed = new LinkedHashSet<>();

  /** Takes a run whose waits for a recovery last as long as {@code timeout}. */
  Starvation(History history, RunEvidence evidence, Duration timeout) {
    this.history = history;
    timeline = FaultTimeline.of(history);
    timeoutNanos = timeout.toNanos();
    saturated =
        evidence.notes().stream().anyMatch(note -> note.kind() == NoteKind.SATURATED)
            || evidence.inconclusive().stream().anyMatch(why -> why.kind() == Kind.SATURATED);
    for (NemesisOp op : history.events()) {
      if (op.event() instanceof ProcessorsUsed used) {
        samples.put(op.endNanos(), used);
      }
    }
  }

  /** Returns a result without the kinds of anomaly that a slow machine explains. */
  CheckResult apply(CheckResult result) {
    if (result.inconclusiveKind() == Kind.SATURATED && starvedUnderLoad(Long.MAX_VALUE)) {
      missed.add(result.check());
    }
    Set<AnomalyKind> left = result.violations();
    if (result.verdict() != Verdict.FAIL || !left.removeIf(kind -> explains(result, kind))) {
      return result;
    }
    String why = "A deadline was missed under overload. (%s)".formatted(result.reason());
    CheckResult rest = result.only(left).withInconclusive(why);
    return left.isEmpty() ? rest.with(Verdict.UNKNOWN, why) : rest;
  }

  private boolean explains(CheckResult result, AnomalyKind kind) {
    List<Anomaly> all = result.found().stream().filter(one -> one.kind() == kind).toList();
    boolean explained =
        !all.isEmpty()
            && switch (kind) {
              case LATE_DELIVERY ->
                  all.stream().filter(one -> !delayed(one)).count()
                      < Math.min(MIN_LATE, all.size());
              case NOT_SERVING, UNSERVED_READS -> all.stream().allMatch(this::silenced);
              case NEVER_DELIVERED, NEVER_ASKED, COMMITTED_MISSING ->
                  all.size() >= result.count(kind)
                      && mayCome(all)
                      && during(lastNanos(SendOp.class), lastNanos(SettleOp.class));
              default -> false;
            };
    if (explained) {
      missed.add(kind.id());
    }
    return explained;
  }

  private boolean delayed(Anomaly late) {
    var times = late.operations().stream().mapToLong(Operation::time).summaryStatistics();
    // The time before the last recovery has its own explanation, and must not dilute the rest.
    long recovered = timeline.during(Disruption.UNRECOVERED).last(times.getMax());
    // A pop whose answer is lost in a short stall hides its messages for long.
    boolean pops =
        late.details().isConsumer(ConsumerKind.POP)
            || late.details().isConsumer(ConsumerKind.PUSH_POP);
    return during(times.getMin(), times.getMax())
        || (pops && starved(times.getMin(), times.getMin() + GroupsCheck.MAX_DELAY.toNanos()))
        || during(Math.max(times.getMin(), recovered), times.getMax());
  }

  /** An outage lasts from its witness for as long as such requests fail. */
  private boolean silenced(Anomaly outage) {
    Operation first = outage.operations().getFirst();
    long end =
        history
            .all(Op.class)
            .filter(op -> op.startNanos() > first.time() && op.key().equals(first.key()))
            .filter(op -> op.invocation().f().equals(first.f()))
            .takeWhile(op -> !op.ok())
            .mapToLong(Op::startNanos)
            .reduce(first.time() + WAIT_NANOS, Math::max);
    return outage.details().observed() != ObservedState.PROCESS_ENDED && during(first.time(), end);
  }

  /** Returns whether a broker still has each message, and no consumer group has passed over it. */
  private boolean mayCome(List<Anomaly> undelivered) {
    Map<String, Long> reached = new HashMap<>();
    history
        .all(ConsumeOp.class)
        .flatMap(op -> op.sightings().stream())
        .forEach(seen -> reached.merge(seen.key(), seen.offset(), Math::max));
    for (Anomaly one : undelivered) {
      AnomalyDetails details = one.details();
      var places = history.finalPlaces(history.message(String.valueOf(details.message())));
      boolean skipped =
          details.stage() == DeliveryStage.FIRST_DELIVERY
              && places.stream()
                  .anyMatch(
                      at ->
                          at.offset()
                              < reached.getOrDefault(details.group() + "@" + at.queue(), 0L));
      if (skipped || (places.isEmpty() && details.observed() != ObservedState.ONLY_IN_LOG)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether overload explains every wait for nodes that timed out, and all still ran.
   *
   * @param behind whether one of them answers with a short queue. Only starvation explains that
   */
  boolean explainsUnrecovered(List<String> names, boolean behind) {
    List<Long> gaveUp =
        history.all(Op.class).filter(Starvation::timedOut).map(Op::endNanos).toList();
    Set<String> ended = new HashSet<>();
    samples.values().forEach(used -> ended.addAll(used.processes().keySet()));
    ended.removeIf(name -> samples.lastEntry().getValue().processes().containsKey(name));
    return !names.isEmpty()
        && Collections.disjoint(names, ended)
        && (saturated || !gaveUp.isEmpty())
        && gaveUp.stream()
            .allMatch(at -> behind ? starved(at - STILL_NANOS, at) : during(at - timeoutNanos, at))
        && missed.add("the recovery of " + String.join(", ", names));
  }

  private static boolean timedOut(Op op) {
    return op instanceof NemesisOp(_, RecoveryEnded wait)
        ? !wait.recovered()
        : (op instanceof ScanEndOp || op instanceof RoutesOp) && !op.ok();
  }

  private long lastNanos(Class<? extends Op> kind) {
    return history.all(kind).mapToLong(Op::startNanos).max().orElse(0);
  }

  private boolean during(long from, long to) {
    return starved(from, to)
        || saturated
        || timeline.during(Disruption.SLOW_SEND).coversQuarter(from, to);
  }

  private boolean starvedUnderLoad(long until) {
    long start = history.all(SendOp.class).mapToLong(Op::startNanos).findFirst().orElse(0);
    return starved(start, Math.min(until, lastNanos(SendOp.class)));
  }

  private boolean starved(long from, long to) {
    boolean enough = timeline.during(Disruption.STARVED).coversQuarter(from, to);
    if (enough) { // An election may have carried the starvation into this time.
      samples.headMap(to).values().forEach(one -> starved.addAll(one.starved()));
    }
    return enough;
  }

  /**
   * Returns the reason that stands first in the verdict, if overload has explained anything.
   *
   * @param others the run's other inconclusive reasons. Starvation can cause a stall, and whatever
   *     another try may settle
   */
  Optional<InconclusiveReason> reason(List<InconclusiveReason> others) {
    long end = lastNanos(SendOp.class); // A load ends when its cluster stops serving.
    for (InconclusiveReason other : others) {
      if ((other.kind() == Kind.NOT_SERVING && starved(Math.max(0, end - timeoutNanos), end))
          || (other.kind() == Kind.SATURATED && starvedUnderLoad(timeline.firstFaultNanos()))) {
        missed.add("the cluster's service");
      }
    }
    if (InconclusiveReason.spoiled(others)
        && !InconclusiveReason.byMachine(others)
        && missed.isEmpty()
        && starvedUnderLoad(end)) {
      missed.add("the run");
    }
    boolean machine = !starved.isEmpty();
    String why =
        machine
            ? "The machine was too busy to judge %s: %s waited for a processor. Run it with more processors to spare, or with a lower --rate."
            : "The cluster was too slow to judge %s: sends took seconds, and no lack of processors was seen. Check the disk, or give a lower --rate.";
    why = why.formatted(String.join(" and ", missed), String.join(", ", starved));
    return Optional.of(new InconclusiveReason(machine ? Kind.STARVED : Kind.NOT_SERVING, why))
        .filter(_ -> !missed.isEmpty());
  }
}
