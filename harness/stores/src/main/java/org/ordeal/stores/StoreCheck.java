package org.ordeal.stores;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.ordeal.faults.disk.MessageRecords.ParsedRecord;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.failure.UsageException;
import org.ordeal.stores.StoreReport.StoreDamage;
import org.ordeal.stores.StoreReport.StoredAt;

/**
 * Checks the stores of one broker group of Apache RocketMQ 4.x or 5.x, each by itself and against
 * the others. It writes to no store. Its memory grows with the number of queues and of pending
 * timers, not with that of messages. The static methods are thread-safe.
 */
public final class StoreCheck {
  /** A slave copies the topics of its master at least once in this time. */
  private static final long TOPIC_COPY_MILLIS = 120_000;

  private static final int MAX_NAMED = 5;
  private static final int PROGRESS_SHIFT = 30;
  private static final Pattern OF_SYSTEM =
      Pattern.compile("(?i).*(rmq_sys_|SCHEDULE_TOPIC_|%RETRY%).*");

  final List<StoreScan> stores = new ArrayList<>();
  private final boolean masterFirst;
  private final List<StoreReport> reports = new ArrayList<>();

  /**
   * The source of the evidence on a store whose files are listed, and whose log is not read yet.
   */
  interface Witness {
    TrialOutcome on(StoreScan store) throws IOException;
  }

  private StoreCheck(boolean masterFirst) {
    this.masterFirst = masterFirst;
  }

  /** Returns a report for each store, in their order. */
  public List<StoreReport> reports() {
    return List.copyOf(reports);
  }

  static boolean isOfSystem(String name) {
    return OF_SYSTEM.matcher(name).matches();
  }

  /** Returns whether a directory looks like a storePathRootDir. */
  public static boolean isStore(Path directory) {
    return !NumberedFiles.list(directory, "{commitlog,consumequeue,checkpoint}").isEmpty();
  }

  /**
   * Checks the stores of one group, and tries each of them.
   *
   * @param replicas the master first, if the group has a fixed one
   * @param progress takes a line for each GiB of a log
   * @throws UsageException if a directory is no whole store of Apache RocketMQ
   * @throws IOException if a file cannot be read; no content of a file causes it
   */
  public static StoreCheck of(
      List<StoreSource> replicas, StoreTrial trial, Consumer<String> progress) throws IOException {
    return of(replicas, true, trial::run, progress);
  }

  /** Scans the stores of a run, in any order. Their brokers have just served, so none is tried. */
  static StoreCheck afterRun(List<StoreSource> replicas) throws IOException {
    return of(replicas, false, _ -> new TrialOutcome.JustServed(), _ -> {});
  }

  static StoreCheck of(
      List<StoreSource> replicas, boolean masterFirst, Witness witness, Consumer<String> progress)
      throws IOException {
    StoreCheck check = new StoreCheck(masterFirst);
    List<StoreScan> scans = new ArrayList<>();
    try {
      for (StoreSource source : replicas) {
        Path root = source.root();
        // Only the reference broker has a file of this name.
        if (!isStore(root) || Files.exists(root.resolve("vote"))) {
          throw new UsageException(
              "%s is no store of Apache RocketMQ. Give a broker's storePathRootDir."
                  .formatted(root));
        }
      }
      for (StoreSource source : replicas) {
        scans.add(new StoreScan(source));
        scans.getLast().compareWith(witness.on(scans.getLast()));
        check.read(scans.getLast(), progress);
      }
      for (StoreScan store : scans) {
        new ConsumerCheck(store, scans, check.isSlave(store)).run();
        check.checkTopics(store);
        check.checkRecreatedTopics(store);
        check.checkCutEnd(store);
        store.askForOtherFolders();
      }
      scans.forEach(store -> check.reports.add(check.report(store)));
      return check;
    } catch (UncheckedIOException unreadable) {
      throw new IOException(unreadable.getMessage(), unreadable);
    } finally {
      scans.forEach(one -> one.log.data.close());
    }
  }

  /**
   * Returns those of some messages of the load that are intact in a store's log, as far as it can
   * be read. Retries do not count: a consumer that cannot give a lost message back sends it anew.
   *
   * @param last the topic of a probe that followed all of them; what is behind it was truncated
   */
  public static Set<String> held(Path store, Set<String> values, String last) {
    Set<String> held = new TreeSet<>();
    Set<String> seen = new HashSet<>();
    try {
      ApacheLog log = new ApacheLog(StoreSource.of(store, ""), 1 << 16);
      for (long at = log.find(log.data.start(), Long.MAX_VALUE); at >= 0; ) {
        Optional<ParsedRecord> record = log.record(at);
        record
            .filter(one -> !one.isGivenBack())
            .flatMap(ParsedRecord::value)
            .filter(values::contains)
            .ifPresent(seen::add);
        record.filter(one -> one.topic().equals(last)).ifPresent(_ -> held.addAll(seen));
        at = log.find(at + record.map(ParsedRecord::size).orElse(1), Long.MAX_VALUE);
      }
    } catch (UncheckedIOException unreadable) {
      // A message that only the rest of this log has counts as lost.
    }
    return held;
  }

