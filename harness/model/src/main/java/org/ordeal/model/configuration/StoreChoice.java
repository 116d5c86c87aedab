package org.ordeal.model.configuration;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.ordeal.history.settings.HarnessSetting;

/**
 * Broker properties of which a run's seed chooses one set, so that a new store behaves within a
 * minute like an old one. No set may lose messages that the default keeps. Immutable.
 *
 * @param topologies in which the choice is made
 * @param alternatives at least one; each is equally likely
 */
public record StoreChoice(List<Topology> topologies, List<Map<String, String>> alternatives) {

  /** Keys, transactions and pops. Timers there would fail every run: see {@code early-timers}. */
  private static final Map<String, String> FEATURES_IN_ROCKSDB =
      Map.of(
          "indexRocksDBEnable", "true",
          "indexFileReadEnable", "false",
          "transRocksDBEnable", "true",
          "transWriteOriginTransHalfEnable", "false",
          "popConsumerKVServiceInit", "true",
          "popConsumerKVServiceEnable", "true");

  public StoreChoice {
    topologies = List.copyOf(topologies);
    alternatives = alternatives.stream().map(Map::copyOf).toList();
  }

  private static StoreChoice among(String key, Object... values) {
    return new StoreChoice(
        List.of(Topology.values()),
        Arrays.stream(values).map(value -> Map.of(key, value.toString())).toList());
  }

  /** Returns the choices of every broker that takes RocketMQ's properties. */
  private static List<StoreChoice> common() {
    HarnessSetting files = HarnessSetting.COMMIT_LOG_FILES;
    return List.of(
        // Messages of the longest kind need large files.
        among(files.key(), 1 << 20, 1 << 20, 2 << 20, files.value()),
        // Else a nearly full disk costs all files but the last, which may be seconds old.
        among("cleanFileForciblyEnable", false));
  }

  /** Returns the choices of the reference broker. */
  static List<StoreChoice> reference() {
    List<StoreChoice> choices = new ArrayList<>(common());
    choices.add(among("mappedFileSizeConsumeQueue", 100 * 20, 300 * 20));
    choices.add(among("maxIndexNum", 500, 2000));
    return choices;
  }

  /** Returns the choices of a release of Apache RocketMQ, which may be empty. */
  static List<StoreChoice> apache(String release) {
    List<StoreChoice> choices = new ArrayList<>(common());
    // Recovery checks only the last three files of a queue, which must hold all that is unsynced.
    choices.add(among("mappedFileSizeConsumeQueue", 600 * 20, 1200 * 20));
    choices.add(among("maxHashSlotNum", 100));
    choices.add(among("maxIndexNum", 1000, 4000));
    choices.add(
        among(
            "deleteWhen",
            IntStream.range(0, 24).mapToObj("%02d"::formatted).collect(joining(";"))));
    // Recovery looks back only so many files of the log: minutes here, hours in a real store.
    choices.add(among("commitLogRecoverMaxNum", 100_000));
    if (release.matches("(5\\.([5-9]|\\d\\d)|[6-9])\\..*")) {
      Map<String, String> rocksDb = Map.of("storeType", "defaultRocksDB");
      choices.add(
          new StoreChoice(
              Arrays.stream(Topology.values()).filter(each -> each != Topology.DLEDGER).toList(),
              List.of(Map.of(), Map.of(), rocksDb)));
      // No slave gets the RocksDB of pops.
      choices.add(
          new StoreChoice(
              List.of(Topology.SINGLE), List.of(Map.of(), Map.of(), FEATURES_IN_ROCKSDB)));
    }
    return choices;
  }

  /** Returns whether some properties of a broker put queues, timers or other state into RocksDB. */
  public static boolean usesRocksDb(Map<String, String> properties) {
    return properties.getOrDefault("storeType", "").matches("(?i).*rocksdb.*")
        || properties.getOrDefault("configManagerVersion", "").equalsIgnoreCase("v2")
        || properties.entrySet().stream()
            .anyMatch(
                one ->
                    one.getKey().matches("(?i).*(rocksdb|KVService).*")
                        && Boolean.parseBoolean(one.getValue()));
  }
}
