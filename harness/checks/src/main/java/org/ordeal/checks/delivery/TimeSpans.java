package org.ordeal.checks.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Stretches of time in which something happened, in nanoseconds. Not thread-safe. */
class TimeSpans {

  private record Span(long from, long to) {}

  private final List<Span> ended = new ArrayList<>();
  private final Map<Object, Span> open = new HashMap<>();

  void begin(Object id, long nanos) {
    open.putIfAbsent(id, new Span(nanos, Long.MAX_VALUE));
  }

  /** Ends a stretch; one that has not begun is a moment. */
  void end(Object id, long nanos) {
    Span begun = open.remove(id);
    add(begun == null ? nanos : begun.from, nanos);
  }

  /** Adds a stretch that ends no earlier than those before. */
  void add(long from, long to) {
    long start = from;
    while (!ended.isEmpty() && ended.get(ended.size() - 1).to >= start) {
      start = Math.min(start, ended.remove(ended.size() - 1).from);
    }
    ended.add(new Span(start, to));
  }

  /** Returns whether one began by {@code to} and lasted until {@code from}. */
  boolean within(long from, long to) {
    return Stream.concat(ended.stream(), open.values().stream())
        .anyMatch(span -> span.from <= to && span.to >= from);
  }

  /** Returns how many periods of a length begin in the stretches, between two times. */
  long periods(long from, long to, long length) {
    return Stream.concat(ended.stream(), open.values().stream())
        .filter(span -> span.from <= to && span.to >= from)
        .mapToLong(span -> 1 + (Math.min(to, span.to) - Math.max(from, span.from)) / length)
        .sum();
  }

  /** Returns whether one has begun by a time. */
  boolean before(long nanos) {
    return within(Long.MIN_VALUE, nanos);
  }
}
