package org.ordeal.stores;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.text.Plurals;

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
  static final String TOPIC = "rmq_sys_wheel_timer";
  private static final int ENTRY_BYTES = 52;
  private static final int SLOT_BYTES = 32;
  private static final int END_OF_FILE = 0xBBCCDDEE ^ (1880681586 + 8);

  private TimerScan() {}

  static void check(StoreScan store) {
    ByteBuffer checkpoint =
        NumberedFiles.fill(ByteBuffer.allocate(24), store.root.resolve("config/timercheck"), 0);
    long deliveredMillis = checkpoint.getLong(0);
    NumberedFiles log = new NumberedFiles(store.root.resolve("timerlog"), 1_000 * ENTRY_BYTES);
    long end = log.start();
    while (end < log.end()) {
      ByteBuffer entry = log.read(end, ENTRY_BYTES);
      if (entry.getInt(12) == END_OF_FILE) {
        end = Math.max(end + 1, log.endOfFile(end));
      } else if (entry.getInt(0) == ENTRY_BYTES) {
        if (entry.getLong(4) >= end && entry.getLong(16) + entry.getInt(24) >= deliveredMillis) {
          store.found.add(
              DamageKind.BROKEN_TIMERS,
              "timerlog has a loop, which stops all timers; the log keeps their messages");
        }
        end += ENTRY_BYTES;
      } else {
        break;
      }
    }
    // Without any entry, a start believes the checkpoint and does not read the timers again.
    if (end == log.start()
        && checkpoint.getLong(8) > end
        && store.lastDueMillis > deliveredMillis) {
      store.found.add(DamageKind.BROKEN_TIMERS, "timerlog is gone, and timers are pending");
    }
    if (!store.running) {
      store.metadata.progress.add(
          new StoreMetadata.StoredProgress("config/timercheck", TOPIC, 0, checkpoint.getLong(16)));
      checkWheel(store, end, deliveredMillis);
    }
  }

  /** A start corrects only the slots of which the timer log still has an entry. */
  private static void checkWheel(StoreScan store, long logEnd, long deliveredMillis) {
    Path wheel = store.root.resolve("timerwheel");
    ByteBuffer slots = ByteBuffer.allocate(2_048 * SLOT_BYTES);
    long timers = 0;
    for (long from = 0; from < wheel.toFile().length(); from += slots.capacity()) {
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
