package org.ordeal.stores;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.wire.LenientJson;
import org.ordeal.history.anomaly.DamageKind;

/**
 * The small files of a store, as a starting broker reads them: checkpoints, settings and epochs.
 */
final class StoreMetadata {
  static final String DELAYS = "SCHEDULE_TOPIC_XXXX";

  /** A longer file does not fit into a small heap once it is parsed. */
  private static final int MAX_TEXT_BYTES = 16 << 20;

  private static final Pattern COMMITTED = Pattern.compile("committedIndex=(\\d+)");
  private static final Pattern EPOCH = Pattern.compile("(?m)^(\\d+)-(\\d+)$");
  private static final String READ =
      "commitlog|dledger-.*|consumequeue|config|checkpoint|(abort|lock|epochFile|broker|timerlog).*|timerwheel";

  /** The next offset that a group or a delay level takes from a queue. */
  record StoredProgress(String owner, String topic, long queue, long offset) {}

  final boolean crashed;
  final boolean before5;

  /** The time of the last message that the log has synced; on a slave, that it has dispatched. */
  final long syncedMillis;

  /** The time from which a recovery dispatches, if there is no {@link #queuedPosition}. */
  final long queuedMillis;

  /** The position up to which the queues are synced; 0 before 5.5.0. */
  final long queuedPosition;

  private final long confirmed;
  long committedIndex = -1;
  final Map<?, ?> topics;
  final List<StoredProgress> progress = new ArrayList<>();

  /** The controller's epochs by their first position. */
  final NavigableMap<Long, Long> epochs = new TreeMap<>();

  final boolean topicsUnread;

  private final Path root;
  private final DamageTally found;
  private final Set<String> batchTopics = new HashSet<>();
  private final boolean queuesInRocksDb;

  StoreMetadata(Path root, DamageTally found) throws IOException {
    this.root = root;
    this.found = found;
    crashed = Files.exists(root.resolve("abort"));
    ByteBuffer checkpoint =
        NumberedFiles.fill(ByteBuffer.allocate(48), root.resolve("checkpoint"), 0);
    syncedMillis = checkpoint.getLong(0);
    queuedMillis = Math.min(syncedMillis, checkpoint.getLong(8)) - 3_000; // as getMinTimestamp
    confirmed = checkpoint.getLong(32);
    queuedPosition = checkpoint.getLong(40);
    for (Path ledger : NumberedFiles.list(root, "dledger-*")) {
      found.unread.add(root.relativize(ledger) + "/index (a start rebuilds a lost one)");
      String both = text(ledger.resolve("checkpoint")) + text(ledger.resolve("checkpoint.bak"));
      Matcher line = COMMITTED.matcher(both);
      committedIndex = line.find() ? number(line.group(1)) : -1;
      NumberedFiles.list(root.resolve("commitlog"), "0*")
          .forEach(_ -> found.unread.add("commitlog (from before DLedger)"));
    }
    listUnread();
    queuesInRocksDb =
        found.unread.stream().anyMatch(part -> part.matches("consumequeue.*RocksDB.*"));
    NumberedFiles.list(root.resolve("batchconsumequeue"), "*")
        .forEach(topic -> batchTopics.add(NumberedFiles.name(topic)));
    Map<?, ?> ofTopics = config("topics.json");
    topicsUnread =
        found.unread.stream().anyMatch(part -> part.matches("config/(topics|rdb|metadata).*"));
    topics = topicsUnread ? Map.of() : map(ofTopics.get("topicConfigTable"));
    before5 = !topics.isEmpty() && !map(ofTopics.get("dataVersion")).containsKey("stateVersion");
    config("subscriptionGroup.json");
    readProgress();
    readEpochs();
  }

  private void listUnread() {
    for (Path folder : List.of(root, root.resolve("config"))) {
      for (Path part : NumberedFiles.list(folder, "*")) {
        String name = root.relativize(part).toString();
        if (Files.isRegularFile(part.resolve("CURRENT"))) {
          found.unread.add(name + " (RocksDB)");
        } else if (!name.matches(READ) && (folder.equals(root) || Files.isDirectory(part))) {
          found.unread.add(name.equals("index") ? "index (of message keys)" : name);
        }
      }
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

  private void readProgress() throws IOException {
    map(config("consumerOffset.json").get("offsetTable"))
        .forEach(
            (key, offsets) -> {
              String owner = "config/consumerOffset.json: " + key;
              String topic = key.toString().split("@", 2)[0];
              map(offsets)
                  .forEach(
                      (queue, offset) ->
                          progress.add(
                              new StoredProgress(owner, topic, number(queue), number(offset))));
            });
    map(config("delayOffset.json").get("offsetTable"))
        .forEach(
            (level, offset) ->
                progress.add(
                    new StoredProgress(
                        "config/delayOffset.json: level " + level,
                        DELAYS,
                        number(level) - 1,
                        number(offset))));
  }

  /** Reads a file or else its backup, as {@code ConfigManager.load} does. */
  private Map<?, ?> config(String name) throws IOException {
    Path file = root.resolve("config").resolve(name);
    Path backup = file.resolveSibling(name + ".bak");
    if (file.toFile().length() > MAX_TEXT_BYTES) {
      found.unread.add("config/%s (too large)".formatted(name));
      return Map.of();
    }
    for (Path one : List.of(file, backup)) {
      try {
        return map(LenientJson.parse(text(one)));
      } catch (IllegalArgumentException | StackOverflowError broken) {
        if (one.equals(backup) && (Files.exists(backup) || file.toFile().length() > 0)) {
          found.add(DamageKind.BROKEN_CONFIG, "config/" + name);
        }
      }
    }
    return Map.of();
  }

  /**
   * {@code CheckpointFile} takes the backup after a wrong checksum, but not after a wrong number.
   */
  private void readEpochs() throws IOException {
    List<Path> files = NumberedFiles.list(root, "epochFileCheckpoint{,.bak}");
    for (Path file : files) {
      String[] parts = text(file).split("\\R", 3);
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

  /** Returns false for the end of a log that a broker with a controller may truncate. */
  boolean isConfirmed(long position) {
    return epochs.isEmpty() || position < confirmed;
  }

  /** Returns the epoch in which a position was written; 0 without a controller. */
  long epochAt(long position) {
    var epoch = epochs.floorEntry(position);
    return epoch == null ? 0 : epoch.getValue();
  }

  private static String text(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_TEXT_BYTES), StandardCharsets.UTF_8);
    } catch (NoSuchFileException absent) {
      return "";
    }
  }

  private static Map<?, ?> map(@Nullable Object value) {
    return value instanceof Map<?, ?> map ? map : Map.of();
  }

  static long number(Object text) {
    String digits = text.toString().replace("\"", "");
    return digits.matches("\\d{1,18}") ? Long.parseLong(digits) : -1;
  }
}
