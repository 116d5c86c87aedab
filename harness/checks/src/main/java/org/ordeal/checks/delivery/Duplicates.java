package org.ordeal.checks.delivery;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.checks.explanation.RiskInterval;
import org.ordeal.checks.explanation.TimeSpans;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Sighting;

/**
 * Finds the second copies of messages that a broker held back. A broker first delivers such a
 * message to its queue and then stores its progress, so a fault in between makes a copy. It cannot
 * once the broker has gone on delivering for some seconds.
 */
final class Duplicates {

  /**
   * The first sighting of a copy.
   *
   * @param worked seconds so far in which a message came to its topic, on its brokers
   */
  private record Copy(Sighting seen, long worked) {}

  private Duplicates() {}

  /** Reports each message of which the final read returned a second copy. */
  static void report(History history, AnomalyCollector anomalies, AnomalyJudge judge) {
    TimeSpans faults = FaultTimeline.of(history).during(Disruption.FAULT);
    Map<IndexedMessage, Copy> previous = new HashMap<>();
    Set<IndexedMessage> reported = new HashSet<>();
    Map<String, Long> highest = new HashMap<>();
    Map<String, Set<Long>> workingSeconds = new HashMap<>(); // by topic and broker group
    Set<List<Object>> copies = new HashSet<>();
    for (Sighting seen : history.sightings().filter(Sighting::isDirect).toList()) {
      IndexedMessage message = seen.message();
      if (!copies.add(List.of(message, seen.place()))) {
        continue;
      }
      Set<Long> working =
          workingSeconds.computeIfAbsent(
              seen.key().replaceFirst("-\\d+$", ""), any -> new HashSet<>());
      // The final read, or a reader ahead of a shortened queue, sees a copy long after it came.
      boolean inTime = !seen.isFinal() && seen.offset() > highest.getOrDefault(seen.key(), -1L);
      highest.merge(seen.key(), seen.offset(), Math::max);
      if (!faults.overlaps(seen.endNanos(), seen.endNanos())) {
        working.add(seen.endNanos() / GroupModel.SECOND);
      }
      Copy second = new Copy(seen, inTime ? working.size() : -1);
      Copy first =
          history.finalPlaces(message).contains(seen.place())
              ? previous.put(message, second)
              : null;
      if (first == null) {
        continue;
      }
      long sent = history.sends(message).mapToLong(Op::startNanos).min().orElse(0);
      RiskInterval held = Risk.HELD_MESSAGE.during(sent, seen.endNanos());
      long worked = first.worked < 0 ? 0 : (second.worked - first.worked) * GroupModel.SECOND;
      if (!judge.waives(held.and(Risk.DELIVERY_PROGRESS.during(0, worked)))
          && reported.add(message)) {
        long seconds = (seen.endNanos() - first.seen.endNanos()) / GroupModel.SECOND;
        anomalies.add(
            AnomalyKind.DUPLICATE,
            seen.key(),
            "Message %s came to its queue again after %d s, and no fault explains that."
                .formatted(message, seconds),
            AnomalyDetails.of(message.value()),
            first.seen.witness(),
            seen.witness());
      }
    }
  }
}
