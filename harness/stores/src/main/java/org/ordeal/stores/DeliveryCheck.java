package org.ordeal.stores;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import java.time.Duration;
import java.util.List;
import java.util.function.LongPredicate;
import org.ordeal.faults.disk.MessageRecords.ParsedRecord;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.stores.StoreMetadata.StoredProgress;
import org.ordeal.stores.StoreReport.StoredAt;
import org.ordeal.stores.TrialOutcome.Started;

/**
 * Compares the timers and delayed messages of a log with those that a trial has delivered.
 *
 * <p>A timer must be delivered by the trial, unless the log has a later copy of it or its
 * cancellation. A copy is an earlier delivery, or the timer's next round if it is beyond the reach
 * of the wheel. A delayed message must be delivered unless its level's progress has passed it.
 */
final class DeliveryCheck {
  private static final String TIMER_QUEUE = TimerScan.TOPIC + "/0";

  /** Bounds the memory: timers that are open at one position of the log. */
  private static final int MAX_OPEN = 500_000;

  /** With the default precision, a start skips the slots that are older than this. */
  private static final Duration WHEEL_REACH = Duration.ofDays(7);

  /** A sound wheel takes a timer from its queue within this time. */
  private static final long TAKE_MILLIS = 10_000;

  private record OpenTimer(long offset, long position, int size, long dueMillis) {}

  private final StoreScan store;
  private final Started trial;
  private final ListMultimap<String, OpenTimer> open = LinkedListMultimap.create();

  DeliveryCheck(StoreScan store, Started trial) {
    this.store = store;
    this.trial = trial;
  }

  /** Takes the next record of the log. */
  void accept(ParsedRecord message, long position) {
    if (message.topic().equals(StoreMetadata.DELAYS)) {
      long next = store.metadata.offsetOf(StoredProgress.ofDelays(message.queue(), 0));
      if (message.offset() >= next && isHeldBack(message)) {
        store.found.add(DamageKind.UNDELIVERED_MESSAGE, message, position);
      }
    } else if (message.topic().equals(TimerScan.TOPIC) || !open.isEmpty()) {
      acceptTimer(message, position);
    }
  }

  /** A message that its own queue does not serve has been reported already. */
  private boolean isHeldBack(ParsedRecord message) {
    String queue = DamageTally.queueOf(message);
    return trial.serves(queue, message.offset()) && !trial.delivers(queue, message.offset());
  }

  private void acceptTimer(ParsedRecord message, long position) {
    String due = message.property("TIMER_OUT_MS");
    if (due.isEmpty()) {
      return;
    }
    String cancelled = message.property("TIMER_DEL_UNIQKEY");
    if (!cancelled.isEmpty()) {
      // Newer releases write TOPIC+KEY.
      open.removeAll(cancelled.substring(cancelled.indexOf('+') + 1));
      return;
    }
    String id = message.property("UNIQ_KEY");
    String key = id.isEmpty() ? "@" + due : id;
    List<OpenTimer> earlier = open.get(key);
    boolean isTimer = message.topic().equals(TimerScan.TOPIC);
    if (!earlier.isEmpty() && (!isTimer || !message.property("TIMER_ROLL_TIMES").isEmpty())) {
      earlier.removeFirst();
    }
    if (isTimer && isHeldBack(message)) {
      if (open.size() < MAX_OPEN) {
        earlier.add(
            new OpenTimer(message.offset(), position, message.size(), StoreMetadata.number(due)));
      } else {
        store.found.unread.add("commitlog (more than %,d timers at once)".formatted(MAX_OPEN));
      }
    }
  }

  /**
   * Reports the timers that are left.
   *
   * @param excused takes the time at which a timer was due, and tells whether its delivery may be
   *     in a part of the log that this store lacks
   */
  void finish(LongPredicate excused) {
    OpenTimer first = null;
    for (var timer : open.entries()) {
      OpenTimer left = timer.getValue();
      if (!excused.test(left.dueMillis)) {
        first = first == null ? left : first;
        String id = timer.getKey().matches("\\w{1,64}") ? timer.getKey() : "";
        store.found.add(
            DamageKind.UNDELIVERED_MESSAGE,
            TIMER_QUEUE,
            new StoredAt(left.offset, left.position, id));
      }
    }
    if (first != null) {
      store.found.notes.add(
          "The first undelivered timer is at offset %d (log position %d), and has %d bytes. %s"
              .formatted(first.offset, first.position, first.size, cause(first)));
    } else if (store.source.properties().isEmpty() && hadStopped()) {
      store.found.doubts.add(
          "The wheel had stopped taking timers at offset %d. It takes them with the default settings; give the broker's property file to try yours."
              .formatted(store.takenTimers));
    }
    if (!trial.error().isEmpty()
        && store.found.damages.containsKey(DamageKind.UNDELIVERED_MESSAGE)) {
      store.found.notes.add("The broker logs \"%s\".".formatted(trial.error()));
    }
  }

  private String cause(OpenTimer timer) {
    String limit = "Before 5.5.1, the wheel takes no timer above maxMessageSize plus 100 bytes.";
    if (timer.offset >= store.takenTimers && hadStopped()) {
      return "The wheel had stopped taking timers there. " + limit;
    }
    return timer.dueMillis < trial.startMillis() - WHEEL_REACH.toMillis()
        ? "It is overdue by more than 7 days, and a start skips such timers."
        : limit;
  }

  private boolean hadStopped() {
    QueueScan queue = store.queues.get(TIMER_QUEUE);
    return queue != null
        && store.takenTimers < queue.end
        && store
            .recordOf(TIMER_QUEUE, queue.at(store.takenTimers).position())
            .filter(timer -> timer.storedMillis() + TAKE_MILLIS < store.timersReadMillis)
            .isPresent();
  }
}
