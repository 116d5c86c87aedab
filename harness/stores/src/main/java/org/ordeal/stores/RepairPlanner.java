package org.ordeal.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.text.Plurals;
import org.ordeal.stores.StoreMetadata.StoredProgress;

/**
 * Chooses the smallest changes that repair a group. It works in stages, from the files to the
 * progress of consumers, on a {@link StoreOverlay} of each store. The group is checked again after
 * each stage that changed something, so a stage sees only the damage that is left.
 */
final class RepairPlanner {
  private static final int MAX_NAMED = 5;

  private static final List<DamageKind> OF_QUEUES =
      List.of(
          DamageKind.WRONG_ENTRY,
          DamageKind.TORN_ENTRY,
          DamageKind.HIDDEN_MESSAGE,
          DamageKind.MOVED_MESSAGE);

  /** The names that RocketMQ allows. A path is made from no other name that a record has. */
  private static final Pattern QUEUE_NAME = Pattern.compile("[%|\\w-]{1,255}/\\d{1,9}");

  final List<StoreOverlay> overlays = new ArrayList<>();
  final List<String> steps = new ArrayList<>();

  /** The check of the overlays as they are now. */
  StoreCheck state;

  private final Path directory;

  /** The check of the originals. Only it knows what a real start makes of them. */
  private final StoreCheck before;

  private interface RepairStage {
    void apply(StoreScan store, StoreOverlay overlay) throws IOException;
  }

  RepairPlanner(StoreCheck before, Path directory, Consumer<String> progress) throws IOException {
    this.directory = directory;
    this.before = before;
    for (StoreScan store : before.stores) {
      overlays.add(
          new StoreOverlay(store.source, directory.resolve("view" + overlays.size()))
              .fillForRepair());
    }
    List<StoreSource> views = overlays.stream().map(overlay -> overlay.view).toList();
    state = StoreCheck.of(views, StoreTrial.none(), progress);
    List<RepairStage> stages =
        List.of(this::fixFiles, this::copyLog, this::fixConfigs, this::fixQueues, this::fixOffsets);
    for (RepairStage stage : stages) {
      int planned = steps.size();
      for (int i = 0; i < overlays.size(); i++) {
        stage.apply(state.stores.get(i), overlays.get(i));
      }
      if (steps.size() > planned) {
        state = StoreCheck.of(views, StoreTrial.none(), progress);
      }
    }
  }

  private StoreScan original(StoreOverlay overlay) {
    return before.stores.get(overlays.indexOf(overlay));
  }

  private void fixFiles(StoreScan store, StoreOverlay overlay) throws IOException {
    if (original(overlay).trial instanceof TrialOutcome.Refused) {
      store.inventory.blameEmptyFiles();
    }
    for (Path obstacle : store.inventory.obstacles) {
      overlay.remove(obstacle);
    }
    step(overlay, "Move %s out of the store.", names(overlay, store.inventory.obstacles.stream()));
    for (long size : new TreeSet<>(store.inventory.misfits.values())) {
      List<Path> files =
          store.inventory.misfits.entrySet().stream()
              .filter(one -> one.getValue() == size && size > 0 && fits(store, one.getKey(), size))
              .map(Map.Entry::getKey)
              .toList();
      for (Path file : files) {
        overlay.resize(file, size);
      }
      step(overlay, "Set the size of %s to " + size + " bytes.", names(overlay, files.stream()));
    }
  }

  /** Returns whether a file can get another size without a loss that the check would not see. */
  private static boolean fits(StoreScan store, Path file, long size) {
    // A name that is no multiple of the size was written with another setting.
    return NumberedFiles.isNumbered(file)
        ? Long.parseLong(NumberedFiles.name(file)) % size == 0
        : !store.needsWheel;
  }

