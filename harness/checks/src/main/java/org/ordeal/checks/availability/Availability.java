package org.ordeal.checks.availability;

import com.carrotsearch.hppc.LongArrayList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.history.Results.Unavailability;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;

/**
 * Times for which queues, or registers, could not be written.
 *
 * <p>A window opens with the invocation of a send that did not succeed (failed, unknown, or never
 * ended) and closes with the first acknowledgement of a send that was invoked after it, or with the
 * end of the load. So does a send that succeeded after a second or more in which no other did:
 * where a cluster hangs, nothing needs to fail. Overlapping windows are one. The longest is the
 * recovery time (RTO) that a client saw. One refused send among others that succeed makes a window
 * of some milliseconds, which is what it was. The cluster as a whole, key {@code "*"}, is
 * unavailable while no queue can be written.
 *
 * @param unavailability the cluster first, then each queue by key
 * @param writable for each second of the load: the share of queues with an acknowledgement among
 *     those that were tried
 */
public record Availability(List<Unavailability> unavailability, List<Double> writable) {

  private static final int MAX_SECONDS = 24 * 3600;

  /** Shortest time without a success that counts although nothing failed. */
  private static final long MIN_HANG_NANOS = 1_000_000_000L;

  public Availability {
    unavailability = List.copyOf(unavailability);
    writable = List.copyOf(writable);
  }

  /** Measures a history, however long it takes. */
  public static Availability of(History history) {
    Meter meter = new Meter();
    history.positions().forEach(at -> meter.take(history.op(at), at));
    return meter.result();
  }

  private static int second(long nanos) {
    return (int) Math.max(0, Math.min(nanos / 1_000_000_000L, MAX_SECONDS));
  }

  /** The sends of one queue, or of all. */
  private static final class SendTimes {
    /**
     * The successes that were invoked later than every one that ended before: only these can be the
     * first to end of those invoked after a failure.
     */
    final LongArrayList succeededInvoked = new LongArrayList();

    final LongArrayList succeededEnded = new LongArrayList();
    final LongArrayList failedInvoked = new LongArrayList();
    final List<Unavailability.Window> hangs = new ArrayList<>();
    long lastEnded = Long.MIN_VALUE;
    final BitSet triedSeconds = new BitSet();
    final BitSet writtenSeconds = new BitSet();

    /** Takes a success; they come in the order of their ends. */
    void succeeded(long invoked, long ended) {
      long waited = Math.max(invoked, lastEnded);
      if (ended - waited >= MIN_HANG_NANOS) {
        hangs.add(new Unavailability.Window(waited, ended));
      }
      lastEnded = ended;
      int size = succeededInvoked.size();
      if (size == 0 || invoked > succeededInvoked.get(size - 1)) {
        succeededInvoked.add(invoked);
        succeededEnded.add(ended);
      }
      writtenSeconds.set(second(ended));
    }

    long bytes() {
      return 24L * succeededInvoked.size() + 12L * failedInvoked.size() + 300;
    }

    Unavailability windows(String key, long endOfLoad) {
      long[] failures = failedInvoked.stream().sorted().toArray();
      List<Unavailability.Window> single = new ArrayList<>(hangs);
      int next = 0;
      for (long failure : failures) {
        while (next < succeededInvoked.size() && succeededInvoked.get(next) <= failure) {
          next++;
        }
        boolean unended = next == succeededInvoked.size();
        long closed = unended ? endOfLoad : Math.min(succeededEnded.get(next), endOfLoad);
        single.add(new Unavailability.Window(failure, Math.max(failure, closed), unended));
      }
      List<Unavailability.Window> windows = joined(single);
      double longest = 0;
      double total = 0;
      for (Unavailability.Window window : windows) {
        double millis = window.nanos() / 1e6;
        longest = Math.max(longest, millis);
        total += millis;
      }
      return new Unavailability(key, longest, total, windows);
    }
  }

  /** Makes one window of those that overlap; the result is in order of time. */
  private static List<Unavailability.Window> joined(List<Unavailability.Window> single) {
    single.sort(Comparator.comparingLong(Unavailability.Window::fromNanos));
    List<Unavailability.Window> windows = new ArrayList<>();
    for (Unavailability.Window window : single) {
      int end = windows.size() - 1;
      Unavailability.Window last = end < 0 ? null : windows.get(end);
      if (last != null && window.fromNanos() <= last.toNanos()) {
        long to = Math.max(window.toNanos(), last.toNanos());
        boolean unended = last.unended() || window.unended();
        windows.set(end, new Unavailability.Window(last.fromNanos(), to, unended));
      } else {
        windows.add(window);
      }
    }
    return windows;
  }

  static final class Meter {

    private final Map<String, SendTimes> byKey = new LinkedHashMap<>();
    private final SendTimes all = new SendTimes();
    private long endOfLoad;

    void take(Op op, int position) {
      if (!op.isWrite() || position != op.completedAt()) {
        return;
      }
      endOfLoad = Math.max(endOfLoad, op.endNanos());
      for (SendTimes sends :
          List.of(byKey.computeIfAbsent(place(op.key()), key -> new SendTimes()), all)) {
        sends.triedSeconds.set(second(op.startNanos()));
        if (op.ok()) {
          sends.succeeded(op.startNanos(), op.endNanos());
        } else {
          sends.failedInvoked.add(op.startNanos());
        }
      }
    }

    /** A register is {@code queue/register}, and only the queue is there for the whole load. */
    private static String place(String named) {
      int slash = named.indexOf('/');
      return slash < 0 ? named : named.substring(0, slash);
    }

    long bytes() {
      return all.bytes() + byKey.values().stream().mapToLong(SendTimes::bytes).sum();
    }

    Availability result() {

      List<Unavailability> found = new ArrayList<>();
      found.add(all.windows("*", endOfLoad));
      byKey.entrySet().stream()
          .sorted(Map.Entry.comparingByKey())
          .forEach(entry -> found.add(entry.getValue().windows(entry.getKey(), endOfLoad)));
      List<Double> writable = new ArrayList<>();
      int first = Math.max(0, all.triedSeconds.nextSetBit(0));
      for (int second = first; second < all.triedSeconds.length(); second++) {
        int at = second;
        long written =
            byKey.values().stream().filter(sends -> sends.writtenSeconds.get(at)).count();
        long tried =
            byKey.values().stream()
                .filter(sends -> sends.triedSeconds.get(at) || sends.writtenSeconds.get(at))
                .count();
        writable.add(tried == 0 ? 0.0 : (double) written / tried);
      }
      return new Availability(found, writable);
    }
  }
}
