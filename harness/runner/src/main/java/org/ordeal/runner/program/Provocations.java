package org.ordeal.runner.program;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.ordeal.history.NodeKind;
import org.ordeal.verdict.program.WireEvent.WireSource;

/**
 * Decides which sends go wrong, so that a program's handling of errors and duplicates runs in every
 * event. Each producer goes through the {@link SendFate}s in order. Thread-safe.
 */
final class Provocations {
  /** The things that happen to sends in production, each for a time from its first send. */
  enum SendFate {
    /** The broker stores the message, and its answer is lost. */
    UNANSWERED(0),
    /** The answer of a broker that cannot write. It outlasts the retries of a client library. */
    REFUSED(5),
    /**
     * The message is stored twice, as when a library repeats a send whose answer was lost. The
     * one-way request that ends its transaction is lost.
     */
    REPEATED(2),
    NORMAL(0);

    private final long nanos;

    SendFate(int seconds) {
      nanos = Duration.ofSeconds(seconds).toNanos();
    }
  }

  private record FateUntil(SendFate fate, long nanos) {}

  /** Ids of the half messages that stay open until the program answers a broker's check. */
  final Set<String> unchecked = ConcurrentHashMap.newKeySet();

  /** Ids of the half messages whose commit the links have dropped. */
  final Set<String> lostCommits = ConcurrentHashMap.newKeySet();

  /** The client nodes whose sends are all refused, and whether one has been. */
  final Map<String, Boolean> refused = new ConcurrentHashMap<>();

  private final Map<String, FateUntil> producers = new HashMap<>();
  private final LongSupplier clock;
  private boolean active;
  private long answerDueNanos;

  Provocations(LongSupplier clock) {
    this.clock = clock;
  }

  /** Begins anew for every producer, or ends. */
  synchronized void setActive(boolean wanted) {
    active = wanted;
    producers.clear();
  }

  /** Returns whether all producers that have sent since the beginning have had every fate. */
  synchronized boolean complete() {
    return !producers.isEmpty()
        && producers.values().stream().allMatch(one -> one.fate == SendFate.NORMAL);
  }

  /**
   * Returns how long the next answer to a send must wait, up to 1 s. Like a busy broker, this holds
   * producers without a rate of their own to 200 sends a second, which Ordeal can record.
   */
  synchronized long answerDelayNanos() {
    long second = Duration.ofSeconds(1).toNanos();
    long now = clock.getAsLong();
    answerDueNanos = Math.clamp(answerDueNanos + second / 200, now - second, now + second);
    return Math.max(0, answerDueNanos - now);
  }

  synchronized SendFate next(WireSource source, String topic) {
    for (String client : refused.keySet()) {
      if (client.equals(source.client()) || NodeKind.PROXY.names(source.client())) {
        refused.replace(client, true);
        return SendFate.REFUSED;
      }
    }
    if (!active) {
      return SendFate.NORMAL;
    }
    long now = clock.getAsLong();
    FateUntil last = producers.get(source.producerOf(topic));
    if (last != null && now < last.nanos) {
      return last.fate;
    }
    SendFate fate =
        switch (last == null ? null : last.fate) {
          case null -> SendFate.UNANSWERED;
          case UNANSWERED -> SendFate.REFUSED;
          case REFUSED -> SendFate.REPEATED;
          case REPEATED, NORMAL -> SendFate.NORMAL;
        };
    producers.put(source.producerOf(topic), new FateUntil(fate, now + fate.nanos));
    return fate;
  }
}
