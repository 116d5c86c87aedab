package org.ordeal.replication.state;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.store.CommitLog;
import org.ordeal.store.ConsumeQueue;
import org.ordeal.store.ConsumeQueue.Unit;
import org.ordeal.store.Disk;
import org.ordeal.store.KeyIndex;
import org.ordeal.store.LogScan;
import org.ordeal.store.NoSpaceException;
import org.ordeal.store.SpaceWait;
import org.ordeal.store.UnrepairedException;

/**
 * State derived from the log's entries: consume queues, key index and tables. Applying is
 * deterministic, so that every member that has applied the same entries gives a message the same
 * queue offset.
 *
 * <p>One thread applies; any thread reads what was applied.
 */
public final class AppliedStore implements Closeable {

  /** Names a queue. */
  record QueueKey(String topic, int queueId) {}

  /** Units and keys in memory, about 40 MiB, at which applying waits until they are in files. */
  static final int MAX_PENDING = 1_000_000;

  /** Longest name of a file on common file systems, in bytes. */
  private static final int MAX_FILE_NAME = 255;

  private final Disk disk;
  private final CommitLog log;
  private final AtomicLong pendingUnits = new AtomicLong();
  private final Path queueRoot;
  private final int queueUnits;
  private final KeyIndex keys;
  private final ReplicatedTables tables = new ReplicatedTables();
  private final Map<QueueKey, ConsumeQueue> queues = new ConcurrentHashMap<>();
  private final List<Replica.ArrivalListener> listeners;

  /** Queues of deleted topics, whose files are still open. */
  private final Set<ConsumeQueue> dropped = ConcurrentHashMap.newKeySet();

  private volatile long appliedIndex;
  private volatile long appliedTerm;
  private volatile long appliedEnd;

  private AppliedStore(
      Disk disk,
      Path root,
      CommitLog log,
      ReplicaConfig.FileSizes sizes,
      long indexed,
      List<Replica.ArrivalListener> listeners)
      throws IOException {
    this.disk = disk;
    this.log = log;
    this.queueUnits = sizes.queueUnits();
    this.queueRoot = root.resolve("consumequeue");
    this.listeners = listeners;
    this.keys =
        KeyIndex.open(disk, root.resolve("index"), sizes.indexEntries(), indexed, this::scanKeys);
  }

  /**
   * Opens the state of a checkpoint, with the queue files that belong to it.
   *
   * @throws IOException also where the files hold less than the image says
   */
  static AppliedStore open(
      Disk disk,
      Path root,
      CommitLog log,
      ReplicaConfig.FileSizes sizes,
      StateImage image,
      boolean withQueueFiles,
      List<Replica.ArrivalListener> listeners)
      throws IOException {
    var indexFrom = withQueueFiles ? image.endPosition() : 0;
    var store = new AppliedStore(disk, root, log, sizes, indexFrom, listeners);
    try {
      for (var queue : image.queues()) {
        var directory = store.queueRoot.resolve(queue.directory());
        var min = withQueueFiles ? queue.min() : queue.max();
        var key = new QueueKey(queue.topic(), queue.queueId());
        var source = store.unitsOf(key, Long.parseLong(queue.directory().split("@", -1)[1]));
        store.queues.put(
            key, ConsumeQueue.open(disk, directory, sizes.queueUnits(), min, queue.max(), source));
      }
      if (image.index() > 0) {
        store.tables.read(new DataInputStream(new ByteArrayInputStream(image.tables())));
      }
    } catch (IOException e) {
      store.close();
      throw e;
    }
    store.appliedIndex = image.index();
    store.appliedTerm = image.term();
    store.appliedEnd = image.endPosition();
    return store;
  }

  // --- applying

  /**
   * Applies an entry.
   *
   * @param payloadPosition where in the commit log the entry's bytes begin
   * @param space waits if memory and disk are both full
   * @return the messages' positions; empty for a command
   */
  List<AppendOutcome.Position> apply(
      long index, long term, long payloadPosition, ByteBuffer entry, SpaceWait space)
      throws IOException {
    assert index > appliedIndex : "entry %d after %d".formatted(index, appliedIndex);
    assert term >= appliedTerm : "term %d after %d".formatted(term, appliedTerm);
    assert payloadPosition >= appliedEnd
        : "position %d after %d".formatted(payloadPosition, appliedEnd);
    List<AppendOutcome.Position> positions = List.of();
    if (entry.get(entry.position()) == TableChange.KIND_MESSAGES) {
      positions = applyMessages(index, payloadPosition, entry, space);
    } else {
      var command = TableChange.decode(entry);
      tables.apply(command);
      if (command instanceof TableChange.DeleteTopic deleted) {
        // The files go with the next checkpoint, since a restart from the last one still needs
        // them.
        var gone =
            queues.entrySet().stream()
                .filter(each -> each.getKey().topic.equals(deleted.topic()))
                .map(Map.Entry::getValue)
                .toList();
        queues.keySet().removeIf(key -> key.topic.equals(deleted.topic()));
        dropped.addAll(gone);
      }
    }
    appliedTerm = term;
    appliedEnd = payloadPosition + entry.remaining();
    appliedIndex = index;
    return positions;
  }

