package org.ordeal.checks.delivery;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * Finds messages that the broker held back and then delivered to a wrong place. Not thread-safe.
 */
final class Destinations {

  /** Topic, broker and number. A queue with another name does not tell its topic. */
  private static final Pattern QUEUE = Pattern.compile(".+-.+-\\d+");

  private final Map<Object, Operation> sends = new HashMap<>();
  private final DeliveryAnomalies anomalies;

  /** Tests the key of a send and the key of a read. */
  private final BiPredicate<String, String> fits;

  private Destinations(DeliveryAnomalies anomalies, BiPredicate<String, String> fits) {
    this.anomalies = anomalies;
    this.fits = fits;
  }

  /** Returns a check for sends whose key is a queue. */
  static Destinations ofQueues(DeliveryAnomalies anomalies) {
    return new Destinations(anomalies, String::equals);
  }

  /** Returns a check for sends whose key is a topic, of which the client chooses the queue. */
  static Destinations ofTopics(DeliveryAnomalies anomalies) {
    return new Destinations(
        anomalies,
        (topic, queue) -> (queue + "-").startsWith(topic + "-") || !QUEUE.matcher(queue).matches());
  }

  /** Takes the next event of a client, and reports each misdelivered message once. */
  void take(Operation event) {
    if (LogOperations.appends(event.f())
        && event.type() == OperationType.INVOKE
        && event.value() instanceof String value) {
      sends.put(value, event);
    }
    boolean read = event.f().equals(LogOperations.POLL) || event.f().equals(LogOperations.DRAIN);
    if (read && event.type() == OperationType.OK && event.value() instanceof List<?> pairs) {
      for (Object entry : pairs) {
        if (entry instanceof List<?> pair && pair.size() == 2) {
          compare(event, pair);
        }
      }
    }
  }

  private void compare(Operation read, List<?> pair) {
    Object value = pair.get(1);
    Operation send = sends.get(value);
    if (send == null
        || send.key() == null
        || read.key() == null
        || fits.test(send.key(), read.key())) {
      return;
    }
    sends.remove(value);
    anomalies.add(
        AnomalyKind.UNEXPECTED,
        read.key(),
        "Message %s was sent to %s and delivered to %s.".formatted(value, send.key(), read.key()),
        AnomalyDetails.of(value),
        send,
        read.withValue(List.of(pair)));
  }
}
