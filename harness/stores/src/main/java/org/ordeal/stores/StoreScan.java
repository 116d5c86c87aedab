package org.ordeal.stores;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.MessageRecords;
import org.ordeal.faults.disk.MessageRecords.ParsedRecord;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.stores.ApacheLog.LedgerHeader;
import org.ordeal.stores.FileInventory.SizedPart;
import org.ordeal.stores.TrialOutcome.Started;

/**
 * One pass over the log and the queues of a store. What a start makes of them is not predicted: a
 * trial tells it, and the pass compares each record with what the broker has served. For one
 * thread.
 */
final class StoreScan {
  private static final int QUEUE_BUFFERS_BYTES = 16 << 20;
  private static final int MAX_HOLES = 10_000;
  private static final int MAX_ORPHANS = 1_000;

  final StoreSource source;
  final Path root;
  final DamageTally found = new DamageTally();
  final Map<String, QueueScan> queues = new LinkedHashMap<>();
  final List<Backlog> backlogs = new ArrayList<>();

  /** The names of the files below config whose loss is damage. */
  final Set<String> lostConfigs = new TreeSet<>();

  /** Topics that only the log tells of, in a store that has lost its table of topics. */
  final Set<String> orphanTopics = new TreeSet<>();

  final FileInventory inventory;
  final ApacheLog log;
  final StoreMetadata metadata;
  final boolean running;

  /** The evidence from a broker; set before {@link #read}. */
  TrialOutcome trial = new TrialOutcome.JustServed();

  /** Null unless a broker has started. */
  @Nullable DeliveryCheck deliveries;

  long start;
  long end;
  long messages;
  long newestMillis;
  long lastDueMillis = -1;
  long pendingTimers;
  long expiredTimers;

  /** The next offset that the wheel takes from its queue, by its checkpoint. */
  long takenTimers;

  /** The time up to which the wheel has been read, by its checkpoint. */
  long timersReadMillis;

  /** Timers in the wheel whose messages are in a broken part of the log. */
  long blockedTimers;

  /** True if a start could not restore the slots of all pending timers from the timer log. */
  boolean needsWheel;

  /** True if a replica has other bytes at some position, even if a start truncates them. */
  boolean differs;

  /** The end of what DLedger's checkpoint calls committed. */
  long committed;

  /**
   * The position of a newer record behind the end, of which no queue or checkpoint knows; or -1.
   */
  long orphans = -1;

  private final Topology topology;
  private final ApacheLog lookups;
  final NavigableMap<Long, Long> holes = new TreeMap<>();
  final long dispatched;

  /** The start of the file in which the checkpoint lies. Files before it are synced and queued. */
  private final long checkpointed;

  private @Nullable LedgerHeader lastEntry;

  /** Reads from the files that lag to those that lead, since the broker may be running. */
  StoreScan(StoreSource source) throws IOException {
    this.source = source;
    root = source.root();
    running = Files.isRegularFile(root.resolve("lock")) && isLocked(root.resolve("lock"));
    metadata = new StoreMetadata(source, found);
    inventory = new FileInventory(source, found, metadata.before5, running);
    openQueues();
    dispatched = queues.values().stream().mapToLong(queue -> queue.dispatched).max().orElse(0);
    log = new ApacheLog(source, NumberedFiles.LARGE);
    lookups = new ApacheLog(source, 4096);
    if (dispatched > 0 && source.logFolders().stream().noneMatch(Files::exists)) {
      throw new UsageException(
          "%s has queues, and no commit log in %s. If the log is elsewhere, give its folders after the store, or the broker's property file."
              .formatted(root, source.logFolders().getFirst()));
    }
    inventory.check(SizedPart.LOG, List.of(log.data));
    lookups.data.fileBytes = log.data.fileBytes;
    Path ledger = source.ledger();
    if (ledger != null) {
      inventory.checkLedgerIndex(ledger);
    }
    inventory.check(SizedPart.TIMER_LOG, List.of(TimerScan.openLog(root)));
    topology = findTopology();
    start = log.data.start();
    end = start;
    checkpointed = checkpointedFile();
    queues.values().forEach(QueueScan::findOrigin);
  }

