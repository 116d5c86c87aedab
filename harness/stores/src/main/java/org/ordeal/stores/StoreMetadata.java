package org.ordeal.stores;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.stores.ConfigFile.ConfigState;
import org.ordeal.stores.trial.DeliveryStamp;

/**
 * The small files of a store, as a starting broker reads them: checkpoints, settings and epochs.
 */
final class StoreMetadata {
  static final String DELAYS = DeliveryStamp.DELAYS;

  static final String TOPICS = "topics.json";
  static final String GROUPS = "subscriptionGroup.json";
  static final String OFFSETS = "consumerOffset.json";
  static final String DELAY_OFFSETS = "delayOffset.json";

  /** The files whose content nothing restores. */
  private static final List<String> ESSENTIAL = List.of(TOPICS, GROUPS, OFFSETS, DELAY_OFFSETS);

  /** The other files without which no broker of 4.x or 5.x starts. */
  private static final List<String> LOADED = List.of("consumerFilter.json");

  private static final List<String> LOADED_SINCE_5 =
      List.of("consumerOrderInfo.json", "topicQueueMapping.json", "timermetrics");

  private static final Pattern COMMITTED = Pattern.compile("committedIndex=(\\d+)");
  private static final Pattern EPOCH = Pattern.compile("(?m)^(\\d+)-(\\d+)$");

  /** The next offset that a group, a delay level or the timer wheel takes from a queue. */
  record StoredProgress(String consumer, String topic, long queue, long offset) {
    static final String GROUP = "group ";

    static StoredProgress ofDelays(long queue, long offset) {
      return new StoredProgress("delay level " + (queue + 1), DELAYS, queue, offset);
    }

    boolean isGroup() {
      return consumer.startsWith(GROUP);
    }

    String group() {
      return consumer.substring(GROUP.length());
    }

    String queueName() {
      return topic + "/" + queue;
    }
  }

  final boolean crashed;
  final boolean before5;

  /** The time of the last message that the log has synced; on a slave, that it has dispatched. */
  final long syncedMillis;

  /** The time up to which both the log and the queues are synced, less a broker's own margin. */
  final long queuedMillis;

  private final long confirmed;
  long committedIndex = -1;
  final Map<?, ?> topics;
  final Set<String> groups = new TreeSet<>();
  final Map<String, ConfigFile> configs = new TreeMap<>();
  final List<StoredProgress> progress = new ArrayList<>();

  /** The controller's epochs by their first position. */
  final NavigableMap<Long, Long> epochs = new TreeMap<>();

  final boolean topicsUnread;

  private final StoreSource source;
  private final Map<String, Long> offsets = new HashMap<>();
  private final DamageTally found;
  private final Set<String> batchTopics = new HashSet<>();
  private final boolean queuesInRocksDb;

  StoreMetadata(StoreSource source, DamageTally found) throws IOException {
    Path root = source.root();
    this.source = source;
    this.found = found;
    crashed = Files.exists(root.resolve("abort"));
    ByteBuffer checkpoint =
        NumberedFiles.fill(ByteBuffer.allocate(40), root.resolve("checkpoint"), 0);
    syncedMillis = checkpoint.getLong(0);
    queuedMillis = Math.min(syncedMillis, checkpoint.getLong(8)) - 3_000; // as getMinTimestamp
    confirmed = checkpoint.getLong(32);
    Path ledger = source.ledger();
    if (ledger != null) {
      found.unread.add(root.relativize(ledger) + "/index (except its sizes)");
      String both =
          ConfigFile.text(ledger.resolve("checkpoint"))
              + ConfigFile.text(ledger.resolve("checkpoint.bak"));
      Matcher line = COMMITTED.matcher(both);
      committedIndex = line.find() ? number(line.group(1)) : -1;
    }
    FileInventory.listUnread(source, found);
    queuesInRocksDb =
        found.unread.stream().anyMatch(part -> part.matches("consumequeue.*RocksDB.*"));
    NumberedFiles.list(root.resolve("batchconsumequeue"), "*")
        .forEach(topic -> batchTopics.add(NumberedFiles.name(topic)));
    for (String name : Iterables.concat(ESSENTIAL, LOADED)) {
      load(name);
    }
    Map<?, ?> ofTopics = config(TOPICS).content();
    topicsUnread =
        found.unread.stream().anyMatch(part -> part.matches("config/(topics|rdb|metadata).*"));
    topics = topicsUnread ? Map.of() : map(ofTopics.get("topicConfigTable"));
    before5 =
        source.version().isEmpty()
            ? !topics.isEmpty() && !map(ofTopics.get("dataVersion")).containsKey("stateVersion")
            : source.version().startsWith("4.");
    for (String name : before5 ? List.<String>of() : LOADED_SINCE_5) {
      load(name);
    }
    map(config(GROUPS).content().get("subscriptionGroupTable"))
        .keySet()
        .forEach(group -> groups.add(group.toString().replace("\"", "")));
    readProgress();
    readEpochs();
  }

  /** Returns the paths of all JSON files that are read, and of their backups. */
  static Stream<String> configNames() {
    return Stream.of(ESSENTIAL, LOADED, LOADED_SINCE_5)
        .flatMap(List::stream)
        .flatMap(name -> Stream.of("config/" + name, "config/" + name + ".bak"));
  }

  ConfigFile config(String name) {
    return Objects.requireNonNull(configs.get(name));
  }

