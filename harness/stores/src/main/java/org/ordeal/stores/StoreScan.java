package org.ordeal.stores;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.MessageRecords;
import org.ordeal.faults.disk.MessageRecords.ParsedRecord;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.stores.ApacheLog.LedgerHeader;

/**
 * One pass over the log and the queues of a store. It follows the recovery of {@code CommitLog},
 * {@code DLedgerCommitLog} and {@code DLedgerMmapFileStore} with their default settings, so that
 * what a start repairs is no damage. For one thread.
 */
final class StoreScan {
  private static final int QUEUE_BUFFERS_BYTES = 16 << 20;
  private static final int MAX_HOLES = 10_000;

  /** The default of commitLogRecoverMaxNum. */
  private static final int MAX_RECOVERED_FILES = 10;

  final Path root;
  final DamageTally found = new DamageTally();
  final Map<String, QueueScan> queues = new HashMap<>();
  final ApacheLog log;
  final StoreMetadata metadata;
  final boolean running;
  long start;
  long end;
  long messages;
  long newestMillis;
  long lastDueMillis = -1;

  /** The end of what DLedger's checkpoint calls committed. */
  long committed;

  private final ApacheLog lookups;
  private final NavigableMap<Long, Long> holes = new TreeMap<>();
  private final long dispatched;
  private final long recoveredFrom;
  private @Nullable LedgerHeader lastEntry;

  /** Reads from the files that lag to those that lead, since the broker may be running. */
  StoreScan(Path root) throws IOException {
    this.root = root;
    running = isLocked(root.resolve("lock"));
    metadata = new StoreMetadata(root, found);
    List<Path> folders =
        NumberedFiles.list(root.resolve("consumequeue"), "*").stream()
            .flatMap(topic -> NumberedFiles.list(topic, "[0-9]*").stream())
            .toList();
    int buffer = Math.clamp(QUEUE_BUFFERS_BYTES / (folders.size() + 1), 200, 32_000);
    for (Path folder : folders) {
      String topic = NumberedFiles.name(folder.resolveSibling(""));
      String name = topic + "/" + NumberedFiles.name(folder);
      queues.put(
          name, new QueueScan(this, topic, name, sized(new NumberedFiles(folder, buffer), false)));
    }
    dispatched = queues.values().stream().mapToLong(queue -> queue.dispatched).max().orElse(0);
    log = new ApacheLog(root, NumberedFiles.LARGE);
    lookups = new ApacheLog(root, 4096);
    if (dispatched > 0 && !Files.isDirectory(log.folder)) {
      throw new UsageException(
          "%s has queues and no commit log. If the log is elsewhere, make %s a link to it."
              .formatted(root, log.folder));
    }
    start = sized(log.data, log.header > 0).start();
    if (log.header > 0) {
      sized(new NumberedFiles(log.folder.resolveSibling("index"), 0), true);
    }
    end = start;
    recoveredFrom = recoveredFrom();
  }

