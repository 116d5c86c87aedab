package org.ordeal.checks.availability;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.ordeal.checks.explanation.TimeSpans;
import org.ordeal.history.ClusterEvent.LoadPaused;
import org.ordeal.history.Results.Unavailability;
import org.ordeal.history.Results.Unavailability.Window;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;

/**
 * Times for which queues, or registers, could not be written.
 *
 * <p>A window opens with the invocation of a send that did not succeed (failed, unknown, or never
 * ended) and closes with the first acknowledgement of a send that was invoked after it, or with the
 * end of the load. So does a send that succeeded after a second or more in which no other did:
 * where a cluster hangs, nothing needs to fail. No window contains an acknowledgement, so a cluster
 * that serves only some clients is not out. The longest is the recovery time (RTO) that a client
 * saw. One refused send among others that succeed makes a window of some milliseconds, which is
 * what it was. The cluster as a whole, key {@code "*"}, is unavailable while no queue can be
 * written.
 *
 * <p>A pause of the load is no outage: it closes a window, unless sends still fail after the pause.
 *
 * @param unavailability the cluster first, then each queue by key
 */
public record Availability(List<Unavailability> unavailability) {

  /** Shortest time without a success that counts although nothing failed. */
  private static final long MIN_HANG_NANOS = 1_000_000_000L;

  public Availability {
    unavailability = List.copyOf(unavailability);
  }

  /** Measures a history, however long it takes. */
  public static Availability of(History history) {
    return history.shared(Availability.class, Availability::measure);
  }

  private static Availability measure(History history) {
    List<Op> writes = history.all(Op.class).filter(Op::isWrite).toList();
    long endOfLoad = writes.stream().mapToLong(Op::endNanos).max().orElse(0);
    NavigableSet<Long> pauses = new TreeSet<>();
    history.events().stream()
        .filter(op -> new LoadPaused(true).equals(op.event()))
        .forEach(op -> pauses.add(op.endNanos()));
    List<Unavailability> found = new ArrayList<>(List.of(measure("*", writes, pauses, endOfLoad)));
    // A register is queue/register, and only the queue is there for the whole load.
    new TreeMap<>(writes.stream().collect(Collectors.groupingBy(op -> op.key().split("/", 2)[0])))
        .forEach((queue, own) -> found.add(measure(queue, own, pauses, endOfLoad)));
    return new Availability(found);
  }

  /** Measures some writes, which are in the order of their ends. */
  private static Unavailability measure(
      String key, List<Op> writes, NavigableSet<Long> pauses, long endOfLoad) {
    List<Window> windows = new ArrayList<>();
    NavigableSet<Long> failed = new TreeSet<>();
    writes.stream().filter(op -> !op.ok()).forEach(op -> failed.add(op.startNanos()));
    long lastEnded = Long.MIN_VALUE;
    for (Op success : writes.stream().filter(Op::ok).toList()) {
      TimeSpans gap = new TimeSpans();
      long ended = success.endNanos();
      long waited = Math.max(success.startNanos(), lastEnded);
      if (ended - waited >= MIN_HANG_NANOS) {
        gap.add(waited, ended);
      }
      SortedSet<Long> before = failed.headSet(success.startNanos());
      if (!before.isEmpty()) {
        SortedSet<Long> paused = pauses.subSet(before.last(), success.startNanos());
        long from = Math.max(before.first(), lastEnded);
        long to = paused.isEmpty() ? ended : paused.first();
        if (from < to) {
          gap.add(from, to);
        }
        before.clear();
      }
      windows.addAll(gap.map((from, to) -> new Window(from, to, false)));
      lastEnded = ended;
    }
    if (!failed.isEmpty()) {
      windows.add(new Window(Math.max(failed.first(), lastEnded), endOfLoad, true));
    }
    var nanos = windows.stream().mapToLong(Window::nanos).summaryStatistics();
    return new Unavailability(
        key, Math.max(0, nanos.getMax()) / 1e6, nanos.getSum() / 1e6, windows);
  }
}
