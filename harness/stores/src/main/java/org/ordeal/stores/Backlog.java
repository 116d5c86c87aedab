package org.ordeal.stores;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;
import org.ordeal.history.text.Plurals;

/**
 * The messages of one queue that one consumer has not taken yet. All counts are of messages.
 *
 * @param consumer {@code group NAME}, {@code delay level N} or {@code timers}
 * @param queue {@code TOPIC/QUEUE}
 * @param offset the next offset that it takes
 * @param waiting still in the store, and served
 * @param blocked not served, or not at their offsets, because of damage
 * @param gone deleted with their log files
 * @param skipped future messages that it passes over, since its offset is beyond the queue's end
 */
public record Backlog(
    String consumer,
    String queue,
    long offset,
    long waiting,
    long blocked,
    long gone,
    long skipped) {

  boolean isHarmed() {
    return blocked > 0 || gone > 0 || skipped > 0;
  }

  /** Returns the sums of some queues, such as "3 messages waiting, 2 gone". */
  static String describe(Collection<Backlog> queues) {
    List<String> parts = new ArrayList<>();
    parts.add(Plurals.counted(sum(queues, Backlog::waiting), "message") + " waiting");
    addIfAny(parts, "%d blocked by damage", sum(queues, Backlog::blocked));
    addIfAny(parts, "%d gone", sum(queues, Backlog::gone));
    addIfAny(parts, "may skip the next %d", sum(queues, Backlog::skipped));
    return String.join(", ", parts);
  }

  static long sum(Collection<Backlog> queues, ToLongFunction<Backlog> count) {
    return queues.stream().mapToLong(count).sum();
  }

  private static void addIfAny(List<String> parts, String format, long count) {
    if (count > 0) {
      parts.add(format.formatted(count));
    }
  }
}