  private static boolean isLocked(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      return channel.tryLock(0, 1, true) == null;
    } catch (OverlappingFileLockException | NoSuchFileException other) {
      return other instanceof OverlappingFileLockException;
    }
  }

  /**
   * Checks the sizes of files. From 5.1.3, a start deletes an empty last file, except one of
   * DLedger.
   */
  private NumberedFiles sized(NumberedFiles all, boolean ofDledger) {
    all.strays.forEach(file -> found.add(DamageKind.STRAY_FILE, root.relativize(file).toString()));
    all.files.forEach(
        (position, file) -> {
          long size = file.toFile().length();
          if (size == 0 && position.equals(all.files.lastKey())) {
            if (!running && (ofDledger || metadata.before5)) {
              found.add(DamageKind.EMPTY_FILE, root.relativize(file).toString());
            } else if (!running) {
              found.notes.add(
                  root.relativize(file) + " is empty. Before 5.1.3, delete it yourself.");
            }
          } else if ((size == 0 || size != all.fileBytes) && Files.exists(file)) {
            found.add(
                DamageKind.WRONG_FILE_SIZE,
                "%s has %d bytes, not %d".formatted(root.relativize(file), size, all.fileBytes));
          }
        });
    return all;
  }

  /** Returns the start of the first file that the next start reads. */
  private long recoveredFrom() {
    if (metadata.queuedPosition > 0) {
      long from =
          log.data.endOfFile(metadata.crashed ? metadata.queuedPosition : dispatched)
              - log.data.fileBytes;
      return Math.max(from, log.header > 0 ? start : log.data.startOfLast(MAX_RECOVERED_FILES));
    }
    return !metadata.crashed
        ? log.data.startOfLast(3)
        : log.data.files.descendingKeySet().stream()
            .filter(
                file ->
                    lookups
                        .record(file + log.header)
                        .filter(first -> first.storedMillis() <= metadata.queuedMillis)
                        .isPresent())
            .findFirst()
            .orElse(start);
  }

  /**
   * Returns whether the record being read gets an entry at the end of its queue, and notes that.
   */
  boolean willDispatch(long position) {
    boolean unconfirmed = log.header > 0 ? position >= committed : !metadata.isConfirmed(position);
    boolean recovered = position >= recoveredFrom;
    boolean resumed =
        metadata.before5
            || running
            || (recovered && metadata.queuedPosition > 0 && log.header == 0);
    boolean will =
        (metadata.crashed && recovered) || (position >= dispatched && (unconfirmed || resumed));
    if (will && !running) {
      found.notes.add("The next start adds the newest messages of the log to their queues.");
    }
    return will;
  }

  /** Reads the log, and passes each intact record on with its position. */
  void read(ObjLongConsumer<ParsedRecord> records) {
    long limit = running && dispatched > 0 ? Math.min(dispatched, log.data.end()) : log.data.end();
    while (end < limit) {
      long next = log.endsFile(end) ? log.data.endOfFile(end) : readEntry(records);
      next = next > end ? next : skipHole();
      if (next <= end) {
        break;
      }
      end = next;
    }
    finish();
  }

  /** Returns the end of the next entry; its start if recovery does not accept it. */
  private long readEntry(ObjLongConsumer<ParsedRecord> records) {
    long position = end + log.header;
    long next = end;
    if (log.header > 0) {
      LedgerHeader entry = log.header(end).orElse(null);
      if (entry == null
          || (lastEntry != null
              && (entry.index() != lastEntry.index() + 1 || entry.term() < lastEntry.term()))) {
        return end;
      }
      lastEntry = entry;
      next += entry.size();
      committed = entry.index() <= metadata.committedIndex ? next : committed;
    }
    ParsedRecord message = log.record(position).orElse(null);
    if (message != null) {
      accept(message, position);
      records.accept(message, position);
      return position + message.size();
    }
    if (next > position) {
      addHole(next); // DLedger verifies no checksum, and keeps the entry.
    }
    return next;
  }

  private void accept(ParsedRecord message, long position) {
    messages++;
    newestMillis = message.storedMillis();
    if (isTorn(message)) {
      found.add(DamageKind.TORN_MESSAGE, message, position);
    }
    if (message.topic().equals(TimerScan.TOPIC)) {
      long due = StoreMetadata.number(message.property("TIMER_OUT_MS"));
      lastDueMillis = Math.max(lastDueMillis, due);
    }
    String name = DamageTally.queueOf(message);
    QueueScan queue = queues.get(name);
    if (queue != null) {
      queue.firstMillis = Math.min(queue.firstMillis, newestMillis);
    }
    if (message.offset() >= 0
        && (queue != null ? queue.checked : metadata.hasQueueFiles(message.topic(), false))) {
      if (queue == null) {
        // No path is made from a record's content.
        queue =
            new QueueScan(this, message.topic(), name, new NumberedFiles(root.resolve("lock"), 0));
        queues.put(name, queue);
      }
      queue.accept(message, position);
    }
  }

  static boolean isTorn(ParsedRecord message) {
    return message.properties().endsWith("\0");
  }

  /**
   * Returns where the log goes on behind unreadable bytes; no later position if it ends here.
   * Truncation erases nothing, and a crash leaves unsynced pages, so not every record counts.
   */
  private long skipHole() {
    long next =
        log.find(
            end + log.header + 1,
            Math.max(Math.max(end, recoveredFrom), dispatched) + MessageRecords.MAX_BYTES);
    if (next < 0) {
      return end;
    }
    if (hasExpired(end)) {
      start = next;
    } else if (end < recoveredFrom || wasKept(next)) {
      addHole(next - log.header);
    } else {
      found.notes.add(
          "The log ends at position %d. Behind it are records that were truncated or never synced."
              .formatted(end));
      return end;
    }
    lastEntry = null;
    return next - log.header;
  }

  private boolean wasKept(long position) {
    if (log.header > 0) {
      LedgerHeader last = Objects.requireNonNullElse(lastEntry, new LedgerHeader(0, -1, 0));
      return log.header(position - log.header)
          .filter(
              one ->
                  one.term() >= last.term()
                      && one.index() > last.index()
                      && one.index() <= metadata.committedIndex)
          .isPresent();
    }
    long millis = log.record(position).map(ParsedRecord::storedMillis).orElse(0L);
    return millis >= newestMillis
        && metadata.isConfirmed(end)
        && (!metadata.crashed || newestMillis < metadata.syncedMillis);
  }

  private void addHole(long to) {
    if (holes.size() < MAX_HOLES) {
      found.add(
          DamageKind.BROKEN_LOG,
          "%s: no intact record from position %d to %d"
              .formatted(root.relativize(log.folder), end, to));
    }
    holes.put(holes.size() < MAX_HOLES ? end : holes.lastKey(), to);
  }

  private void finish() {
    if (messages > 0
        && topology() == Topology.CONTROLLER
        && NumberedFiles.list(root, "epochFile*").isEmpty()) {
      found.add(
          DamageKind.MISSING_EPOCHS, "No epochFileCheckpoint; add it if it is kept elsewhere");
    }
    boolean synced =
        log.header > 0
            ? lastEntry == null || lastEntry.index() < metadata.committedIndex
            : newestMillis < metadata.syncedMillis;
    boolean cut = !running && dispatched > end && synced && metadata.isConfirmed(end);
    if (cut) {
      addHole(dispatched);
    }
    // From 5.5.0, DLedger's recovery looks at the checkpoint only, not at the ends of the queues.
    boolean keepsAll =
        log.header > 0 && metadata.crashed && metadata.queuedPosition > 0 && !cutsQueues();
    queues.values().stream()
        .filter(queue -> queue.checked)
        .forEach(queue -> queue.finish(cut || keepsAll ? dispatched : end));
    if (running) {
      found.notes.add(
          "The broker is running: the log from position %d on was left out.".formatted(end));
    } else if (metadata.crashed && !metadata.before5 && cutsQueues()) {
      found.notes.add(
          "The broker was not shut down. From 5.2.0, start it with recheckReputOffsetFromCq=true, or the start itself hides the newest messages (short-queues).");
    }
  }

  /** The recovery leaves the headers of DLedger's last file out when it computes the log's end. */
  private boolean cutsQueues() {
    LedgerHeader first = log.header(log.data.endOfFile(end) - log.data.fileBytes).orElse(null);
    return first != null
        && lastEntry != null
        && end - log.header * (lastEntry.index() - first.index() + 1)
            <= (metadata.queuedPosition > 0 ? metadata.queuedPosition : dispatched);
  }

  /** Returns whether the running broker has deleted the file of a position during the check. */
  boolean hasExpired(long position) {
    var file = log.data.files.floorEntry(position);
    return running && file != null && !Files.exists(file.getValue());
  }

  long firstOffset(String queue) {
    return queues.containsKey(queue) ? queues.get(queue).firstOffset : Long.MAX_VALUE;
  }

  boolean isBroken(long position) {
    var hole = holes.floorEntry(position);
    return hole != null && position < hole.getValue();
  }

  /** Returns the record at a position if it belongs to a queue. */
  Optional<ParsedRecord> recordOf(String queue, long position) {
    return lookups.record(position).filter(one -> DamageTally.queueOf(one).equals(queue));
  }

  /** Returns the topology; files do not tell those with a fixed master apart. */
  Topology topology() {
    return log.header > 0
        ? Topology.DLEDGER
        : NumberedFiles.list(root, "{epochFileCheckpoint,brokerIdentity}*").isEmpty()
            ? Topology.ASYNC_MASTER
            : Topology.CONTROLLER;
  }
}
