package org.ordeal.replication.state;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.store.CommitLog;
import org.ordeal.timing.ServerClock;
import org.ordeal.timing.Worker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Background work beside the log: checkpoints, flushing by interval, deletion by age and space, and
 * checks for a disk that is full or does not answer. Three threads, since a disk that hangs must
 * not keep the watchdog from seeing it.
 */
public final class Housekeeping implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);

  private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(10);
  private static final Duration RETENTION_INTERVAL = Duration.ofSeconds(10);
  private static final Duration FLUSH_AT_LATEST = Duration.ofSeconds(10);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration WATCHDOG_INTERVAL = Duration.ofMillis(200);

  /** A write that waits for longer than this makes a leader look for a successor. */
  private static final Duration STALL = Duration.ofSeconds(3);

  private final ReplicaConfig config;
  private final ReplicaStore store;
  private final ReplicaConfig.Storage storage;
  private final ServerClock clock;
  private final Worker housekeeper;
  private final Worker flusher;
  private final Worker watchdog;
  private volatile double diskUsed = -1;
  private volatile Runnable tidying = () -> {};
  private long toldHeldBack = -1;
  private long lastFlushNanos;
  private long lastTransferNanos;

  public Housekeeping(ReplicaConfig config, ReplicaStore store) {
    this.config = config;
    this.store = store;
    this.storage = config.storage();
    this.clock = config.clock();
    this.housekeeper = new Worker("store-housekeeper", clock);
    this.flusher = new Worker("store-flusher", clock);
    this.watchdog = new Worker("store-watchdog", clock);
    this.lastFlushNanos = clock.nanos();
    this.lastTransferNanos = clock.nanos() - STALL.toNanos();
  }

  /** Returns the housekeeper's thread, which runs tasks in order and drops them once closed. */
  public Executor executor() {
    return housekeeper;
  }

  /** The last look at how full the disk is, 0 to 1; -1 where unknown. */
  public double diskUsed() {
    return diskUsed;
  }

  /**
   * Starts the periodic work.
   *
   * @param wantCheckpoint asks the applying thread for an image
   * @param compact has JRaft's log begin after a snapshot; false where JRaft does not run
   * @param transferLeadership looks for another leader, if this member leads
   */
  public void start(
      Runnable wantCheckpoint, Predicate<StateImage> compact, Runnable transferLeadership) {
    tidying =
        () -> {
          deleteOld(compact);
          wantCheckpoint.run();
        };
    housekeeper.repeat(CHECKPOINT_INTERVAL, wantCheckpoint::run);
    housekeeper.repeat(RETENTION_INTERVAL, () -> deleteOld(compact));
    flusher.repeat(WATCHDOG_INTERVAL, this::noteForced);
    lookAtDisk();
    flusher.repeat(Duration.ofSeconds(1), this::lookAtDisk);
    if (storage.flush() == ReplicaConfig.Flush.ASYNC) {
      flusher.repeat(storage.flushInterval(), this::flush);
    }
    watchdog.repeat(WATCHDOG_INTERVAL, () -> lookForStall(transferLeadership));
  }

  /** See {@link Replica#tidy}. */
  public void tidy() {
    housekeeper.execute(tidying);
  }

  private void flush() {
    var log = store.log();
    var waiting = log.maxPosition() - log.stablePosition();
    var late = clock.nanos() - lastFlushNanos > FLUSH_AT_LATEST.toNanos();
    if (waiting == 0 || (waiting < storage.flushBytes() && !late)) {
      return;
    }
    lastFlushNanos = clock.nanos();
    try {
      log.force();
    } catch (IOException e) {
      if (log == store.log()) { // Else it was closed because a snapshot has replaced it.
        store.failed(e);
      }
    }
  }

  private void noteForced() {
    try {
      store.log().noteForced();
    } catch (IOException e) {
      LOG.debug("The note of what is forced stays behind: {}", e.toString());
    }
  }

  private void lookAtDisk() {
    try {
      diskUsed = store.disk().usedRatio(config.commitLogDirectory());
    } catch (IOException e) {
      diskUsed = -1;
    }
  }

  private void lookForStall(Runnable transferLeadership) {
    var waited = store.log().stalledNanos();
    var now = clock.nanos();
    if (waited > STALL.toNanos() && now - lastTransferNanos > STALL.toNanos()) {
      lastTransferNanos = now;
      LOG.warn("The disk has not answered a write for {} ms.", waited / 1_000_000);
      transferLeadership.run();
    }
  }

  private void deleteOld(Predicate<StateImage> compact) {
    var log = store.log();
    var now = clock.millis();
    var closed = log.closedSegments(now);
    var heldBack = heldBack();
    var deletable = deletable(closed, now, storage, diskUsed, heldBack);
    if (heldBack != toldHeldBack
        && deletable(closed, now, storage, 0, Long.MAX_VALUE).size() > deletable.size()) {
      toldHeldBack = heldBack;
      LOG.warn(
          "Expired segments are kept: the message at position {} waits for its delivery.",
          heldBack);
    }
    try {
      var applied = store.applied().appliedIndex();
      var last =
          store
              .checkpoints()
              .newestWithBase(
                  deletable.stream().filter(segment -> segment.nextIndex() <= applied).toList());
      if (last != null && store.isPrepared()) {
        // No step needs free space, or a thread of JRaft: those wait while the disk is full.
        log.force();
        var snapshot = store.checkpoints().snapshotAt(log, last.nextIndex());
        log.truncatePrefix(last.nextIndex());
        if (compact.test(snapshot)) {
          deleteBefore(log, last.end());
        }
      }
      // A tail that was set aside goes with the segments of its time. A whole log may hold older
      // segments than the present log, so it also goes by its own age.
      var begun = last == null ? 0 : log.createdMillis();
      deleteCopies(config.commitLogDirectory(), ".*\\.damaged", begun);
      deleteCopies(config.directory().resolve(AbandonedEntries.DIRECTORY), ".*", begun);
      var expired = now - storage.retention().toMillis();
      deleteCopies(config.commitLogDirectory(), "lost-.*", Math.max(begun, expired));
    } catch (IOException e) {
      LOG.error("Old segments could not be deleted: {}", e.toString());
    }
  }

  private void deleteBefore(CommitLog log, long position) throws IOException {
    synchronized (store.checkpoints()) {
      try {
        log.deleteBefore(position);
      } finally {
        store.deleted();
        store.applied().forgetExpired(store.checkpoints().base(store.log().minPosition()));
      }
      store.checkpoints().deleteBasesBefore(log.minPosition());
    }
    LOG.info("Deleted old segments; the log begins at {} now.", log.minPosition());
  }

  /** Deletes the records that were set aside before a time. */
  private void deleteCopies(Path directory, String names, long beforeMillis) throws IOException {
    for (var name : store.disk().list(directory)) {
      if (name.matches(names)
          && store.disk().modifiedMillis(directory.resolve(name)) < beforeMillis) {
        store.disk().deleteTree(directory.resolve(name));
      }
    }
  }

  /** Returns the position from which nothing expires; 0 where that cannot be read. */
  private long heldBack() {
    try {
      return store.applied().oldestHeldBack();
    } catch (IOException e) {
      LOG.error("Nothing expires while the waiting messages cannot be read: {}", e.toString());
      return 0;
    }
  }

  /**
   * Selects the segments that may go, oldest first: those that have expired; where there is none
   * and the disk is nearly full, the oldest one. As with Apache's broker, {@code
   * diskMaxUsedSpaceRatio} never costs a message that has not expired.
   *
   * @param heldBack position of the oldest message that waits for the broker: it does not expire
   */
  static List<CommitLog.ClosedSegment> deletable(
      List<CommitLog.ClosedSegment> closed,
      long nowMillis,
      ReplicaConfig.Storage storage,
      double diskUsed,
      long heldBack) {
    var expired =
        closed.stream()
            .takeWhile(
                segment -> nowMillis - segment.closedMillis() > storage.retention().toMillis())
            .takeWhile(segment -> segment.end() <= heldBack)
            .toList();
    // One segment at a time: the share is looked at again before the next.
    return expired.isEmpty() && diskUsed > storage.forcedDeletionRatio()
        ? closed.stream().limit(1).toList()
        : expired;
  }

  @Override
  public void close() {
    watchdog.close();
    // Never interrupted: that would close the files under whoever waits for the disk.
    boolean flushed = flusher.finish(CLOSE_TIMEOUT);
    if (!housekeeper.finish(flushed ? CLOSE_TIMEOUT : Duration.ZERO) || !flushed) {
      LOG.warn(
          "The disk has not answered for {} s; closing nevertheless.", CLOSE_TIMEOUT.toSeconds());
    }
  }
}
