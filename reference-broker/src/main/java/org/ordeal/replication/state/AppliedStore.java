package org.ordeal.replication.state;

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
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.store.ConsumeQueue;
import org.ordeal.store.Disk;
import org.ordeal.store.KeyIndex;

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

  private final Disk disk;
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
      Path queueRoot,
      int queueUnits,
      KeyIndex keys,
      List<Replica.ArrivalListener> listeners) {
    this.queueUnits = queueUnits;
    this.disk = disk;
    this.queueRoot = queueRoot;
    this.keys = keys;
    this.listeners = listeners;
  }

  /**
   * Opens the state of a checkpoint, with the queue files that belong to it.
   *
   * @throws IOException also where the files hold less than the image says
   */
  static AppliedStore open(
      Disk disk,
      Path root,
      ReplicaConfig.FileSizes sizes,
      StateImage image,
      boolean withQueueFiles,
      List<Replica.ArrivalListener> listeners)
      throws IOException {
    var indexFrom = withQueueFiles ? image.endPosition() : 0;
    var keys = KeyIndex.open(disk, root.resolve("index"), sizes.indexEntries(), indexFrom);
    var store =
        new AppliedStore(disk, root.resolve("consumequeue"), sizes.queueUnits(), keys, listeners);
    try {
      for (var queue : image.queues()) {
        var directory = store.queueRoot.resolve(queue.directory());
        var min = withQueueFiles ? queue.min() : queue.max();
        store.queues.put(
            new QueueKey(queue.topic(), queue.queueId()),
            ConsumeQueue.open(disk, directory, sizes.queueUnits(), min, queue.max()));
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
   * @return the messages' positions; empty for a command
   */
  List<AppendOutcome.Position> apply(long index, long term, long payloadPosition, ByteBuffer entry)
      throws IOException {
    assert index > appliedIndex : "entry %d after %d".formatted(index, appliedIndex);
    assert term >= appliedTerm : "term %d after %d".formatted(term, appliedTerm);
    assert payloadPosition >= appliedEnd
        : "position %d after %d".formatted(payloadPosition, appliedEnd);
    List<AppendOutcome.Position> positions = List.of();
    if (entry.get(entry.position()) == TableChange.KIND_MESSAGES) {
      positions = applyMessages(index, payloadPosition, entry);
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

  private List<AppendOutcome.Position> applyMessages(
      long index, long payloadPosition, ByteBuffer entry) {
    var start = entry.position();
    int count = entry.getShort(start + 2) & 0xFFFF;
    var positions = new ArrayList<AppendOutcome.Position>(count);
    var at = start + MessageCodec.ENTRY_HEADER_BYTES;
    for (var i = 0; i < count; i++) {
      at += MessageCodec.CRC_BYTES;
      var size = entry.getInt(at);
      var fields = MessageCodec.fields(entry, at);
      var position = payloadPosition + (at - start);
      var queue = queueFor(fields.topic(), fields.queueId(), index);
      var offset = queue.append(position, size, fields.tagHash());
      addKeys(fields, position);
      positions.add(new AppendOutcome.Position(fields.queueId(), offset, position, size));
      for (var listener : listeners) {
        listener.arrived(fields.topic(), fields.queueId(), offset + 1);
      }
      at += size;
    }
    return positions;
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
    var created =
        ConsumeQueue.create(
            disk, queueRoot.resolve(name).resolve(queueId + "@" + index), queueUnits);
    queues.put(key, created);
    return created;
  }

  private void addKeys(MessageCodec.IndexFields fields, long position) {
    var unique = fields.property("UNIQ_KEY");
    if (unique != null) {
      keys.add(KeyIndex.hash(fields.topic(), unique), position);
    }
    var words = fields.property("KEYS");
    if (words != null) {
      for (var word : words.split(" ")) {
        if (!word.isEmpty() && !word.equals(unique)) {
          keys.add(KeyIndex.hash(fields.topic(), word), position);
        }
      }
    }
  }

  // --- looking

  public long appliedIndex() {
    return appliedIndex;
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

  Collection<ConsumeQueue> queues() {
    return queues.values();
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

  /** Units of all queues that wait in memory. */
  public long pendingUnits() {
    return queues.values().stream().mapToLong(ConsumeQueue::pending).sum();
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

  /** Makes durable what an image names of queues and keys; the log must be already. */
  void makeDurable(StateImage image) throws IOException {
    for (var named : image.queues()) {
      var queue = queues.get(new QueueKey(named.topic(), named.queueId()));
      if (queue != null && queue.directory().endsWith(named.directory())) {
        queue.save(named.max());
      }
    }
    keys.save();
  }

  /** Deletes queue files that no queue and no image needs any more; call after a checkpoint. */
  void deleteUnused(StateImage image) throws IOException {
    closeDropped();
    var used = new HashSet<Path>();
    for (var queue : queues.values()) {
      used.add(queue.directory());
    }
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
    }
  }

  /** Raises every queue's minimum to what the log still holds. */
  void forgetBefore(long minPosition) throws IOException {
    for (var queue : queues.values()) {
      queue.raiseMinTo(minPosition);
    }
    keys.deleteBefore(minPosition);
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
