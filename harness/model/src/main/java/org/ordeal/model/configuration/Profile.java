package org.ordeal.model.configuration;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.history.text.Labeled;

/** Switches of Apache RocketMQ that replace a part of the broker with other code. */
public enum Profile implements Labeled {
  DEFAULT,
  /** Queues, metadata, pops and timers in RocksDB. */
  ROCKSDB,
  /** The memory pool before the commit log, and the buffers of pops. */
  BUFFERS;

  /** Returns groups of switches that only work together. */
  private List<Map<String, String>> groups(Topology topology) {
    Map<String, String> queues = Map.of("storeType", "defaultRocksDB");
    return switch (this) {
      case DEFAULT -> List.of();
      // A new master would lack the other databases, which no slave copies.
      case ROCKSDB ->
          topology.elects()
              ? List.of(queues)
              : List.of(
                  queues,
                  Map.of("popConsumerKVServiceInit", "true", "popConsumerKVServiceEnable", "true"),
                  Map.of("timerRocksDBEnable", "true", "timerStopEnqueue", "true"));
      // The pool works with SYNC_FLUSH since 5.2.0, which also brought batches of acknowledgements.
      case BUFFERS ->
          List.of(
              Map.of("enablePopBufferMerge", "true"),
              Map.of("transientStorePoolEnable", "true", "enablePopBatchAck", "true"));
    };
  }

  /** Returns the broker properties, as far as a system has them; empty if it has none. */
  public Map<String, String> properties(SystemTraits system, Topology topology) {
    KnownKeys keys = KnownKeys.load();
    Map<String, String> all = new TreeMap<>();
    groups(topology).stream().filter(group -> keys.hasAll(system, group)).forEach(all::putAll);
    return all;
  }

  /** Returns whether some profile sets a property to this value. */
  public static boolean isSwitch(Map.Entry<String, String> property) {
    return Stream.of(values())
        .flatMap(profile -> profile.groups(Topology.SINGLE).stream())
        .anyMatch(group -> group.entrySet().contains(property));
  }

  @Override
  public String toString() {
    return label();
  }
}
