package org.ordeal.replication.state;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.store.CommitLog;
import org.ordeal.store.DamagedLogException;
import org.ordeal.store.Disk;
import org.ordeal.store.LogFiles;
import org.ordeal.store.LogPeer;
import org.ordeal.store.LogRecord;
import org.ordeal.store.SpaceWait;
import org.ordeal.store.UnrepairedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Everything that a member keeps on disk but its vote: the commit log, what was applied of it, and
 * the checkpoints that make a restart short. See {@link org.ordeal.replication} for the picture.
 *
 * <p>Entries are applied, images are taken and snapshots are installed by one thread, JRaft's;
 * {@link Checkpoints} runs on the housekeeper's; any thread reads.
 */
public final class ReplicaStore implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaStore.class);

  private final Disk disk;
  private final ReplicaConfig config;
  private final List<Replica.ArrivalListener> listeners;
  private final Consumer<IOException> onFailure;
  private final Checkpoints checkpoints;
  private final List<LogPeer> peers;
  private final AtomicLong deletions = new AtomicLong();
  private final SpaceWait space = new SpaceWait();

  /**
   * The open files; replaced as a whole when a snapshot is installed, or entries are given up. Who
   * needs two of them to go together takes them from one.
   */
  public record Files(CommitLog log, AppliedStore applied, MessageReader reader) {}

  private volatile Files files;
  private volatile boolean prepared;

  /**
   * Opens the files and brings the applied state as near to the log's end as is certain.
   *
   * @param onFailure told once or more when the store cannot go on
   */
  public ReplicaStore(
      Disk disk,
      ReplicaConfig config,
      List<Replica.ArrivalListener> listeners,
      Consumer<IOException> onFailure)
      throws IOException {
    this(disk, config, listeners, onFailure, List.of(), usualOnDamage(config));
    prepare();
  }

  /**
   * Opens the files, which can then be read and copied. Call {@link #prepare} before JRaft runs.
   */
  public ReplicaStore(
      Disk disk,
      ReplicaConfig config,
      List<Replica.ArrivalListener> listeners,
      Consumer<IOException> onFailure,
      List<LogPeer> peers,
      CommitLog.OnDamage onDamage)
      throws IOException {
    this.peers = peers;
    this.disk = disk;
    this.config = config;
    this.listeners = listeners;
    this.onFailure = onFailure;
    this.checkpoints =
        new Checkpoints(disk, config.directory().resolve("state"), config.storage().files(), peers);
    disk.createDirectories(config.directory());
    SnapshotInstall.finish(disk, config, logOptions());
    this.files = openFiles(logOptions(onDamage));
  }

  private static CommitLog.OnDamage usualOnDamage(ReplicaConfig config) {
    return config.members().size() > 1 ? CommitLog.OnDamage.REFUSE : CommitLog.OnDamage.KEEP;
  }

  private CommitLog.Options logOptions() {
    return logOptions(usualOnDamage(config));
  }

  private CommitLog.Options logOptions(CommitLog.OnDamage onDamage) {
    return new CommitLog.Options(
        config.storage().files().segmentBytes(),
        onDamage,
        type -> type == RaftEntries.CONFIGURATION,
        config.clock()::millis,
        peers);
  }

  private Files openFiles(CommitLog.Options options) throws IOException {
    prepared = false;
    var log = CommitLog.open(disk, config.commitLogDirectory(), options);
    try {
      log.requireBeginning();
      var applied = checkpoints.openNewest(config.directory(), log, listeners);

      return new Files(log, applied, new MessageReader(log, applied));
    } catch (IOException e) {
      log.close();
      throw e;
    }
  }

  /**
   * Repairs all that JRaft reads at its start, and applies what is known to be committed.
   *
   * @throws UnrepairedException where a copy is missing; the call may be repeated
   */
  public void prepare() throws IOException {
    synchronized (checkpoints) {
      prepare(files);
    }
  }

  private void prepare(Files opened) throws IOException {
    try {
      var stateless = opened.log.minPosition() > 0 && opened.applied.appliedIndex() == 0;
      if (stateless) {
        checkpoints.repairBase(opened.log.minPosition());
      }
      var gaps = peers.isEmpty() ? List.<Long>of() : opened.log.gaps();
      for (var gap : gaps) {
        opened.log.repairs().repair(gap, gap + opened.log.contiguousBytes(gap));
      }
      if (stateless || !gaps.isEmpty()) {
        opened.applied.close();
        opened.log.close();
        opened = openFiles(logOptions());
      }
      catchUp(opened.log, opened.applied, opened.log.firstIndex() - 1);
      try {
        opened.log.repairs().repair(opened.applied.appliedEnd() - 1, Long.MAX_VALUE);
      } catch (UnrepairedException e) {
        if (!peers.isEmpty()) {
          throw e;
        }
        // JRaft cannot replay damage. Without a group, the whole log is committed.
        catchUp(opened.log, opened.applied, opened.log.lastIndex());
      }
      checkpoints.startedFrom(opened.log, opened.applied);
      prepared = true;
    } finally {
      files = opened;
    }
  }

  /** Applies the rest of the log, all of which is committed in a broker without peers. */
  public void applyWholeLog() throws IOException {
    catchUp(log(), applied(), log().lastIndex());
  }

  /**
   * Returns whether entries are written and applied without a sync, as far as that is foreseeable.
   *
   * @param bytes of their payloads
   */
  public boolean takesWithoutWaiting(int bytes, int maxBytes) {
    var log = log();
    var end = log.maxPosition();
    var filled = end - log.segmentBase(end) + 5L * bytes; // With headers, for the shortest entries.
    return bytes <= maxBytes
        && filled < config.storage().files().segmentBytes()
        && applied().pendingUnits() < AppliedStore.MAX_PENDING / 2;
  }

  /** Returns false while damage keeps JRaft from using the log. */
  public boolean isPrepared() {
    return prepared;
  }

  /**
   * Ends the log before a gap, and sets the rest aside. For a member that has given up its vote.
   */
  public void abandonFrom(long position) throws IOException {
    synchronized (checkpoints) {
      close();
      if (position <= log().minPosition()) {
        setAside(disk, config);
      } else {
        LogFiles.endAtDamage(
            disk, config.commitLogDirectory(), log().segmentBase(position), logOptions());
      }
      files = openFiles(logOptions(CommitLog.OnDamage.SET_ASIDE));
    }
  }

  /** Empties a store that is not open; its log is kept in a directory {@code lost-*}. */
  public static void setAside(Disk disk, ReplicaConfig config) throws IOException {
    SnapshotInstall.abandon(disk, config);
    disk.deleteTree(config.directory().resolve("state"));
    var aside = config.commitLogDirectory().resolve("lost-" + UUID.randomUUID());
    LogFiles.setAside(disk, config.commitLogDirectory(), aside);
    LOG.warn("The old log is kept in {}.", aside);
  }

  /**
   * Applies what is known to be committed without asking JRaft: what lies before the Raft log's
   * first index.
   */
  private void catchUp(CommitLog log, AppliedStore applied, long target) throws IOException {
    if (applied.appliedIndex() >= target) {
      return;
    }
    for (var index = Math.max(applied.appliedIndex() + 1, log.minIndex());
        index <= target;
        index++) {
      CommitLog.Read read;
      try {
        read = log.read(index);
      } catch (UnrepairedException e) {
        if (!peers.isEmpty()) {
          throw e;
        }
        read = salvage(log, index, e);
      }
      if (read == null) {
        throw new IOException(
            "The log lacks the committed entry %d (it goes from %d to %d)."
                .formatted(index, log.minIndex(), log.lastIndex()));
      }
      if (read.record().type() == EntryType.ENTRY_TYPE_DATA_VALUE) {
        var base = log.segmentBase(read.position());
        if (isUntouched(base, applied) && checkpoints.base(base) == null) {
          checkpoints.saveBase(log, base, applied.image()); // Else the one before could never go.
        }
        applied.apply(
            index, read.record().term(), read.payloadPosition(), read.record().payload(), space);
      }
    }
    applied.skipTo(target, log.term(target));
  }

  /**
   * Returns a damaged entry that has no copy, if it still tells the queue of each message. All
   * later messages then keep their offsets. A damaged message is never served, since it has a
   * checksum of its own.
   */
  private static CommitLog.Read salvage(CommitLog log, long index, UnrepairedException damage)
      throws IOException {
    var gap = damage.gap();
    var from = gap.from() + LogRecord.HEADER_BYTES;
    var entry =
        MessageReader.read(log, from, Math.clamp(gap.to() - from, 0, LogRecord.MAX_PAYLOAD_BYTES));
    if (!MessageCodec.hasIntactHeaders(entry)) {
      throw new DamagedLogException(
          "%s Messages with these commit log offsets are gone. Their queues are unknown, so later messages could get wrong queue offsets. The log is unchanged: restore the file. Or, to give up entries %d to %d, save the directory, truncate the file to %d bytes and remove later segments."
              .formatted(damage.getMessage(), index, log.lastIndex(), log.fileOffset(gap.from())));
    }
    var record = new LogRecord(EntryType.ENTRY_TYPE_DATA_VALUE, index, gap.term(), entry.rewind());
    return new CommitLog.Read(record, gap.from());
  }

  /** Returns whether nothing of the segment at a position is applied; the first needs no image. */
  private static boolean isUntouched(long base, AppliedStore applied) {
    return base > 0 && base >= applied.appliedEnd();
  }

  public Files files() {
    return files;
  }

  /** Returns how often old files were deleted. */
  public long deletions() {
    return deletions.get();
  }

  /** Counts a deletion that is complete; call it with the lock of the checkpoints. */
  void deleted() {
    deletions.incrementAndGet();
  }

  /**
   * Returns whether these are not the files any more, asked by who has failed to read from them;
   * waits while they are being replaced.
   */
  public boolean replaced(Files seen) {
    synchronized (checkpoints) {
      return files.log != seen.log;
    }
  }

  public CommitLog log() {
    return files.log;
  }

  public AppliedStore applied() {
    return files.applied;
  }

  public Checkpoints checkpoints() {
    return checkpoints;
  }

  public Disk disk() {
    return disk;
  }

  /** Returns the wait in which appending and applying sit out a full disk. */
  public SpaceWait space() {
    return space;
  }

  /** The store cannot go on; says so to whoever asked to be told. */
  public void failed(IOException cause) {
    if (cause instanceof UnrepairedException && !peers.isEmpty()) {
      prepared = false;
    }
    onFailure.accept(cause);
  }

  /**
   * Applies a committed entry once it is written here too: a leader may hear of a majority before
   * its own disk.
   */
  public List<AppendOutcome.Position> apply(
      long index, long term, ByteBuffer entry, Executor housekeeper)
      throws IOException, InterruptedException {
    var now = files;
    if (index <= now.applied.appliedIndex()) {
      return List.of();
    }
    now.log.awaitWritten(index, term);
    var position = now.log.positionOf(index);
    var base = now.log.segmentBase(position);
    if (isUntouched(base, now.applied)) {
      // The state with which this segment begins: with it, and with what follows, everything can be
      // built again.
      var image = now.applied.image();
      housekeeper.execute(
          () -> {
            synchronized (checkpoints) {
              if (files.equals(now)) {
                checkpoints.saveBase(now.log, base, image);
              }
            }
          });
    }
    return now.applied.apply(index, term, position + LogRecord.HEADER_BYTES, entry, space);
  }

  /**
   * Makes a checkpoint; on the housekeeper's thread.
   *
   * @param taken the files that the image was taken of; where a snapshot has replaced them since,
   *     nothing is written
   */
  public boolean checkpoint(Files taken, StateImage image) {
    synchronized (checkpoints) {
      return prepared && files.equals(taken) && checkpoints.save(taken.log, taken.applied, image);
    }
  }

  /**
   * Takes over a leader's snapshot that was copied into a directory; on the applying thread.
   *
   * @param index the last entry it holds
   */
  public void install(Path copied, long index, long term) throws IOException {
    var old = files;
    if (old.log.lastIndex() >= index && old.log.term(index) == term) {
      catchUp(old.log, old.applied, index); // The log has all of it already.
      return;
    }
    LOG.info("Installing the snapshot with index {} from {}.", index, copied);
    SnapshotInstall.cut(disk, copied, logOptions(), index); // May fail while the old log is open.
    synchronized (checkpoints) {
      SnapshotInstall.begin(disk, config, copied, index);
      old.applied.close();
      old.log.close();
      checkpoints.forget();
      SnapshotInstall.finish(disk, config, logOptions());
      prepare(openFiles(logOptions()));
      files.log.truncatePrefix(index + 1); // A full disk may have kept this out of its file.
      prepare(files);
    }
  }

  /**
   * Gives up the entries from this index on, though they were applied: their bytes are kept aside,
   * queues and tables go back to what they were before. For a member that JRaft does not run.
   *
   * @param leaderTerm the term of the leader that has other entries
   * @return where the bytes are
   */
  public Path giveUpFrom(long index, long leaderTerm) throws IOException {
    synchronized (checkpoints) {
      var old = files;
      if (index < old.log.firstIndex()) {
        throw new IOException(
            "The group has other entries than this member from index %d on, and the log that this member could go back in begins at %d. Remove it from its group, empty its store and add it again."
                .formatted(index, old.log.firstIndex()));
      }
      var kept = AbandonedEntries.keep(disk, config.directory(), old.log, index, leaderTerm);
      old.applied.close();
      checkpoints.forgetFrom(index, old.log.positionOf(index));
      old.log.truncateSuffix(index - 1);
      old.log.close();
      prepare(openFiles(logOptions()));
      return kept;
    }
  }

  @Override
  public void close() throws IOException {
    files.applied.close();
    files.log.close();
  }
}
