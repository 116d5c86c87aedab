package org.ordeal.stores;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ordeal.history.anomaly.DamageKind;

/**
 * Accounts for the files of a store by their names, types and sizes, as {@code
 * MappedFileQueue.load} does. A file that no part of the check reads is named as unread.
 */
final class FileInventory {
  /** Two slots of 32 bytes for each second of a week, whatever the settings are. */
  static final long WHEEL_BYTES = 7 * 86_400 * 2 * 32;

  /** The size of each file of DLedger's index, for which RocketMQ has no setting. */
  static final long LEDGER_INDEX_BYTES = 5 * 1024 * 1024 * 32;

  private static final List<String> FILES =
      List.of("checkpoint", "lock", "timerwheel", "config/timercheck");
  private static final List<String> FOLDERS =
      List.of("consumequeue", "config", "timerlog", "index");
  private static final String MARKERS = "dledger-.*|(abort|epochFileCheckpoint)(\\.bak)?";

  /** The sequences of files whose size is a setting. */
  enum SizedPart {
    LOG("mappedFileSizeCommitLog", 1 << 30),
    QUEUE("mappedFileSizeConsumeQueue", 6_000_000),
    TIMER_LOG("mappedFileSizeTimerLog", 100 << 20);

    final String key;
    final long defaultBytes;

    SizedPart(String key, long defaultBytes) {
      this.key = key;
      this.defaultBytes = defaultBytes;
    }
  }

  /** The size that the files of each part should have; absent for a part without files. */
  final Map<SizedPart, Long> sizes = new EnumMap<>(SizedPart.class);

  /** Files and folders that are in the broker's way, and that it does not need. */
  final Set<Path> obstacles = new TreeSet<>();

  /** Files of a wrong size, with the right one. */
  final Map<Path, Long> misfits = new TreeMap<>();

  /** Last files of their sequences that are empty. Only some releases start with them. */
  final Set<Path> emptyFiles = new TreeSet<>();

  private final List<String> assumed = new ArrayList<>();
  private final StoreSource source;
  private final DamageTally found;
  private final boolean before5;
  private final boolean running;

  FileInventory(StoreSource source, DamageTally found, boolean before5, boolean running) {
    this.source = source;
    this.found = found;
    this.before5 = before5;
    this.running = running;
    Path root = source.root();
    Stream.concat(FILES.stream(), StoreMetadata.configNames())
        .forEach(name -> requireFile(root.resolve(name)));
    requireFile(root.resolve("brokerIdentity"));
    FOLDERS.forEach(name -> requireFolder(root.resolve(name)));
    source.logFolders().forEach(this::requireFolder);
    if (!before5) {
      NumberedFiles.list(root.resolve("index"), "*").forEach(this::requireFile);
    }
    Path wheel = root.resolve("timerwheel");
    if (Files.isRegularFile(wheel) && wheel.toFile().length() > 0) {
      requireSize(wheel, WHEEL_BYTES);
    }
  }

  /** Names the parts at the top of a store that the check does not read. */
  static void listUnread(StoreSource source, DamageTally found) {
    Path root = source.root();
    Set<Path> read = new TreeSet<>(List.of(source.epochFile()));
    Stream.of(FILES.stream(), FOLDERS.stream(), StoreMetadata.configNames(), Stream.of("commitlog"))
        .flatMap(names -> names)
        .forEach(name -> read.add(root.resolve(name)));
    read.addAll(source.logFolders());
    for (Path folder : List.of(root, root.resolve("config"))) {
      for (Path part : NumberedFiles.list(folder, "*")) {
        String name = source.nameOf(part);
        if (Files.isRegularFile(part.resolve("CURRENT"))) {
          found.unread.add(name + " (RocksDB)");
        } else if (name.equals("index")) {
          found.unread.add("index (of message keys)");
        } else if (!read.contains(part) && !name.matches(MARKERS)) {
          found.unread.add(name.replaceFirst("^timerwheel\\.\\d+$", "snapshots of timerwheel"));
        }
      }
    }
    Path usual = root.resolve("commitlog");
    if (source.logFolders().stream()
            .noneMatch(folder -> folder.normalize().equals(usual.normalize()))
        && !NumberedFiles.list(usual, "0*").isEmpty()) {
      found.unread.add(
          source.ledger() == null
              ? "commitlog (not in storePathCommitLog)"
              : "commitlog (from before DLedger)");
    }
  }

  /** Returns the folders of the queues. A broker passes over all that is not named by a number. */
  List<Path> queueFolders() {
    List<Path> folders = new ArrayList<>();
    for (Path topic : NumberedFiles.list(source.root().resolve("consumequeue"), "*")) {
      if (!Files.isDirectory(topic)) {
        ignored(topic);
      }
      for (Path queue : NumberedFiles.list(topic, "*")) {
        if (!NumberedFiles.name(queue).matches("0|[1-9]\\d{0,8}")) {
          ignored(queue);
        } else if (requireFolder(queue)) {
          folders.add(queue);
        }
      }
    }
    return folders;
  }

