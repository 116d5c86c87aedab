package org.ordeal.replication.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.DataVersion;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.SubscriptionGroup;
import org.ordeal.replication.api.TopicConfig;

/**
 * Topics, subscription groups and consumer offsets: the tables that the log carries beside
 * messages.
 *
 * <p>One thread applies; any reads. The maps that readers get are live views.
 */
public final class ReplicatedTables {
  private record OffsetKey(String group, String topic, int queueId) {
    OffsetKey(ConsumerOffset of) {
      this(of.group(), of.topic(), of.queueId());
    }
  }

  private static final int ENTRY_BYTES = 200;

  private final AtomicLong bytes = new AtomicLong();
  private final Map<String, TopicConfig> topics = new ConcurrentHashMap<>();
  private final Map<String, SubscriptionGroup> groups = new ConcurrentHashMap<>();
  private final Map<OffsetKey, ConsumerOffset> offsets = new ConcurrentHashMap<>();
  private volatile DataVersion topicVersion = DataVersion.INITIAL;
  private volatile DataVersion groupVersion = DataVersion.INITIAL;
  private volatile DataVersion offsetVersion = DataVersion.INITIAL;

  public Map<String, TopicConfig> topics() {
    return Collections.unmodifiableMap(topics);
  }

  public Map<String, SubscriptionGroup> groups() {
    return Collections.unmodifiableMap(groups);
  }

  public DataVersion topicVersion() {
    return topicVersion;
  }

  public DataVersion groupVersion() {
    return groupVersion;
  }

  public DataVersion offsetVersion() {
    return offsetVersion;
  }

  public long offset(String group, String topic, int queueId) {
    var committed = offsets.get(new OffsetKey(group, topic, queueId));
    return committed == null ? -1 : committed.offset();
  }

  public String metadata(String group, String topic, int queueId) {
    var committed = offsets.get(new OffsetKey(group, topic, queueId));
    return committed == null ? "" : committed.metadata();
  }

  public List<ConsumerOffset> offsets() {
    return List.copyOf(offsets.values());
  }

  void apply(TableChange command) {
    var time = command.timeMillis();
    switch (command) {
      case TableChange.PutTopic(var _, var topic) -> {
        set(topics, topic.topicName(), topic);
        topicVersion = next(topicVersion, time);
      }
      case TableChange.DeleteTopic(var _, var topic) -> {
        set(topics, topic, null);
        deleteOffsets(key -> key.topic.equals(topic));
        topicVersion = next(topicVersion, time);
        offsetVersion = next(offsetVersion, time);
      }
      case TableChange.PutGroup(var _, var group) -> {
        set(groups, group.groupName(), group);
        groupVersion = next(groupVersion, time);
      }
      case TableChange.DeleteGroup(var _, var group, var withOffsets) -> {
        set(groups, group, null);
        groupVersion = next(groupVersion, time);
        if (withOffsets) {
          deleteOffsets(key -> key.group.equals(group));
          offsetVersion = next(offsetVersion, time);
        }
      }
      case TableChange.CommitOffsets(var _, var committed) -> {
        committed.forEach(one -> set(offsets, new OffsetKey(one), one));
        offsetVersion = next(offsetVersion, time);
      }
    }
  }

  private static DataVersion next(DataVersion version, long timeMillis) {
    return new DataVersion(version.stateVersion(), timeMillis, version.counter() + 1);
  }

  /** Returns about how many bytes of memory the tables take. */
  public long bytes() {
    return bytes.get();
  }

  /** Returns about how many bytes a change would add; 0 for a deletion. */
  public long growth(TableChange command) {
    return switch (command) {
      case TableChange.PutTopic(var _, var topic) ->
          size(topic) - size(topics.get(topic.topicName()));
      case TableChange.PutGroup(var _, var group) ->
          size(group) - size(groups.get(group.groupName()));
      case TableChange.CommitOffsets(var _, var all) ->
          all.stream().mapToLong(one -> size(one) - size(offsets.get(new OffsetKey(one)))).sum();
      case TableChange.DeleteTopic _, TableChange.DeleteGroup _ -> 0;
    };
  }

  /** The broker's own progress is free: deliveries must go on where the tables are full. */
  private static long size(@Nullable Record row) {
    return switch (row) {
      case null -> 0;
      case ConsumerOffset one
          when Arrays.stream(HeldBack.values())
              .anyMatch(kind -> kind.group().equals(one.group())) ->
          0;
      case ConsumerOffset one ->
          ENTRY_BYTES
              + 2L * (one.group().length() + one.topic().length() + one.metadata().length());
      case TopicConfig topic ->
          8L * topic.toString().length() + (long) TopicConfig.QUEUE_BYTES * topic.queues();
      default -> 12L * row.toString().length(); // Answers have a group's JSON as a tree.
    };
  }

  private <K, V extends Record> void set(Map<K, V> table, K key, @Nullable V row) {
    bytes.addAndGet(size(row) - size(row == null ? table.remove(key) : table.put(key, row)));
  }

  private void deleteOffsets(Predicate<OffsetKey> which) {
    offsets.keySet().stream().filter(which).forEach(key -> set(offsets, key, null));
  }

  /** Writes everything; call on the applying thread. */
  void write(DataOutputStream out) throws IOException {
    out.writeInt(topics.size());
    for (var topic : new TreeMap<>(topics).values()) {
      TableChange.writeTopic(out, topic);
    }
    out.writeInt(groups.size());
    for (var group : new TreeMap<>(groups).values()) {
      TableChange.writeGroup(out, group);
    }
    TableChange.writeOffsets(out, offsets());
    for (var version : List.of(topicVersion, groupVersion, offsetVersion)) {
      out.writeLong(version.stateVersion());
      out.writeLong(version.timestampMillis());
      out.writeLong(version.counter());
    }
  }

  /** Fills empty tables with what {@link #write} has written. */
  void read(DataInputStream in) throws IOException {

    for (var left = in.readInt(); left > 0; left--) {
      var topic = TableChange.readTopic(in);
      set(topics, topic.topicName(), topic);
    }

    for (var left = in.readInt(); left > 0; left--) {
      var group = TableChange.readGroup(in);
      set(groups, group.groupName(), group);
    }
    TableChange.readOffsets(in).forEach(one -> set(offsets, new OffsetKey(one), one));
    topicVersion = readVersion(in);
    groupVersion = readVersion(in);
    offsetVersion = readVersion(in);
  }

  private static DataVersion readVersion(DataInputStream in) throws IOException {
    var state = in.readLong();
    var time = in.readLong();
    return new DataVersion(state, time, in.readLong());
  }
}
