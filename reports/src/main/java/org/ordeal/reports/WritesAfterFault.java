package org.ordeal.reports;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Unavailability;
import org.ordeal.history.Results.Unavailability.Window;
import org.ordeal.reports.html.Figures;

/**
 * The longest outage of writes that a fault caused. Times count from the fault's effect: a broker
 * that is about to be killed still acknowledges.
 *
 * @param resumed false if the cluster took no write until the load ended
 * @param nanos time in which no queue took writes; 0 if writes went on. If they waited for the
 *     healing, it counts from the start of the healing: Ordeal chooses how long a fault lasts
 * @param waitedForHealing whether no queue took a write until Ordeal began to heal the fault
 * @param description such as "writes resumed after 9.1 s"; empty where the run measured no writes
 */
public record WritesAfterFault(
    FaultRecord fault, boolean resumed, long nanos, boolean waitedForHealing, String description) {

  private static final long SECOND = 1_000_000_000L;

  private static final String UNENDED = "did not end";

  /** A shorter window is one refused send among others that succeed. */
  private static final long MIN_OUTAGE = SECOND / 10;

  /** Time after the healing in which an outage still counts as the fault's. */
  private static final long GRACE_PERIOD = 15 * SECOND;

  /** Returns an entry for each of {@link Results#faults()}, in their order. */
  public static List<WritesAfterFault> of(Results results) {
    return of(results.faults(), results.unavailability());
  }

  static List<WritesAfterFault> of(List<FaultRecord> faults, List<Unavailability> outages) {
    return faults.stream().map(fault -> of(fault, faults, outages)).toList();
  }

  private static long until(FaultRecord fault, List<FaultRecord> faults) {
    long end = Objects.requireNonNullElse(fault.endNanos(), Long.MAX_VALUE - GRACE_PERIOD);
    return faults.stream()
        .mapToLong(FaultRecord::startNanos)
        .filter(next -> next >= end && next > fault.startNanos())
        .reduce(end + GRACE_PERIOD, Math::min);
  }

  /** Returns a test for the windows that belong to a fault, as far as they follow its effect. */
  private static Predicate<Window> windowsOf(FaultRecord fault, List<FaultRecord> all) {
    long until = until(fault, all);
    // The next fault's window opens a little before that fault, with the sends that it cuts off.
    long next =
        all.stream().anyMatch(one -> one.startNanos() == until)
            ? Math.max(fault.effectNanos() + SECOND, until - SECOND)
            : until;
    return window ->
        window.toNanos() > fault.effectNanos()
            && window.fromNanos() < until
            && (window.toNanos() <= until || window.fromNanos() <= next);
  }

  private static WritesAfterFault of(
      FaultRecord fault, List<FaultRecord> all, List<Unavailability> outages) {
    long effect = fault.effectNanos();
    Predicate<Window> own = windowsOf(fault, all);
    Window whole = longest(outages.stream().filter(one -> one.key().equals("*")), effect, own);
    long nanos = whole.nanos();
    long healing = fault.healingNanos();
    boolean waited =
        !whole.unended() && waitsForHealing(whole, fault) && !isOutlasted(fault, whole, all);
    String description;
    if (whole.unended()) {
      description = "writes did not resume in the remaining " + time(nanos) + " of the load";
    } else if (nanos == 0) {
      description = outages.isEmpty() ? "" : "writes went on";
    } else if (waited) {
      nanos = whole.toNanos() - healing;
      description =
          "writes resumed %s after the fault was lifted (it lasted %s)"
              .formatted(time(nanos), time(healing - effect));
    } else if (whole.fromNanos() - effect > SECOND) {
      description =
          "longest outage %s, after %s".formatted(time(nanos), time(whole.fromNanos() - effect));
    } else {
      nanos = whole.toNanos() - effect;
      description = "writes resumed after " + time(nanos);
    }
    // A single queue is written less often, so its windows are always a little longer.
    Window queue = longest(outages.stream(), effect, own);
    if (queue.nanos() > whole.nanos() + 2 * SECOND) {
      description +=
          queue.unended()
              ? ", but some queues took no more writes"
              : "; worst queue " + time(queue.nanos());
    }
    return new WritesAfterFault(fault, !whole.unended(), nanos, waited, description);
  }

  private static boolean waitsForHealing(Window outage, FaultRecord fault) {
    long healing = fault.healingNanos();
    return Math.max(outage.fromNanos(), fault.effectNanos()) + SECOND / 2 < healing
        && healing < outage.toNanos();
  }

  /** Writes that resumed while a kill still kept the same node down have waited for no healing. */
  private static boolean isOutlasted(FaultRecord fault, Window outage, List<FaultRecord> all) {
    return all.stream()
        .filter(other -> other.acted() && !Collections.disjoint(other.nodes(), fault.nodes()))
        .filter(other -> other.traits().has(Trait.ENDS_PROCESS))
        .anyMatch(
            other ->
                other.startNanos() < fault.healingNanos()
                    && outage.toNanos() < other.healingNanos());
  }

  /**
   * Returns the {@linkplain #worst(List) worst} outage of a run, in the words of its fault's card.
   * An outage that no fault has caused counts with its whole length.
   */
  public static String worstOfRun(Results results) {
    return worstOfRun(results.faults(), results.unavailability());
  }

  static String worstOfRun(List<FaultRecord> faults, List<Unavailability> outages) {
    List<WritesAfterFault> ofFaults = of(faults, outages);
    var owners = faults.stream().map(fault -> windowsOf(fault, faults)).toList();
    Predicate<Window> ofNoFault = window -> owners.stream().noneMatch(owner -> owner.test(window));
    Window other = longest(outages.stream().filter(queue -> queue.key().equals("*")), 0, ofNoFault);
    boolean faultIsWorse =
        ofFaults.stream()
            .anyMatch(
                outage ->
                    !outage.resumed || outage.waitedForHealing || outage.nanos >= other.nanos());
    if (other.unended()) {
      return UNENDED;
    }
    if (faultIsWorse || outages.isEmpty()) {
      return worst(ofFaults);
    }
    return other.nanos() == 0 ? "none" : time(other.nanos());
  }

  /** Returns when the writes resumed, if the outage began with the fault. */
  public long resumedNanos() {
    return (waitedForHealing ? fault.healingNanos() : fault.effectNanos()) + nanos;
  }

  /** Returns the worst of some outages in a few words, for a table. */
  public static String worst(List<WritesAfterFault> outages) {
    return outages.stream()
        .filter(one -> !one.description.isEmpty())
        .max(
            Comparator.comparing((WritesAfterFault one) -> !one.resumed)
                .thenComparing(WritesAfterFault::waitedForHealing)
                .thenComparingLong(WritesAfterFault::nanos))
        .map(WritesAfterFault::brief)
        .orElse("not measured");
  }

  private String brief() {
    if (!resumed) {
      return UNENDED;
    }
    return waitedForHealing ? "until lifted + " + time(nanos) : nanos == 0 ? "none" : time(nanos);
  }

  /** Returns the longest of a fault's own windows, without its part before a time. */
  private static Window longest(Stream<Unavailability> outages, long from, Predicate<Window> own) {
    return outages
        .flatMap(one -> one.windows().stream())
        .filter(own)
        .map(one -> new Window(Math.max(from, one.fromNanos()), one.toNanos(), one.unended()))
        .filter(one -> one.nanos() >= MIN_OUTAGE)
        .max(Comparator.comparing(Window::unended).thenComparingLong(Window::nanos))
        .orElse(new Window(from, from));
  }

  private static String time(long nanos) {
    return Figures.brief(Math.round(nanos / 1e8) / 10.0) + " s";
  }
}