  private void ignored(Path part) {
    found.unread.add(source.nameOf(part) + ", which the broker ignores");
  }

  /** Checks all sequences of one part, which share their size. */
  void check(SizedPart part, Collection<NumberedFiles> sequences) {
    long stated = StoreMetadata.number(source.properties().getOrDefault(part.key, ""));
    if (part == SizedPart.QUEUE && stated > 0) {
      stated = Math.ceilDiv(stated, QueueScan.ENTRY_BYTES) * QueueScan.ENTRY_BYTES;
    }
    long size = stated > 0 && stated <= Integer.MAX_VALUE ? stated : usualSize(part, sequences);
    if (size > 0) {
      sizes.put(part, size);
    }
    if (size > 0 && size != stated && size != part.defaultBytes) {
      assumed.add(part.key + "=" + size);
    }
    for (NumberedFiles sequence : sequences) {
      sequence.expect(size);
      check(sequence, size, part == SizedPart.LOG && source.ledger() != null);
    }
  }

  /** Notes the sizes that only the files themselves tell. */
  void noteAssumedSizes() {
    if (!assumed.isEmpty()) {
      found.notes.add(
          "The files do not have the default sizes. A broker loads them only with %s."
              .formatted(String.join(", ", assumed)));
    }
  }

  /** Checks the files of DLedger's index, whose content is not read. */
  void checkLedgerIndex(Path ledger) {
    NumberedFiles index = new NumberedFiles(List.of(ledger.resolve("index")), 0);
    check(index, LEDGER_INDEX_BYTES, true);
  }

  private void check(NumberedFiles all, long size, boolean ofDledger) {
    all.strays.forEach(file -> obstacle(DamageKind.STRAY_FILE, file, ""));
    for (Path folder : all.folders) {
      if (before5 || ofDledger || NumberedFiles.isNumbered(folder)) {
        obstacle(DamageKind.WRONG_FILE_TYPE, folder, " is a folder");
      } else {
        ignored(folder);
      }
    }
    all.twins.forEach(
        (spare, kept) -> {
          boolean harmless = NumberedFiles.addsNothing(spare, kept);
          found.add(
              DamageKind.DOUBLE_FILE,
              "%s %s %s"
                  .formatted(
                      source.nameOf(spare),
                      harmless ? "is empty or a mere copy; the messages are in" : "differs from",
                      source.nameOf(kept)));
          if (harmless) {
            obstacles.add(spare);
          }
        });
    all.files.forEach(
        (position, file) -> {
          if (file.toFile().length() > 0 || !position.equals(all.files.lastKey())) {
            requireSize(file, size);
          } else if (!running && (ofDledger || before5)) {
            obstacle(DamageKind.EMPTY_FILE, file, "");
          } else if (!running) {
            emptyFiles.add(file);
          }
        });
  }

  /** Reports the empty files, once the release has refused the store. */
  void blameEmptyFiles() {
    emptyFiles.forEach(file -> obstacle(DamageKind.EMPTY_FILE, file, ""));
  }

  /** Returns the size that the names prove, or else that most files have; 0 without files. */
  private static long usualSize(SizedPart part, Collection<NumberedFiles> sequences) {
    for (NumberedFiles sequence : sequences) {
      if (sequence.stride() > 0) {
        return sequence.stride();
      }
    }
    Map<Long, Long> counts =
        sequences.stream()
            .flatMap(sequence -> sequence.files.values().stream())
            .map(file -> file.toFile().length())
            .filter(size -> size > 0)
            .collect(groupingBy(size -> size, TreeMap::new, counting()));
    if (counts.isEmpty()) {
      return 0;
    }
    long files = counts.values().stream().mapToLong(count -> count).sum();
    var common = Collections.max(counts.entrySet(), Map.Entry.comparingByValue());
    if (2 * common.getValue() > files) {
      return common.getKey();
    }
    long largest = Collections.max(counts.keySet());
    return counts.size() > 2 ? Math.max(largest, part.defaultBytes) : largest;
  }

  private void requireSize(Path file, long size) {
    long actual = file.toFile().length();
    if ((actual == 0 || actual != size) && Files.exists(file)) {
      found.add(
          DamageKind.WRONG_FILE_SIZE,
          "%s has %d bytes, not %d".formatted(source.nameOf(file), actual, size));
      misfits.put(file, size);
    }
  }

  private void requireFile(Path file) {
    if (Files.isDirectory(file)) {
      obstacle(DamageKind.WRONG_FILE_TYPE, file, " is a folder");
    }
  }

  private boolean requireFolder(Path folder) {
    if (Files.isRegularFile(folder)) {
      obstacle(DamageKind.WRONG_FILE_TYPE, folder, " is a file");
    }
    return Files.isDirectory(folder);
  }

  private void obstacle(DamageKind kind, Path file, String what) {
    found.add(kind, source.nameOf(file) + what);
    obstacles.add(file);
  }
}