  private void load(String name) throws IOException {
    ConfigFile file = ConfigFile.read(source.root(), name);
    boolean essential = ESSENTIAL.contains(name);
    if (file.state() == ConfigState.UNREAD) {
      found.unread.add("config/%s%s".formatted(name, essential ? " (too large)" : ""));
    } else if (isBroken(file)) {
      found.add(DamageKind.BROKEN_CONFIG, "config/" + name);
    } else if (essential && file.state() == ConfigState.BACKUP) {
      found.notes.add(file.describe() + ".");
    }
    boolean inRocksDb =
        found.unread.stream().anyMatch(part -> part.matches("config/.*\\(RocksDB\\)"));
    configs.put(
        name,
        inRocksDb && file.state() == ConfigState.ABSENT
            ? new ConfigFile(name, file.path(), ConfigState.UNREAD, Map.of())
            : file);
  }

  /** Returns whether a file keeps the broker from starting, or has lost content that matters. */
  static boolean isBroken(ConfigFile file) {
    boolean bothEmpty =
        file.state() == ConfigState.EMPTY
            && Files.exists(file.path().resolveSibling(file.name() + ".bak"));
    // The progress of delays matters only if one was due, which ConsumerCheck works out.
    boolean unreadable = file.state() == ConfigState.BROKEN && !file.name().equals(DELAY_OFFSETS);
    return file.state() == ConfigState.REFUSED
        || (ESSENTIAL.contains(file.name()) && (bothEmpty || unreadable));
  }

  Stream<String> topicNames() {
    return topics.keySet().stream().map(Object::toString);
  }

  Stream<String> groupsWithOffsets() {
    return progress.stream().filter(StoredProgress::isGroup).map(StoredProgress::group);
  }

  /** Returns the offset of the same consumer and queue in this store; -1 if it has none. */
  long offsetOf(StoredProgress other) {
    return offsets.getOrDefault(other.consumer + "@" + other.queueName(), -1L);
  }

  void add(StoredProgress one) {
    if (one.queue >= 0 && one.offset >= 0) {
      progress.add(one);
      offsets.put(one.consumer + "@" + one.queueName(), one.offset);
    }
  }

  /**
   * Returns whether a topic's messages belong into queue files. Those of a deleted topic do not.
   */
  boolean hasQueueFiles(String topic, boolean hasFolder) {
    if (topic.startsWith("%LMQ%")) {
      found.unread.add("light queues");
      return false;
    }
    return hasFolder
        ? topics.isEmpty() || knows(topic)
        : knows(topic) && !queuesInRocksDb && !batchTopics.contains(topic);
  }

  /** Returns whether a broker serves only the newest message of each key of a topic. */
  boolean isCompacted(String topic) {
    return "COMPACTION".equals(map(map(topics.get(topic)).get("attributes")).get("cleanup.policy"));
  }

  boolean isClosed(StoredProgress one) {
    long open = number(String.valueOf(map(topics.get(one.topic)).get("readQueueNums")));
    return open >= 0 && one.queue >= open && !one.topic.equals(DELAYS);
  }

  boolean knows(String topic) {
    return topics.containsKey(topic)
        || topic.equals(DELAYS)
        || topic.regionMatches(true, 0, "rmq_sys_", 0, 8)
        || topics.containsKey('"' + topic + '"'); // as LenientJson returns a name of digits
  }

  private void readProgress() {
    for (var ofGroup : map(config(OFFSETS).content().get("offsetTable")).entrySet()) {
      String[] names = ofGroup.getKey().toString().split("@", 2);
      String consumer = StoredProgress.GROUP + names[names.length - 1];
      map(ofGroup.getValue())
          .forEach(
              (queue, offset) ->
                  add(new StoredProgress(consumer, names[0], number(queue), number(offset))));
    }
    map(config(DELAY_OFFSETS).content().get("offsetTable"))
        .forEach(
            (level, offset) -> add(StoredProgress.ofDelays(number(level) - 1, number(offset))));
  }

  /**
   * {@code CheckpointFile} takes the backup after a wrong checksum, but not after a wrong number.
   */
  private void readEpochs() throws IOException {
    List<Path> files = epochFiles();
    for (Path file : files) {
      String[] parts = ConfigFile.text(file).split("\\R", 3);
      if (parts.length < 3 || number(parts[0]) < 0 || number(parts[1]) < 0) {
        break;
      }
      CRC32 crc = new CRC32();
      crc.update(parts[2].getBytes(StandardCharsets.UTF_8));
      if (number(parts[1]) == 0 || number(parts[1]) == (crc.getValue() & Integer.MAX_VALUE)) {
        EPOCH
            .matcher(parts[2])
            .results()
            .forEach(line -> epochs.put(number(line.group(2)), number(line.group(1))));
        return;
      }
    }
    if (!files.isEmpty()) {
      found.add(DamageKind.BROKEN_EPOCHS, "epochFileCheckpoint cannot be read");
    }
  }

  /** Returns the epoch file and its backup, as far as they exist. */
  List<Path> epochFiles() {
    return Stream.of(source.epochFile(), Path.of(source.epochFile() + ".bak"))
        .filter(Files::exists)
        .toList();
  }

  /** Returns false for the end of a log that a broker with a controller may truncate. */
  boolean isConfirmed(long position) {
    return epochs.isEmpty() || position < confirmed;
  }

  /** Returns the epoch in which a position was written; 0 without a controller. */
  long epochAt(long position) {
    var epoch = epochs.floorEntry(position);
    return epoch == null ? 0 : epoch.getValue();
  }

  private static Map<?, ?> map(@Nullable Object value) {
    return value instanceof Map<?, ?> map ? map : Map.of();
  }

  static long number(Object text) {
    String digits = text.toString().replace("\"", "");
    return digits.matches("\\d{1,18}") ? Long.parseLong(digits) : -1;
  }
}
