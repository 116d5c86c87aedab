package org.ordeal.verdict.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.messages.MessageSet;

/** The memory and the disk of one replica, and what the harness measures of that disk. */
final class Broker {
  final String name;
  final List<LogEntry> log = new ArrayList<>();

  /** Offsets of groups, and of the broker's own services. */
  final Map<String, Integer> progress = new TreeMap<>();

  boolean up = true;
  boolean isolated;

  /** Length of the part of the log that reads find. */
  int indexed;

  private final World world;
  private final Map<String, List<LogEntry>> queues = new HashMap<>();
  private final Map<String, Integer> storedProgress = new HashMap<>();
  private final StringBuilder durabilityLog = new StringBuilder("linked 0 1\n");
  private final List<LogEntry> unreported = new ArrayList<>();
  private int synced;

  Broker(World world, String name) {
    this.world = world;
    this.name = name;
  }

  boolean isConnected() {
    return up && !isolated;
  }

  List<LogEntry> queue(String queue) {
    return queues.computeIfAbsent(queue, _ -> new ArrayList<>());
  }

  /** Returns the end of a queue as readers see it. */
  int end(String queue) {
    List<LogEntry> entries = queue(queue);
    int end = entries.size();
    while (end > 0 && entries.get(end - 1).position() >= indexed) {
      end--;
    }
    return end;
  }

  boolean holds(String queue, Message message) {
    return queue(queue).stream().anyMatch(entry -> entry.message().equals(message));
  }

  int offset(String key) {
    return progress.getOrDefault(key, 0);
  }

  void append(LogEntry entry) {
    log.add(entry);
    queue(entry.queue()).add(entry);
    unreported.add(entry);
  }

  /** Returns the length of the beginning that this log has in common with another. */
  int common(List<LogEntry> other) {
    int length = Math.min(log.size(), other.size());
    while (length > 0 && log.get(length - 1).term() != other.get(length - 1).term()) {
      length--;
    }
    return length;
  }

  /** Makes this log equal to another. Progress that rests on truncated entries is replaced. */
  void copyLog(Broker source) {
    int common = common(source.log);
    boolean diverged = common < log.size();
    truncate(common);
    source.log.subList(common, source.log.size()).forEach(this::append);
    indexed = log.size();
    if (diverged) {
      copyProgress(source);
      storeProgress();
    }
  }

  void copyProgress(Broker source) {
    progress.clear();
    progress.putAll(source.progress);
    progress.keySet().removeIf(key -> world.has(Bug.NEVER_COPIES_OFFSETS) && key.contains("@"));
  }

  /** Flushes the log first, so that stored progress is never ahead of it. */
  void storeProgress() {
    flush();
    storedProgress.clear();
    storedProgress.putAll(progress);
    storedProgress
        .keySet()
        .removeIf(key -> world.has(Bug.NEVER_STORES_OFFSETS) && key.contains("@"));
    if (world.has(Bug.NEVER_STORES_DELAY_PROGRESS)) {
      Queues.DELAYED.forEach(storedProgress::remove);
    }
  }

  void flush() {
    for (; synced < log.size(); synced++) {
      LogEntry entry = log.get(synced);
      if (Queues.hasBodies(entry.queue())) {
        durabilityLog.append(
            "stored "
                + world.nanos()
                + " 1 "
                + synced
                + " "
                + (synced + 1)
                + " "
                + entry.message().value()
                + "\n");
      }
    }
  }

  boolean hasSynced(LogEntry entry) {
    return entry.position() < synced;
  }

  void truncate(int length) {
    if (length < synced) {
      durabilityLog.append("erased " + world.nanos() + " 1 " + length + " " + synced + "\n");
      synced = length;
    }
    while (log.size() > length) {
      queue(log.removeLast().queue()).removeLast();
    }
  }

  /** Ends the process. The page cache stays. */
  void kill() {
    up = false;
    progress.clear();
    progress.putAll(storedProgress);
  }

  /** Drops the page cache, and returns the entries that were only there. */
  List<LogEntry> losePower() {
    List<LogEntry> dropped = List.copyOf(log.subList(synced, log.size()));
    truncate(synced);
    return dropped;
  }

  /** Records a reading of the log files. */
  void reportLog(boolean afterLoss, List<LogEntry> dropped) {
    MessageSet removed = messages(dropped);
    if (afterLoss) {
      removed.removeAll(messages(log));
    }
    world.write(new ClusterEvent.LogRead(name, afterLoss, messages(unreported), removed, null));
    unreported.clear();
  }

  private static MessageSet messages(List<LogEntry> entries) {
    return MessageSet.of(
        entries.stream()
            .filter(entry -> Queues.hasBodies(entry.queue()))
            .map(entry -> entry.message().value())
            .toList());
  }

  /** Writes everything back, as a fault disk does in the end, and returns its durability log. */
  String unmount() {
    flush();
    return durabilityLog + "end\n";
  }
}