  private void read(StoreScan store, Consumer<String> progress) {
    boolean follows = isSlave(store) && !stores.getFirst().running;
    long longest = stores.stream().mapToLong(one -> one.end).max().orElse(0);
    long[] shown = {0};
    store.read(
        (message, position) -> {
          if (follows && position >= longest) {
            stores.getFirst().found.add(DamageKind.LONGER_REPLICA, message, position);
          } else {
            compare(store, message, position);
          }
          if ((position - store.start) >> PROGRESS_SHIFT > shown[0]) {
            shown[0] = (position - store.start) >> PROGRESS_SHIFT;
            long all = (store.log.data.end() - store.start) >> PROGRESS_SHIFT;
            progress.accept("%s: %d of %d GiB".formatted(store.source.name(), shown[0], all));
          }
        });
    TimerScan.check(store);
    store.inventory.noteAssumedSizes();
    stores.forEach(other -> compareFiles(store, other));
    stores.add(store);
  }

  private boolean isSlave(StoreScan store) {
    return masterFirst
        && !stores.isEmpty()
        && stores.indexOf(store) != 0
        && store.topology().hasFixedMaster();
  }

  /** Compares a record with the earlier stores, until one has the same. */
  private void compare(StoreScan store, ParsedRecord message, long position) {
    for (StoreScan other : stores) {
      if (position < other.start || position >= other.end || other.isBroken(position)) {
        continue;
      }
      if (other.log.hasSame(store.log, position, message.size())
          || other.hasExpired(position)
          || StoreScan.isTorn(message)
          || other.log.record(position).filter(StoreScan::isTorn).isPresent()) {
        return;
      }
      store.differs = true;
      other.differs = true;
      if (store.log.header > 0
          ? position < Math.min(store.committed, other.committed)
          : store.metadata.epochAt(position) == other.metadata.epochAt(position)) {
        store.found.add(DamageKind.DIVERGED_LOG, message, position);
        return;
      }
      store.found.notes.add(
          "The end of the log differs from that of %s. The replica that does not become master truncates its own."
              .formatted(other.source.name()));
    }
  }

  private void compareFiles(StoreScan store, StoreScan other) {
    if (masterFirst && store.topology() != other.topology() && Math.min(store.end, other.end) > 0) {
      throw new UsageException(
          "%s and %s are not of one group: their modes of replication differ. Check each by itself."
              .formatted(other.root, store.root));
    }
    long size = store.log.data.fileBytes;
    long otherSize = other.log.data.fileBytes;
    if (size != otherSize && Math.min(size, otherSize) > 0) {
      StoreScan cut = otherSize < size && other.log.data.files.size() == 1 ? other : store;
      cut.found.add(
          DamageKind.WRONG_FILE_SIZE,
          "Log files have %d bytes in %s and %d in %s: one was cut, or mappedFileSizeCommitLog differs"
              .formatted(size, store.source.name(), otherSize, other.source.name()));
    }
    store.metadata.epochs.forEach(
        (position, epoch) -> {
          if (position > Math.max(store.start, other.start)
              && other.metadata.epochs.containsValue(epoch)
              && !epoch.equals(other.metadata.epochs.get(position))) {
            store.found.add(
                DamageKind.BROKEN_EPOCHS,
                "Epoch %d begins at position %d, and elsewhere in %s"
                    .formatted(epoch, position, other.source.name()));
          }
        });
  }

  /** A slave is not told that a topic was deleted, so it appends to the old queues. */
  private void checkRecreatedTopics(StoreScan store) {
    for (QueueScan queue : store.queues.values()) {
      recreatedIn(store, queue)
          .ifPresent(
              other ->
                  store.found.notes.add(
                      "The topic %s was deleted and created again, as %s shows. This store kept the old queues, and serves deleted messages in place of the new ones."
                          .formatted(queue.topic, other.source.name())));
    }
  }

  /** Finds a replica whose queue of the same name belongs to a later topic of that name. */
  Optional<StoreScan> recreatedIn(StoreScan store, QueueScan queue) {
    for (StoreScan other : stores) {
      QueueScan theirs = other.queues.get(queue.name);
      if (theirs != null
          && theirs.recreated
          && theirs.origin > queue.origin
          && theirs.origin < store.end
          && queue.checked
          && queue.at(0).isMessage()) {
        return Optional.of(other);
      }
    }
    return Optional.empty();
  }