  /** Takes note that entries up to here hold nothing to apply. */
  public void skipTo(long index, long term) {
    appliedTerm = term;
    appliedIndex = index;
  }

  private interface MessageVisitor {
    /** Returns whether to go on. */
    boolean visit(MessageCodec.IndexFields fields, long position, int size) throws IOException;
  }

  /** Visits the messages of an entry, and returns false if the visitor has stopped. */
  private static boolean visit(long payloadPosition, ByteBuffer entry, MessageVisitor visitor)
      throws IOException {
    var start = entry.position();
    for (var at = start + MessageCodec.ENTRY_HEADER_BYTES;
        at < entry.limit();
        at += entry.getInt(at)) {
      at += MessageCodec.CRC_BYTES;
      if (!visitor.visit(
          MessageCodec.fields(entry, at), payloadPosition + at - start, entry.getInt(at))) {
        return false;
      }
    }
    return true;
  }

  private List<AppendOutcome.Position> applyMessages(
      long index, long payloadPosition, ByteBuffer entry, SpaceWait space) throws IOException {
    var positions = new ArrayList<AppendOutcome.Position>();
    visit(
        payloadPosition,
        entry,
        (fields, position, size) -> {
          if (pendingUnits() > MAX_PENDING) {
            space.untilWritten(this::savePending);
          }
          var queue = queueFor(fields.topic(), fields.queueId(), index);
          var offset = queue.append(new Unit(position, size, fields.check(), fields.tagHash()));
          pendingUnits.incrementAndGet();
          fields.keys().forEach(key -> keys.add(KeyIndex.hash(fields.topic(), key), position));
          for (var listener : listeners) {
            listener.arrived(fields.topic(), fields.queueId(), offset + 1);
          }
          return positions.add(
              new AppendOutcome.Position(fields.queueId(), offset, position, size));
        });
    return positions;
  }

  private void savePending() throws IOException {
    try {
      makeDurable(image());
    } catch (IOException e) {
      throw NoSpaceException.isNoSpace(e) ? new NoSpaceException("No room for the queues.", e) : e;
    }
  }

  private ConsumeQueue queueFor(String topic, int queueId, long index) {
    var key = new QueueKey(topic, queueId);
    var known = queues.get(key);
    if (known != null) {
      return known;
    }
    // The index in the name keeps a topic's files apart from those of a deleted one of the same
    // name.
    var name = URLEncoder.encode(topic, StandardCharsets.UTF_8).replace(".", "%2E");
    if (name.length() > MAX_FILE_NAME) {
      name =
          name.substring(0, MAX_FILE_NAME / 2)
              + "."
              + UUID.nameUUIDFromBytes(topic.getBytes(StandardCharsets.UTF_8));
    }
    var directory = queueRoot.resolve(name).resolve(queueId + "@" + index);
    var created = ConsumeQueue.create(disk, directory, queueUnits, unitsOf(key, index));
    queues.put(key, created);
    return created;
  }

  // --- repair

  private void scan(long from, MessageVisitor visitor) throws IOException {
    MessageVisitor later =
        (fields, position, size) -> position < from || visitor.visit(fields, position, size);
    for (var at = log.recordBefore(from); at < log.maxPosition(); ) {
      var read = log.readRecord(at);
      var entry = read.record().payload();
      if (read.record().type() == EntryType.ENTRY_TYPE_DATA_VALUE
          && entry.get(0) == TableChange.KIND_MESSAGES
          && !visit(read.payloadPosition(), entry, later)) {
        return;
      }
      at += read.record().size();
    }
  }

  /** Returns the units of a queue whose first message is in the entry with an index. */
  private LogScan unitsOf(QueueKey key, long firstIndex) {
    return (position, visitor) -> {
      var from = Math.max(position, firstIndex < log.minIndex() ? 0 : log.positionOf(firstIndex));
      scan(
          from,
          (fields, at, size) -> {
            if (from < log.minPosition()) { // Offsets are counted, so none may be skipped.
              throw new IOException("Messages of " + key + " have expired during its repair.");
            }
            return !key.equals(new QueueKey(fields.topic(), fields.queueId()))
                || visitor.visit(at, size, fields.check(), fields.tagHash());
          });
    };
  }

  private void scanKeys(long from, LogScan.Visitor visitor) throws IOException {
    scan(
        from,
        (fields, position, size) -> {
          var more = true;
          for (var key : fields.keys()) {
            more &= visitor.visit(position, size, 0, KeyIndex.hash(fields.topic(), key));
          }
          return more;
        });
  }

  /** Names the applied messages between two positions of the log, by queue and offsets. */
  public List<String> messagesBetween(long from, long to) throws IOException {
    var names = new ArrayList<String>();
    for (var each : queues.entrySet()) {
      var first = each.getValue().offsetFrom(from);
      var last = each.getValue().offsetFrom(to) - 1;
      if (first <= last) {
        names.add(
            "topic %s, queue %d, offsets %d to %d"
                .formatted(each.getKey().topic, each.getKey().queueId, first, last));
      }
    }
    return names;
  }

