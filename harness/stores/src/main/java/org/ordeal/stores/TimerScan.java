package org.ordeal.stores;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.text.Plurals;
import org.ordeal.stores.trial.DeliveryStamp;

/**
 * Checks the timers of 5.x that are not delivered yet. Each slot of the wheel names a chain of
 * entries in the timer log, which must lead backwards.
 *
 * <pre>
 *   entry  0 size | 4 previous entry | 12 magic | 16 written (ms) | 24 delay (ms) | 28 log position
 *   slot   0 due (s) | 8 first entry | 16 last entry | 24 count
 * </pre>
 */
final class TimerScan {
  static final String TOPIC = DeliveryStamp.TIMERS;
  private static final int ENTRY_BYTES = 52;
  private static final int SLOT_BYTES = 32;
  private static final int END_OF_FILE = 0xBBCCDDEE ^ (1880681586 + 8);

  /** The bit of the magic number of an entry that cancels a timer. */
  private static final int CANCELS = 1 << 2;

  /** A broker saves its checkpoint at least once in this time. */
  private static final long SAVE_MILLIS = 20_000;

  private final StoreScan store;
  private final NumberedFiles log;
  private final ByteBuffer checkpoint;

  /** The time up to which timers are delivered; 0 without a checkpoint. */
  private final long deliveredMillis;

  private long repeated;

  private TimerScan(StoreScan store) {
    this.store = store;
    log = openLog(store.root);
    log.expect(store.inventory.sizes.getOrDefault(FileInventory.SizedPart.TIMER_LOG, 0L));
    checkpoint =
        NumberedFiles.fill(ByteBuffer.allocate(24), store.root.resolve("config/timercheck"), 0);
    deliveredMillis = checkpoint.getLong(0);
  }

  static NumberedFiles openLog(Path root) {
    return new NumberedFiles(List.of(root.resolve("timerlog")), 1_000 * ENTRY_BYTES);
  }

  static void check(StoreScan store) {
    new TimerScan(store).run();
  }

  private void run() {
    long end = readLog();
    if (repeated > 0) {
      store.found.add(
          DamageKind.LOST_PROGRESS,
          "config/timercheck has no progress: the broker delivers up to %s again"
              .formatted(Plurals.counted(repeated, "timer")));
    }
    if (end == log.start()
        && checkpoint.getLong(8) > end
        && store.lastDueMillis > deliveredMillis) {
      store.found.add(DamageKind.BROKEN_TIMERS, "timerlog is gone, and timers are pending");
    }
    if (store.needsWheel && NumberedFiles.list(store.root, "timerwheel*").isEmpty()) {
      store.found.add(DamageKind.BROKEN_TIMERS, "timerwheel is gone, and timers are pending");
    }
    if (!store.running) {
      checkWheel(end);
    }
    store.takenTimers = nextOffset();
    store.timersReadMillis = deliveredMillis;
    store.metadata.add(new StoreMetadata.StoredProgress("timers", TOPIC, 0, store.takenTimers));
  }

  /** Returns the next offset that the wheel takes from its queue. */
  private long nextOffset() {
    QueueScan queue = store.queues.get(TOPIC + "/0");
    long saved = checkpoint.getLong(16);
    if (store.running) {
      // The checkpoint was read last, and has moved on.
      saved = Math.min(saved, queue == null ? 0 : queue.nextOffset);
    }
    return deliveredMillis == 0 && queue != null && queue.checked
        ? Math.max(saved, queue.firstOffset)
        : saved;
  }

  /** Returns the end of the timer log. */
  private long readLog() {
    long end = log.start();
    while (end < log.end()) {
      ByteBuffer entry = log.read(end, ENTRY_BYTES);
      if (entry.getInt(12) == END_OF_FILE) {
        end = Math.max(end + 1, log.endOfFile(end));
      } else if (entry.getInt(0) == ENTRY_BYTES) {
        accept(entry, end);
        end += ENTRY_BYTES;
      } else {
        break;
      }
    }
    return end;
  }

  private void accept(ByteBuffer entry, long position) {
    long dueMillis = entry.getLong(16) + entry.getInt(24);
    boolean deleted = entry.getLong(28) < store.start;
    if (dueMillis < deliveredMillis) {
      return;
    }
    if (entry.getLong(4) >= position) {
      store.found.add(
          DamageKind.BROKEN_TIMERS,
          "timerlog has a loop, which stops all timers; the log keeps their messages");
    }
    if (deliveredMillis == 0) {
      // The wheel takes its whole queue again, so the queue counts its timers.
      repeated += !deleted && dueMillis < store.newestMillis - SAVE_MILLIS ? 1 : 0;
    } else if ((entry.getInt(12) & CANCELS) == 0) {
      if (deleted) {
        store.expiredTimers++;
      } else if (store.isBroken(entry.getLong(28))) {
        store.blockedTimers++;
      } else {
        store.pendingTimers++;
      }
      store.needsWheel |= log.endOfFile(position) <= checkpoint.getLong(8) - log.fileBytes;
    }
  }

  /** A start corrects only the slots of which the timer log still has an entry. */
  private void checkWheel(long logEnd) {
    Path wheel = store.root.resolve("timerwheel");
    ByteBuffer slots = ByteBuffer.allocate(2_048 * SLOT_BYTES);
    long timers = 0;
    for (long from = 0;
        from < Math.min(wheel.toFile().length(), FileInventory.WHEEL_BYTES);
        from += slots.capacity()) {
      NumberedFiles.fill(slots.clear(), wheel, from);
      for (int at = 0; at < slots.limit(); at += SLOT_BYTES) {
        if (slots.getLong(at) >= deliveredMillis / 1_000 && slots.getLong(at + 8) >= logEnd) {
          timers += Math.max(0, slots.getInt(at + 24));
        }
      }
    }
    if (timers > 0) {
      store.found.add(
          DamageKind.BROKEN_TIMERS,
          "timerwheel has %s beyond the end of timerlog"
              .formatted(Plurals.counted(timers, "timer")));
    }
  }
}
