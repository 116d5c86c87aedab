package org.ordeal.stores;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ordeal.faults.disk.MessageRecords.ParsedRecord;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.model.failure.UsageException;
import org.ordeal.stores.StoreReport.StoreDamage;
import org.ordeal.stores.StoreReport.StoredAt;

/**
 * Checks the stores of one broker group of Apache RocketMQ 4.x or 5.x, each by itself and against
 * the others. It writes nothing and reads no clock. Its memory grows with the number of queues, not
 * with that of messages. The methods are thread-safe.
 */
public final class StoreCheck {
  /** A slave copies the topics of its master at least once in this time. */
  private static final long TOPIC_COPY_MILLIS = 120_000;

  private static final int PROGRESS_SHIFT = 30;
  private static final String OF_SYSTEM = "(?i).*(rmq_sys_|SCHEDULE_TOPIC_|%RETRY%).*";

  private final List<StoreScan> stores = new ArrayList<>();

  private final boolean masterFirst;
  private final Function<Path, String> names;

  private StoreCheck(boolean masterFirst, Function<Path, String> names) {
    this.masterFirst = masterFirst;
    this.names = names;
  }

  /** Returns whether a directory looks like a storePathRootDir. */
  public static boolean isStore(Path directory) {
    return !NumberedFiles.list(directory, "{commitlog,consumequeue,checkpoint}").isEmpty();
  }

  /**
   * Returns a report for each store, in their order.
   *
   * @param masterFirst whether the first store is that of the master, if the group has a fixed one
   * @param names gives the name of a store in the reports
   * @param progress takes a line for each GiB of a log
   * @throws UsageException if a directory is no whole store of Apache RocketMQ
   * @throws IOException if a file cannot be read; no content of a file causes it
   */
  public static List<StoreReport> of(
      List<Path> replicas,
      boolean masterFirst,
      Function<Path, String> names,
      Consumer<String> progress)
      throws IOException {
    StoreCheck check = new StoreCheck(masterFirst, names);
    List<StoreScan> scans = new ArrayList<>();
    try {
      for (Path root : replicas) {
        // Only the reference broker has a file of this name.
        if (!isStore(root) || Files.exists(root.resolve("vote"))) {
          throw new UsageException(
              "%s is no store of Apache RocketMQ. Give a broker's storePathRootDir."
                  .formatted(root));
        }
      }
      for (Path root : replicas) {
        scans.add(new StoreScan(root));
        check.read(scans.getLast(), progress);
      }
      scans.forEach(check::checkProgress);
      scans.forEach(check::checkTopics);
      return scans.stream().map(check::report).toList();
    } catch (UncheckedIOException unreadable) {
      throw new IOException(unreadable.getMessage(), unreadable);
    } finally {
      scans.forEach(one -> one.log.data.close());
    }
  }

  /**
   * Returns those of some messages of the load that are intact in a store's log, as far as it can
   * be read.
   *
   * @param last the topic of a probe that followed all of them; what is behind it was truncated
   */
  public static Set<String> held(Path store, Set<String> values, String last) {
    Set<String> held = new TreeSet<>();
    Set<String> seen = new HashSet<>();
    try {
      ApacheLog log = new ApacheLog(store, 1 << 16);
      for (long at = log.find(log.data.start(), Long.MAX_VALUE); at >= 0; ) {
        Optional<ParsedRecord> record = log.record(at);
        record.flatMap(ParsedRecord::value).filter(values::contains).ifPresent(seen::add);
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
            progress.accept("%s: %d of %d GiB".formatted(store.root, shown[0], all));
          }
        });
    TimerScan.check(store);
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
      if (store.log.header > 0
          ? position < Math.min(store.committed, other.committed)
          : store.metadata.epochAt(position) == other.metadata.epochAt(position)) {
        store.found.add(DamageKind.DIVERGED_LOG, message, position);
        return;
      }
      store.found.notes.add(
          "The end of the log differs from that of %s. The replica that does not become master truncates its own."
              .formatted(names.apply(other.root)));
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
              .formatted(size, names.apply(store.root), otherSize, names.apply(other.root)));
    }
    store.metadata.epochs.forEach(
        (position, epoch) -> {
          if (position > Math.max(store.start, other.start)
              && other.metadata.epochs.containsValue(epoch)
              && !epoch.equals(other.metadata.epochs.get(position))) {
            store.found.add(
                DamageKind.BROKEN_EPOCHS,
                "Epoch %d begins at position %d, and elsewhere in %s"
                    .formatted(epoch, position, names.apply(other.root)));
          }
        });
  }

  /** A slave copies progress before messages, so the longest replica of a queue counts. */
  private void checkProgress(StoreScan store) {
    for (var one : store.metadata.progress) {
      String name = one.topic() + "/" + one.queue();
      long end =
          stores.stream()
              .flatMap(each -> Stream.ofNullable(each.queues.get(name)))
              .mapToLong(queue -> queue.nextOffset)
              .max()
              .orElse(0);
      String what =
          "%s is at offset %d of %s, which ends at %d"
              .formatted(one.owner(), one.offset(), name, end);
      long first = store.firstOffset(name);
      for (StoreScan other : stores) {
        if (first < Long.MAX_VALUE && Math.max(one.offset(), other.firstOffset(name)) < first) {
          store.found.notes.add(
              "Deleted log files had messages of %s that a group has not consumed. %s still has some: copy it before they expire."
                  .formatted(one.topic(), names.apply(other.root)));
        }
      }
      if (Math.max(one.offset(), first) < end && store.metadata.isClosed(one)) {
        store.found.add(DamageKind.CLOSED_QUEUE, what);
      } else if (one.offset() > end
          && store.metadata.hasQueueFiles(one.topic(), store.queues.containsKey(name))) {
        if (List.of(StoreMetadata.DELAYS, TimerScan.TOPIC).contains(one.topic())
            && !store.metadata.before5
            && !store.running) {
          store.found.notes.add(
              what + ". The next start corrects that; for timers, from 5.3.2 on.");
        } else {
          store.found.add(DamageKind.PROGRESS_AHEAD, what);
        }
      }
    }
  }

  /** Slaves and recoveries keep the queues of deleted topics, so a queue alone proves no loss. */
  private void checkTopics(StoreScan store) {
    Set<String> unknown = new TreeSet<>();
    for (QueueScan queue : store.queues.values()) {
      if (queue.firstMillis < Long.MAX_VALUE
          && !store.metadata.topicsUnread
          && !store.metadata.knows(queue.topic)) {
        boolean overdue =
            store.newestMillis - queue.firstMillis > TOPIC_COPY_MILLIS
                && stores.stream().anyMatch(one -> one.metadata.knows(queue.topic));
        if (!isSlave(store) && (overdue || store.metadata.topics.isEmpty())) {
          store.found.add(
              DamageKind.MISSING_TOPIC,
              "config/topics.json lacks %s; the log keeps its messages".formatted(queue.topic));
        } else {
          unknown.add(queue.topic);
        }
      }
    }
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
                .map(it -> names.apply(it.root))
                .toList();
        damages.add(new StoreDamage(kind, cause, subject, count, all, intact));
      }
    }
    damages.sort(
        Comparator.comparing(StoreDamage::kind)
            .thenComparing(one -> one.subject().matches(OF_SYSTEM)));
    return new StoreReport(
        names.apply(store.root),
        store.messages,
        List.copyOf(damages),
        List.copyOf(store.found.notes),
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