  // --- looking

  public long appliedIndex() {
    return appliedIndex;
  }

  public long appliedTerm() {
    return appliedTerm;
  }

  long appliedEnd() {
    return appliedEnd;
  }

  public ReplicatedTables tables() {
    return tables;
  }

  KeyIndex keys() {
    return keys;
  }

  public @Nullable ConsumeQueue queue(String topic, int queueId) {
    return queues.get(new QueueKey(topic, queueId));
  }

  /** See {@link Replica#earliestStoreTime}. */
  public long earliestStoreTime() throws IOException {
    var millis = new AtomicLong(-1);
    try {
      scan(log.minPosition(), (fields, _, _) -> !millis.compareAndSet(-1, fields.storeMillis()));
      return millis.get();
    } catch (UnrepairedException e) {
      return -1;
    }
  }

  public int queueCount() {
    return queues.size();
  }

  /**
   * Returns the position of the oldest message that is {@link HeldBack}; {@link Long#MAX_VALUE}
   * where none waits.
   */
  long oldestHeldBack() throws IOException {
    var oldest = Long.MAX_VALUE;
    for (var kind : HeldBack.values()) {
      for (var each : queues.entrySet()) {
        if (!each.getKey().topic.equals(kind.topic())) {
          continue;
        }
        var queue = each.getValue();
        var progress = tables.offset(kind.group(), kind.topic(), each.getKey().queueId);
        var next = Math.max(progress, queue.minOffset());
        if (next < queue.maxOffset()) {
          oldest = Math.min(oldest, queue.positionAt(next));
        }
      }
    }
    return oldest;
  }

  /** Returns about how many units and keys have come since the last checkpoint. */
  public long pendingUnits() {
    return pendingUnits.get() + keys.pending();
  }

  // --- checkpoints

  /** The state at this moment; call on the applying thread. The configuration is not filled in. */
  public StateImage image() {
    var images = new ArrayList<StateImage.QueueImage>();
    queues.forEach(
        (key, queue) ->
            images.add(
                new StateImage.QueueImage(
                    key.topic,
                    key.queueId,
                    queueRoot.relativize(queue.directory()).toString(),
                    queue.minOffset(),
                    queue.maxOffset())));
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      tables.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // Memory does not fail so.
    }
    return new StateImage(
        appliedIndex, appliedTerm, appliedEnd, "", images, bytes.toByteArray(), keys.extents());
  }

  /** Makes durable what an image names of queues and keys. */
  synchronized void makeDurable(StateImage image) throws IOException {
    for (var named : image.queues()) {
      var queue = queues.get(new QueueKey(named.topic(), named.queueId()));
      if (queue != null && queue.directory().endsWith(named.directory())) {
        queue.save(named.max());
      }
    }
    keys.save();
    pendingUnits.set(queues.values().stream().mapToLong(ConsumeQueue::pending).sum());
  }

  /** Deletes queue files that no queue and no image needs any more; call after a checkpoint. */
  synchronized void deleteUnused(StateImage image) throws IOException {
    closeDropped();
    var used = new HashSet<>(queues.values().stream().map(ConsumeQueue::directory).toList());
    for (var named : image.queues()) {
      used.add(queueRoot.resolve(named.directory()));
      var queue = queues.get(new QueueKey(named.topic(), named.queueId()));
      if (queue != null && queue.directory().endsWith(named.directory())) {
        queue.deleteOldFiles(named.min());
      }
    }
    for (var topic : disk.list(queueRoot)) {
      for (var name : disk.list(queueRoot.resolve(topic))) {
        var directory = queueRoot.resolve(topic).resolve(name);
        if (!used.contains(directory)) {
          disk.deleteTree(directory);
        }
      }
      if (disk.list(queueRoot.resolve(topic)).isEmpty()) {
        disk.delete(queueRoot.resolve(topic));
      }
    }
  }

  /**
   * Raises every queue's minimum to what the log still holds.
   *
   * @param base the state with which the log begins; without it, the queues are searched
   */
  void forgetExpired(@Nullable StateImage base) throws IOException {
    var position = log.minPosition();
    var offsets = new HashMap<Path, Long>();
    if (base != null) {
      base.queues()
          .forEach(queue -> offsets.put(queueRoot.resolve(queue.directory()), queue.max()));
    }
    for (var queue : queues.values()) {
      queue.beginAt(
          base == null ? queue.offsetFrom(position) : offsets.getOrDefault(queue.directory(), 0L),
          position);
    }
    keys.deleteBefore(position);
  }

  @Override
  public void close() throws IOException {
    for (var queue : queues.values()) {
      queue.close();
    }
    closeDropped();
    keys.close();
  }

  private void closeDropped() throws IOException {
    for (var queue : List.copyOf(dropped)) {
      dropped.remove(queue);
      queue.close();
    }
  }
}
