package org.ordeal.stores;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.ordeal.faults.disk.MessageRecords.ParsedRecord;
import org.ordeal.model.configuration.Retention;
import org.ordeal.model.store.FileTree;
import org.ordeal.stores.FileInventory.SizedPart;
import org.ordeal.stores.QueueScan.QueueSlot;

/**
 * Writes one queue again from the log. Unlike a broker's rebuild, it leaves the other queues alone
 * and revives no deleted topic: where offsets begin again, the later messages count.
 */
final class QueueRewrite {
  private static final int ENTRY = QueueScan.ENTRY_BYTES;

  private final StoreScan store;
  private final QueueScan old;
  private final Path folder;
  private final long fileBytes;
  private final List<Duration> delayLevels;
  private final ByteBuffer pending = ByteBuffer.allocate(100 * ENTRY);
  private long next = -1;
  private long furthest;
  private boolean hasGap;

  private QueueRewrite(StoreScan store, QueueScan old, Path folder, List<Duration> delayLevels) {
    this.store = store;
    this.old = old;
    this.folder = folder;
    this.delayLevels = delayLevels;
    long stated =
        StoreMetadata.number(store.source.properties().getOrDefault(SizedPart.QUEUE.key, ""));
    fileBytes =
        store.inventory.sizes.getOrDefault(
            SizedPart.QUEUE, stated > 0 ? stated : SizedPart.QUEUE.defaultBytes);
  }

  /**
   * Replaces queues of an overlay, in one pass over its log, which must have no hole.
   *
   * @param scratch an absent folder on the overlay's file system
   * @return the names of the replaced queues. One whose offsets have a gap in the log stays
   */
  static List<String> of(
      StoreScan store, List<QueueScan> queues, StoreOverlay overlay, Path scratch)
      throws IOException {
    List<Duration> levels = Retention.of(store.source.properties()).delayLevels();
    Map<String, QueueRewrite> rewrites = new HashMap<>();
    for (QueueScan queue : queues) {
      Path folder = Files.createDirectories(scratch.resolve(String.valueOf(rewrites.size())));
      rewrites.put(queue.name, new QueueRewrite(store, queue, folder, levels));
    }
    // DLedger dispatches an entry only once it is committed.
    long end =
        store.log.header > 0
            ? Math.min(store.end, Math.max(store.committed, store.dispatched))
            : store.end;
    try (NumberedFiles _ = store.log.data) {
      for (long at = store.log.find(store.start, end); at >= 0 && at < end; ) {
        ParsedRecord message = store.log.record(at).orElseThrow();
        QueueRewrite rewrite = rewrites.get(DamageTally.queueOf(message));
        if (rewrite != null && message.offset() >= 0 && at >= rewrite.old.origin) {
          rewrite.add(message, at);
        }
        long behind = at + message.size() + store.log.header;
        at =
            store.log.record(behind).isPresent()
                ? behind
                : store.log.find(at + message.size(), end);
      }
    }
    TreeSet<String> replaced = new TreeSet<>();
    for (QueueRewrite rewrite : rewrites.values()) {
      if (rewrite.next >= 0 && !rewrite.hasGap) {
        rewrite.install(overlay);
        replaced.add(rewrite.old.name);
      }
    }
    FileTree.delete(scratch);
    return List.copyOf(replaced);
  }

  private void add(ParsedRecord message, long position) throws IOException {
    long offset = message.offset();
    hasGap |=
        (next >= 0 && offset > next) || offset > Long.MAX_VALUE / 100 || fileBytes % ENTRY != 0;
    if (hasGap) {
      return;
    }
    if (next < 0 || offset == 0) {
      begin(offset);
    } else if (offset < next) {
      flush();
      next = offset;
    }
    append(new QueueSlot(position, message.size(), tag(message, position)));
  }

  /** Fills the first file up to an offset, and keeps the entries of expired messages. */
  private void begin(long offset) throws IOException {
    pending.clear();
    FileTree.empty(folder);
    next = offset - offset % (fileBytes / ENTRY);
    furthest = next;
    while (next < offset) {
      QueueSlot expired = old.at(next);
      boolean kept =
          expired.isMessage() && expired.position() >= 0 && expired.position() < store.start;
      append(kept ? expired : new QueueSlot(0, QueueScan.FILLER, 0));
    }
  }

  private long tag(ParsedRecord message, long position) {
    QueueSlot before = old.at(message.offset());
    if (before.position() == position && before.tag() < Long.MIN_VALUE / 2) {
      return before.tag(); // an address in consumequeue_ext
    }
    if (!old.topic.equals(StoreMetadata.DELAYS)) {
      return message.property("TAGS").hashCode();
    }
    if (before.position() == position && before.tag() > message.storedMillis()) {
      return before.tag();
    }
    hasGap |= message.queue() < 0 || message.queue() >= delayLevels.size();
    return hasGap ? 0 : message.storedMillis() + delayLevels.get(message.queue()).toMillis();
  }

  private void append(QueueSlot slot) throws IOException {
    pending.putLong(slot.position()).putInt(slot.size()).putLong(slot.tag());
    furthest = Math.max(furthest, ++next);
    if (!pending.hasRemaining() || next * ENTRY % fileBytes == 0) {
      flush();
    }
  }

  private void flush() throws IOException {
    long from = next * ENTRY - pending.position();
    if (pending.position() > 0) {
      Path file = folder.resolve("%020d".formatted(from - from % fileBytes));
      try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
        out.setLength(fileBytes);
        out.seek(from % fileBytes);
        out.write(pending.array(), 0, pending.position());
      }
    }
    pending.clear();
  }

  private void install(StoreOverlay overlay) throws IOException {
    long end = next * ENTRY;
    while (next < furthest) {
      append(new QueueSlot(0, 0, 0));
    }
    flush();
    Path target = overlay.view.root().resolve("consumequeue").resolve(old.name);
    overlay.remove(target);
    for (Path file : NumberedFiles.list(folder, "*")) {
      if (Long.parseLong(NumberedFiles.name(file)) < end) {
        Files.move(file, overlay.replace(target.resolve(NumberedFiles.name(file))));
      }
    }
  }
}