  /** Takes single files of the log from a replica, so that the store keeps all its metadata. */
  private void copyLog(StoreScan store, StoreOverlay overlay) throws IOException {
    Set<Long> taken = new HashSet<>();
    for (StoreScan donor : state.stores) {
      if (donor.equals(store) || donor.differs || store.differs) {
        continue;
      }
      List<Path> copied = new ArrayList<>();
      for (var file : donor.log.data.files.entrySet()) {
        long from = file.getKey();
        long to = from + donor.log.data.fileBytes;
        boolean longer =
            store.found.damages.containsKey(DamageKind.LONGER_REPLICA)
                && to > store.end
                && from < donor.end;
        boolean complete = donor.end >= Math.min(to, store.end) && !isDamaged(donor, from, to);
        // With elections, the end of a longer replica may never have been acknowledged.
        boolean agreed =
            store.topology().hasFixedMaster()
                || Math.min(to, donor.end) <= Math.max(store.end, store.dispatched);
        if ((longer || isDamaged(store, from, to)) && complete && agreed && taken.add(from)) {
          Path usual =
              overlay.view.logFolders().getFirst().resolve(NumberedFiles.name(file.getValue()));
          copied.add(store.log.data.files.getOrDefault(from, usual));
          overlay.link(copied.getLast(), file.getValue());
        }
      }
      step(overlay, "Take %s from " + literal(donor) + ".", names(overlay, copied.stream()));
    }
  }

  private static boolean isDamaged(StoreScan store, long from, long to) {
    var hole = store.holes.lowerEntry(to);
    return (hole != null && hole.getValue() > from)
        || store.found.damages.getOrDefault(DamageKind.TORN_MESSAGE, Map.of()).values().stream()
            .flatMap(torn -> torn.messages.stream())
            .anyMatch(one -> one.position() >= from && one.position() < to);
  }

  private void fixConfigs(StoreScan store, StoreOverlay overlay) throws IOException {
    for (ConfigFile file : store.metadata.configs.values()) {
      if (!StoreMetadata.isBroken(file) && !store.lostConfigs.contains(file.name())) {
        continue;
      }
      Path backup = file.path().resolveSibling(file.name() + ".bak");
      Optional<StoreScan> donor =
          state.stores.stream()
              .filter(
                  other ->
                      other.metadata.configs.containsKey(file.name())
                          && !other.metadata.config(file.name()).content().isEmpty()
                          && !other.lostConfigs.contains(file.name()))
              .findFirst();
      if (donor.isPresent()) {
        overlay.remove(backup);
        overlay.link(
            file.path().resolveSibling(file.name()),
            donor.get().metadata.config(file.name()).path());
        step(
            overlay,
            "Take %s from " + literal(donor.get()) + ".",
            List.of("config/" + file.name()));
      } else if (file.state() == ConfigFile.ConfigState.REFUSED) {
        overlay.remove(backup);
        overlay.remove(file.path());
        step(
            overlay,
            "Move %s and its .bak file out of the store; their content is lost.",
            List.of("config/" + file.name()));
      }
    }
  }

  private void fixQueues(StoreScan store, StoreOverlay overlay) throws IOException {
    if (!store.holes.isEmpty() || store.found.damages.containsKey(DamageKind.TORN_MESSAGE)) {
      return;
    }
    List<QueueScan> damaged = new ArrayList<>();
    for (QueueScan queue : store.queues.values()) {
      if (!QUEUE_NAME.matcher(queue.name).matches()) {
        continue;
      }
      StoreScan witness = state.recreatedIn(store, queue).orElse(null);
      if (witness != null && witness.end == store.end && !isDamaged(witness, queue.name)) {
        copyQueue(witness, queue.name, overlay);
      } else if (witness != null
          // No queue can serve both messages of a reused offset.
          || ((isDamaged(store, queue.name) || staysShort(store, overlay, queue.name))
              && !store.found.has(DamageKind.REUSED_OFFSET, queue.name))) {
        damaged.add(queue);
      }
    }
    if (!damaged.isEmpty()) {
      step(
          overlay,
          "Correct the entries of %s from the log. All other queues stay as they are.",
          QueueRewrite.of(store, damaged, overlay, directory.resolve("queues")));
    }
  }

