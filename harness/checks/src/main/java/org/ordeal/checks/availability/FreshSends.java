package org.ordeal.checks.availability;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.typed.Op.SendOp;

/**
 * Finds a feature that a queue has not accepted since the last fault. No other feature or queue
 * vouches for it. For one thread.
 */
final class FreshSends {
  /** Expected sends from which none at all is no chance: its probability is below 1 in 100,000. */
  private static final int EXPECTED = 12;

  private final long healedNanos;
  private final Map<String, Long> before = new TreeMap<>();
  private final long recoveredNanos;

  /** By kind: when the last such send since the healing ended. */
  private final Map<String, Long> refused = new TreeMap<>();

  private final Map<String, Long> accepted = new HashMap<>();
  private long allBefore;
  private long allAfter;

  FreshSends(long healedNanos, long recoveredNanos) {
    this.recoveredNanos = recoveredNanos;
    this.healedNanos = healedNanos;
  }

  /** Takes a completed send; {@code serving} says that the recovered cluster takes other sends. */
  void take(SendOp send, Feature feature, boolean serving) {
    List<String> kinds = List.of(feature.label(), feature.label() + " of " + send.key());
    // The messages of a batch are no independent samples.
    long samples = feature == Feature.BATCHES ? 0 : 1;
    if (send.ok() && send.endNanos() <= healedNanos) {
      kinds.forEach(kind -> before.merge(kind, samples, Long::sum));
      allBefore += samples;
    } else if (send.ok()) {
      kinds.forEach(kind -> accepted.put(kind, send.endNanos()));
      allAfter += samples;
    } else if (serving && send.startNanos() > healedNanos) {
      kinds.forEach(kind -> refused.put(kind, send.startNanos()));
    }
  }

  /**
   * Names a kind that was refused, or is absent although it was frequent. A success from before
   * both the refusal and the recovery vouches for nothing.
   */
  Optional<String> missing() {
    Stream<String> frequent =
        before.keySet().stream()
            .filter(kind -> before.getOrDefault(kind, 0L) * allAfter > EXPECTED * allBefore);
    return Stream.concat(refused.keySet().stream(), frequent)
        .filter(
            kind ->
                accepted.getOrDefault(kind, -1L)
                    < Math.min(refused.getOrDefault(kind, 0L), recoveredNanos))
        .findFirst()
        .map(
            "With no fault active, the cluster acknowledged other messages, but no %s."::formatted);
  }
}
