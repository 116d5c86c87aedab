package org.ordeal.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.ordeal.cluster.systems.RocketmqProvider;
import org.ordeal.model.store.FileTree;

/** The stores among the resources, which Apache RocketMQ wrote. */
final class RealStores {
  /** The settings of the sound stores. */
  static final Map<String, String> SETTINGS =
      Map.of(
          "mappedFileSizeCommitLog", "8192",
          "mappedFileSizeConsumeQueue", "400",
          "mappedFileSizeTimerLog", "4096",
          "maxHashSlotNum", "16",
          "maxIndexNum", "2000");

  /** A time at which no timer of these stores is too old for the wheel. */
  static final InstantSource WRITTEN = InstantSource.fixed(Instant.parse("2027-01-05T07:00:00Z"));

  private RealStores() {}

  /** Unpacks a sound store. The group audit has consumed nothing, and shop 120 of 170 orders. */
  static StoreSource sound(String version, Path directory) throws IOException {
    unpack("sound-%s.zip".formatted(version), "store/", directory);
    StoreSource plain = StoreSource.whole("store", directory);
    return new StoreSource("store", directory, plain.log(), plain.epochFile(), SETTINGS, version);
  }

  /** Unpacks an incident, and returns some of its stores. */
  static List<StoreSource> incident(String name, String version, Path directory, String... stores)
      throws IOException {
    unpack("incidents.zip", name + "/", directory);
    return Stream.of(stores)
        .map(store -> StoreSource.of(directory.resolve(store), version))
        .map(
            one ->
                new StoreSource(
                    NumberedFiles.name(one.root()),
                    one.root(),
                    one.log(),
                    one.epochFile(),
                    Map.of(),
                    version))
        .toList();
  }

  /** Returns the jars of a release's servers. */
  static List<Path> jars(String version) {
    return new RocketmqProvider().serverJars(version, _ -> {});
  }

  /** Scans stores. No broker starts, so none of them passes. */
  static StoreCheck check(List<StoreSource> stores) throws IOException {
    return StoreCheck.of(stores, StoreTrial.none(), _ -> {});
  }

  /** Returns the trial of a release that starts at a time. */
  static StoreTrial trial(String version, InstantSource clock) {
    return new StoreTrial(() -> jars(version), clock, _ -> {});
  }

  /** Returns whether only a trial stands between a store and a pass. */
  static boolean isClean(StoreReport report) {
    return report.damages().isEmpty()
        && report.doubts().isEmpty()
        && report.unread().stream().noneMatch(DamageTally::isEssential);
  }

  /** Returns the size and the time of the last change of each file. */
  static Map<Path, String> fingerprint(Path directory) throws IOException {
    Map<Path, String> files = new TreeMap<>();
    for (Path file : FileTree.files(directory)) {
      files.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
    }
    return files;
  }

  private static void unpack(String archive, String prefix, Path directory) throws IOException {
    try (var in =
        new ZipInputStream(Objects.requireNonNull(RealStores.class.getResourceAsStream(archive)))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (entry.getName().startsWith(prefix) && !entry.isDirectory()) {
          Path file = directory.resolve(entry.getName().substring(prefix.length()));
          Files.createDirectories(file.resolveSibling(""));
          Files.copy(in, file);
        }
      }
    }
  }
}