  /** Returns whether a queue lacks its newest entries, and no start was seen to add them. */
  private boolean staysShort(StoreScan store, StoreOverlay overlay, String queue) {
    StoreScan tried = original(overlay);
    return store.found.undispatched.contains(queue)
        && (tried.trial instanceof TrialOutcome.Refused || isDamaged(tried, queue));
  }

  private static boolean isDamaged(StoreScan store, String queue) {
    return OF_QUEUES.stream().anyMatch(kind -> store.found.has(kind, queue));
  }

  private void copyQueue(StoreScan donor, String queue, StoreOverlay overlay) throws IOException {
    Path folder = Path.of("consumequeue", queue);
    overlay.remove(overlay.view.root().resolve(folder));
    for (Path file : NumberedFiles.list(donor.root.resolve(folder), "0*")) {
      overlay.link(overlay.view.root().resolve(folder).resolve(NumberedFiles.name(file)), file);
    }
    step(overlay, "Replace %s by a copy from " + literal(donor) + ".", List.of(folder.toString()));
  }

  /** Edits the numbers in place, since a broker's JSON has keys that no other writer produces. */
  private void fixOffsets(StoreScan store, StoreOverlay overlay) throws IOException {
    if (!store.holes.isEmpty() || "SLAVE".equals(store.source.properties().get("brokerRole"))) {
      return;
    }
    for (String name : List.of(StoreMetadata.OFFSETS, StoreMetadata.DELAY_OFFSETS)) {
      String text = ConfigFile.text(store.metadata.config(name).path());
      List<String> moved = new ArrayList<>();
      for (Backlog one : store.backlogs) {
        boolean ofGroup = one.consumer().startsWith(StoredProgress.GROUP);
        if (one.skipped() == 0 || ofGroup != name.equals(StoreMetadata.OFFSETS)) {
          continue;
        }
        int slash = one.queue().lastIndexOf('/');
        long queue = Long.parseLong(one.queue().substring(slash + 1));
        String table =
            ofGroup
                ? one.queue().substring(0, slash)
                    + "@"
                    + one.consumer().substring(StoredProgress.GROUP.length())
                : "offsetTable";
        Matcher number =
            Pattern.compile(
                    "\"%s\"\\s*:\\s*\\{[^{}]*?(?<!\\d)\"?%d\"?\\s*:\\s*(%d)(?!\\d)"
                        .formatted(Pattern.quote(table), ofGroup ? queue : queue + 1, one.offset()))
                .matcher(text);
        if (number.find(Math.max(0, text.indexOf("\"offsetTable\"")))) {
          long end = one.offset() - one.skipped();
          text = text.substring(0, number.start(1)) + end + text.substring(number.end(1));
          moved.add("%s in %s to %d".formatted(one.consumer(), one.queue(), end));
        }
      }
      if (!moved.isEmpty()) {
        Files.writeString(overlay.replace(store.root.resolve("config").resolve(name)), text);
        step(overlay, "In config/" + name + ", set %s.", moved);
      }
    }
  }

  private static List<String> names(StoreOverlay overlay, Stream<Path> files) {
    return files.map(overlay::originalOf).map(overlay.original::nameOf).toList();
  }

  private static String literal(StoreScan store) {
    return store.source.name().replace("%", "%%");
  }

  private void step(StoreOverlay overlay, String format, List<String> subjects) {
    if (!subjects.isEmpty()) {
      String first = String.join(", ", subjects.subList(0, Math.min(MAX_NAMED, subjects.size())));
      String more =
          subjects.size() > MAX_NAMED
              ? " and " + Plurals.counted(subjects.size() - MAX_NAMED, "other")
              : "";
      steps.add(overlay.view.name() + ": " + format.formatted(first + more));
    }
  }
}
