package org.ordeal.checks.availability;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.GroupsCheck;
import org.ordeal.checks.delivery.GroupsCheck.GroupCounts;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Results.Unavailability.Window;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.GenericOp;
import org.ordeal.history.typed.Op.SettleOp;

/**
 * The effect of a part of a run on an application. It measures, and judges nothing. Immutable.
 *
 * @param failedSends see {@link AvailabilityCheck#failedSends}
 * @param defaultOutage the longest time without an acknowledgement for a producer with Apache's
 *     defaults; null if none was running
 * @param groups what the check {@code deliveries} has counted, by consumer group; empty unless they
 *     have settled
 */
public record ClientImpact(
    Map<String, Long> failedSends,
    @Nullable Window defaultOutage,
    Map<String, GroupCounts> groups) {

  /** Measures what began to show between two times, in nanoseconds since the start of the run. */
  public static ClientImpact of(History history, long fromNanos, long untilNanos) {
    LongPredicate within = nanos -> fromNanos <= nanos && nanos < untilNanos;
    return new ClientImpact(
        AvailabilityCheck.failedSends(history.range(fromNanos, untilNanos)),
        defaultOutage(history, within),
        history.ok(SettleOp.class).findAny().isEmpty()
            ? Map.of()
            : GroupsCheck.count(history, within));
  }

  /** Returns the sum of one count over all groups. */
  public long sum(ToLongFunction<GroupCounts> count) {
    return groups.values().stream().mapToLong(count).sum();
  }

  private static @Nullable Window defaultOutage(History history, LongPredicate within) {
    Window longest = null;
    Map<String, Long> lastOk =
        new HashMap<>(); // by client node: a lucky one ends no other's outage
    for (Op op :
        history
            .all(GenericOp.class)
            .filter(one -> one.name().equals(LogOperations.DEFAULT_SEND))
            .sorted(Comparator.comparingLong(Op::endNanos))
            .toList()) {
      String client = String.valueOf(op.invocation().value());
      long acknowledged = lastOk.getOrDefault(client, -1L);
      Window gap = new Window(acknowledged, op.endNanos(), !op.ok());
      if (acknowledged >= 0
          && within.test(op.endNanos())
          && (longest == null || gap.nanos() >= longest.nanos())) {
        longest = gap;
      }
      lastOk.put(client, op.ok() ? op.endNanos() : acknowledged);
    }
    return longest;
  }
}
