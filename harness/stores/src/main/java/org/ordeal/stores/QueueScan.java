package org.ordeal.stores;

import java.util.Optional;
import org.ordeal.faults.disk.MessageRecords.ParsedRecord;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.stores.StoreReport.StoredAt;
import org.ordeal.stores.TrialOutcome.Started;

/**
 * Merges one consume queue with the records of the log; both are in the order of their positions.
 * An entry has a position (8 bytes), a size (4) and the hash of a tag (8).
 */
final class QueueScan {
  static final int ENTRY_BYTES = 20;

  /** The size in the entries that fill a file up to the first message of its queue. */
  static final int FILLER = Integer.MAX_VALUE;

  record QueueSlot(long position, int size, long tag) {
    boolean isMessage() {
      return size > 0 && size != FILLER;
    }
  }

  final String topic;

  /** {@code TOPIC/QUEUE}. */
  final String name;

  /** False for the queues of a deleted topic. */
  final boolean checked;

  /** The end in the log of the last entry's message. */
  final long dispatched;

  /** The offset that the next message gets after a start; complete after {@link #finish}. */
  long nextOffset;

  long firstMillis = Long.MAX_VALUE;
  long firstOffset = Long.MAX_VALUE;

  /** True if the log still has messages of a deleted topic of the same name. */
  boolean recreated;

  /** The position of the message at offset 0, if the queue still has it; else 0. */
  long origin;

  final NumberedFiles entries;
  private final StoreScan store;

  /** The first blank entry of the last three files, where {@code ConsumeQueue.recover} stops. */
  final long end;

  /** The entries beyond the end of the log; set by {@link #finish}. */
  long droppedEntries;

  /** False if a broker rightly serves only some of the messages. */
  private final boolean complete;

  private long cursor;
  private long lastOffset = -1;

  QueueScan(StoreScan store, String topic, String name, NumberedFiles entries) {
    this.store = store;
    this.topic = topic;
    this.name = name;
    this.entries = entries;
    checked = store.metadata.hasQueueFiles(topic, true);
    complete = !store.metadata.isCompacted(topic);
    cursor = entries.start() / ENTRY_BYTES;
    long offset = entries.startOfLast(3) / ENTRY_BYTES;
    long reached = 0;
    for (QueueSlot one = at(offset); one.position >= 0 && one.size > 0; one = at(offset)) {
      reached = one.size == FILLER ? 0 : one.position + one.size;
      offset = Math.max(offset + 1, entries.skipGap((offset + 1) * ENTRY_BYTES) / ENTRY_BYTES);
    }
    end = offset;
    dispatched = reached;
  }

  int number() {
    return Integer.parseInt(name.substring(name.lastIndexOf('/') + 1));
  }

  /** Looks the first message up, once the log can be read. */
  void findOrigin() {
    QueueSlot first = at(0);
    boolean intact =
        end > 0
            && first.isMessage()
            && store
                .recordOf(name, first.position)
                .filter(one -> one.offset() == 0 && one.size() == first.size)
                .isPresent();
    origin = intact ? first.position : 0;
  }

  QueueSlot at(long offset) {
    long at = offset * ENTRY_BYTES;
    return new QueueSlot(entries.getLong(at), entries.getInt(at + 8), entries.getLong(at + 12));
  }

  /** Takes the next record of this queue. */
  void accept(ParsedRecord message, long position) {
    if (position < origin) {
      recreated = true;
      return;
    }
    long offset = message.offset();
    QueueSlot found = offset < end ? at(offset) : new QueueSlot(0, 0, 0);
    // Delays keep a time in place of the hash, and extended queues an address.
    boolean hashed = !topic.equals(StoreMetadata.DELAYS) && found.tag > Long.MIN_VALUE / 2;
    long tag =
        hashed && !StoreScan.isTorn(message) ? message.property("TAGS").hashCode() : found.tag;
    if (found.size == message.size()
        && isPartOf(found.position, position)
        && (offset >= cursor || found.position == position)) {
      passOver(offset, Long.MAX_VALUE);
      cursor = Math.max(cursor, offset + 1);
      if (found.position != position || found.tag != tag) {
        store.found.add(
            isPartOf(found.tag, tag) ? DamageKind.TORN_ENTRY : DamageKind.WRONG_ENTRY,
            message,
            position);
      } else if (isWithheld(offset)) {
        reportUnserved(message, position);
      }
    } else {
      mismatch(message, position, found);
    }
    firstOffset = Math.min(firstOffset, offset);
    lastOffset = offset;
  }

