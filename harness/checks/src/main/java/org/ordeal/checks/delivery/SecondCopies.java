package org.ordeal.checks.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.checks.delivery.ReceivedOffsets.Place;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * Bounds the second copies of messages that a broker held back. A broker first delivers such a
 * message to its queue and then stores its progress, so a fault in between makes a copy. It cannot
 * once the broker has gone on delivering for {@link #STORED_AFTER} seconds. Not thread-safe.
 */
final class SecondCopies {
  /** A system that stores its progress at longer intervals, as Apache RocketMQ, declares that. */
  private static final int STORED_AFTER = 5;

  /** Seconds for which a healed fault may still disturb a broker. */
  private static final int AFTERMATH = 15;

  /**
   * The first sighting of a copy.
   *
   * @param worked seconds so far in which a message came to its topic, on its brokers
   */
  private record Copy(Place place, Operation read, long worked) {}

  private final Disturbances faults = new Disturbances();
  private final Map<String, Long> sent = new HashMap<>();
  private final Map<String, List<Copy>> copies = new LinkedHashMap<>();
  private final Map<String, Long> highest = new HashMap<>();

  /** By topic and broker group. */
  private final Map<String, Set<Long>> workingSeconds = new HashMap<>();

  /** Takes the next event of the history. */
  void take(Operation event) {
    if (event.byNemesis()) {
      faults.take(event);
    } else if (LogOperations.appends(event.f()) && event.value() instanceof String value) {
      sent.putIfAbsent(value, event.time());
    } else if ((event.f().equals(LogOperations.POLL) || event.f().equals(LogOperations.DRAIN))
        && event.value() instanceof List<?> pairs) {
      pairs.forEach(pair -> seen(event, pair));
    }
  }

  private void seen(Operation read, Object entry) {
    String value = DeliveryHistory.valueOf(entry);
    if (value == null || !(((List<?>) entry).get(0) instanceof Long offset)) {
      return;
    }
    Place place = new Place(String.valueOf(read.key()), offset);
    List<Copy> own = copies.computeIfAbsent(value, any -> new ArrayList<>(1));
    if (own.stream().noneMatch(copy -> copy.place.equals(place))) {
      Set<Long> working =
          workingSeconds.computeIfAbsent(
              place.queue().replaceFirst("-\\d+$", ""), any -> new HashSet<>());
      // A drain, or a reader that was ahead of a shortened queue, sees a copy long after it came.
      boolean inTime =
          read.f().equals(LogOperations.POLL) && offset > highest.getOrDefault(place.queue(), -1L);
      highest.merge(place.queue(), offset, Math::max);
      if (!faults.within(read.time(), read.time())) {
        working.add(read.time() / GroupModel.SECOND);
      }
      own.add(new Copy(place, read.withValue(List.of(entry)), inTime ? working.size() : -1));
    }
  }

  /**
   * Reports each message with a copy that no fault explains.
   *
   * @param stored by value: the places that the drain has returned
   */
  void report(Map<String, Set<Place>> stored, DeliveryAnomalies anomalies) {
    copies.forEach(
        (value, all) -> {
          all.removeIf(copy -> !stored.getOrDefault(value, Set.of()).contains(copy.place));
          for (int i = 1; i < all.size(); i++) {
            Copy first = all.get(i - 1);
            Copy second = all.get(i);
            long from = sent.getOrDefault(value, 0L) - AFTERMATH * GroupModel.SECOND;
            if (!faults.within(from, second.read.time())
                || (first.worked >= 0 && second.worked - first.worked > STORED_AFTER)) {
              String summary =
                  "Message %s came to its queue again after %d s, and no fault explains that."
                      .formatted(
                          value, (second.read.time() - first.read.time()) / GroupModel.SECOND);
              anomalies.add(
                  AnomalyKind.DUPLICATE,
                  second.read.key(),
                  summary,
                  AnomalyDetails.of(value),
                  first.read,
                  second.read);
              return;
            }
          }
        });
  }
}
