package org.ordeal.broker.delay;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Messages that wait for an exact time, by that time and by their offset in the timer queue. For
 * one thread.
 */
final class PendingTimers {
  record Timer(long dueMillis, long offset) {}

  private static final int FEW = 1000;
  private static final int WIDE = 100_000_000;

  private final long base;
  private final BitSet waiting = new BitSet();

  /** Holds some that do not wait any more; they are dropped when their time comes. */
  private final PriorityQueue<Timer> byTime =
      new PriorityQueue<>(
          Comparator.comparingLong(Timer::dueMillis).thenComparingLong(Timer::offset));

  private long next;
  private int size;

  /**
   * @param base the offset of the first message that may be added
   */
  PendingTimers(long base) {
    this.base = base;
    this.next = base;
  }

  /** Adds the message with the next offset. */
  void add(long dueMillis) {
    waiting.set(index(next));
    size++;
    byTime.add(new Timer(dueMillis, next++));
  }

  private int index(long offset) {
    return Math.toIntExact(offset - base);
  }

  /** Passes over messages that are not there any more. */
  void skipTo(long offset) {
    next = Math.max(next, offset);
  }

  /** Returns the offset that is added next. */
  long next() {
    return next;
  }

  /** Returns whether so many were added that others should take their place, to save memory. */
  boolean isWide() {
    return next - base > WIDE;
  }

  boolean waits(long offset) {
    return offset >= base && offset < next && waiting.get(index(offset));
  }

  /** Takes note that a message was delivered, recalled or moved. */
  void remove(long offset) {
    if (waits(offset)) {
      waiting.clear(index(offset));
      size--;
      if (byTime.size() > FEW + size + size / 4) {
        byTime.removeIf(timer -> !waits(timer.offset));
      }
    }
  }

  int size() {
    return size;
  }

  /** Returns the lowest offset that waits; {@link #next()} where none does. */
  long oldest() {
    var found = waiting.nextSetBit(0);
    return found < 0 ? next : base + found;
  }

  /** Returns the lowest offsets that wait. */
  List<Long> oldest(int max) {
    return waiting.stream().limit(max).mapToObj(index -> base + index).toList();
  }

  /** Takes messages whose time has come, the earliest first; they wait until removed. */
  List<Timer> takeDue(long nowMillis, int max) {
    var due = new ArrayList<Timer>();
    while (due.size() < max && !byTime.isEmpty() && byTime.element().dueMillis <= nowMillis) {
      var timer = byTime.remove();
      if (waits(timer.offset)) {
        due.add(timer);
      }
    }
    return due;
  }

  /** Gives back what {@link #takeDue} has given, to be taken again. */
  void putBack(List<Timer> timers) {
    byTime.addAll(timers);
  }
}
