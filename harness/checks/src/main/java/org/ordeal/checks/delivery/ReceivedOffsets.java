package org.ordeal.checks.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.checks.explanation.Disappearance;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.Subscription;

/**
 * Finds offsets at which a consumer received one message and a later read another. A consumer that
 * has passed such an offset never gets the second one, although every queue has it in the end.
 *
 * <p>Pops are left out: a message that comes again has an offset of another queue. Not thread-safe.
 */
final class ReceivedOffsets {

  /** One message in the answer to a read, and the position of that answer in the history. */
  record Sighting(String value, Operation read, long position) {}

  /** Two messages at one offset, in the order in which they were read. */
  record Conflict(long offset, Sighting first, Sighting second) {

    Disappearance disappearance() {
      // A log has a message that was held back twice, and a reading does not tell which copy is
      // left.
      boolean held = MessageType.of(first.read.key()).isHeld();
      long seen = first.position;
      return new Disappearance(seen, seen, seen, second.position, held ? null : first.value);
    }
  }

  record Place(String queue, long offset) {}

  private final Map<Place, Sighting> received = new HashMap<>();
  private final List<Conflict> conflicts = new ArrayList<>();

  /** Takes the next event of the history. */
  void take(Operation operation, long position) {
    if (operation.type() == OperationType.OK && operation.value() instanceof List<?> value) {
      switch (operation.f()) {
        case LogOperations.POLL, LogOperations.DRAIN ->
            value.forEach(message -> see(operation, message, position));
        case DeliveryOperations.CONSUME -> see(operation, value, position);
        default -> {}
      }
    }
  }

  private void see(Operation read, Object message, long position) {
    if (message instanceof List<?> pair
        && pair.size() == 2
        && pair.get(0) instanceof Number offset
        && offset.longValue() >= 0
        && pair.get(1) instanceof String value) {
      Place place = new Place(Subscription.placeOf(read.key()), offset.longValue());
      Sighting now = new Sighting(value, read.withValue(List.of(pair)), position);
      // Drains are compared with each other as replicas.
      Sighting before =
          read.f().equals(LogOperations.DRAIN) ? received.remove(place) : received.put(place, now);
      if (before != null && !before.value.equals(value)) {
        conflicts.add(new Conflict(place.offset, before, now));
      }
    }
  }

  List<Conflict> conflicts() {
    return List.copyOf(conflicts);
  }
}