  /** No file tells whether the unsynced end of a log was acknowledged before a crash took it. */
  private void checkCutEnd(StoreScan store) {
    List<QueueScan> cut =
        store.queues.values().stream().filter(queue -> queue.droppedEntries > 0).toList();
    if (store.orphans >= 0 && stores.stream().noneMatch(other -> other.end > store.orphans)) {
      store.found.doubts.add(
          "The log has a hole at position %d, and newer messages from position %d on, which a start drops. No queue or checkpoint knows them. With ASYNC_FLUSH or DLedger, they may have been acknowledged; another replica may have them."
              .formatted(store.end, store.orphans));
    }
    if (cut.isEmpty() || stores.stream().anyMatch(other -> other.end >= store.dispatched)) {
      return;
    }
    String places =
        cut.stream()
            .limit(MAX_NAMED)
            .map(
                queue ->
                    "%s from offset %d".formatted(queue.name, queue.end - queue.droppedEntries))
            .collect(joining(", "));
    store.found.doubts.add(
        "The log ends at position %d, and the queues name %s behind it: %s%s. The checkpoint does not cover them. With ASYNC_FLUSH or DLedger, they may have been acknowledged; another replica may have them."
            .formatted(
                store.end,
                Plurals.counted(
                    cut.stream().mapToLong(queue -> queue.droppedEntries).sum(), "message"),
                places,
                cut.size() > MAX_NAMED ? ", ..." : ""));
  }

  /** Slaves and recoveries keep the queues of deleted topics, so a queue alone proves no loss. */
  private void checkTopics(StoreScan store) {
    Set<String> unknown = new TreeSet<>();
    boolean lost =
        store.metadata.topics.isEmpty()
            || store.metadata.config(StoreMetadata.TOPICS).state() == ConfigFile.ConfigState.BACKUP;
    Map<String, Long> firstMillis = new TreeMap<>();
    store.orphanTopics.forEach(topic -> firstMillis.put(topic, store.newestMillis));
    store
        .queues
        .values()
        .forEach(queue -> firstMillis.merge(queue.topic, queue.firstMillis, Math::min));
    firstMillis.forEach(
        (topic, millis) -> {
          if (millis == Long.MAX_VALUE
              || store.metadata.topicsUnread
              || store.metadata.knows(topic)) {
            return;
          }
          boolean overdue =
              store.newestMillis - millis > TOPIC_COPY_MILLIS
                  && stores.stream().anyMatch(one -> one.metadata.knows(topic));
          if (isSlave(store) || !(overdue || lost)) {
            unknown.add(topic);
            return;
          }
          store.found.add(
              DamageKind.MISSING_TOPIC,
              "config/topics.json lacks %s; the log keeps its messages".formatted(topic));
          if (lost) {
            store.lostConfigs.add(StoreMetadata.TOPICS);
          }
        });
    if (!unknown.isEmpty()) {
      store.found.notes.add(
          "These topics have messages and are not in config/topics.json, as if deleted or not copied yet: %s."
              .formatted(String.join(", ", unknown)));
    }
  }

  private StoreReport report(StoreScan store) {
    long behind = stores.stream().mapToLong(one -> one.end - store.end).max().orElse(0);
    if (behind > 0 && !store.running) {
      store.found.notes.add("The log is %d bytes behind the longest replica.".formatted(behind));
    }
    List<StoreDamage> damages = new ArrayList<>();
    for (var ofKind : store.found.damages.entrySet()) {
      DamageKind kind = ofKind.getKey();
      for (var affected : ofKind.getValue().entrySet()) {
        String subject = affected.getKey();
        DamageKind cause = store.found.cause(kind, subject);
        long count = affected.getValue().count;
        List<StoredAt> all = List.copyOf(affected.getValue().messages);
        List<String> intact =
            stores.stream()
                .filter(it -> count > 0 && all.stream().allMatch(one -> has(it, subject, one)))
                .map(it -> it.source.name())
                .toList();
        damages.add(new StoreDamage(kind, cause, subject, count, all, intact));
      }
    }
    damages.sort(
        Comparator.comparing(StoreDamage::kind).thenComparing(one -> isOfSystem(one.subject())));
    return new StoreReport(
        store.source.name(),
        store.messages,
        TrialSummary.of(store),
        List.copyOf(damages),
        List.copyOf(store.backlogs),
        List.copyOf(store.found.doubts),
        store.found.allNotes(store.trial instanceof TrialOutcome.Started),
        List.copyOf(store.found.unread));
  }

  private static boolean has(StoreScan store, String queue, StoredAt message) {
    return store
        .recordOf(queue, message.position())
        .filter(one -> one.offset() == message.offset() && !StoreScan.isTorn(one))
        .filter(one -> one.property("UNIQ_KEY").startsWith(message.id().replace("\0", "")))
        .isPresent();
  }
}