  private void openQueues() {
    List<Path> folders = inventory.queueFolders();
    int buffer = Math.clamp(QUEUE_BUFFERS_BYTES / (folders.size() + 1), 200, 32_000);
    Map<Path, NumberedFiles> files = new LinkedHashMap<>();
    folders.forEach(folder -> files.put(folder, new NumberedFiles(List.of(folder), buffer)));
    inventory.check(SizedPart.QUEUE, files.values());
    files.forEach(
        (folder, entries) -> {
          String topic = NumberedFiles.name(folder.resolveSibling(""));
          String name = topic + "/" + NumberedFiles.name(folder);
          queues.put(name, new QueueScan(this, topic, name, entries));
        });
  }

  private static boolean isLocked(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      return channel.tryLock(0, 1, true) == null;
    } catch (OverlappingFileLockException | NoSuchFileException other) {
      return other instanceof OverlappingFileLockException;
    }
  }

  private long checkpointedFile() {
    return log.data.files.descendingKeySet().stream()
        .filter(
            file ->
                lookups
                    .record(file + log.header)
                    .filter(first -> first.storedMillis() <= metadata.queuedMillis)
                    .isPresent())
        .findFirst()
        .orElse(start);
  }

  /** Returns whether the files leave it open that a record has not reached its queue yet. */
  boolean mayBeUndispatched(long position) {
    boolean unconfirmed = log.header > 0 ? position >= committed : !metadata.isConfirmed(position);
    return (metadata.crashed && position >= checkpointed)
        || (position >= dispatched && (unconfirmed || running));
  }

  /** Returns whether a part that consumers need is not read, or not at hand. */
  boolean isPartial() {
    return found.unread.stream().anyMatch(DamageTally::isEssential)
        || (log.data.alternates() && source.log().isEmpty());
  }

  /** Takes the outcome of the trial, with which {@link #read} compares the log. */
  void compareWith(TrialOutcome outcome) {
    trial = outcome;
    if (outcome instanceof Started started) {
      deliveries = new DeliveryCheck(this, started);
    } else if (outcome instanceof TrialOutcome.Refused(String reason)) {
      found.add(DamageKind.FAILED_START, "RocketMQ %s: %s".formatted(source.version(), reason));
      inventory.blameEmptyFiles();
    }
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
    if (deliveries != null) {
      deliveries.accept(message, position);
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
        queue = new QueueScan(this, message.topic(), name, new NumberedFiles(List.of(), 0));
        queues.put(name, queue);
      }
      queue.accept(message, position);
    } else if (queue == null && metadata.topics.isEmpty() && orphanTopics.size() < MAX_ORPHANS) {
      orphanTopics.add(message.topic());
    }
  }

  static boolean isTorn(ParsedRecord message) {
    return message.properties().endsWith("\0");
  }

  /**
   * Returns where the log goes on behind unreadable bytes; no later position if it ends here.
   * Truncation erases nothing, so records that are older than the last one do not count. Newer ones
   * do. Only behind a broker that has just recovered are they the remains of that recovery.
   */
  private long skipHole() {
    boolean recovered = trial instanceof TrialOutcome.JustServed;
    long known = Math.max(Math.max(end, checkpointed), dispatched) + MessageRecords.MAX_BYTES;
    long next = log.find(end + log.header + 1, recovered || running ? known : Long.MAX_VALUE);
    if (next < 0) {
      return end;
    }
    boolean newer = isNewer(next);
    boolean queued = !recovered && dispatched > next;
    if (hasExpired(end)) {
      start = next;
    } else if (end < syncedBefore() || (newer && (queued || isCheckpointed(next)))) {
      addHole(next - log.header);
    } else {
      orphans = newer && !recovered && !running ? next : -1;
      found.notes.add(
          "The log ends at position %d. Behind it are records that were truncated or never synced."
              .formatted(end));
      return end;
    }
    lastEntry = null;
    return next - log.header;
  }

  /** Returns the position before which the log cannot end. A broker opens one file in advance. */
  private long syncedBefore() {
    return metadata.crashed ? checkpointed : Math.max(checkpointed, log.data.startOfLast(3));
  }

  private boolean isNewer(long position) {
    if (log.header == 0) {
      return log.record(position).map(ParsedRecord::storedMillis).orElse(0L) >= newestMillis;
    }
    LedgerHeader last = Objects.requireNonNullElse(lastEntry, new LedgerHeader(0, -1, 0));
    return log.header(position - log.header)
        .map(entry -> entry.term() >= last.term() && entry.index() > last.index())
        .orElse(false);
  }

  /** Returns whether the checkpoint covers the end of the log so far, and a record behind it. */
  private boolean isCheckpointed(long position) {
    return log.header > 0
        ? log.header(position - log.header)
            .filter(entry -> entry.index() <= metadata.committedIndex)
            .isPresent()
        : metadata.isConfirmed(end) && (!metadata.crashed || newestMillis < metadata.syncedMillis);
  }

  private void addHole(long to) {
    if (holes.size() < MAX_HOLES) {
      found.add(
          DamageKind.BROKEN_LOG,
          "%s: no intact record from position %d to %d%s"
              .formatted(
                  source.nameOf(source.logFolders().getFirst()), end, to, absentFiles(end, to)));
    }
    holes.put(holes.size() < MAX_HOLES ? end : holes.lastKey(), to);
  }

  private String absentFiles(long from, long to) {
    List<String> absent = log.data.absent(from, to);
    return absent.isEmpty() ? "" : "; absent files: " + String.join(", ", absent);
  }

  /**
   * Asks for the files of a log that may be on other disks: a broker puts them into the folders of
   * storePathCommitLog by turns. Takes back their damage if nobody has named a folder.
   */
  void askForOtherFolders() {
    if (!log.data.alternates()) {
      return;
    }
    if (source.log().isEmpty()) {
      found.damages.remove(DamageKind.BROKEN_LOG);
      found.damages.remove(DamageKind.EXPIRED_MESSAGE);
      backlogs.clear();
      found.unread.add("commitlog (absent files)");
    }
    if (source.log().isEmpty() || source.properties().isEmpty()) {
      found.notes.add(
          "The log lacks files such as %s. Does storePathCommitLog name other folders? Then give them after the store, or give the broker's property file. If not, the files are lost."
              .formatted(String.join(", ", log.data.absent(start, Math.max(end, dispatched)))));
    }
  }

  /** Returns the time of the broker's last known write; 0 if there is none. */
  long lastWriteMillis() {
    return Math.max(newestMillis, metadata.syncedMillis);
  }

  private void finish() {
    if (messages > 0 && topology() == Topology.CONTROLLER && metadata.epochFiles().isEmpty()) {
      found.add(
          DamageKind.MISSING_EPOCHS, "No epochFileCheckpoint; add it if it is kept elsewhere");
    }
    boolean synced =
        log.header > 0
            ? lastEntry == null || lastEntry.index() < metadata.committedIndex
            : !metadata.crashed || newestMillis < metadata.syncedMillis;
    // A slave that a controller has just made truncate its log keeps the entries in its files.
    boolean confirmed = metadata.isConfirmed(end) || !(trial instanceof TrialOutcome.JustServed);
    boolean cut = !running && dispatched > end && synced && confirmed;
    if (cut) {
      addHole(dispatched);
    }
    queues.values().stream()
        .filter(queue -> queue.checked)
        .forEach(queue -> queue.finish(cut ? dispatched : end));
    if (running) {
      found.notes.add(
          "The broker is running: the log from position %d on was left out.".formatted(end));
    }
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
    return topology;
  }

  private Topology findTopology() {
    return log.header > 0
        ? Topology.DLEDGER
        : metadata.epochFiles().isEmpty() && NumberedFiles.list(root, "brokerIdentity*").isEmpty()
            ? Topology.ASYNC_MASTER
            : Topology.CONTROLLER;
  }
}