  /** Pages and sectors end between the halves of a number, or between numbers. */
  private static boolean isPartOf(long found, long right) {
    return found == right
        || found == 0
        || found == right >>> 32 << 32
        || found == right << 32 >>> 32;
  }

  private void mismatch(ParsedRecord message, long position, QueueSlot found) {
    long offset = message.offset();
    boolean blank = found.size == 0 || found.size == FILLER;
    Optional<ParsedRecord> served =
        blank
            ? Optional.empty()
            : store.recordOf(name, found.position).filter(one -> one.size() == found.size);
    boolean wrong = !blank && served.isEmpty();
    passOver(wrong ? offset : end, position);
    if (cursor < end && at(cursor).position == position && at(cursor).size == message.size()) {
      cursor++;
      store.found.add(DamageKind.MOVED_MESSAGE, message, position);
    } else if (wrong) {
      cursor += cursor == offset ? 1 : 0;
      store.found.add(DamageKind.WRONG_ENTRY, message, position);
      store.found.wrongEnd.accumulate(found.position + found.size);
    } else if (served.filter(other -> other.offset() == offset).isPresent()) {
      store.found.add(DamageKind.REUSED_OFFSET, message, position);
    } else if (!(store.trial instanceof Started)) {
      if (offset < end || position < dispatched || !store.mayBeUndispatched(position)) {
        store.found.add(DamageKind.HIDDEN_MESSAGE, message, position);
      } else if (!store.running) {
        store.found.undispatched.add(name);
      }
    } else if (isWithheld(offset)) {
      reportUnserved(message, position);
    } else if (offset <= lastOffset) {
      store.found.add(DamageKind.REUSED_OFFSET, message, position);
    } else {
      store.found.undispatched.add(name);
    }
  }

  /** Returns whether a broker has started, and has not served the message of an offset. */
  private boolean isWithheld(long offset) {
    return complete && store.trial instanceof Started started && !started.serves(name, offset);
  }

  private void reportUnserved(ParsedRecord message, long position) {
    store.found.add(
        store.holes.isEmpty() ? DamageKind.HIDDEN_MESSAGE : DamageKind.BROKEN_LOG,
        message,
        position);
  }

  /** Reports the entries before an offset and a position, for which the log had no record. */
  private void passOver(long offset, long position) {
    while (cursor < offset && at(cursor).position < position) {
      QueueSlot one = at(cursor);
      if (one.isMessage() && one.position >= store.start) {
        firstOffset = Math.min(firstOffset, cursor);
        DamageKind kind =
            store.isBroken(one.position) ? DamageKind.BROKEN_LOG : DamageKind.WRONG_ENTRY;
        store.found.add(kind, name, new StoredAt(cursor, one.position, ""));
        store.found.wrongEnd.accumulate(
            kind == DamageKind.WRONG_ENTRY ? one.position + one.size : 0);
      }
      cursor = Math.max(cursor + 1, entries.skipGap(cursor * ENTRY_BYTES) / ENTRY_BYTES);
    }
  }

  /** Ends the merge. The entries from a position of the log on have no records. */
  void finish(long logEnd) {
    passOver(end, logEnd);
    nextOffset = Math.max(cursor, lastOffset + 1);
    if (store.trial instanceof Started started) {
      long served = started.ends().getOrDefault(name, 0L);
      passOver(Math.min(end, served), Long.MAX_VALUE); // entries that the start should have dropped
      nextOffset = lastOffset < 0 && cursor > served ? served : Math.max(nextOffset, cursor);
    }
    firstOffset = Math.min(firstOffset, nextOffset);
    if (cursor < end && !store.running) {
      droppedEntries = end - cursor;
      store.found.notes.add("Queues have entries beyond the end of the log.");
    }
    if (recreated) {
      store.found.notes.add(
          "The queues of %s began again at offset 0: the topic was deleted and created again. Older messages are not served."
              .formatted(topic));
    }
  }

  /**
   * Returns the offset of the first deleted message of a delay level that was due after a time, or
   * else {@link #firstOffset}.
   */
  long firstDeletedDueAfter(long millis) {
    long offset = firstOffset;
    while (millis > 0 && offset > 0 && at(offset - 1).isMessage() && at(offset - 1).tag > millis) {
      offset--;
    }
    return offset;
  }

  /** Counts the first messages of a delay level, as far as they were due by a time. */
  long countDueBy(long millis) {
    long offset = firstOffset;
    while (offset < end && at(offset).tag > 0 && at(offset).tag <= millis) {
      offset++;
    }
    return offset - firstOffset;
  }
}
